package org.personalcontainers.lab.real;

import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.personalcontainers.lab.image.ImageStore;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Creates Testcontainers containers from the lab's images, on the lab's Docker Engine. A container
 * is attached to the network of a lab, and is removed with that lab.
 */
public final class ServiceContainers {
  private static final LabHome HOME = LabHome.fromEnvironment();
  private static final LabDockerEngine ENGINE = new LabDockerEngine(HOME);

  /** Containers get the host numbers 200 to 239, which no node or plain host uses. */
  private static final int FIRST_HOST = 200;

  private static final int HOSTS = 40;
  private static final AtomicInteger COUNT = new AtomicInteger();

  static {
    if (!Boolean.parseBoolean(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))) {
      throw new LabException(
          "the lab has no image for Ryuk; set the variable TESTCONTAINERS_RYUK_DISABLED=true");
    }
    // The user's settings could select another engine. This does not change their file.
    TestcontainersConfiguration.getInstance().getUserProperties().clear();
    // The engine stops with the last lab, but Testcontainers keeps its connections until the JVM
    // exits. An empty lab keeps the engine running.
    RealLab empty = RealLab.of(HOME, RealNodesExtension.uniqueName(), System.out::println);
    empty.bindToCurrentProcess();
    empty.upWithoutNodes();
    Runtime.getRuntime().addShutdownHook(new Thread(empty::down));
  }

  private ServiceContainers() {}

  /** Connects Testcontainers to the lab's engine. It is registered in META-INF/services. */
  public static final class LabEngineStrategy extends DockerClientProviderStrategy {
    @Override
    public String getDescription() {
      return "the lab's Docker Engine";
    }

    @Override
    protected int getPriority() {
      return Integer.MAX_VALUE;
    }

    @Override
    public TransportConfig getTransportConfig() {
      return TransportConfig.builder().dockerHost(URI.create("unix://" + ENGINE.socket())).build();
    }

    /** The default implementation can inspect the default bridge, which this engine lacks. */
    @Override
    public synchronized String getDockerHostIpAddress() {
      return "127.0.0.1";
    }

    /** Leaves the user's .testcontainers.properties unchanged. */
    @Override
    protected boolean isPersistable() {
      return false;
    }
  }

  /** A container with a fixed address, which the lab's nodes and this process can reach. */
  public static final class Service extends GenericContainer<Service> {
    private final String address;

    private Service(String image, String address) {
      super(image);
      this.address = address;
    }

    public String address() {
      return address;
    }

    /** Stops the process. Unlike {@link #stop}, this keeps the container and its files. */
    public void stopProcess() {
      getDockerClient().stopContainerCmd(getContainerId()).withTimeout(1).exec();
    }

    public void startProcess() {
      getDockerClient().startContainerCmd(getContainerId()).exec();
    }
  }

  /**
   * Returns a container that has not been started. Builds the image if necessary.
   *
   * @param image a name from the lab's image catalogue; the tag is optional
   */
  public static Service create(RealLab lab, String image) {
    ImageStore store = ImageStore.of(HOME, System.out::println);
    ENGINE.docker("load", "--quiet", "--input", store.archive(image).toString()).runChecked();
    LabSubnet subnet = HOME.lab(lab.name()).subnet().orElseThrow();
    String address = subnet.address(FIRST_HOST + COUNT.getAndIncrement() % HOSTS);
    return new Service(store.name(image).toString(), address)
        .withImagePullPolicy(_ -> false)
        .withLabel(RealNode.LAB_LABEL, lab.name().value())
        .withNetworkMode(LabNetwork.nameFor(lab.name()))
        .withCreateContainerCmdModifier(command -> command.withIpv4Address(address));
  }

  /** Returns the socket of the engine that runs the containers. */
  public static Path engineSocket() {
    return ENGINE.socket();
  }
}
