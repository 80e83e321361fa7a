package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.PreBootstrapState;

/** A cluster bootstrapped on pi1, with its node admission service. */
abstract class AdmissionFixture {
  static final JoinKey KEY = JoinTestNode.joinKey("seventeen bytes!!");
  static final NodeName PI4 = new NodeName("pi4");
  static final Duration DAY = Duration.ofDays(1);

  final InMemoryJoinStore store = new InMemoryJoinStore();
  final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  final JoinKeyRepository keys = new JoinKeyRepository(store, now::get, new Random(2));
  final JoinTestNode pi1 = JoinTestNode.of("pi1", 11);
  final JoinTestNode pi4 = JoinTestNode.of("pi4", 14);
  final NodeAdmission admission = newAdmission(Duration.ZERO);

  NodeAdmission newAdmission(Duration timeout) {
    return new NodeAdmission(store, keys, now::get, System::nanoTime, timeout);
  }

  private record SingleNodeAgent(JoinTestNode self) implements LocalAgentClient {
    @Override
    public PreBootstrapState candidates() {
      return new PreBootstrapState(
          Optional.of(JoinTestNode.HOME),
          Optional.of(KEY.reveal()),
          self.candidate(),
          Optional.empty(),
          List.of(),
          List.of());
    }

    @Override
    public BootstrapReservationResult claim(BootstrapReservationRequest request) {
      return new BootstrapReservationResult.AllGranted();
    }

    @Override
    public AdmissionDelivery admit(AddressedAdmission addressedAdmission) throws IOException {
      return new AdmissionDelivery.Joined();
    }
  }

  @BeforeEach
  void bootstrap() throws InterruptedException {
    Bootstrapper bootstrapper =
        new Bootstrapper(
            store,
            new SingleNodeAgent(pi1),
            now::get,
            new Random(4),
            Stopwatch.NOOP,
            (state, _) -> new StateChangeRequest.Proposal.Accepted(state));
    BootstrapMessages.Request request =
        new BootstrapMessages.Request(Optional.empty(), Optional.empty());
    assertInstanceOf(Bootstrapper.Result.Created.class, bootstrapper.bootstrap(request));
  }

  long revision() {
    return store.state().orElseThrow().ledger().revision();
  }
}
