package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Tests concurrent changes to secrets and stacks, unreadable secrets and the size limit. */
final class SecretRaceTest extends ShopStackFixture {
  @BeforeEach
  void createSecret() {
    assertSuccess(fixture.piped("one", "secret", "set", "token"));
  }

  private static CliResult assertSuccess(CliResult result) {
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result;
  }

  private CliResult deploy() {
    try {
      String text =
          """
          services: {web: {image: 'shop:1', secrets: [token]}}
          secrets: {token: {external: true}}
          """;
      return fixture.run("stack", "deploy", file("shop.yml", text), "--yes", "--no-wait");
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The desired stack must be renderable, or its deployment would be retried forever. */
  private void assertDeployable() {
    DesiredStack.Running run =
        assertInstanceOf(DesiredStack.Running.class, desiredStack().orElseThrow());
    StackRepository repository = new StackRepository(cluster.documents());
    assertTrue(repository.rendered(SHOP, run.content()).isPresent());
  }

  @Test
  void deployFailsWhenSecretIsRemovedConcurrently() {
    cluster.beforeNextChange(() -> assertSuccess(fixture.run("secret", "rm", "token", "--yes")));
    CliResult deployed = deploy();
    assertEquals(ExitCode.FAILURE, deployed.code());
    assertTrue(deployed.err().contains("pcctl secret set token"), deployed.err());
  }

  @Test
  void removeFailsWhenStackIsDeployedConcurrently() {
    cluster.beforeNextChange(() -> assertSuccess(deploy()));
    CliResult removed = fixture.run("secret", "rm", "token", "--yes");
    assertEquals(ExitCode.FAILURE, removed.code());
    assertTrue(removed.err().contains("is in use by these stacks: shop"), removed.err());
    assertDeployable();
  }

  @Test
  void concurrentlyDeployedStackGetsNewValue() {
    cluster.beforeNextChange(() -> assertSuccess(deploy()));
    CliResult set =
        assertSuccess(fixture.piped("two", "secret", "set", "token", "--yes", "--no-wait"));
    assertTrue(set.out().contains("updating shop_web"), set.out());
    assertDeployable();
  }

  @Test
  void deployFailsWhenSecretChangesConcurrently() {
    cluster.beforeNextChange(
        () -> assertSuccess(fixture.piped("two", "secret", "set", "token", "--yes")));
    CliResult deployed = deploy();
    assertEquals(ExitCode.FAILURE, deployed.code());
    assertTrue(deployed.err().contains("or one of its secrets"), deployed.err());
    assertSuccess(deploy());
    assertDeployable();
  }

  @Test
  void secretChangeDoesNotRedeployRolledBackStack() {
    assertSuccess(deploy());
    DesiredStack.Running before =
        assertInstanceOf(DesiredStack.Running.class, desiredStack().orElseThrow());
    reportService(Rollout.ROLLED_BACK, 1, "exit 1", before.since() + 1);
    CliResult set = assertSuccess(fixture.piped("two", "secret", "set", "token", "--yes"));
    assertTrue(
        set.out().contains("shop will use the new value when it is next deployed"), set.out());
    assertTrue(
        cluster.lastPass().orElseThrow().plan().steps().isEmpty(),
        "the rolled-back stack must not be deployed again");
  }

  @Test
  void unreadableSecretCanBeListedSetAndRemoved() {
    assertSuccess(deploy());
    corrupt("secret/token");
    assertTrue(assertSuccess(fixture.run("secret", "ls")).out().contains("unreadable"));
    assertTrue(assertSuccess(fixture.run("stack", "ls")).out().contains("shop"));
    assertSuccess(fixture.piped("two", "secret", "set", "token", "--yes", "--no-wait"));
    assertDeployable();
    assertSuccess(fixture.piped("x", "secret", "set", "other"));
    corrupt("secret/other");
    assertSuccess(fixture.run("secret", "rm", "other", "--yes"));
  }

  private void corrupt(String name) {
    DocumentName document = new DocumentName(name);
    long revision = Optional.ofNullable(cluster.documents().get(document)).orElseThrow().revision();
    cluster.write(
        List.of(new DocumentWrite.Put(document, revision, DocumentContent.of("{corrupt"))));
  }

  @Test
  void limitsTotalSizeOfSecrets() {
    String large = "x".repeat(64 * 1024);
    for (int i = 0; i < 11; i++) {
      assertSuccess(fixture.piped(large, "secret", "set", "large" + i));
    }
    CliResult result = fixture.piped(large, "secret", "set", "large");
    assertEquals(ExitCode.FAILURE, result.code());
    assertTrue(result.err().contains("the total size of all secrets"), result.err());
  }
}
