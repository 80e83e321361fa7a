package org.personalcontainers.cli;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Names the pcctl equivalents of Docker's commands and options, for error messages. */
final class DockerHints {
  private static final String PS = "To list services and containers, run: pcctl stack ps [STACK]";
  private static final String LOGS = "To show logs, run: pcctl stack logs STACK [SERVICE]";
  private static final String DEPLOY = "To deploy a compose file, run: pcctl stack deploy FILE";
  private static final String RUN = "To run an image, run: pcctl app deploy IMAGE --domain NAME";
  private static final String EXEC =
      "To run a command in a container, run: pcctl stack exec STACK SERVICE COMMAND";
  private static final String SCALE =
      "To scale a service, run: pcctl stack scale STACK SERVICE=REPLICAS";
  private static final String RESTART =
      "To restart containers, run: pcctl stack restart STACK [SERVICE]";
  private static final String START = "To start a stack, run: pcctl stack start STACK";
  private static final String STOP = "To stop a stack, run: pcctl stack stop STACK";
  private static final String REMOVE = "To remove a stack, run: pcctl stack rm STACK";
  private static final String LIST = "To list stacks, run: pcctl stack ls";
  private static final String SHOW = "To show a stack, run: pcctl stack show STACK";
  private static final String CHECK = "To validate a compose file, run: pcctl stack check FILE";
  private static final String STATUS = "To show the cluster, run: pcctl cluster status";
  private static final String IMAGES =
      "To run your own image, use pcctl stack deploy --build or pcctl image push";
  private static final String NETWORKS =
      "Networks are defined in a compose file or in cluster.yml; to edit that, run: pcctl cluster"
          + " edit";
  private static final String MANAGERS =
      "The managers are defined in cluster.yml; to edit it, run: pcctl cluster edit";

  /** By the name of a docker command, which is the same below service, container and compose. */
  private static final Map<String, String> CONTAINER_COMMANDS =
      Map.ofEntries(
          entry("ps", PS),
          entry("logs", LOGS),
          entry("up", DEPLOY),
          entry("deploy", DEPLOY),
          entry("run", RUN),
          entry("create", RUN),
          entry("exec", EXEC),
          entry("scale", SCALE),
          entry("restart", RESTART),
          entry("start", START),
          entry("stop", STOP),
          entry("down", REMOVE),
          entry("rm", REMOVE),
          entry("ls", LIST),
          entry("inspect", SHOW),
          entry(
              "update",
              "To change a service, edit its compose file and run: pcctl stack deploy FILE\n"
                  + "For an app, run: pcctl app update APP"),
          entry("rollback", "To roll back a stack, run: pcctl stack rollback STACK"),
          entry("build", IMAGES),
          entry("pull", IMAGES),
          entry("push", IMAGES),
          entry("images", IMAGES));

  /** By the first one or two arguments. */
  private static final Map<String, String> OTHER_COMMANDS =
      Map.ofEntries(
          entry("service", PS),
          entry("service ls", PS),
          entry("container", PS),
          entry("container ls", PS),
          entry("compose", DEPLOY),
          entry("compose config", CHECK),
          entry("stack config", CHECK),
          entry("stack update", DEPLOY),
          entry("app run", RUN),
          entry("app create", RUN),
          entry(
              "login",
              "To log in to a registry, run: pcctl registry login\n"
                  + "To connect to a cluster, run: pcctl context add NAME https://MANAGER:7670"),
          entry("logout", "To log out of a registry, run: pcctl registry logout"),
          entry("info", STATUS),
          entry("status", STATUS),
          entry("system", STATUS),
          entry("swarm", STATUS),
          entry("swarm init", "To create a cluster, run: pcctl cluster bootstrap"),
          entry(
              "swarm join",
              "A node joins with the key in its join.yml; to create a key, run: pcctl cluster key"),
          entry("swarm join-token", "To create a join key, run: pcctl cluster key"),
          entry("swarm leave", "To remove a node, run: pcctl node rm NODE"),
          entry("config", "Configs are defined under configs: in a compose file\n" + DEPLOY),
          entry("node ps", PS),
          entry(
              "node update",
              "To set a label, run: pcctl node label NODE NAME=VALUE\n"
                  + "To change the availability, run: pcctl node drain NODE, or pcctl node activate"
                  + " NODE"),
          entry("node promote", MANAGERS),
          entry("node demote", MANAGERS),
          entry("network create", NETWORKS),
          entry("network rm", NETWORKS),
          entry("volume create", "A named volume is created when a stack that uses it is deployed"),
          entry("volume inspect", "To show the volumes, run: pcctl volume status"),
          entry(
              "secret inspect",
              "The value of a secret is never shown; to list secrets, run: pcctl secret ls"),
          entry(
              "context create",
              "To add a context, run: pcctl context add NAME https://MANAGER:7670"));

  private DockerHints() {}

  /** Returns the hint for the arguments of a command that pcctl does not have. */
  static Optional<String> forCommand(List<String> args) {
    String first = args.getFirst();
    String second = subcommand(args.subList(1, args.size()));
    boolean isGroup = List.of("service", "container", "compose").contains(first);
    return Optional.ofNullable(OTHER_COMMANDS.get(first + " " + second))
        .or(() -> Optional.ofNullable(CONTAINER_COMMANDS.get(isGroup ? second : first)))
        .or(() -> Optional.ofNullable(OTHER_COMMANDS.get(first)));
  }

  /** Skips options and their values, as in {@code compose -f blog.yml up}. */
  private static String subcommand(List<String> args) {
    int index = 0;
    while (index < args.size() && args.get(index).startsWith("-")) {
      index += 2;
    }
    return index < args.size() ? args.get(index) : "";
  }

  /** Returns the hint for an option that the command does not have. */
  static Optional<String> forOption(String argument, CommandSpec spec) {
    return switch (argument.split("=", 2)[0]) {
      case "--format", "-q", "--quiet", "--filter", "--no-trunc" ->
          ifPresent(spec, "--output", "For complete, machine-readable output, use --output json");
      case "-f", "--file", "--force" ->
          ifPresent(spec, "--set", "Pass the compose file as an argument, without an option")
              .filter(_ -> !argument.equals("--force"))
              .or(() -> ifPresent(spec, "--yes", "To skip the confirmation, use --yes"));
      case "-d", "--detach" -> ifPresent(spec, "--no-wait", "To return at once, use --no-wait");
      case "-n" -> ifPresent(spec, "--tail", "To limit the number of lines, use --tail N");

      case "--restart" -> ifPresent(spec, "--domain", "The containers of an app always restart");
      case "-e", "--env" -> ifPresent(spec, "--set", "To set a variable, use --set NAME=VALUE");
      default -> Optional.empty();
    };
  }

  private static Optional<String> ifPresent(CommandSpec spec, String option, String hint) {
    return spec.optionsMap().containsKey(option) ? Optional.of(hint) : Optional.empty();
  }
}
