package org.personalcontainers.manager.workload.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.api.UserApiFixture.ROOT;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.SourceApi;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.api.workload.SourceList.State;
import org.personalcontainers.core.compose.SharedResource;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.GitUrl;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.workload.stack.SourceRecord;

/** Runs the real git, with a local repository in place of the URL. */
class SourceControllerTest {
  private static final String URL = "https://git.example.org/stacks";
  private static final SourceName HOME = new SourceName("home");
  private static final String APP = "services:\n  web:\n    image: nginx:1\n";
  private static final CommandRunner RUNNER = new ProcessCommandRunner(List.of());

  private final StackApiFixture stacks = new StackApiFixture();
  private final ApiFixture fixture = stacks.users().fixture();
  @TempDir Path repository;
  @TempDir Path cache;
  private final List<String> commands = new ArrayList<>();
  private Consumer<String> beforeCommand = commands::add;
  private SourceController controller;

  @BeforeEach
  void addSource() throws InterruptedException {
    shell("git init -q && git config user.name test && git config user.email test@example.org");
    set(false);
    changeLeader();
  }

  private void changeLeader() {
    CommandRunner local =
        (timeout, argv, input) -> {
          beforeCommand.accept(String.join(" ", argv));
          return RUNNER.run(
              timeout,
              argv.stream()
                  .map(it -> it.replace(URL, repository.toString()).replace("https:ssh", "file"))
                  .toList(),
              input);
        };
    controller =
        new SourceController(fixture.context(), local, cache, Runnable::run, Assertions::fail);
  }

  private void set(boolean admin, SharedResource... allowed) throws InterruptedException {
    var settings =
        new SourceList.Settings(
            new GitUrl(URL), Optional.empty(), Optional.empty(), admin, List.of(allowed));
    call(
        SourceApi.SET_SOURCE.call(
            new SourceList.SetRequest(settings, Optional.empty(), Optional.empty())));
  }

  private void call(ApiCall<?, ?> call) throws InterruptedException {
    stacks.users().ok(ROOT, call.with(ApiParameters.SOURCE, HOME));
  }

  private void shell(String script) {
    var result =
        assertInstanceOf(
            CommandRunner.Exited.class,
            RUNNER.run(
                Duration.ofMinutes(1),
                List.of("sh", "-c", "cd \"$0\" && " + script, repository.toString())));
    assertEquals(0, result.exitCode(), result.stderr());
  }

  private void push(String... pathsAndTexts) throws Exception {
    for (int i = 0; i < pathsAndTexts.length; i += 2) {
      Files.createDirectories(repository.resolve(pathsAndTexts[i] + "/..").normalize());
      Files.writeString(repository.resolve(pathsAndTexts[i]), pathsAndTexts[i + 1]);
    }
    shell("git add -A && git commit -q --no-gpg-sign -m change");
    poll();
  }

  private void poll() throws Exception {
    fixture.advanceClock(Duration.ofMinutes(1));
    controller.runPass();
    stacks.executePlan();
  }

  private SourceRecord source() {
    return SourceRecord.require(stacks.cluster().documents(), HOME);
  }

  private void assertProblem(String stack, State state, String part) {
    SourceList.Stack entry = source().stack(stack).orElseThrow();
    assertEquals(state, entry.state(), entry.toString());
    assertTrue(entry.problem().orElseThrow().message().contains(part), entry.toString());
  }

  private void assertRevisions(int count, String stack) {
    assertEquals(count, stacks.storedRevisions(stack).size(), source().status().toString());
  }

  @Test
  void deploysOnlyStackWhoseRenderedFilesChanged() throws Exception {
    push(
        "a/compose.yml",
        APP + "    volumes: ['./conf:/conf:ro']",
        "a/conf/sub/x",
        "1",
        "b/compose.yml",
        APP);
    push("a/conf/sub/x", "2", "b/compose.yml", "# A comment\n" + APP);

    assertRevisions(2, "a");
    assertRevisions(1, "b");
    assertTrue(stacks.storedRevisions("a").getFirst().contains("/conf/sub/x"));
  }

  @Test
  void brokenStackHoldsUpNoOtherAndIdlePollWritesNothing() throws Exception {
    push("a/compose.yml", APP + "    imagee: x\n", "b/compose.yml", APP, "My App/compose.yml", APP);
    assertProblem("a", State.REJECTED, "a/compose.yml:4:");
    assertProblem("My App", State.REJECTED, "invalid stack name");
    assertRevisions(1, "b");

    var before = Map.copyOf(stacks.cluster().documents());
    poll();
    assertEquals(before, stacks.cluster().documents());

    SourceRecord source = source();
    changeLeader();
    poll();
    assertEquals(source, source());
  }

  @Test
  void commitThatStoppedTwoLeadersWaitsForSyncOrNextCommit() throws Exception {
    for (int revision = 1; revision <= 2; revision++) {
      beforeCommand =
          command -> {
            if (command.contains("cat-file blob")) {
              throw new OutOfMemoryError();
            }
          };
      String text = APP + "    user: '" + revision + "'";
      assertThrows(OutOfMemoryError.class, () -> push("a/compose.yml", text));
      changeLeader();
      assertThrows(OutOfMemoryError.class, this::poll);
      for (int leader = 0; leader < 2; leader++) {
        changeLeader();
        poll();
        assertTrue(source().status().problem().orElseThrow().message().contains("is skipped"));
      }

      beforeCommand = commands::add;
      if (revision == 1) {
        call(SourceApi.SYNC_SOURCE.call(new SourceList.SyncRequest(false)));
        poll();
      } else {
        push("a/compose.yml", APP);
      }
      assertRevisions(revision, "a");
      assertEquals(Optional.empty(), source().status().problem());
    }
  }

  @Test
  void failingSourceKeepsItsCloneAndBacksOff() throws Exception {
    push("a/compose.yml", APP);
    shell(
        "mv .git hidden && for clone in "
            + cache
            + "/*; do touch $clone/refs/heads/followed.lock; done");
    commands.clear();
    for (int minute = 0; minute < 16; minute++) {
      poll();
    }
    assertEquals(5, commands.stream().filter(it -> it.contains(" fetch ")).count());

    shell("mv hidden .git");
    fixture.advanceClock(Duration.ofMinutes(16));
    push("a/compose.yml", APP + "    user: '1'");
    assertRevisions(2, "a");
    assertTrue(commands.stream().noneMatch(it -> it.contains("git init")), commands::toString);
  }

  @Test
  void largeDirectoryBlocksNoOtherStack() throws Exception {
    shell(
        "mkdir photos b && (cd photos && seq 8000 | xargs touch) && cp photos/* b && for i in $(seq 600); do mkdir d$i; echo $i > d$i/x; done");
    push("a/compose.yml", APP, "b/compose.yml", APP);

    assertRevisions(1, "a");
    assertProblem("b", State.REJECTED, "too many entries");
    assertEquals(Set.of("a", "b"), source().status().stacks().keySet());
  }

  @Test
  void readsNoFileOfTheManager() throws Exception {
    shell("mkdir a && ln -s /etc/os-release a/.env");
    push(
        "a/compose.yml",
        APP,
        "b/compose.yml",
        APP + "    env_file: /etc/os-release",
        "c/compose.yml",
        "include: [../../x.yml]");

    assertProblem("a", State.REJECTED, "symbolic link");
    assertProblem("b", State.REJECTED, "outside the repository");
    assertProblem("c", State.REJECTED, "outside the repository");
  }

  @Test
  void hasDeployersRightsUntilAdminGivesMore() throws Exception {
    stacks.storeSecret("db", "value");
    push(
        "a/compose.yml",
        APP + "    secrets: [db]\nsecrets: {db: {external: true}}",
        "b/compose.yml",
        APP + "    cap_add: [SYS_ADMIN]");
    assertProblem("a", State.REJECTED, "secret db belongs to the admins");

    set(false, SharedResource.Kind.SECRET.named("db"));
    poll();
    assertRevisions(1, "a");
    assertProblem("b", State.REJECTED, "cap_add");

    set(true);
    poll();
    assertRevisions(1, "b");
  }

  @Test
  void stoppedStackGetsCommitAfterItsStart() throws Exception {
    push("a/compose.yml", APP);
    stacks.perform("a", "stop");
    push("a/compose.yml", APP + "    user: '1'");
    assertEquals(State.STOPPED, source().stack("a").orElseThrow().state());
    assertRevisions(1, "a");

    stacks.perform("a", "start");
    poll();
    assertRevisions(2, "a");
  }

  @Test
  void takesOverOnlyAttachedStackAndRemovesNothing() throws Exception {
    stacks.deploy("a", APP, Map.of());
    push("a/compose.yml", APP + "    user: '1'");
    assertProblem("a", State.CONFLICT, "not from this source");

    call(SourceApi.ATTACH_STACK.with(ApiParameters.STACK, new StackName("a")));
    poll();
    shell("rm -r a");
    push();
    assertProblem("a", State.MISSING, "nothing was removed");
    assertEquals(409, stacks.submit("a", APP, Map.of()).status());
    assertRevisions(2, "a");

    call(SourceApi.DETACH_STACK.with(ApiParameters.STACK, new StackName("a")));
    assertEquals(200, stacks.submit("a", APP + "    cap_add: [SYS_ADMIN]", Map.of()).status());
  }

  @Test
  void rewrittenBranchNeedsForceAlsoWithNewLeader() throws Exception {
    push("a/compose.yml", APP);
    shell("git checkout -q --orphan other");
    push("a/compose.yml", APP + "    user: '1'");
    changeLeader();
    poll();
    assertTrue(source().status().problem().orElseThrow().message().contains("rewritten"));
    assertRevisions(1, "a");

    call(SourceApi.SYNC_SOURCE.call(new SourceList.SyncRequest(true)));
    poll();
    assertRevisions(2, "a");
  }

  @Test
  void rejectsOtherTransportsAndPasswordsInUrl() {
    for (String url :
        List.of(
            "ext::sh -c id",
            "file:///etc",
            "/etc",
            "http://host/a",
            "https://u:p@host/a",
            "ssh://-oProxyCommand=id/a",
            "git@host:--upload-pack")) {
      assertThrows(InvalidValueException.class, () -> new GitUrl(url), url);
    }
  }

  @Test
  void followsVariablesOfClusterAndRevertedExemption() throws Exception {
    String ingress = "ingress: {domain: example.org, ui: public}\n";
    stacks.applySpec(ingress);
    push(
        "a/compose.yml",
        APP + "    user: ${OWNER:-first}\nx-external-host-names: [a.example.org]",
        "a/.env",
        "PCCTL_LOGIN=cluster\nPCCTL_LOGIN_EXEMPT=/hook");
    push("a/.env", "");
    stacks.applySpec(ingress + "variables: {owner: second}\n");
    poll();

    assertRevisions(3, "a");
    String rendered = stacks.storedRevisions("a").getFirst();
    assertTrue(
        rendered.contains("second")
            && rendered.contains("forwardauth")
            && !rendered.contains("/hook"),
        rendered);
  }
}
