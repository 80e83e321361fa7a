package org.personalcontainers.cli.stack;

import org.personalcontainers.cli.declaration.CliCommand;

/**
 * The options that set compose variables. They are separate from their parser so that the help page
 * does not load it.
 */
public final class VariableOptions {
  static final String FILE = "--env-file";
  static final String SET = "--set";
  static final String PROFILE = "--profile";
  static final String DOMAIN = "--domain";
  static final String AUTH = "--auth";
  static final String STORAGE = "--storage";

  private VariableOptions() {}

  public static CliCommand addTo(CliCommand command) {
    return command
        .repeatable(
            "HOST[=SERVICE[:PORT]]",
            "Serve a service over HTTPS; kept until you pass another domain, or none",
            DOMAIN)
        .repeatable(
            "SOURCE[=KIND]",
            "Put a mount on block, shared or local storage, or leave it external; kept for later deployments",
            STORAGE)
        .option(
            "cluster|none",
            "Put the cluster's login in front of the routes; kept for later deployments",
            AUTH)
        .with(AccessOptions::addTo)
        .repeatable("NAME=VALUE", "Set a variable; overrides env files", SET)
        .repeatable("FILE", "Read variables from a file; overrides .env", FILE)
        .repeatable(
            "NAME", "Enable the services of a profile (default: COMPOSE_PROFILES)", PROFILE);
  }
}
