package org.personalcontainers.lab.install;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.HostCommand;

/** Checks terraform/ without an account. micromamba installs the tools from conda-forge. */
@Tag("e2e")
class TerraformTest {
  private static final Path TOOLS = Path.of("target/terraform-tools").toAbsolutePath();
  private static final Path MODULES = Checkout.file("terraform");
  private static final String SHARED = "cli/src/main/resources/org/personalcontainers/cli/install";

  /**
   * conda-forge has only provider 1.20.0. docs/reference/test-coverage.md lists these differences.
   */
  private static final String ADAPT_TO_OLD_PROVIDER =
      """
      sed -i -e 's/~> 2\\.[0-9]*/1.20.0/' -e 's/digitalocean_reserved_ip/digitalocean_floating_ip/g' \
        -e '/subscription_tier_slug/d' *.tf tests/*
      source=$("$0/bin/tofu" providers | sed -n 's/.*provider\\[\\(.*\\)\\].*/\\1/p' | head -n 1)
      plugins=plugins/$source/1.20.0/linux_$(dpkg --print-architecture)
      mkdir -p "$plugins"
      find "$0" -type f -name 'terraform-provider-digitalocean*' ! -name '*.json' -exec cp {} "$plugins" ';'
      """;

  @BeforeAll
  static void installTools() {
    if (!Files.exists(TOOLS.resolve("bin/tflint"))) {
      // The provider depends on Terraform 0.12, which is not needed.
      run(
          Path.of("."),
          "micromamba create -q -y -p \"$0\" -c conda-forge --no-deps opentofu=1.11.5 tflint=0.62.1"
              + " terraform-provider-digitalocean=1.20.0");
    }
  }

  @Test
  void passesFormatCheckAndLint() {
    run(MODULES, "\"$0/bin/tofu\" fmt -check -diff -recursive && \"$0/bin/tflint\" --recursive");
  }

  @Test
  void validatesAndPassesTestsWithMockProvider(@TempDir Path copy) {
    run(Checkout.file(""), "cp -r --parents terraform " + SHARED + " " + copy);
    Path module = copy.resolve("terraform/digitalocean");
    run(module, "\"$0/bin/tofu\" get; " + ADAPT_TO_OLD_PROVIDER);
    run(module, "\"$0/bin/tofu\" init -plugin-dir=plugins && \"$0/bin/tofu\" validate");
    String output = run(module, "\"$0/bin/tofu\" test -no-color");
    assertTrue(output.contains("4 passed, 0 failed"), output);
  }

  /** Runs a script in which $0 is the directory of the tools. */
  private static String run(Path directory, String script) {
    CommandResult result =
        HostCommand.of("env", "-C", directory.toString(), "sh", "-ec", script, TOOLS.toString())
            .withTimeout(Duration.ofMinutes(10))
            .run();
    assertTrue(result.ok(), () -> script + "\n" + result.out() + result.err());
    return result.out();
  }
}
