package org.personalcontainers.manager.workload.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** The cluster has the nodes pi1, pi2 and pi3. Only pi2 has the label "media". */
class VolumePlacementTest {
  private final StackApiFixture stacks = new StackApiFixture();

  @BeforeEach
  void keepVolumesLocal() throws InterruptedException, IOException {
    stacks.applySpec("storage: {block_volumes: false}\n");
  }

  private static String database(String deploy) {
    return "services: {db: {image: 'db:1', volumes: ['data:/data'], deploy: {%s}}}\n"
            .formatted(deploy)
        + "volumes: {data: {}}";
  }

  /** Returns the warnings. */
  private List<String> deploy(String stack, String text) throws InterruptedException {
    ServerResponse response = stacks.deploy(stack, text, Map.of());
    assertEquals(200, response.status());
    return JsonCodec.of(DeployStackResult.class).read(response.body()).notices();
  }

  private String pins(String stack) {
    StackName name = new StackName(stack);
    StackRevision newest =
        new StackRepository(stacks.cluster().documents()).revisions(name).getFirst();
    return NamedVolumes.pins(newest.stack(), name).toString();
  }

  private void nodesHave(Map<String, DockerVolumes.Volume> volumes) {
    stacks
        .users()
        .fixture()
        .setVolumeSource((node, _) ->
            new DockerVolumes(
                Optional.ofNullable(volumes.get(node.name().value())).stream().toList()));
  }

  private void nodesAreUnreachable() {
    stacks
        .users()
        .fixture()
        .setVolumeSource((_, _) -> {
          throw new IOException("connection refused");
        });
  }

  private static DockerVolumes.Volume volume(String name, boolean local, boolean inUse) {
    return new DockerVolumes.Volume(name, Optional.empty(), local, Optional.empty(), inUse);
  }

  @Test
  void spreadsNewVolumesOverNodes() throws InterruptedException {
    assertEquals(List.of(), deploy("a", database("")));
    deploy("b", database(""));
    deploy("a", database("replicas: 2"));
    assertEquals("{a_data=pi1}", pins("a"));
    assertEquals("{b_data=pi2}", pins("b"));
  }

  @Test
  void placesServicesThatShareVolumesTogether() throws InterruptedException {
    deploy(
        "shop",
        """
        services:
          a: {image: "a:1", volumes: ["one:/1"]}
          b: {image: "b:1", volumes: ["two:/2"]}
          c:
            image: "c:1"
            volumes: ["one:/1", "two:/2"]
            deploy: {placement: {constraints: [node.labels.media == true]}}
          d: {image: "d:1", volumes: ["three:/3"]}
        volumes: {one: {}, two: {}, three: {name: shop_other}}
        """);
    assertEquals("{shop_one=pi2, shop_other=pi1, shop_two=pi2}", pins("shop"));
  }

  @Test
  void prefersNodeThatUsesExistingVolume() throws InterruptedException {
    nodesHave(
        Map.of("pi2", volume("shop_data", true, false), "pi3", volume("shop_data", true, true)));
    List<String> warnings = deploy("shop", database(""));
    assertEquals("{shop_data=pi3}", pins("shop"));
    assertTrue(warnings.getFirst().endsWith("node.hostname == pi2"), warnings::toString);
    assertEquals(Optional.of("shop"), listVolumes().getLast().stack());
  }

  @Test
  void remembersNodeOfRemovedStackWhileNodeIsUnreachable() throws InterruptedException {
    deploy("shop", database("placement: {constraints: [node.hostname == pi3]}"));
    stacks.remove("shop");
    nodesAreUnreachable();
    deploy("shop", database(""));
    assertEquals("{shop_data=pi3}", pins("shop"));
    assertEquals(
        List.of(
            VolumeList.NamedVolume.local(
                "shop_data",
                new NodeName("pi3"),
                Optional.of("shop"),
                Optional.empty(),
                VolumeList.NamedState.UNREACHABLE)),
        listVolumes());
  }

  private List<VolumeList.NamedVolume> listVolumes() throws InterruptedException {
    ServerResponse listed =
        stacks
            .users()
            .api()
            .handle(
                new ServerRequest(
                    "GET",
                    "/v1/volumes",
                    new TreeMap<>(Map.of("named", "true")),
                    new byte[0],
                    new RemotePeer.LocalUser("anna", "pcctl")));
    return JsonCodec.of(VolumeList.class).read(listed.body()).named();
  }

  @Test
  void warnsIfConstraintMovesServiceAwayFromItsData() throws InterruptedException {
    deploy("shop", database(""));
    assertEquals(
        List.of(
            "service db runs on pi2 and does not see the data that volume shop_data has on pi1; to"
                + " use that data, set the constraint node.hostname == pi1"),
        deploy("shop", database("placement: {constraints: [node.hostname == pi2]}")));
    deploy("shop", database(""));
    assertEquals("{shop_data=pi2}", pins("shop"));
  }

  @Test
  void warnsIfUnreachableNodeMayHaveNewVolume() throws InterruptedException {
    nodesAreUnreachable();
    List<String> warnings = deploy("shop", database(""));
    assertTrue(warnings.getLast().contains("pi3 is unreachable and may have"), warnings::toString);
  }

  @Test
  void warnsIfEligibleNodesAreUnknown() throws InterruptedException {
    List<String> warnings =
        deploy("shop", database("placement: {constraints: [node.platform.arch == aarch64]}"));
    assertEquals("{}", pins("shop"));
    assertTrue(warnings.getFirst().startsWith("service db is not pinned"), warnings::toString);
  }

  @Test
  void doesNotPinGlobalServicesOrSharedVolumes() throws InterruptedException {
    nodesHave(Map.of("pi1", volume("nas", false, false)));
    deploy(
        "shop",
        """
        services:
          a: {image: "a:1", volumes: ["cache:/1"], deploy: {mode: global}}
          b: {image: "b:1", volumes: ["nfs:/2", "nas:/3"]}
        volumes:
          cache: {}
          nfs: {driver_opts: {type: nfs, o: addr=192.0.2.1, device: ":/data"}}
          nas: {external: true}
        """);
    assertEquals("{}", pins("shop"));
  }
}
