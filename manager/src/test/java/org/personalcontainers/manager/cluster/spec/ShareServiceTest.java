package org.personalcontainers.manager.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.storage.ShareList;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.MountStorage;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.NodeResourceLabels;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.ShareUrl;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.api.UserApiFixture;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerResponse;

/** The cluster has the nodes pi1, pi2 and pi3. */
class ShareServiceTest {
  private static final ShareName MEDIA = new ShareName("media");
  private final StackApiFixture stacks = new StackApiFixture();

  @BeforeEach
  void addShare() throws InterruptedException {
    assertResponse(200, "not replicated, not backed up", set("first", false));
    stacks.executePlan();
    stacks.executePlan();
  }

  private ServerResponse set(String password, boolean dryRun) throws InterruptedException {
    var settings =
        new ShareList.Settings(
            new ShareUrl("smb://nas/media"),
            Optional.of("anna"),
            Optional.of(new SharePassword(password)),
            Optional.empty());
    return stacks.call(
        "PUT",
        RequestTarget.of("/v1/shares/media").with("dry_run", String.valueOf(dryRun)),
        JsonCodec.of(ShareList.Settings.class).write(settings));
  }

  private ServerResponse deploy(String image, String mount) throws InterruptedException {
    return stacks.deploy(
        "tv",
        "services: {app: {image: '%s', volumes: ['%s', 'data:/config']}}\nvolumes: {data: {}}"
            .formatted(image, mount),
        Map.of());
  }

  private static void assertResponse(int status, String text, ServerResponse response) {
    String body = new String(response.body(), StandardCharsets.UTF_8);
    assertEquals(status, response.status(), body);
    assertTrue(body.contains(text), body);
  }

  private PlanningInput input() {
    return stacks.cluster().lastPass().orElseThrow().input();
  }

  @Test
  void storesEachNewPasswordInItsOwnSecret() throws InterruptedException {
    assertResponse(200, "unchanged", set("first", false));
    assertResponse(200, "secret:share.media.2", set("preview", true));
    assertResponse(200, "secret:share.media.2", set("second", false));

    assertEquals(
        Optional.of("second"),
        new SecretRepository(stacks.cluster().documents()).text(new SecretName("share.media.2")));
    assertResponse(409, "pcctl share add", stacks.setSecret("share.media.2", "third"));
    assertResponse(409, "in use by share media", stacks.removeSecret("share.media.2"));
  }

  @Test
  void keepsServiceAndItsBlockVolumeOnNodesWithTheShare() throws InterruptedException {
    ServerResponse response = deploy("app:1", "/mnt/shares/media/films:/films");

    assertResponse(200, "neither replicated nor backed up", response);
    assertEquals(
        MountStorage.Kind.NAS,
        JsonCodec.of(DeployStackResult.class).read(response.body()).storage().getFirst().kind());
    assertEquals(
        List.of(MEDIA.constraint()),
        stacks.desired("tv").blockVolumeGroups().getFirst().constraints());
  }

  @Test
  void removesLabelOfFailedShareButNotOfUnknownOne() {
    NodeName node = new NodeName("pi2");
    NodeStatus status = input().status(node).orElseThrow();
    SortedMap<LabelName, String> labels =
        new TreeMap<>(input().member(node).orElseThrow().labels());

    stacks
        .cluster()
        .observe(
            node,
            new Observation.Reachable(
                status.toBuilder().host(Fact.unknown("busy")).build(), List.of()));
    NodeResourceLabels.update(input(), node, labels);
    assertTrue(labels.containsKey(MEDIA.label()));

    var hung =
        new ShareStatus(
            input().spec().sharesOrNone().firstEntry().getValue(),
            ShareStatus.State.UNRESPONSIVE,
            Optional.empty());
    stacks
        .cluster()
        .observe(
            node,
            new Observation.Reachable(
                status.toBuilder()
                    .host(
                        status
                            .host()
                            .map(host -> host.toBuilder().share(MEDIA, Optional.of(hung)).build()))
                    .build(),
                List.of()));
    NodeResourceLabels.update(input(), node, labels);
    assertFalse(labels.containsKey(MEDIA.label()));
  }

  @Test
  void refusesDatabaseAndUnknownShare() throws InterruptedException {
    assertResponse(
        422, "PostgreSQL", deploy("postgres:17", "/mnt/shares/media/pg:/var/lib/postgresql/data"));
    assertResponse(422, "pcctl share add music", deploy("app:1", "/mnt/shares/music:/music"));
    assertResponse(200, "", deploy("postgres:17", "/mnt/shares/media/dumps:/dumps"));
  }

  @Test
  void removesOnlyUnusedShare() throws InterruptedException, IOException {
    deploy("app:1", "/mnt/shares/media/My Films:/films");
    assertResponse(409, "these stacks: tv", stacks.submitSpec(""));
    stacks.remove("tv");
    assertResponse(
        409,
        "backup repository",
        stacks.submitSpec("backup: {repository: /mnt/shares/media/backups}\n"));

    assertResponse(
        200, "unmount /mnt/shares/media", stacks.call("DELETE", "/v1/shares/media", new byte[0]));
  }

  @Test
  void givesDeployerOnlyTheAccessThatAnAdminHasDeployed() throws InterruptedException {
    UserApiFixture.Client deployer = stacks.users().add("ben", UserRole.DEPLOYER);
    stacks.actAs(deployer);
    assertResponse(200, "", deploy("app:1", "/cache"));
    assertResponse(403, "share media", deploy("app:1", "/mnt/shares/media:/media:ro"));

    stacks.actAs(UserApiFixture.ROOT);
    assertResponse(200, "", deploy("app:1", "/mnt/shares/media:/media:ro"));

    stacks.actAs(deployer);
    assertResponse(200, "", deploy("app:2", "/mnt/shares/media:/media:ro"));
    assertResponse(403, "write access", deploy("app:2", "/mnt/shares/media:/media"));
    assertResponse(403, "write access", deploy("app:2", "/mnt/shares/media:/media:ro,rw"));
    assertResponse(403, "whole share", deploy("app:2", "/mnt/shares/media/link:/media:ro"));
    assertResponse(403, "whole share", deploy("app:2", "/mnt/shares/media/link/..:/media:ro"));
  }
}
