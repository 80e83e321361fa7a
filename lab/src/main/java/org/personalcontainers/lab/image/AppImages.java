package org.personalcontainers.lab.image;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.CpuArchitecture;

/**
 * The recipes for the catalogue's apps. They have the users, paths and scripts of the upstream
 * images, as far as the stacks use them. The scripts also set the upstream image's variables.
 */
final class AppImages {
  static final List<ImageRecipe> ALL =
      List.of(gitea(), wordpress(), syncthing(), radicale(), mosquitto(), nodeRed());

  private AppImages() {}

  private static ImageRecipe gitea() {
    return new ImageRecipe(
        ImageName.of("gitea/gitea:1.25.5-rootless"),
        List.of(
            new ImagePart.Busybox(),
            ImageRecipes.user("git", 1000, 1000),
            ImageRecipes.group("git", 1000),
            new ImagePart.CondaPackage(
                "gitea", "1.25.5", new FileCopy("bin/gitea", "/app/gitea/gitea")),
            debian("libc6", "2.", libraries("libresolv.so.2", "libdl.so.2", "libpthread.so.0")),
            debian(
                "git",
                "1:2.",
                "/usr/bin/git",
                "/usr/bin/git-upload-pack",
                "/usr/bin/git-receive-pack",
                "/usr/share/git-core/templates"),
            debian("bash", "5.", "/usr/bin/bash"),
            script(
                "/usr/local/bin/gitea",
                """
                export GITEA_WORK_DIR=/var/lib/gitea HOME=/var/lib/gitea/git TMPDIR=/tmp/gitea
                [ "$1" = --config ] || set -- --config /etc/gitea/app.ini "$@"
                exec /app/gitea/gitea "$@"
                """),
            new ImagePart.WritableDirectory("/var/lib/gitea"),
            new ImagePart.WritableDirectory("/etc/gitea")),
        ContainerDefaults.withEntrypoint("gitea")
            .ports("2222/tcp", "3000/tcp")
            .volumes("/var/lib/gitea", "/etc/gitea")
            .user("1000:1000")
            .workingDirectory("/var/lib/gitea"));
  }

  private static ImageRecipe wordpress() {
    String source = "/usr/src/wordpress";
    return new ImageRecipe(
        ImageName.of("wordpress:6.8.12"),
        List.of(
            new ImagePart.Busybox(),
            ImageRecipes.user("www-data", 33, 33),
            ImageRecipes.group("www-data", 33),
            debian("apache2", "2.4.", "/usr/sbin/apache2", "/etc/mime.types"),
            debian(
                "libapache2-mod-php8.4",
                "8.4.",
                "/usr/lib/apache2/modules",
                "/usr/lib/php/20240924",
                "/usr/share/zoneinfo/UTC"),
            moved("php8.4-cli", "8.4.", "/usr/bin/php8.4", "/usr/local/bin/php"),
            debian("curl", "8.", "/usr/bin/curl"),
            debian("wordpress-theme-twentytwentyfive", "6.8.12"),
            moved("wordpress", "6.8.12", "/usr/share/wordpress", source),
            // Upstream has no such file, and its script treats an empty one as missing.
            new ImagePart.TextFile(source + "/wp-config.php", ""),
            resource(source + "/wp-config-docker.php", "wordpress-config.php"),
            new ImagePart.TextFile(source + "/.htaccess", "FallbackResource /index.php\n"),
            resource("/etc/apache2/apache2.conf", "wordpress-apache.conf"),
            resource("/etc/php/8.4/apache2/php.ini", "wordpress-php.ini"),
            resource("/etc/php/8.4/cli/php.ini", "wordpress-php.ini"),
            script("/usr/local/bin/apache2-foreground", "exec apache2 -DFOREGROUND\n"),
            script(
                "/usr/local/bin/docker-ensure-installed.sh",
                """
                [ -e index.php ] || cp -R /usr/src/wordpress/. .
                [ -s wp-config.php ] || cp wp-config-docker.php wp-config.php
                exec "$@"
                """),
            new ImagePart.WritableDirectory("/var/www/html")),
        ContainerDefaults.withEntrypoint()
            .command("docker-ensure-installed.sh", "apache2-foreground")
            .ports("80/tcp")
            .volumes("/var/www/html")
            .workingDirectory("/var/www/html"));
  }

  /** Debian has only version 1, whose commands and database differ. */
  private static ImageRecipe syncthing() {
    return new ImageRecipe(
        ImageName.of("syncthing/syncthing:2.0.15"),
        List.of(
            new ImagePart.Busybox(),
            new ImagePart.CondaPackage(
                "syncthing", "2.0.15", new FileCopy("bin/syncthing", "/bin/syncthing")),
            debian("util-linux", "2.", "/usr/bin/setpriv"),
            script(
                "/bin/entrypoint.sh",
                """
                export STGUIADDRESS=0.0.0.0:8384 STHOMEDIR=/var/syncthing/config STNOUPGRADE=1
                chown "$PUID:$PGID" "$HOME"
                exec /usr/bin/setpriv --reuid="$PUID" --regid="$PGID" --clear-groups "$@"
                """)),
        ContainerDefaults.withEntrypoint("/bin/entrypoint.sh", "/bin/syncthing")
            .ports("8384/tcp", "22000/tcp")
            .volumes("/var/syncthing"));
  }

  private static ImageRecipe radicale() {
    return new ImageRecipe(
        ImageName.of("ghcr.io/kozea/radicale:3.5.3"),
        List.of(
            new ImagePart.CaCertificates(),
            new ImagePart.Busybox(),
            ImageRecipes.user("radicale", 1000, 1000),
            ImageRecipes.group("radicale", 1000),
            moved("python3.13", "3.13.", "/usr/bin/python3.13", "/app/bin/python"),
            debian(
                "libpython3.13-stdlib",
                "3.13.",
                "/usr/lib/python3.13",
                "/usr/lib/python3.13/lib-dynload",
                "/usr/share/zoneinfo"),
            debian("python3-bcrypt", "4.", "/usr/lib/python3/dist-packages"),
            moved("radicale", "3.5.3", "/usr/bin/radicale", "/app/bin/radicale"),
            new ImagePart.WritableDirectory("/var/lib/radicale")),
        ContainerDefaults.withEntrypoint("/app/bin/python", "/app/bin/radicale")
            .command("--hosts", "0.0.0.0:5232")
            .volumes("/var/lib/radicale")
            .user("radicale")
            .workingDirectory("/app"));
  }

  private static ImageRecipe mosquitto() {
    return new ImageRecipe(
        ImageName.of("eclipse-mosquitto:2.0.21"),
        List.of(
            new ImagePart.Busybox(),
            ImageRecipes.user("mosquitto", 1883, 1883),
            ImageRecipes.group("mosquitto", 1883),
            debian("mosquitto", "2.0.21", "/usr/sbin/mosquitto", "/usr/bin/mosquitto_passwd"),
            debian(
                "mosquitto-clients", "2.0.21", "/usr/bin/mosquitto_pub", "/usr/bin/mosquitto_sub"),
            new ImagePart.WritableDirectory("/mosquitto/data")),
        ContainerDefaults.withEntrypoint()
            .command("/usr/sbin/mosquitto", "-c", "/mosquitto/config/mosquitto.conf")
            .ports("1883/tcp")
            .volumes("/mosquitto/data", "/mosquitto/log"));
  }

  /** The last version that runs on Debian's Node.js 20. */
  private static ImageRecipe nodeRed() {
    return new ImageRecipe(
        ImageName.of("nodered/node-red:4.1.18"),
        List.of(
            new ImagePart.Busybox(),
            ImageRecipes.user("node-red", 1000, 1000),
            ImageRecipes.group("node-red", 1000),
            moved("nodejs", "20.", "/usr/bin/node", "/usr/local/bin/node"),
            debian("nodejs", "20.", "/usr/share/nodejs"),
            new ImagePart.NpmPackages(new TreeMap<>(Map.of("node-red", "4.1.18")), new TreeMap<>()),
            script(
                "/usr/src/node-red/entrypoint.sh",
                "exec node-red --userDir /data flows.json \"$@\"\n"),
            new ImagePart.WritableDirectory("/data")),
        ContainerDefaults.withEntrypoint("./entrypoint.sh")
            .ports("1880/tcp")
            .user("node-red")
            .workingDirectory("/usr/src/node-red"));
  }

  private static String[] libraries(String... names) {
    String machine = CpuArchitecture.ofHost() == CpuArchitecture.AMD64 ? "x86_64" : "aarch64";
    return Stream.of(names)
        .map(name -> "/usr/lib/" + machine + "-linux-gnu/" + name)
        .toArray(String[]::new);
  }

  private static ImagePart debian(String name, String version, String... files) {
    return new ImagePart.DebianPackage(
        name, version, Stream.of(files).map(file -> new FileCopy(file, file)).toList());
  }

  private static ImagePart moved(String name, String version, String from, String to) {
    return new ImagePart.DebianPackage(name, version, List.of(new FileCopy(from, to)));
  }

  private static ImagePart script(String path, String commands) {
    return new ImagePart.TextFile(path, "#!/bin/sh\n" + commands);
  }

  private static ImagePart resource(String path, String name) {
    return new ImagePart.TextFile(path, ImageRecipes.resource(name));
  }
}
