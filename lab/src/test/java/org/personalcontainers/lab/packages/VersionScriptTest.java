package org.personalcontainers.lab.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;

/** Runs packaging/version.sh in a small git repository. */
@Tag("e2e")
class VersionScriptTest {
  /** Ignores the user's git configuration. {@code commit SECOND} commits on 2027-01-05. */
  private static final String PRELUDE =
      """
      cd "$1"
      export GIT_CONFIG_GLOBAL=/dev/null
      commit() {
        git add -A
        GIT_COMMITTER_DATE="2027-01-05T09:30:$1Z" \
          git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m change
      }
      """;

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void createRepository() {
    HostPrerequisites.ensureInstalled("git", "git");
    shell(
        """
        git init -q source && cd source && mkdir packaging
        cp "$2/.gitattributes" . && cp "$2/packaging/version.sh" packaging
        echo '## Unreleased' > CHANGELOG.md
        commit 00
        """);
  }

  @Test
  void increasesWithEveryCommitAndTag() {
    List<String> versions = new ArrayList<>(List.of(version("source")));
    for (String change :
        List.of(
            "commit 00",
            "commit 00",
            "commit 01",
            "git tag v0.9.0",
            "echo changed >> CHANGELOG.md",
            "commit 02",
            "git tag v0.10.0",
            "git tag v0.11.0-rc1; commit 03")) {
      shell("cd source; " + change);
      String previous = versions.getLast();
      versions.add(version("source"));
      assertTrue(
          HostCommand.of("dpkg", "--compare-versions", versions.getLast(), "gt", previous)
              .run()
              .ok(),
          versions::toString);
    }
    assertTrue(versions.getFirst().startsWith("0.1.0+20270105093000.1.g"), versions::toString);
    assertTrue(versions.containsAll(List.of("0.9.0", "0.10.0")), versions::toString);
  }

  @Test
  void shallowCloneAndArchiveHaveTheVersionOfTheirCommit() {
    shell(
        """
        cd source
        echo '## 1.2.0 - 2027-01-05' >> CHANGELOG.md
        commit 01 && git tag v1.2.0 && commit 02
        git clone -q --depth 1 "file://$PWD" ../shallow
        git -c core.abbrev=8 archive --prefix=archive/ HEAD | tar -x -C ..
        git archive --prefix=release/ v1.2.0 | tar -x -C ..
        """);
    String version = version("source");
    assertTrue(version.startsWith("1.2.0+20270105093002."), version);
    assertEquals(version, version("shallow"));
    assertEquals(version, version("archive"));
    assertEquals("1.2.0", version("release"));
  }

  @Test
  void copyWithoutGitUsesTheNewestSourceFile() {
    shell(
        """
        cd source && rm -rf .git
        touch -d 2020-01-01T00:00:00Z packaging/version.sh
        touch -d 2020-02-03T04:05:06Z CHANGELOG.md
        mkdir target && touch target/built
        """);
    assertEquals("0.1.0+20200203040506", version("source"));
  }

  private String version(String tree) {
    return shell("sh " + tree + "/packaging/version.sh");
  }

  private String shell(String script) {
    String checkout = Checkout.file(".").toString();
    return HostCommand.of("sh", "-ec", PRELUDE + script, "sh", directory.toString(), checkout)
        .output();
  }
}
