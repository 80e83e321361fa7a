package org.personalcontainers.lab.image;

import java.util.List;
import java.util.stream.Stream;

/** The images of the stacks logging, influxdb, netdata and tracing. */
final class TelemetryImages {
  static final List<ImageRecipe> ALL =
      List.of(telegraf(), victoriaLogs(), influxDb(), netdata(), jaeger());

  private TelemetryImages() {}

  /** Contains only the plugins that the stacks use. The stacks replace upstream's entry point. */
  private static ImageRecipe telegraf() {
    String tags =
        """
        custom inputs.cpu inputs.disk inputs.diskio inputs.docker inputs.exec inputs.file
        inputs.haproxy inputs.kernel inputs.mem inputs.processes inputs.swap inputs.system
        inputs.tail outputs.health outputs.http outputs.influxdb parsers.csv parsers.grok
        parsers.influx parsers.json processors.regex serializers.influx serializers.template
        """;
    return new ImageRecipe(
        ImageName.of("telegraf:1.39.0-alpine"),
        List.of(
            new ImagePart.CaCertificates(),
            new ImagePart.Busybox(),
            new ImagePart.GoModule(
                "github.com/influxdata/telegraf",
                "v1.39.0",
                "h1:L9qChbfzDK5bzU7rD/THkVfpWZ/rinML3CEMpH+kYjo=",
                "-s -w -X github.com/influxdata/telegraf/internal.Version=1.39.0",
                List.of(tags.split("\\s+")),
                List.of(new FileCopy("./cmd/telegraf", "/usr/bin/telegraf")),
                List.of())),
        ContainerDefaults.withEntrypoint().command("telegraf"));
  }

  private static ImageRecipe victoriaLogs() {
    return new ImageRecipe(
        ImageName.of("victoriametrics/victoria-logs:v1.52.2"),
        List.of(
            new ImagePart.GoModule(
                "github.com/VictoriaMetrics/VictoriaLogs",
                "v1.52.2",
                "h1:pQ+odZC8cyAkths0NXqgr8lXtqB8r54THEIrS8kz1ik=",
                "-s -w",
                List.of(new FileCopy("./app/victoria-logs", "/victoria-logs-prod")),
                List.of())),
        ContainerDefaults.withEntrypoint("/victoria-logs-prod").ports("9428/tcp"));
  }

  /** Runs as root, unlike upstream. The stack replaces upstream's entry point. */
  private static ImageRecipe influxDb() {
    return new ImageRecipe(
        ImageName.of("influxdb:1.6.7-alpine"),
        List.of(
            new ImagePart.Busybox(),
            new ImagePart.TextFile("/etc/passwd", "root:x:0:0:root:/root:/bin/sh\n"),
            new ImagePart.TextFile(
                "/etc/influxdb/influxdb.conf",
                """
                meta = {dir = "/var/lib/influxdb/meta"}
                data = {dir = "/var/lib/influxdb/data", wal-dir = "/var/lib/influxdb/wal"}
                """),
            new ImagePart.DebianPackage("influxdb", "1.6.7", unchanged("/usr/bin/influxd")),
            new ImagePart.DebianPackage("influxdb-client", "1.6.7", unchanged("/usr/bin/influx"))),
        ContainerDefaults.withEntrypoint()
            .command("influxd")
            .ports("8086/tcp")
            .volumes("/var/lib/influxdb"));
  }

  /** Has only the built-in collectors. */
  private static ImageRecipe netdata() {
    return new ImageRecipe(
        ImageName.of("netdata/netdata:v1.37.1"),
        List.of(
            new ImagePart.Busybox(),
            new ImagePart.TextFile(
                "/etc/passwd", "root:x:0:0::/root:/bin/sh\nnetdata:x:201:201::/etc/netdata:\n"),
            new ImagePart.TextFile("/etc/group", "root:x:0:\nnetdata:x:201:\n"),
            new ImagePart.TextFile(
                "/usr/sbin/run.sh",
                """
                #!/bin/sh
                directories="/var/lib/netdata /var/cache/netdata /var/log/netdata"
                mkdir -p /root /etc/netdata $directories
                chown netdata $directories
                ln -sf /dev/stderr /var/log/netdata/error.log
                exec netdata -u netdata -D -s /host -p 19999 "$@"
                """),
            new ImagePart.DebianPackage("curl", "8.", unchanged("/usr/bin/curl")),
            new ImagePart.DebianPackage(
                "netdata-core",
                "1.37.1",
                unchanged("/usr/sbin/netdata", "/usr/lib/netdata/conf.d")),
            // Netdata crashes on streaming without this script.
            new ImagePart.DebianPackage(
                "netdata-plugins-bash",
                "1.37.1",
                unchanged("/usr/lib/netdata/plugins.d/system-info.sh")),
            new ImagePart.DebianPackage(
                "netdata-web", "1.37.1", unchanged("/usr/share/netdata/web"))),
        ContainerDefaults.withEntrypoint("/usr/sbin/run.sh").ports("19999/tcp"));
  }

  /** Jaeger 2.12.0 is released from the module's v1.75.0. The module lacks the web UI. */
  private static ImageRecipe jaeger() {
    return new ImageRecipe(
        ImageName.of("jaegertracing/jaeger:2.12.0"),
        List.of(
            new ImagePart.Busybox(),
            new ImagePart.GoModule(
                "github.com/jaegertracing/jaeger",
                "v1.75.0",
                "h1:OWj6uKRJ8QaH+AVypRwqINGi3Q/WOchbEfp53FJK0Xk=",
                "-s -w",
                List.of(new FileCopy("./cmd/jaeger", "/cmd/jaeger/jaeger-linux")),
                List.of())),
        ContainerDefaults.withEntrypoint("/cmd/jaeger/jaeger-linux")
            .ports("4317/tcp", "4318/tcp", "16686/tcp")
            .volumes("/tmp")
            .user("10001"));
  }

  private static List<FileCopy> unchanged(String... paths) {
    return Stream.of(paths).map(path -> new FileCopy(path, path)).toList();
  }
}
