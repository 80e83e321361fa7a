package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealNode;

/** A plain host on which user pi runs Gitea with docker compose, in the directory gitea. */
record ComposeHost(RealNode host) {
  /** Lists Gitea's labels for a GET, and adds one for a POST. */
  static final String LABELS = "/api/v1/orgs/team/labels";

  private static final Duration TIMEOUT = Duration.ofMinutes(12);

  /** Starts Gitea. Root on the client can then log in with SSH, by the host's name. */
  void start(RealNode client) {
    String key =
        client.shell(
            "mkdir -p ~/.ssh; ssh-keygen -qt ed25519 -N '' -f ~/.ssh/id_ed25519; cat ~/.ssh/id_ed25519.pub");
    client.shell(
        "printf 'Host %s\\nHostName %s\\nStrictHostKeyChecking accept-new\\n' > ~/.ssh/config"
            .formatted(host, host.address()));
    host.load(ImageStore.of(LabHome.fromEnvironment(), System.out::println).archive("gitea/gitea"));
    try (DebianMirrorProxy mirror =
        DebianMirrorProxy.startFor(host, Checkout.file("lab/target/debian"))) {
      mirror.configureApt(host);
      runScript("compose-host.sh", key);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a resource of this package on the host. */
  void runScript(String name, String argument) {
    try (InputStream script = Objects.requireNonNull(ComposeHost.class.getResourceAsStream(name))) {
      host.outputWithin(
          TIMEOUT,
          "sh",
          "-c",
          new String(script.readAllBytes(), StandardCharsets.UTF_8),
          "sh",
          argument);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns curl's options for Gitea's API. */
  String login() {
    return "-u anna:" + host.shell("cat /root/token");
  }
}
