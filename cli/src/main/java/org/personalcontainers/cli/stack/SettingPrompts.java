package org.personalcontainers.cli.stack;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.StackName;

/** Prompts the user for the settings of a compose file that have no value yet. */
record SettingPrompts(CliConsole console) {
  /**
   * Returns the given values together with the user's input. {@code --yes} accepts a proposed host
   * name.
   *
   * @param source what the cluster has stored for the stack
   */
  static VariableValues promptForMissing(
      StackName stack,
      ComposeInput compose,
      VariableValues provided,
      StackSource source,
      Invocation cli) {
    boolean accepts = cli.isSet(CliOptions.YES);
    if (!cli.console().isTerminal() && !accepts) {
      return provided;
    }
    VariableValues known = VariableValues.merge(provided, new VariableValues(source.settings()));
    SettingPrompts prompts = new SettingPrompts(cli.console());
    SortedMap<VariableName, VariableValue> answers = new TreeMap<>();
    for (StackSetting setting : ComposeYaml.settings(compose.text(), known)) {
      VariableValues soFar = VariableValues.merge(known, new VariableValues(answers));
      boolean missing = setting.isPrompted() && soFar.find(setting.name()).isEmpty();
      if (!missing || !setting.isApplicable(soFar)) {
        continue;
      }
      Optional<String> proposal = setting.proposal(stack, source.domain()).map(DomainName::value);
      if (accepts) {
        proposal.ifPresent(text -> answers.put(setting.name(), setting.parse(text)));
      } else {
        answers.put(
            setting.name(),
            prompts.promptUntilValid(proposal.map(setting::withDefault).orElse(setting)));
      }
    }
    return VariableValues.merge(provided, new VariableValues(answers));
  }

  /** Repeats the prompt until the input is valid. */
  private VariableValue promptUntilValid(StackSetting setting) {
    while (true) {
      String text = readInput(setting);
      if (text.isEmpty() && setting.defaultValue().isPresent()) {
        return setting.defaultValue().get();
      }
      try {
        if (text.isEmpty()) {
          throw new IllegalArgumentException("expected " + setting.kind().expected());
        }
        return setting.parse(text);
      } catch (IllegalArgumentException invalid) {
        console.error(String.valueOf(invalid.getMessage()));
      }
    }
  }

  private String readInput(StackSetting setting) {
    return switch (setting.kind()) {
      case SECRET, PASSWORD -> confirmSecret(requireInput(promptHidden(setting)));
      case LOGIN -> readLogin(requireInput(promptVisible(setting)).strip());
      case TEXT, NUMBER, FLAG, DOMAIN -> requireInput(promptVisible(setting)).strip();
    };
  }

  private static String requireInput(Optional<String> line) {
    return line.orElseThrow(
        () -> CliException.invalidInput("no input received; nothing was changed"));
  }

  private String confirmSecret(String value) {
    if (!value.isEmpty()) {
      PasswordPrompt.confirm(value, console);
    }
    return value;
  }

  /** Only the hash of the password is kept. */
  private String readLogin(String user) {
    if (user.isEmpty()) {
      return "";
    }
    String password = PasswordPrompt.read("Password for " + user + ": ", console);
    PasswordPrompt.confirm(password, console);
    return BcryptPasswords.login(user, password).toString();
  }

  private Optional<String> promptHidden(StackSetting setting) {
    return console.environment().readHidden(prompt(setting) + " (input is hidden): ");
  }

  private Optional<String> promptVisible(StackSetting setting) {
    return promptVisible(prompt(setting) + defaultHint(setting));
  }

  /** Prompts with echo enabled. Returns empty at the end of input. */
  Optional<String> promptVisible(String prompt) {
    console.out().flush();
    console.err().print(prompt + ": ");
    console.err().flush();
    return console.readLine();
  }

  private static String prompt(StackSetting setting) {
    return setting.question().isEmpty() ? setting.name().value() : setting.question();
  }

  private static String defaultHint(StackSetting setting) {
    return setting
        .defaultText()
        .map(text -> setting.kind() == StackSetting.Kind.FLAG ? yesOrNo(setting) : text)
        .map(text -> text.isEmpty() ? "" : " [" + text + "]")
        .orElse("");
  }

  private static String yesOrNo(StackSetting setting) {
    boolean yes =
        setting.defaultValue().map(VariableValue::reveal).filter("true"::equals).isPresent();
    return yes ? "yes" : "no";
  }
}
