package org.personalcontainers.manager.storage.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.operation.OperationDriver;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.deploy.StackImport;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.transport.http.ServerResponse;

/** What the manager decides without the repository. The cluster has replicated storage. */
class BackupPreparationTest {
  private static final StackName SHOP = new StackName("shop");
  private static final String FILE =
      """
      services:
        web:
          image: web:1
          ports: ["8080:80"]
          networks: {proxy_traefik: {}, back: {aliases: [frontend]}}
          secrets: [token]
          labels: {org.personalcontainers.backup.exclude: /data/cache}
          deploy:
            labels: [traefik.enable=true, "traefik.http.routers.shop.rule=Host(`shop.example.org`)", traefik.http.services.shop.loadbalancer.server.port=80]
          volumes:
            - /opt/docker/shop:/data
            - /opt/docker/shop/uploads:/uploads
            - /opt/docker/media:/media
            - /mnt/nas:/nas
            - /etc/localtime:/etc/localtime:ro
        db: {image: "postgres:17", networks: [back], environment: {PGDATA: /pg/data}, volumes: ["db:/pg"]}
        cache: {image: "redis:7", labels: {org.personalcontainers.backup: "false"}, volumes: ["cache:/data"]}
      networks: {proxy_traefik: {external: true}, back: {name: shop_back}}
      volumes: {db: {name: shop_database}, cache: {}}
      secrets: {token: {external: true}}
      """;

  private final StackApiFixture stacks = new StackApiFixture();
  private final ApiContext context = stacks.users().fixture().context();

  @BeforeEach
  void deployStacks() throws InterruptedException {
    stacks.users().fixture().setResourceSource((_, _) -> List.of("proxy_traefik"));
    stacks.storeSecret("token", "old");
    deploy("shop", FILE);
    deploy(
        "player",
        "services: {app: {image: app, volumes: ['/opt/docker/media:/media', '/opt/docker:/all']}}");
  }

  private DeployStackResult deploy(String name, String text) throws InterruptedException {
    ServerResponse response = stacks.deploy(name, text, Map.of());
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.of(DeployStackResult.class).read(response.body());
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(new StackData(context.state(), StackRepository.of(context)));
  }

  private StackRevision revision() {
    return new StackStateLookup(context, SHOP).effectiveRevision().orElseThrow();
  }

  private BackupManifest manifest() throws IOException {
    int number = revision().number();
    return new BackupManifest(
        Optional.of(SHOP),
        Optional.of(number),
        new TreeMap<>(Map.of(new ServiceName("web"), "web:1@sha256:" + "a".repeat(64))),
        List.of(),
        BackupRecords.export(context.cluster(), Optional.of(SHOP), Optional.of((long) number)));
  }

  private StackImport importAs(String name, BackupManifest manifest) {
    return StackImport.of(
        context, new StackName(name), manifest, Map.of(), new Attribution("anna", Instant.EPOCH));
  }

  @Test
  void everyFileIsInOneBackupOrIsListedAsNotCovered() {
    BackupCoverage.Covered shop = coverage().of(SHOP, revision(), true);

    assertEquals(
        List.of("db.sql[]", "web:/data[cache, uploads]", "web:/uploads[]"),
        shop.parts().stream().map(part -> part.name() + part.excludes()).toList());
    assertEquals(
        List.of("cache:/data", "web:/media", "web:/nas"),
        shop.notCovered().stream().map(BackupStatus.NotCovered::name).toList());
    assertEquals(
        List.of("shop", "shop/uploads"), coverage().ofCluster().parts().getFirst().excludes());
    assertEquals(
        "db:/pg",
        coverage().of(SHOP, revision(), false).parts().getFirst().name(),
        "a stopped database has no dump");
  }

  @Test
  void copySharesNothingWithOriginal() throws IOException {
    StackRevision copy = importAs("copy", manifest()).revision();

    String rendered = copy.stack().compose();
    for (String live :
        List.of("8080", "traefik", "shop_", "/opt/docker/shop", "/opt/docker/media", "/mnt/nas")) {
      assertFalse(rendered.contains(live), live + " in " + rendered);
    }
    for (String kept : List.of("frontend", "/etc/localtime", "internal", "@sha256:aaaa")) {
      assertTrue(rendered.contains(kept), kept + " in " + rendered);
    }
  }

  @Test
  void restoreResetsSecretUnlessAnotherStackUsesIt() throws IOException, InterruptedException {
    BackupManifest manifest = manifest();
    stacks.storeSecret("token", "new");

    assertEquals(Set.of(), importAs("copy", manifest).secrets().keySet());
    StackImport restored = importAs("shop", manifest);
    context.changeReadingStore(
        state -> restored.propose(state, new DesiredStack.PartialData("1", List.of())));

    assertEquals(
        Optional.of("old"),
        new SecretRepository(context.cluster().documents()).text(new SecretName("token")));
    assertInstanceOf(DesiredStack.Stopped.class, context.state().stacks().get(SHOP));
    assertEquals(restored.revision().number(), revision().number());
    assertEquals(409, stacks.submit("shop", FILE, Map.of()).status(), "its data is partial");
  }

  @Test
  void updateWaitsForItsBackupAndIsDroppedIfThatFails() throws IOException, InterruptedException {
    stacks.applySpec("backup: {repository: /mnt/backups}\n");
    DesiredStack.Running running =
        stacks.desired("shop").withGate(HealthGate.pending(Optional.empty()).passed(List.of()));
    stacks.forceDesired("shop", running);

    OperationId backup = deploy("shop", FILE.replace("web:1", "web:2")).backup().orElseThrow();
    assertEquals(409, stacks.submit("shop", FILE.replace("web:1", "web:3"), Map.of()).status());
    new OperationDriver(
            context, List.of(new BackupHandler(context)), Runnable::run, System.err::println)
        .runPass(Duration.ZERO);

    assertEquals(
        Operation.State.FAILED,
        context.state().ledger().operations().get(backup).orElseThrow().state(),
        "there are no credentials");
    assertEquals(running, stacks.desired("shop"));
    assertEquals(Optional.empty(), StackRepository.of(context).pending(SHOP));
    assertEquals(1, stacks.storedRevisions("shop").size());
  }

  @Test
  void refusesBackupOfAnotherOwner() throws IOException, InterruptedException {
    StackName name = new StackName("plain");
    deploy("plain", "services: {app: {image: app}}");
    BackupManifest manifest =
        new BackupManifest(
            Optional.of(name),
            Optional.of(1),
            new TreeMap<>(),
            List.of(),
            BackupRecords.export(context.cluster(), Optional.of(name), Optional.of(1L)));
    importAs("plain", manifest);

    context.write(
        new DocumentWrite.Put(
            StackOwnership.DOCUMENT,
            0,
            DocumentContent.of("{\"owners\":{\"plain\":\"mallory\"}}")));

    assertEquals(
        List.of("it is the backup of another stack or owner"),
        assertThrows(ApiException.class, () -> importAs("plain", manifest)).error().problems());
  }
}
