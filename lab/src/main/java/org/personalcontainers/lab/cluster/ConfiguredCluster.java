package org.personalcontainers.lab.cluster;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Adds the ingress, a floating address, a web app, alerts and backups to a new cluster. This
 * process receives the alerts.
 */
public final class ConfiguredCluster implements AutoCloseable {
  private static final CounterApp APP = CounterApp.POSTGRES;
  private static final String NOTE = "shared";

  private final RealLab lab;
  private final RealNode first;
  private final HttpServer webhook;
  private final AtomicInteger alerts = new AtomicInteger();
  private final String address;

  public ConfiguredCluster(RealLab lab, ProgressReporter log) {
    this.lab = lab;
    this.first = lab.nodes().getFirst();
    log.report("deploying the ingress, the floating address and a web app");
    this.address = RequestStream.deploy(lab);
    LabStack.loadImages(lab, DatabaseStack.POSTGRES_IMAGE);
    String host = first.address().replaceFirst("\\d+$", "1");
    try {
      webhook = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(host), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    configureAlerts(first, "http://" + host + ":" + webhook.getAddress().getPort() + "/alerts");
    webhook.createContext(
        "/",
        exchange -> {
          try (exchange) {
            log.report(
                "alert: "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            alerts.incrementAndGet();
            exchange.sendResponseHeaders(200, -1);
          }
        });
    webhook.start();
  }

  private static void configureAlerts(RealNode node, String url) {
    String yaml =
        node.output("pcctl", "cluster", "show", "--output", "yaml")
                .replaceFirst("(?m)^alerts:.*(\n .*)*", "")
            + "\nalerts: {grace: 1m, webhook: {url: \"%s\"}}\n".formatted(url);
    node.output("sh", "-c", "printf %s \"$1\" | pcctl cluster apply --yes --file -", "sh", yaml);
  }

  /** Also backs up all stacks. The schedule is off, so that no run depends on the time of day. */
  public void configureBackups(RealNode server) {
    if (first.run("test", "-e", "/root/key").ok()) {
      return;
    }
    String key = first.shell("ssh-keygen -qt ed25519 -N '' -f /root/key && cat /root/key.pub");
    server.output(
        "sh", "-c", "mkdir -p /root/.ssh && echo \"$0\" >> /root/.ssh/authorized_keys", key);
    LabStack.pcctl(
        lab, "backup init sftp:root@" + server.address() + ":/gluster/backups --ssh-key /root/key");
    first.shell(
        "pcctl cluster show -o yaml | sed -E 's/^(  schedule|  restore_test): .*/\\1: never/' | pcctl cluster apply --yes --file -");
  }

  /** Deploys an app that answers each request from PostgreSQL and from a shared file. */
  public void deployApp() {
    first.shell("printf " + CounterApp.PASSWORD + " | pcctl secret set counter-password --yes");
    updateApp(1);
    first.shell("echo %s > %s && sync %2$s".formatted(NOTE, APP.noteFile()));
    APP.awaitRows(first, NOTE);
  }

  /** Omits the app's local volume, which would pin it to one node. */
  public void updateApp(long version) {
    new LabStack(lab, APP.toString())
        .deploy(
            APP.compose()
                .replace("local:/local", "/opt/docker/services/${PCCTL_STACK}/more:/more")
                .replace("VERSION: \"1\"", "VERSION: \"" + version + "\""));
  }

  public boolean appAnswers() {
    return RequestStream.request(address, APP.toString(), "/cgi-bin/rows")
        .out()
        .strip()
        .matches("(\\d+) \\1 " + NOTE);
  }

  public boolean webAnswers() {
    return RequestStream.request(address, "web", "/").ok();
  }

  /** Returns the number of notifications received. */
  public int alerts() {
    return alerts.get();
  }

  @Override
  public void close() {
    webhook.stop(0);
  }
}
