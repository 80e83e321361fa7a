package org.personalcontainers.manager.cluster.membership;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.StoreEncryption;

/** Creates membership controllers that run a pass only when the test calls them. */
final class TestMembershipControllers {
  private TestMembershipControllers() {}

  /**
   * Creates a controller.
   *
   * @param events receives the events and log lines
   */
  static RaftMembershipController create(
      StoreEncryption encryption,
      MemberId self,
      ManagerClient client,
      Supplier<Optional<ReconcilePass>> lastPass,
      Collection<String> events) {
    return new RaftMembershipController(
        new RaftMembershipController.Services(
            encryption.store(),
            encryption,
            FakeManagers.GROUP,
            self,
            client,
            Stopwatch.NOOP,
            (_, subject, message) -> events.add(subject.name() + " " + message),
            events::add),
        lastPass);
  }
}
