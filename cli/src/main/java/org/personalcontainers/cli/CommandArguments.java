package org.personalcontainers.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Separates positional arguments from options in a command line that picocli would reject, because
 * it is incomplete or in Docker's syntax.
 *
 * @param positionals the indexes of the positional arguments
 * @param pendingOption the last argument, if it is an option that still needs its value
 */
record CommandArguments(List<Integer> positionals, Optional<OptionSpec> pendingOption) {
  static CommandArguments scan(CommandSpec spec, List<String> args) {
    List<Integer> positionals = new ArrayList<>();
    Optional<OptionSpec> pending = Optional.empty();
    for (int i = 0; i < args.size(); i++) {
      String argument = args.get(i);
      if (pending.isPresent()) {
        pending = Optional.empty();
      } else if (argument.startsWith("-") && !argument.equals("-")) {
        pending =
            Optional.ofNullable(spec.optionsMap().get(argument))
                .filter(option -> option.arity().min() > 0);
      } else {
        positionals.add(i);
      }
    }
    return new CommandArguments(List.copyOf(positionals), pending);
  }
}
