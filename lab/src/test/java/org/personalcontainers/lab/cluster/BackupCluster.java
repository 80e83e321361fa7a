package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/** A cluster that runs the {@link CounterApp}s, and a REST server outside it. */
final class BackupCluster {
  static final Duration TIMEOUT = Duration.ofMinutes(8);
  static final String SERVER_PASSWORD = "rest-secret-0815";

  /** The user "backup" with that password. */
  private static final String HTPASSWD = "backup:{SHA}VU7P5QEZQET8Pj0jI8mJMjKlsbc=\n";

  final RealLab lab;
  final ServiceContainers.Service server;

  BackupCluster(RealLab lab, CounterApp... apps) {
    this.lab = lab;
    server = ServiceContainers.create(lab, "restic/rest-server");
    server
        .withCopyToContainer(Transferable.of(HTPASSWD), "/data/.htpasswd")
        .withCommand("--path=/data")
        .waitingFor(Wait.forLogMessage(".*start server.*", 1))
        .start();
    CatalogueCluster.bootstrap(lab);
    ClusterHealthCheck.await(lab, TIMEOUT);
    CounterApp.loadImages(lab);
    first().shell("printf " + CounterApp.PASSWORD + " | pcctl secret set counter-password");
    pcctl("stack deploy core --yes --set DOMAIN=lab.test --set " + LabIngress.SMALL_POOL);
    for (CounterApp app : apps) {
      new LabStack(lab, app.toString()).deploy(app.compose());
      setNote(app, "first");
    }
  }

  RealNode first() {
    return LabStack.runningNodes(lab).getFirst();
  }

  String repository() {
    return "rest:http://" + server.address() + ":8000/";
  }

  /** Returns the options with which pcctl logs in to the server. */
  String login() {
    first()
        .shell(
            "printf 'RESTIC_REST_USERNAME=backup\\nRESTIC_REST_PASSWORD=%s\\n' > /root/rest.env"
                .formatted(SERVER_PASSWORD));
    return repository() + " --env-file /root/rest.env";
  }

  /** Otherwise, a test would see more backups at some times of the day. */
  void disableSchedule() {
    first()
        .shell(
            "pcctl cluster show -o yaml | sed -E 's/^(  schedule|  restore_test): .*/\\1: never/' | pcctl cluster apply --yes --file -");
  }

  void setNote(CounterApp app, String note) {
    first().shell("echo %s > %s && sync %2$s".formatted(note, app.noteFile()));
  }

  String pcctl(String arguments) {
    String output = LabStack.pcctl(lab, arguments);
    System.out.println("$ pcctl " + arguments + "\n" + output);
    return output;
  }

  <T> T read(Class<T> type, String arguments) {
    return JsonCodec.large(type)
        .read(LabStack.pcctl(lab, arguments + " --output json").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the error of a command that must fail. */
  String refusal(String arguments) {
    String error =
        String.valueOf(assertThrows(LabException.class, () -> pcctl(arguments)).getMessage());
    System.out.println(error);
    return error;
  }

  List<FindingCode> findings() {
    byte[] json =
        first()
            .run("pcctl", "cluster", "status", "--output", "json")
            .out()
            .getBytes(StandardCharsets.UTF_8);
    return JsonCodec.large(ClusterStatus.class).read(json).health().findings().stream()
        .map(Finding::code)
        .toList();
  }
}
