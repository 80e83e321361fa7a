package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.join.JoinCoordinator.AdvertiseAddressDetector;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;

class AdvertiseAddressDetectorTest {
  private static final IpAddress PUBLIC = new IpAddress("203.0.113.5");

  private final List<String> lookups = new ArrayList<>();

  /** The routes of a rented server that also has a private network. */
  private record FakeRoutes(List<String> lookups) implements JoinConnector {
    @Override
    public JoinConnection connect(AgentAddress contact) throws IOException {
      throw new IOException("connection refused");
    }

    @Override
    public Optional<IpAddress> localAddress(AgentAddress contact) {
      lookups.add(contact.host());
      return switch (contact.host()) {
        case "10.0.0.2", "10.0.0.3" -> Optional.of(new IpAddress("10.0.0.2"));
        case "127.0.0.1" -> Optional.of(new IpAddress("127.0.0.1"));
        default -> Optional.of(PUBLIC);
      };
    }
  }

  private Optional<IpAddress> detect(String... managers) {
    List<AgentAddress> contacts = Arrays.stream(managers).map(AgentAddress::parse).toList();
    return new AdvertiseAddressDetector(new FakeRoutes(lookups), contacts).detect();
  }

  @Test
  void prefersAddressListedInJoinFile() {
    assertEquals(Optional.of(new IpAddress("10.0.0.2")), detect("10.0.0.3", "10.0.0.2"));
    assertEquals(Optional.of(PUBLIC), detect("203.0.113.6", "203.0.113.5"));
  }

  @Test
  void fallsBackToDefaultRoute() {
    assertEquals(Optional.of(PUBLIC), detect());
    assertEquals(Optional.of(PUBLIC), detect("10.0.0.3"));
    assertEquals(Optional.of(PUBLIC), detect("127.0.0.1"));
  }

  /** An unresolvable name would delay the list of join requests. */
  @Test
  void resolvesNoHostNames() {
    assertEquals(Optional.of(PUBLIC), detect("pi1.local", "pi2.local"));
    assertEquals(List.of("192.0.2.1"), lookups);
  }
}
