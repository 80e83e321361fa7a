package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Runs every command of the configuration and nodes guides, and sets up the situations that they
 * describe: a fourth node joins late, and a node's disks are replaced. Slow.
 */
@RealNodes(4)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NodesGuideTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String ADMIT = "pcctl node admit pi4";
  private static final String REPLACE = "pcctl node replace pi2";
  private static final String APPROVE = "pcctl cluster approve ID";
  private static final String CONTEXT = "pcctl context add home https://192.168.1.11:7670";

  private static final String EDITOR =
      """
      cat > /root/editor <<'END'
      #!/bin/sh
      sed -i '/^  pi2:/,/labels/s/labels: {}/labels: {disk: "big"}/' "$1"
      END
      chmod +x /root/editor
      """;

  private static final String PENDING_APPROVALS =
      "pcctl cluster approvals --output json | sed -n 's/.*\"id\": \"\\([^\"]*\\).*/\\1/p'";

  /** More approvals can be requested after the first one. */
  private static final String APPROVE_ALL =
      "for id in $(" + PENDING_APPROVALS + "); do pcctl cluster approve $id --yes; done";

  private final Map<String, String> answers =
      new HashMap<>(
          Map.of(
              "pcctl cluster edit",
              "y\n",
              "pcctl cluster apply --file cluster.yml",
              "y\n",
              "pcctl node label pi2 media=true",
              "y\n",
              "pcctl node drain pi3",
              "y\n",
              "pcctl node activate pi3",
              "y\n",
              ADMIT,
              "y\n",
              REPLACE,
              "y\n",
              APPROVE,
              "y\n"));

  private RealLab lab;
  private RealNode pi1;
  private GuideRunner guide;

  @BeforeAll
  void prepare(RealLab newLab) {
    lab = newLab;
    pi1 = newLab.node("pi1");
    pi1.shell(EDITOR);

    LabBootstrapper bootstrapper = LabBootstrapper.of(newLab, "home", "pi1", "pi2", "pi3");
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    guide = new GuideRunner(List.of("configuration.md", "nodes.md"), pi1, answers);
  }

  @Test
  void everyCommandSucceeds() throws IOException {
    List<String> failed = new ArrayList<>();
    for (String command : guide.commands()) {
      CommandResult result = guide.run(command, prepareCommand(command));
      if (!result.ok()) {
        failed.add(command + " failed: " + result);
      }
    }
    assertEquals(List.of(), failed);
    ClusterHealthCheck.await(lab, TIMEOUT, () -> pi1.run("sh", "-c", APPROVE_ALL));
  }

  /** Sets up the situation for a command and fills in its placeholders. */
  private String prepareCommand(String command) {
    return switch (command) {
      case ADMIT -> {
        addPendingNode();
        yield command;
      }
      case REPLACE -> {
        replacePi2Disks();
        yield command;
      }
      case CONTEXT -> {
        String output = pi1.output("pcctl", "user", "add", "anna", "--role", "admin");
        answers.put(CONTEXT, output.replaceAll("(?s).*code\\s+(\\S+).*", "$1\n"));
        yield output.replaceAll("(?s).*(pcctl context add) NAME (\\S+).*", "$1 home $2");
      }
      case APPROVE -> {
        leaveApprovalPending();
        yield command.replace("ID", awaitApprovalId());
      }
      default -> command;
    };
  }

  private void addPendingNode() {
    String createKey = "pcctl cluster key --ttl 1s --output json";
    String key =
        pi1.output("sh", "-c", createKey).replaceAll("(?s).*\"key\": \"([^\"]+)\".*", "$1");
    Await.until(
        TIMEOUT,
        "the key to expire",
        () -> pi1.output("pcctl", "cluster", "key", "ls").contains(" Expired "));
    pi1.shell("sed -i 's/^key: .*/key: " + key + "/' /etc/personal-containers/join.yml");
    new LabBootstrapper(lab).writeJoinFiles();
    awaitListed("^pi4 ");
  }

  private void replacePi2Disks() {
    lab.wipe(new NodeName("pi2"));
    new LabBootstrapper(lab).writeJoinFiles();
    awaitListed("^pi2 .*with a different key");
  }

  /** Replaces the node again without waiting for the approvals. */
  private void leaveApprovalPending() {
    replacePi2Disks();
    pi1.shell(REPLACE + " --yes --no-wait");
  }

  private void awaitListed(String line) {
    Await.until(
        TIMEOUT,
        line + " to be listed",
        () -> pi1.run("sh", "-c", "pcctl node ls | grep -q '" + line + "'").ok());
  }

  private String awaitApprovalId() {
    String first = PENDING_APPROVALS + " | grep -m1 .";
    Await.until(TIMEOUT, "a pending approval", () -> pi1.run("sh", "-c", first).ok());
    return pi1.output("sh", "-c", first).strip();
  }
}
