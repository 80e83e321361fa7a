package org.personalcontainers.cli.app;

import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.stack.AccessOptions;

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

  static CliCommand addDeployOptions(CliCommand command) {
    return addShared(command).option("NAME", "App name (default: the image name)", NAME);
  }

  static CliCommand addUpdateOptions(CliCommand command) {
    return addShared(command)
        .flag("Send the HSTS header again", HSTS)
        .repeatable("NAME", "Remove a domain", DOMAIN_RM)
        .repeatable("PORT", "Remove a published port, such as 8080 or 53/udp", PUBLISH_RM)
        .repeatable("NAME", "Remove a mounted secret", SECRET_RM)
        .repeatable("NAME", "Remove an environment variable", ENV_RM)
        .repeatable(
            "TARGET", "Remove the mount at this container path; its data is kept", VOLUME_RM)
        .repeatable("USER", "Remove a user that was set with --auth", AUTH_RM);
  }

  /** Returns whether the command line has any of the options of {@code app update}. */
  static boolean hasUpdateOption(Invocation cli) {
    return addUpdateOptions(CliCommand.of("")).spec().optionsMap().keySet().stream()
        .anyMatch(cli::isSet);
  }

  private static CliCommand addShared(CliCommand command) {
    return command
        .repeatable("NAME", "Domain to serve the app on over HTTPS (repeatable)", DOMAIN)
        .flag(
            "Serve the domains only on the internal entry point; without a domain, only other services can reach the app",
            INTERNAL)
        .flag("Move an internal app to the public entry point", PUBLIC)
        .option("PORT", "Port that the container listens on", PORT)
        .repeatable(
            "PORT:TARGET", "Publish a port on the LAN, such as 8080:80 or 53:53/udp", "-p", PUBLISH)
        .repeatable("NAME", "Mount a cluster secret at /run/secrets/NAME", SECRET)
        .option("PATH", "Route only this path prefix, such as /api", ROUTE)
        .option("PATH", "HTTP health check path; unhealthy containers receive no requests", HEALTH)
        .option("N", "Number of replicas", REPLICAS)
        .repeatable("NAME=VALUE", "Set an environment variable", "-e", ENV)
        .repeatable("FILE", "Read environment variables from a file", ENV_FILE)
        .repeatable(
            "SOURCE:TARGET", "Mount a named volume, or a path under /opt/docker", "-v", VOLUME)
        .option("SIZE", "Memory limit of each container, such as 256M; 0 for no limit", MEMORY)
        .option("N", "CPU limit of each container, such as 0.5; 0 for no limit", CPUS)
        .repeatable(
            "USER",
            "Require the cluster's login (--auth cluster), or basic authentication with a prompt for the password; also accepts"
                + " USER:@PASSWORD_FILE, an htpasswd line or @HTPASSWD_FILE",
            AUTH)
        .option(
            "POLICY",
            "Update the image automatically: digest, patch, minor, notify or off",
            AUTO_UPDATE)
        .option("TIME", "Time between update checks (default: 15m)", AUTO_UPDATE_INTERVAL)
        .flag("Remove authentication that was set with --auth", OPEN)
        .with(AccessOptions::addTo)
        .flag("Do not send the HSTS header", NO_HSTS)
        .flag("Print the generated compose file without deploying it", SHOW);
  }
}
