package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.personalcontainers.core.api.workload.StackPasswordList;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** Deploys the core stack, and Miniflux with its PostgreSQL database, on a bootstrapped lab. */
public final class DemoApp {
  private static final String STACK = "miniflux";
  private static final String COMPOSE_FILE = STACK + ".yml";
  private static final String DOMAIN = "miniflux.lab.test";
  private static final List<String> IMAGES = List.of("traefik", "miniflux/miniflux", "postgres");
  static final BlockVolumeName VOLUME = new BlockVolumeName(STACK + "_data");
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final RealLab lab;
  private final List<RealNode> nodes;

  public DemoApp(RealLab lab) {
    this.lab = lab;
    this.nodes = lab.nodes().stream().filter(node -> node.kind() == NodeKind.NODE).toList();
  }

  /** Returns when the admin user can log in at the floating address. */
  public void deploy(ProgressReporter progress) {
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), progress);
    List<Path> images = IMAGES.stream().map(store::archive).toList();
    progress.report("Loading the Traefik, Miniflux and PostgreSQL images into the nodes.");
    nodes.forEach(node -> images.forEach(node::load));
    // The images must survive the power cut that the instructions suggest.
    nodes.forEach(node -> node.output("sync", "-f", "/"));
    RealNode first = nodes.getFirst();
    String file = "/root/" + COMPOSE_FILE;
    first.output("sh", "-c", "printf %s \"$1\" > " + file, "sh", composeFile());
    run(progress, "pcctl stack deploy core");
    run(progress, "pcctl cluster vip " + floatingAddress() + " --yes");
    run(progress, "pcctl stack deploy " + file + " --set DOMAIN=" + DOMAIN + " --yes");
    String login = curlCommand(adminPassword(), "me");
    Await.until(TIMEOUT, "Miniflux to accept the login", () -> first.run("sh", "-c", login).ok());
  }

  /**
   * Explains how to open the app from the machine that runs the lab, and how to make its database
   * fail over.
   *
   * @param labFlag the option that selects this lab, with a leading space, or an empty string
   */
  public String instructions(String labFlag) {
    String password = adminPassword();
    List<NodeName> holders =
        new BlockStoreProbe(lab).mountedOn(VOLUME).stream().map(RealNode::name).toList();
    RealNode other =
        nodes.stream()
            .filter(node -> !holders.contains(node.name()))
            .findFirst()
            .orElse(nodes.getFirst());
    return """
    To open Miniflux, add "%1$s %2$s" to /etc/hosts, and accept the self-signed certificate:
      URL:       https://%2$s/
      User:      admin
      Password:  %3$s
    Or call its API:
      %4$s
    """
            .formatted(floatingAddress(), DOMAIN, password, curlCommand(password, "me"))
        + (holders.isEmpty() ? "" : failoverInstructions(holders.getFirst(), other, labFlag));
  }

  private static String failoverInstructions(NodeName holder, RealNode other, String labFlag) {
    return """

    The database runs on %1$s. Cut its power, and Miniflux returns with its data in about a minute:
      ./pcctl lab kill %1$s%3$s
      ./pcctl lab exec %2$s%3$s -- pcctl volume ls
      ./pcctl lab boot %1$s%3$s
    """
        .formatted(holder, other, labFlag);
  }

  /** Miniflux reads the user from the database, so the request tests both services. */
  String curlCommand(String password, String resource) {
    return "curl -fk -m 10 --noproxy '*' --resolve %1$s:443:%2$s -u admin:%3$s https://%1$s/v1/%4$s"
        .formatted(DOMAIN, floatingAddress(), password, resource);
  }

  /** Returns a free address of the lab's subnet. */
  String floatingAddress() {
    return nodes.getFirst().address().replaceFirst("\\d+$", "9");
  }

  String adminPassword() {
    String json = nodes.getFirst().output("pcctl", "stack", "password", STACK, "--output=json");
    StackPasswordList list =
        JsonCodec.of(StackPasswordList.class).read(json.getBytes(StandardCharsets.UTF_8));
    return Objects.requireNonNull(list.passwords().get(new VariableName("ADMIN_PASSWORD")));
  }

  private static String composeFile() {
    try (InputStream stream = DemoApp.class.getResourceAsStream(COMPOSE_FILE)) {
      return new String(
          Objects.requireNonNull(stream, COMPOSE_FILE).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void run(ProgressReporter progress, String command) {
    RealNode first = nodes.getFirst();
    progress.report(first + "$ " + command);
    CommandResult output = first.runWithin(TIMEOUT, command.split(" "));
    if (!output.ok()) {
      throw new LabException("`" + command + "` failed on " + first + ": " + output.text());
    }
    progress.report(output.text());
  }
}
