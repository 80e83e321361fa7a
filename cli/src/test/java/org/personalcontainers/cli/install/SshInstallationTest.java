package org.personalcontainers.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.CliResult;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.ssh.RemoteShell;
import org.personalcontainers.cli.ssh.SshConnection.Output;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterStatus.NodeState;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;

/** Tests the decisions of the installation. NodeInstallOnNodesTest covers SSH and the script. */
final class SshInstallationTest {
  private final FakeHost pi1 = new FakeHost("pi1", "192.0.2.1");
  private final FakeHost pi2 = new FakeHost("pi2", "192.0.2.2");
  private final Map<String, FakeHost> hosts = Map.of("pi1", pi1, "pi2", pi2);
  private final List<ClusterStatus.Node> clusterNodes = new ArrayList<>();

  private boolean isConfirmed;
  private CliEnvironment environment =
      new CliResult.FakeEnvironment(Map.of(), CliEnvironment.OutputKind.PIPE);

  /** A machine that has the packages. */
  private final class FakeHost implements RemoteShell {
    final String name;
    String address;
    String membership = "";
    String joinFile = "";
    boolean reachable = true;
    String user = "root";
    final Set<String> receivedPasswords = new HashSet<>();

    FakeHost(String name, String address) {
      this.name = name;
      this.address = address;
    }

    @Override
    public Output run(List<String> command, byte[] input, Consumer<String> listener) {
      if (!reachable) {
        throw CliException.unreachable("ssh: no route to host");
      }
      if (command.equals(List.of("sudo", "-n", "true"))) {
        return new Output(1, List.of(), "");
      }
      if (command.contains("-S")) {
        receivedPasswords.add(new String(input, UTF_8).lines().findFirst().orElse(""));
      }
      String output = "user: " + user + "\ndirectory: /tmp/x";
      if (command.contains("check")) {
        output =
            "name: %s\naddress: %s\n%s\n%s"
                .formatted(name, address, membership, joinFile.replaceAll("(?m)^", "join: "));
      } else if (command.contains("pcctl")) {
        NodeList nodes = new NodeList(clusterNodes, List.of());
        output = new String(JsonCodec.of(NodeList.class).write(nodes), UTF_8);
      } else if (command.contains("/tmp/x/join.yml")) {
        joinFile = new String(input, UTF_8);
      }
      return new Output(0, output.lines().toList(), "");
    }

    @Override
    public String loginCommand() {
      return "ssh " + name;
    }

    @Override
    public void close() {}
  }

  @Test
  void changesNothingIfHostFailsAndNoOtherIsMember() {
    pi1.reachable = false;
    CliResult result = install(Optional.empty(), "pi1", "pi2");
    assertEquals(ExitCode.UNREACHABLE, result.code(), result.toString());
    assertEquals("", pi2.joinFile);
    assertTrue(result.out().contains("pi2  Skipped"), result.out());
    assertTrue(result.err().contains("1 of 2 hosts failed; nothing was changed"), result.err());
    assertTrue(result.err().contains("add --new-cluster NAME"), result.err());
  }

  @Test
  void installsOtherHostsIfClusterIsNamed() {
    pi1.reachable = false;
    CliResult result = install(Optional.of(new ClusterName("lab")), "pi1", "pi2");
    assertEquals(ExitCode.PARTLY_DONE, result.code(), result.toString());
    assertTrue(pi2.joinFile.startsWith("cluster: \"lab\""), pi2.joinFile);
  }

  @Test
  void keepsKeyAndRewritesManagersOnlyIfAddressChanges() {
    CliResult first = install(Optional.empty(), "pi1", "pi2");
    assertTrue(first.out().contains("also list one of its manager nodes"), first.toString());
    String original = pi1.joinFile;
    install(Optional.empty(), "pi2", "pi1");
    assertEquals(original, pi1.joinFile);

    pi2.address = "10.0.0.2";
    install(Optional.empty(), "pi1", "pi2");
    assertNotEquals(original, pi1.joinFile);
    assertEquals(original.replace("192.0.2.2", "10.0.0.2"), pi1.joinFile);
    assertEquals(pi1.joinFile, pi2.joinFile);
  }

  @Test
  void copiesJoinKeyOfOneHostOnlyAfterConfirmation() {
    install(Optional.empty(), "pi1");

    assertThrows(CliException.class, () -> install(Optional.empty(), "pi1", "pi2"));
    assertEquals("", pi2.joinFile);

    isConfirmed = true;
    install(Optional.empty(), "pi1", "pi2");
    assertEquals(pi1.joinFile, pi2.joinFile);
  }

  /** A terminal on which the user types these lines at hidden prompts. */
  private record Terminal(Iterator<String> typed) implements CliEnvironment {
    @Override
    public Optional<String> variable(String name) {
      return Optional.empty();
    }

    @Override
    public OutputKind outputKind() {
      return OutputKind.TERMINAL;
    }

    @Override
    public OptionalInt terminalHeight() {
      return OptionalInt.empty();
    }

    @Override
    public boolean isInputTerminal() {
      return true;
    }

    @Override
    public int timeoutFactor() {
      return 1;
    }

    @Override
    public Optional<String> readHidden(String prompt) {
      return Optional.of(typed.next());
    }
  }

  @ParameterizedTest
  @CsvSource({"second, second", "'', first"})
  void sendsSudoPasswordToAnotherHostOnlyOnRequest(String typed, String expected) {
    pi1.user = "pi";
    pi2.user = "pi";
    environment = new Terminal(List.of("first", typed).iterator());

    install(Optional.empty(), "pi1", "pi2");

    assertEquals(Set.of("first"), pi1.receivedPasswords);
    assertEquals(Set.of(expected), pi2.receivedPasswords);
  }

  @Test
  void failsMemberThatWasRemoved() {
    pi1.membership = "cluster: home\nid: c1\nmanager: running";
    pi2.membership = "cluster: home\nid: c1";
    clusterNodes.addAll(List.of(node("pi1", NodeState.READY), node("pi2", NodeState.UNREACHABLE)));
    assertEquals(ExitCode.SUCCESS, install(Optional.empty(), "pi1", "pi2").code());

    clusterNodes.set(1, node("pi2", NodeState.REMOVING));
    assertEquals(ExitCode.PARTLY_DONE, install(Optional.empty(), "pi1", "pi2").code());

    clusterNodes.removeLast();
    CliResult result = install(Optional.empty(), "pi1", "pi2");
    assertEquals(ExitCode.PARTLY_DONE, result.code(), result.toString());
    assertTrue(result.out().contains("pi2  Failed"), result.out());
    assertTrue(result.err().contains("A removed node does not rejoin"), result.err());
  }

  private static ClusterStatus.Node node(String name, NodeState state) {
    return new ClusterStatus.Node(
        new NodeName(name),
        Optional.empty(),
        state,
        "",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        List.of(),
        Optional.empty());
  }

  private CliResult install(Optional<ClusterName> newCluster, String... names) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    CliConsole console =
        new CliConsole(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            environment);
    SshInstallation.Settings settings =
        new SshInstallation.Settings(
            List.of(names),
            name -> Objects.requireNonNull(hosts.get(name)),
            Optional.empty(),
            new PackageSource.LocalFiles(List.of()),
            Optional.empty(),
            newCluster,
            newCluster.isPresent(),
            false,
            _ -> isConfirmed,
            OutputFormat.TABLE);
    try (SshInstallation installation = new SshInstallation(settings, console)) {
      ExitCode code = installation.run(Optional::empty);
      return new CliResult(code, out.toString(UTF_8), err.toString(UTF_8));
    }
  }
}
