package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.EnvParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * Replaces {@code env_file} with {@code environment}. Otherwise {@code docker stack deploy} would
 * need the files on the node, and would keep the quotes that docker compose strips.
 */
final class EnvFileInliner {
  private static final String ENV_FILE = "env_file";
  private static final String ENVIRONMENT = "environment";

  private final UploadedFiles files;
  private final VariableValues overrides;
  private final List<FileProblem> problems = new ArrayList<>();

  /**
   * Creates an inliner for one stack.
   *
   * @param overrides the variables of the compose file, which also apply to its env files
   */
  EnvFileInliner(UploadedFiles files, VariableValues overrides) {
    this.files = files;
    this.overrides = overrides;
  }

  /**
   * The service's own environment overrides its env files, and a later file overrides an earlier
   * one.
   */
  YamlNode.Mapping inline(YamlNode.Mapping service, ComposeService parsed) {
    VariableValues[] layers =
        parsed.resources().envFiles().reversed().stream()
            .map(file -> values(file.path()))
            .toArray(VariableValues[]::new);
    Map<String, String> variables = new LinkedHashMap<>();
    VariableValues.merge(layers)
        .byName()
        .forEach((name, value) -> variables.put(name.value(), value.reveal()));
    YamlNode.Mapping rest = YamlTreeEdits.without(service, ENV_FILE);
    return variables.isEmpty() ? rest : YamlTreeEdits.withSettings(rest, ENVIRONMENT, variables);
  }

  private VariableValues values(LocalFilePath path) {
    return files
        .find(path)
        .map(content -> EnvFileParser.parse(path.value(), content, overrides))
        .map(
            result ->
                switch (result) {
                  case EnvParseResult.Parsed(VariableValues values) -> values;
                  case EnvParseResult.Invalid(List<FileProblem> errors) -> {
                    problems.addAll(errors);
                    yield VariableValues.NONE;
                  }
                })
        .orElse(VariableValues.NONE);
  }

  List<FileProblem> problems() {
    return List.copyOf(problems);
  }
}
