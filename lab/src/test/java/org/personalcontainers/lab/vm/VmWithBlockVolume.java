package org.personalcontainers.lab.vm;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** Runs a container that writes to a block volume on the VM pi4, a worker without a brick. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class VmWithBlockVolume {
  static final Duration TIMEOUT = Duration.ofMinutes(10);
  static final BlockVolumeName VOLUME = new BlockVolumeName("files_data");
  static final String DATA = VOLUME.dataDirectory().value();

  /** The file "stopped" is not synced, so only a clean unmount stores it. */
  private static final String WRITER =
      """
      services:
        writer:
          image: busybox:lab
          command:
            - sh
            - -c
            - |
              trap 'hostname > /data/stopped; exit' TERM
              while :; do
                hostname | dd of=/data/running conv=fsync status=none
                sleep 1
              done
          volumes: [data:/data]
          deploy:
            placement: {constraints: [node.hostname == pi4]}
      volumes:
        data: {x-size: 3G}
      """;

  RealLab lab;
  RealNode vm;
  LabStack stack;
  BlockStoreProbe store;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    vm = lab.node("pi4");
    stack = new LabStack(lab, "files");
    store = new BlockStoreProbe(lab);
    Parallel.forEach(List.of(lab.node("pi1"), vm), BusyboxImage::createOn);
    CatalogueCluster.bootstrap(lab);
    ClusterHealthCheck.await(lab, TIMEOUT);
    // The first attach runs about 25 programs in turn, and each takes seconds on an emulated CPU.
    stack.deploy(WRITER, "--no-wait");
    awaitWriter();
  }

  /** Returns the ID of the running container, once it has written to the volume. */
  String awaitWriter() {
    await(
        "the container to write",
        () -> {
          String container = stack.container(vm, "writer");
          return !container.isEmpty() && vm.run("cat", DATA + "/running").text().equals(container);
        });
    return stack.container(vm, "writer");
  }

  static void await(String description, BooleanSupplier condition) {
    Await.until(TIMEOUT, Duration.ofSeconds(3), description, condition);
  }
}
