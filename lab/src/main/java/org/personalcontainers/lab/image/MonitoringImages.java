package org.personalcontainers.lab.image;

import java.util.List;
import java.util.stream.Stream;

/** The images of the monitoring stack. */
final class MonitoringImages {
  static final List<ImageRecipe> ALL =
      List.of(prometheus(), alertmanager(), nodeExporter(), cadvisor());

  private MonitoringImages() {}

  private static ImageRecipe prometheus() {
    return new ImageRecipe(
        ImageName.of("prom/prometheus:v3"),
        withBusybox(
            new ImagePart.WritableDirectory("/prometheus"),
            new ImagePart.NextDebianPackage(
                new ImagePart.DebianPackage(
                    "prometheus",
                    "3",
                    List.of(
                        new FileCopy("/usr/bin/prometheus", "/bin/prometheus"),
                        new FileCopy("/usr/bin/promtool", "/bin/promtool"),
                        new FileCopy("/usr/share/prometheus/web", "/usr/share/prometheus/web"))))),
        ContainerDefaults.withEntrypoint("/bin/prometheus")
            .ports("9090/tcp")
            .volumes("/prometheus")
            .user("nobody")
            .workingDirectory("/prometheus"));
  }

  private static ImageRecipe alertmanager() {
    String templates = "/usr/share/prometheus/alertmanager";
    return new ImageRecipe(
        ImageName.of("prom/alertmanager:v0.28.1"),
        withBusybox(
            new ImagePart.WritableDirectory("/alertmanager"),
            new ImagePart.DebianPackage(
                "prometheus-alertmanager",
                "0.28.1",
                List.of(
                    new FileCopy("/usr/bin/prometheus-alertmanager", "/bin/alertmanager"),
                    new FileCopy("/usr/bin/amtool", "/bin/amtool"),
                    new FileCopy(templates, templates)))),
        ContainerDefaults.withEntrypoint("/bin/alertmanager")
            .ports("9093/tcp")
            .volumes("/alertmanager")
            .user("nobody")
            .workingDirectory("/alertmanager"));
  }

  private static ImageRecipe nodeExporter() {
    return new ImageRecipe(
        ImageName.of("prom/node-exporter:v1.9.0"),
        withBusybox(
            new ImagePart.DebianPackage(
                "prometheus-node-exporter",
                "1.9.0",
                List.of(new FileCopy("/usr/bin/prometheus-node-exporter", "/bin/node_exporter")))),
        ContainerDefaults.withEntrypoint("/bin/node_exporter").ports("9100/tcp").user("nobody"));
  }

  private static ImageRecipe cadvisor() {
    return new ImageRecipe(
        ImageName.of("ghcr.io/google/cadvisor:v0.53.0"),
        withBusybox(
            new ImagePart.GoMain(
                new ImagePart.GoModule(
                    "github.com/google/cadvisor",
                    "v0.53.0",
                    "h1:pmveUw2VBlr/T2SBE9Fsp8gdLhKWyOBkECGbaas9mcI=",
                    "-s -w",
                    List.of(new FileCopy(".", "/usr/bin/cadvisor")),
                    List.of()),
                "doc.go",
                ImageRecipes.resource("cadvisor-main.go"))),
        ContainerDefaults.withEntrypoint("/usr/bin/cadvisor").ports("8080/tcp"));
  }

  private static List<ImagePart> withBusybox(ImagePart... parts) {
    Stream<ImagePart> base =
        Stream.of(
            new ImagePart.CaCertificates(),
            new ImagePart.Busybox(),
            ImageRecipes.user("nobody", 65534, 65534),
            ImageRecipes.group("nobody", 65534));
    return Stream.concat(base, Stream.of(parts)).toList();
  }
}
