package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealNode;

/**
 * Runs the commands of a guide on one node, in a terminal. Only code blocks marked {@code sh} are
 * run; the guides mark other commands {@code shell}.
 *
 * @param pages the pages to run in order, relative to docs/guides
 * @param answers the input for each command that prompts
 */
record GuideRunner(List<String> pages, RealNode node, Map<String, String> answers) {
  /** In an answer, this delays the rest, which a hidden prompt would otherwise read too. */
  static final String AFTER_HIDDEN_INPUT = "\f";

  private static final String IN_TERMINAL =
      """
      cd /root
      log=$(mktemp)
      {
        printf %s "$2"
        while [ -n "$3" ] && [ "$(grep -A1 'input is hidden' $log | wc -l)" -lt 2 ]; do sleep 0.2; done
        printf %s "$3"
      } | VISUAL=/root/editor EDITOR=/root/editor script -qfec "$1" $log
      """;

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
  private static final Pattern YAML_BLOCK = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

  /** An editor that inserts lines below {@code ingress:} and removes the existing acme setting. */
  private static final String EDITOR =
      """
      cat > /root/editor <<'END'
      #!/bin/sh
      sed -i -e '/^  acme: /d' -e '/^ingress:$/r /root/lines' "$1"
      END
      chmod +x /root/editor
      """;

  /** Loads the images that a reader would pull, under the tags that the guides use. */
  static void loadImages(RealNode node) {
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    List.of("traefik", "stefanprodan/podinfo").forEach(image -> node.load(store.archive(image)));
    loadStackImage(node, "httpd");
    node.shell("docker tag httpd:2.4.71 httpd:2.4");
    node.shell("docker tag stefanprodan/podinfo:6.9.2 stefanprodan/podinfo:6.9.3");
  }

  /** Loads a lab image, also under the default tag of the catalogue stack with the same name. */
  static void loadStackImage(RealNode node, String name) {
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    node.load(store.archive(name));
    String tag =
        new String(StackCatalogue.find(name).orElseThrow(), StandardCharsets.UTF_8)
            .replaceFirst("(?s).*_VERSION:[\\s{]+default: ([\\w.-]+).*", "$1");
    node.shell("docker tag " + store.name(name) + " " + name + ":" + tag);
  }

  /** Sets the lines that the editor inserts below {@code ingress:} in cluster.yml. */
  void setIngressEdit(String lines) {
    node.shell("cat > /root/lines <<'END'\n" + lines + "END");
    node.shell(EDITOR);
  }

  private String text() throws IOException {
    StringBuilder text = new StringBuilder();
    for (String page : pages) {
      text.append(Files.readString(Path.of("../docs/guides", page)));
    }
    return text.toString();
  }

  /** Writes the guide's first compose file to the node. */
  void writeFirstComposeFile(String file) throws IOException {
    Matcher matcher = YAML_BLOCK.matcher(text());
    if (!matcher.find()) {
      throw new AssertionError("no compose file in " + pages);
    }
    Files.writeString(node.hostPath("/root/" + file), matcher.group(1));
  }

  List<String> commands() throws IOException {
    List<String> lines = new ArrayList<>();
    BLOCK.matcher(text()).results().forEach(block -> block.group(1).lines().forEach(lines::add));
    if (!lines.containsAll(answers.keySet())) {
      throw new AssertionError("some inputs match no command in " + pages + ": " + lines);
    }
    return lines;
  }

  /** Runs all commands in order. For a curl command, waits until all given nodes serve the URL. */
  void runAll(List<RealNode> ingressNodes) throws IOException {
    for (String command : commands()) {
      if (command.startsWith("curl ")) {
        ingressNodes.forEach(ingressNode -> awaitServed(ingressNode, command.split(" ")[1], ""));
      } else {
        CommandResult result = run(command);
        if (!result.ok()) {
          throw new AssertionError(command + " failed: " + result);
        }
      }
    }
  }

  /** Runs a command under script(1), which supplies the input. */
  CommandResult run(String command) {
    return run(command, command);
  }

  /** Runs a command whose addresses or ids differ from the documented one. */
  CommandResult run(String documented, String command) {
    String[] input = answers.getOrDefault(documented, "").split(AFTER_HIDDEN_INPUT, 2);
    return node.runWithin(
        TIMEOUT,
        "sh",
        "-c",
        IN_TERMINAL,
        "sh",
        command,
        input[0],
        input.length > 1 ? input[1] : "");
  }

  /** Waits until the URL is served with a certificate from Pebble. */
  void awaitServed(RealNode ingressNode, String url, String text) {
    Await.until(
        TIMEOUT,
        url + " to be served by " + ingressNode + " with a certificate",
        () -> isServed(ingressNode, url, text));
  }

  boolean isServed(RealNode ingressNode, String url, String text) {
    String name = url.replaceFirst("https://([^/]*)/.*", "$1");
    String resolve = name + ":443:" + ingressNode.address();
    CommandResult page =
        node.run("curl", "-sf", "-m", "5", "--cacert", "/root/root.pem", "--resolve", resolve, url);
    return page.ok() && page.out().contains(text);
  }
}
