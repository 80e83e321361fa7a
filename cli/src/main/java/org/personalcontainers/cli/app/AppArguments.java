package org.personalcontainers.cli.app;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.stack.AccessOptions;
import org.personalcontainers.cli.stack.EnvFileLoader;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/** Converts the options of {@code app deploy} and {@code app update} to an {@link AppChange}. */
record AppArguments(Invocation cli) {
  private static final String[] NONE = {};

  /**
   * Reads the env files and the passwords, so call it only once.
   *
   * @param deployed supplies the logins of the deployed app, whose hashes are reused
   */
  AppChange toChange(Optional<String> image, Supplier<List<BasicAuthLogin>> deployed) {
    Optional<Boolean> internal = choice(AppOptions.INTERNAL, AppOptions.PUBLIC);
    Optional<Boolean> hsts = choice(AppOptions.HSTS, AppOptions.NO_HSTS);
    Optional<Boolean> open = choice(AppOptions.OPEN, AppOptions.AUTH);
    Optional<AppChange.EnvChange> env = Optional.of(environment());
    List<BasicAuthLogin> logins =
        isSet(AppOptions.AUTH) ? new BasicAuthResolver(cli).logins(deployed.get()) : List.of();
    return new AppChange(
        image,
        list(values(AppOptions.DOMAIN), AppOptions.DOMAIN_RM),
        internal,
        number(AppOptions.PORT),
        value(AppOptions.ROUTE),
        value(AppOptions.HEALTH),
        list(logins.stream().map(BasicAuthLogin::toString).toList(), AppOptions.AUTH_RM),
        open,
        hsts,
        env,
        number(AppOptions.REPLICAS),
        list(values(AppOptions.VOLUME), AppOptions.VOLUME_RM),
        value(AppOptions.MEMORY),
        value(AppOptions.CPUS),
        value(AppOptions.AUTO_UPDATE),
        value(AppOptions.AUTO_UPDATE_INTERVAL),
        list(values(AppOptions.PUBLISH), AppOptions.PUBLISH_RM),
        list(values(AppOptions.SECRET), AppOptions.SECRET_RM),
        Optional.of(AccessOptions.read(cli, clusterLogin())));
  }

  private Optional<Boolean> clusterLogin() {
    if (values(AppOptions.AUTH).contains(AccessChange.CLUSTER)) {
      return Optional.of(true);
    }
    return Optional.of(false)
        .filter(_ -> isSet(AppOptions.OPEN) || values(AppOptions.AUTH).contains(AccessChange.NONE));
  }

  /** Prints the compose file that the manager would generate. */
  ExitCode show(Supplier<AppSpec> app) {
    if (!AccessOptions.read(cli, clusterLogin().filter(on -> on)).toValues().byName().isEmpty()) {
      throw CliException.invalidInput(
              "--show cannot print the cluster's login or --network, because they are not part of the file")
          .withHint("omit them here, and pass them to pcctl stack deploy");
    }
    cli.out().print(AppComposeFile.render(valid(app)));
    return ExitCode.SUCCESS;
  }

  /**
   * Returns the name from {@code --name}, or {@code blog} for {@code example.org/team/blog:1.2}.
   */
  StackName name(String image) {
    String baseName =
        image.replaceFirst("@.*$", "").replaceFirst("^.*/", "").replaceFirst(":.*$", "");
    try {
      return new StackName(value(AppOptions.NAME).orElse(baseName));
    } catch (InvalidValueException invalid) {
      throw CliException.invalidInput(AppOptions.NAME + ": " + invalid.getMessage());
    }
  }

  StackSource fetchSource(StackName name) {
    return StackChangeFlow.fetchSource(cli.client(), name);
  }

  static AppSpec valid(Supplier<AppSpec> app) {
    try {
      return app.get();
    } catch (InvalidValueException invalid) {
      throw CliException.invalidInput(invalid.problem() + "\n" + invalid.remedy());
    }
  }

  /** Values from an env file are secrets. */
  private AppChange.EnvChange environment() {
    SortedMap<String, String> secrets = new TreeMap<>();
    for (String file : values(AppOptions.ENV_FILE)) {
      EnvFileLoader.read(file)
          .byName()
          .forEach((name, value) -> secrets.put(name.value(), value.reveal()));
    }
    SortedMap<String, String> assigned = new TreeMap<>();
    for (String assignment : values(AppOptions.ENV)) {
      int separator = assignment.indexOf('=');
      if (separator < 1) {
        throw invalidValue(AppOptions.ENV, assignment, "NAME=VALUE");
      }
      assigned.put(assignment.substring(0, separator), assignment.substring(separator + 1));
    }
    return new AppChange.EnvChange(assigned, secrets, values(AppOptions.ENV_RM));
  }

  private Optional<AppChange.ListChange> list(List<String> added, String removeOption) {
    return added.isEmpty() && !isSet(removeOption)
        ? Optional.empty()
        : Optional.of(new AppChange.ListChange(added, values(removeOption)));
  }

  /** Returns true for the first option, false for the second, and empty for neither. */
  private Optional<Boolean> choice(String yes, String no) {
    if (isSet(yes) && isSet(no)) {
      throw CliException.invalidInput(
          "conflicting options: " + yes + " and " + no + " cannot be used together");
    }
    return isSet(yes) || isSet(no) ? Optional.of(isSet(yes)) : Optional.empty();
  }

  private Optional<Integer> number(String option) {
    try {
      return value(option).map(Integer::parseInt);
    } catch (NumberFormatException e) {
      throw invalidValue(option, value(option).orElseThrow(), "a number");
    }
  }

  private static CliException invalidValue(String option, String text, String expected) {
    return CliException.invalidInput(
        "invalid value for " + option + ": \"" + text + "\": expected " + expected);
  }

  boolean isSet(String option) {
    return cli.isSet(option);
  }

  private Optional<String> value(String option) {
    return cli.option(option);
  }

  private List<String> values(String option) {
    return List.of(cli.option(option, NONE));
  }
}
