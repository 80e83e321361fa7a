package org.personalcontainers.cli.app;

import org.personalcontainers.cli.command.CliOptions;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options of {@code pcctl app deploy} and {@code pcctl app update}. They are separate from
 * their parser so that the help page does not load it.
 */
final class AppOptions {
  static final String NAME = "--name";
  static final String DOMAIN = "--domain";
  static final String INTERNAL = "--internal";
  static final String PUBLIC = "--public";
  static final String PORT = "--port";
  static final String ROUTE = "--route";
  static final String HEALTH = "--health";
  static final String REPLICAS = "--replicas";
  static final String ENV = "--env";
  static final String ENV_FILE = "--env-file";
  static final String VOLUME = "--volume";
  static final String AUTH = "--auth";
  static final String OPEN = "--open";
  static final String NO_HSTS = "--no-hsts";
  static final String SHOW = "--show";
  static final String MEMORY = "--memory";
  static final String CPUS = "--cpus";
  static final String AUTO_UPDATE = "--auto-update";
  static final String AUTO_UPDATE_INTERVAL = "--auto-update-interval";
  static final String HSTS = "--hsts";
  static final String DOMAIN_RM = "--domain-rm";
  static final String ENV_RM = "--env-rm";
  static final String VOLUME_RM = "--volume-rm";
  static final String AUTH_RM = "--auth-rm";
  static final String PUBLISH = "--publish";
  static final String PUBLISH_RM = "--publish-rm";
  static final String SECRET = "--secret";
  static final String SECRET_RM = "--secret-rm";

  private AppOptions() {}

  static CommandSpec addDeployOptions(CommandSpec spec) {
    return addShared(spec)
        .addOption(CliOptions.value("NAME", "App name (default: the image name)", NAME));
  }

  static CommandSpec addUpdateOptions(CommandSpec spec) {
    return addShared(spec)
        .addOption(CliOptions.flag("Send the HSTS header again", HSTS))
        .addOption(CliOptions.repeatable("NAME", "Remove a domain", DOMAIN_RM))
        .addOption(
            CliOptions.repeatable(
                "PORT", "Remove a published port, such as 8080 or 53/udp", PUBLISH_RM))
        .addOption(CliOptions.repeatable("NAME", "Remove a mounted secret", SECRET_RM))
        .addOption(CliOptions.repeatable("NAME", "Remove an environment variable", ENV_RM))
        .addOption(
            CliOptions.repeatable(
                "TARGET", "Remove the mount at this container path; its data is kept", VOLUME_RM))
        .addOption(
            CliOptions.repeatable("USER", "Remove a user that was set with --auth", AUTH_RM));
  }

  /** Returns whether the command line has any of the options of {@code app update}. */
  static boolean hasUpdateOption(ParseResult args) {
    return addUpdateOptions(CommandSpec.create()).optionsMap().keySet().stream()
        .anyMatch(args::hasMatchedOption);
  }

  private static CommandSpec addShared(CommandSpec spec) {
    return spec.addOption(
            CliOptions.repeatable(
                "NAME", "Domain to serve the app on over HTTPS (repeatable)", DOMAIN))
        .addOption(
            CliOptions.flag(
                "Serve the domains only on the internal entry point; without a domain, only other services can reach the app",
                INTERNAL))
        .addOption(CliOptions.flag("Move an internal app to the public entry point", PUBLIC))
        .addOption(CliOptions.value("PORT", "Port that the container listens on", PORT))
        .addOption(
            CliOptions.repeatable(
                "PORT:TARGET",
                "Publish a port on the LAN, such as 8080:80 or 53:53/udp",
                "-p",
                PUBLISH))
        .addOption(
            CliOptions.repeatable("NAME", "Mount a cluster secret at /run/secrets/NAME", SECRET))
        .addOption(CliOptions.value("PATH", "Route only this path prefix, such as /api", ROUTE))
        .addOption(
            CliOptions.value(
                "PATH", "HTTP health check path; unhealthy containers receive no requests", HEALTH))
        .addOption(CliOptions.value("N", "Number of replicas", REPLICAS))
        .addOption(CliOptions.repeatable("NAME=VALUE", "Set an environment variable", "-e", ENV))
        .addOption(
            CliOptions.repeatable("FILE", "Read environment variables from a file", ENV_FILE))
        .addOption(
            CliOptions.repeatable(
                "SOURCE:TARGET", "Mount a named volume, or a path under /opt/docker", "-v", VOLUME))
        .addOption(
            CliOptions.value(
                "SIZE", "Memory limit of each container, such as 256M; 0 for no limit", MEMORY))
        .addOption(
            CliOptions.value("N", "CPU limit of each container, such as 0.5; 0 for no limit", CPUS))
        .addOption(
            CliOptions.repeatable(
                "USER",
                "Require basic authentication and prompt for the password; also accepts"
                    + " USER:@PASSWORD_FILE, an htpasswd line or @HTPASSWD_FILE",
                AUTH))
        .addOption(
            CliOptions.value(
                "POLICY",
                "Update the image automatically: digest, patch, minor, notify or off",
                AUTO_UPDATE))
        .addOption(
            CliOptions.value(
                "TIME", "Time between update checks (default: 15m)", AUTO_UPDATE_INTERVAL))
        .addOption(CliOptions.flag("Remove authentication that was set with --auth", OPEN))
        .addOption(CliOptions.flag("Do not send the HSTS header", NO_HSTS))
        .addOption(CliOptions.flag("Print the generated compose file without deploying it", SHOW));
  }
}
