package org.personalcontainers.core.compose.interpolation;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.interpolation.InterpolationParser.InterpolationException;
import org.personalcontainers.core.compose.interpolation.InterpolationTemplate.Absence;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.spec.tree.ExpansionBudget;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SourcePosition;

/**
 * Interpolates variables. Each missing variable is reported once, with the lines where it is used.
 */
public final class Interpolator {
  /**
   * Interpolated values are visible in docker inspect, so cluster secrets are not available as
   * variables.
   */
  private static final String SECRET_HINT =
      "; or store it as a secret and read it from a file (see pcctl secret set --help)";

  /** In an env file, a dollar sign is usually part of a password. */
  private static final String QUOTE_HINT =
      "; for a literal dollar sign, put the value in single quotes";

  private static final String TOO_LARGE = "variables expand to more than " + ExpansionBudget.LIMIT;
  private static final String TOO_LARGE_REMEDY =
      "use shorter values, or move them to separate files";

  private static final int MAX_POSITIONS = 5;

  /** These may be empty, because they protect another system and are usually optional. */
  private static final Pattern MAIL_CREDENTIAL =
      Pattern.compile("(SMTP|MAIL)\\w*", Pattern.CASE_INSENSITIVE);

  /** A named volume that an optional prefix turns into a bind mount: ${VOLUME_PATH}data:/data. */
  private static final Pattern VOLUME_PREFIX = Pattern.compile("\\$\\{\\w+}\\w[\\w.-]*:/[^$]*");

  private final Function<VariableName, Optional<VariableValue>> values;
  private final DollarSignLocator locator;
  private final ParseContext context;
  private final Map<VariableName, Missing> missing = new LinkedHashMap<>();
  private final Set<SourcePosition> invalidPositions = new TreeSet<>();
  private final ExpansionBudget inserted = new ExpansionBudget();
  private Optional<ParseContext> notices = Optional.empty();
  private Set<VariableName> required = Set.of();

  public Interpolator(
      Function<VariableName, Optional<VariableValue>> values,
      DollarSignLocator locator,
      ParseContext context) {
    this.values = values;
    this.locator = locator;
    this.context = context;
  }

  /**
   * Makes an unset variable empty with a warning, as Docker does, where that can work and is safe.
   * Declared settings remain required.
   */
  public void allowUnset(List<StackSetting> settings, ParseContext warnings) {
    required = settings.stream().map(StackSetting::name).collect(Collectors.toSet());
    notices = Optional.of(warnings);
  }

  /** Returns the value of a variable that a key names. Records an error if there are too many. */
  public Optional<VariableValue> value(KeyPath path, SourcePosition position, VariableName name) {
    Optional<VariableValue> value = values.apply(name);
    if (value.isPresent() && !inserted.tryAddValue(value.get().reveal().length())) {
      context.add(path, position, TOO_LARGE, TOO_LARGE_REMEDY);
      return Optional.of(new VariableValue.Plain(""));
    }
    return value;
  }

  /** Returns the interpolated text, or empty if an error was recorded. */
  public Optional<VariableValue> interpolate(KeyPath path, SourcePosition position, String text) {
    if (text.indexOf('$') < 0) {
      return Optional.of(new VariableValue.Plain(text));
    }
    try {
      Expansion expansion = new Expansion(path, position, allowsUnset(path, text));
      expansion.expand(InterpolationParser.parse(text));
      return expansion.result();
    } catch (InterpolationException e) {
      if (invalidPositions.add(position)) {
        context.add(path, locator.locate(position, e.dollarIndex()), e.problem(), e.remedy());
      }
      return Optional.empty();
    }
  }

  /** An empty password is unsafe, and so is ${DATA}/etc, which would mount the host's /etc. */
  private static boolean allowsUnset(KeyPath path, String text) {
    List<String> keys = path.segments();
    return switch (keys.size() > 2 && keys.getFirst().equals("services") ? keys.get(2) : "") {
      case "environment", "command", "entrypoint", "healthcheck" ->
          !VariableName.looksSecret(
              MAIL_CREDENTIAL.matcher(path.last() + " " + text).replaceAll(""));
      case "volumes" -> VOLUME_PREFIX.matcher(text).matches();
      default -> false;
    };
  }

  /** Returns the value of a variable, or records the variable as missing. */
  public Optional<VariableValue> require(KeyPath path, SourcePosition position, VariableName name) {
    Optional<VariableValue> value = value(path, position, name);
    if (value.isEmpty()) {
      missing.putIfAbsent(name, new Missing(path, name + " is not set", List.of(position)));
    }
    return value;
  }

  public void reportMissing(Collection<VariableName> known) {
    missing.forEach((name, found) -> report(name, found, known));
  }

  private void report(VariableName name, Missing found, Collection<VariableName> known) {
    String hint = "add " + name + "=... to .env, or " + alternativeHint(name);
    context.add(
        found.path(),
        found.positions().getFirst(),
        found.problem() + found.otherLines(),
        similarName(name, known)
                .map(similar -> hint + "; or did you mean ${" + similar + "}?")
                .orElse(name.isLikelySecret() ? hint + SECRET_HINT : hint)
            + (context.fileType() == EnvFileErrorHints.ENV ? QUOTE_HINT : ""));
  }

  /**
   * Avoids suggesting --set for secrets, because command arguments are visible in the process list.
   */
  private static String alternativeHint(VariableName name) {
    return name.isLikelySecret()
        ? "to a file that you pass with --env-file"
        : "pass --set " + name + "=...";
  }

  private Optional<VariableName> similarName(VariableName name, Collection<VariableName> known) {
    Map<String, VariableName> byLowerCase = new LinkedHashMap<>();
    known.stream()
        .filter(other -> !other.equals(name))
        .forEach(other -> byLowerCase.put(other.value().toLowerCase(Locale.ROOT), other));
    return context.suggest(name.value(), byLowerCase.keySet()).map(byLowerCase::get);
  }

  private void recordMissing(
      InterpolationTemplate.Variable variable, Expansion expansion, String problem) {
    Missing found = missing.get(variable.name());
    if (found == null && missing.size() >= ParseContext.MAX_PROBLEMS) {
      return;
    }
    if (found == null) {
      found = new Missing(expansion.path, problem, new ArrayList<>());
      missing.put(variable.name(), found);
    }
    if (found.positions().size() < MAX_POSITIONS) {
      SourcePosition position = locator.locate(expansion.position, variable.dollarIndex());
      if (!found.positions().contains(position)) {
        found.positions().add(position);
      }
    }
  }

  /** A required variable without a value. */
  private record Missing(KeyPath path, String problem, List<SourcePosition> positions) {
    String otherLines() {
      String lines =
          positions.stream()
              .skip(1)
              .map(SourcePosition::line)
              .distinct()
              .map(String::valueOf)
              .collect(Collectors.joining(", "));
      return lines.isEmpty() ? "" : " (also used in line " + lines + ")";
    }
  }

  /** The interpolation of one text. */
  private final class Expansion {
    private final KeyPath path;
    private final SourcePosition position;
    private final boolean allowsUnset;
    private final StringBuilder text = new StringBuilder();
    private boolean complete = true;
    private boolean secret;

    Expansion(KeyPath path, SourcePosition position, boolean allowsUnset) {
      this.allowsUnset = allowsUnset;
      this.path = path;
      this.position = position;
    }

    void expand(InterpolationTemplate template) {
      for (InterpolationTemplate.Part part : template.parts()) {
        switch (part) {
          case InterpolationTemplate.Text(String plain) -> text.append(plain);
          case InterpolationTemplate.Variable variable -> expand(variable);
        }
      }
    }

    private void expand(InterpolationTemplate.Variable variable) {
      Optional<VariableValue> value = values.apply(variable.name());
      boolean absent =
          value.isEmpty()
              || (variable.absence() == Absence.UNSET_OR_EMPTY && value.get().reveal().isEmpty());
      switch (variable.operator()) {
        case ALTERNATIVE -> expandAlternative(absent, variable.operand());
        case DEFAULT -> expandWithDefault(absent, value, variable.operand());
        case NONE, REQUIRED -> expandRequired(absent, value, variable);
      }
    }

    private void expandAlternative(boolean absent, InterpolationTemplate operand) {
      if (!absent) {
        expand(operand);
      }
    }

    private void expandWithDefault(
        boolean absent, Optional<VariableValue> value, InterpolationTemplate operand) {
      if (absent) {
        expand(operand);
      } else {
        value.ifPresent(this::append);
      }
    }

    private void expandRequired(
        boolean absent, Optional<VariableValue> value, InterpolationTemplate.Variable variable) {
      if (absent && canBeUnset(variable)) {
        VariableName name = variable.name();
        notices
            .orElseThrow()
            .add(
                path,
                locator.locate(position, variable.dollarIndex()),
                name + " is not set, so it is empty",
                "add " + name + "=... to .env, or " + alternativeHint(name));
      } else if (absent) {
        recordMissing(variable, this, describeMissing(value, variable));
        complete = false;
      } else {
        value.ifPresent(this::append);
      }
    }

    private boolean canBeUnset(InterpolationTemplate.Variable variable) {
      return allowsUnset
          && notices.filter(warnings -> !warnings.isFull()).isPresent()
          && variable.operator() == InterpolationTemplate.Operator.NONE
          && !required.contains(variable.name());
    }

    private String describeMissing(
        Optional<VariableValue> value, InterpolationTemplate.Variable variable) {
      Expansion message = new Expansion(path, position, false);
      message.expand(variable.operand());
      String reason = message.text.toString().strip();
      return variable.name()
          + (value.isEmpty() ? " is not set" : " is empty")
          + (reason.isEmpty() || message.secret ? "" : ": " + quoted(reason));
    }

    private void append(VariableValue value) {
      if (!inserted.tryAddValue(value.reveal().length())) {
        throw new InterpolationException(0, TOO_LARGE, TOO_LARGE_REMEDY);
      }
      text.append(value.reveal());
      secret |= value instanceof VariableValue.Secret;
    }

    Optional<VariableValue> result() {
      if (!complete) {
        return Optional.empty();
      }
      return Optional.of(
          secret
              ? new VariableValue.Secret(text.toString())
              : new VariableValue.Plain(text.toString()));
    }
  }
}
