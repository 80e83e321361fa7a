package org.personalcontainers.cli.stack;

import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.spec.tree.YamlScalars;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.spec.yaml.IngressEditor;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.StackName;

/**
 * Prompts for the ACME email address when the ingress stack is deployed, and saves it in
 * cluster.yml.
 */
record AcmeEmailPrompt(StackName stack, ApiClient client, CliConsole console) {
  private static final String PROMPT =
      "Email address for ordering certificates (leave empty to skip)";

  static void prompt(StackName stack, Invocation cli) {
    boolean interactive = !cli.isSet(CliOptions.YES) && !cli.isDryRun();
    if (StackCatalogue.INGRESS_STACKS.contains(stack)
        && cli.console().isTerminal()
        && interactive) {
      new AcmeEmailPrompt(stack, cli.client(), cli.console()).prompt();
    }
  }

  private void prompt() {
    SpecRevision current = client.send(ControlApi.GET_SPEC);
    if (lacksEmail(current.yaml())) {
      readEmail().ifPresent(email -> trySave(email, current));
    }
  }

  /** Returns false if the spec cannot be parsed, because a newer pcctl may have written it. */
  private static boolean lacksEmail(String yaml) {
    return ClusterYaml.parse("cluster.yml", yaml)
            instanceof ClusterSpecResult.Valid(var spec, var _)
        && spec.ingress().email().isEmpty();
  }

  /** A failure is only reported, because the ingress works without an email address. */
  private void trySave(EmailAddress email, SpecRevision current) {
    try {
      save(email, current);
    } catch (CliException error) {
      console.warn(String.valueOf(error.getMessage()));
    }
  }

  private Optional<EmailAddress> readEmail() {
    while (true) {
      String text = new SettingPrompts(console).promptVisible(PROMPT).orElse("").strip();
      try {
        return text.isEmpty() ? Optional.empty() : Optional.of(new EmailAddress(text));
      } catch (IllegalArgumentException invalid) {
        console.error(String.valueOf(invalid.getMessage()));
      }
    }
  }

  private void save(EmailAddress email, SpecRevision current) {

    SpecRevision next = new SpecRevision(current.revision(), withEmail(email, current.yaml()));
    ApplySpecResult change =
        client.send(
            ControlApi.APPLY_SPEC.call(next).with(ApiParameters.REASON, "stack deploy " + stack));
    console.err().println("Email address saved in revision " + change.revision() + ".");
    console.err().flush();
  }

  private static String withEmail(EmailAddress email, String yaml) {
    String entry = "email: " + YamlScalars.format(email.value());
    return IngressEditor.withEmail(email, yaml)
        .orElseThrow(() ->
            CliException.failed(
                "cannot add the email address to cluster.yml automatically; nothing was"
                    + " changed\n"
                    + "To add \""
                    + entry
                    + "\" under \"ingress:\" yourself, run: pcctl cluster edit"));
  }
}
