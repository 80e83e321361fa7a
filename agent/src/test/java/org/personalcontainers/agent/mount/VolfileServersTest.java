package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.agent.network.HostsFile;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

class VolfileServersTest {
  private static final Optional<HostsFile.Entry> SELF =
      Optional.of(new HostsFile.Entry(new NodeName("pi2"), new IpAddress("10.0.0.2")));

  private static List<NodeName> nodes(String names) {
    return Stream.of(names.split(" ")).map(NodeName::new).toList();
  }

  @ParameterizedTest
  @CsvSource({"pi1 pi2 pi3, pi1 10.0.0.2 pi2 pi3", "pi1 pi3, pi1 pi3", "pi2, pi2"})
  void putsOwnAddressBeforeOwnName(String names, String hosts) {
    assertEquals(hosts, String.join(" ", VolfileServers.of(nodes(names), SELF).hosts()));
  }

  @ParameterizedTest
  @CsvSource({"pi1 pi2 pi3, 10.0.0.2 pi1 pi2 pi3", "pi2, localhost pi2"})
  void asksLocalGlusterdFirst(String names, String hosts) {
    assertEquals(hosts, String.join(" ", VolfileServers.localFirst(nodes(names), SELF).hosts()));
  }
}
