package org.personalcontainers.lab.cluster;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.DiskSizes;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * What a household adds to a {@link ConfiguredCluster}: a Gitea that was imported from a Compose
 * host, a wiki from Git behind the cluster's login, and 1 GiB of photos. One server outside the
 * cluster is the Compose host, and has the registry, the Git repository and the backups. A lab that
 * has these from an earlier run keeps them.
 */
public final class Household {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final String SUMS = "/root/photos.md5";
  private static final int REQUESTS_PER_WRITE = 4;

  private static final String CREATE_REPOSITORY =
      """
      mkdir -p /root/.ssh /root/stacks/wiki && cd /root/stacks
      echo PCCTL_LOGIN=cluster > wiki/.env
      echo first > wiki/index.html
      cat > wiki/compose.yml <<END
      x-external-host-names: [wiki.lab.test]
      services:
        application:
          image: $0
          stop_signal: SIGKILL
          entrypoint: [busybox, httpd, -f, -h, /www]
          volumes: [./index.html:/www/index.html:ro]
      END
      git init -qb main && git config user.name anna && git config user.email anna@example.invalid
      git add . && git commit -qm first
      """;

  private static final String ENABLE_LOGIN =
      """
      pcctl cluster show -o yaml | sed -E '/^  (ui|domain):/d; s/^ingress:/&\\n  domain: lab.test\\n  ui: public/' |
        pcctl cluster apply --yes --file -
      pcctl user add ben --role guest
      echo a-long-password | pcctl user passwd ben --password-stdin
      """;

  /** Checking the password takes seconds on a slow host, and can exceed the limit of a probe. */
  private static final String LOG_IN =
      """
      browser() { request -m20 -b /root/jar -c /root/jar "$@"; }
      api() { browser -H X-Requested-With:lab --json "$2" https://cluster.lab.test/v1/$1; }
      rm -f /root/jar
      api browser-session '{"name": "ben", "password": "a-long-password"}'
      state=$(browser -H Accept:text/html -w '%{redirect_url}' https://wiki.lab.test/ | grep -oP 'state=\\K\\w+')
      browser -L "$(api session/apps/wiki '{"url": "https://wiki.lab.test/", "state": "'$state'"}' | jq -er .url)"
      """;

  private final RealLab lab;
  private final RealNode first;
  private final RealNode server;
  private final String giteaLogin;
  private final AtomicLong requests = new AtomicLong(System.currentTimeMillis());
  private final List<String> labels = new CopyOnWriteArrayList<>();

  private volatile boolean lastWriteSucceeded;

  /** Starts the server. From now on, the nodes get images only from its registry. */
  public Household(RealLab lab) {
    this.lab = lab;
    List<RealNode> nodes = LabStack.runningNodes(lab);
    this.first = nodes.getFirst();
    boolean isNew = RegistryMirror.of(lab).isEmpty();
    lab.useDiskSizes(new DiskSizes(8, DiskSizes.DEFAULT.brickGib()));
    lab.up(nodes.size(), List.of(RegistryMirror.HOST));
    this.server = lab.node(RegistryMirror.HOST);
    if (isNew) {
      new RegistryMirror(server).start(nodes);
      new ComposeHost(server).start(first);
      server.output("sh", "-ec", CREATE_REPOSITORY, DatabaseStack.SQLITE_IMAGE);
    }
    this.giteaLogin = new ComposeHost(server).login();
  }

  public RealNode server() {
    return server;
  }

  /** Needs the ingress and the floating address. */
  public void deployApps(ProgressReporter log) {
    if (!hasStack("wiki")) {
      log.report("deploying a wiki from Git behind the login");
      first.outputWithin(TIMEOUT, "sh", "-ec", ENABLE_LOGIN);
      LabStack.pcctl(lab, "source add home ssh://root@" + server.address() + "/root/stacks");
      String key = first.shell("pcctl source ls -o json | jq -r '.sources[0].publicKey'");
      server.output("sh", "-c", "echo \"$0\" >> /root/.ssh/authorized_keys", key);
      LabStack.pcctl(lab, "source sync home");
      LabStack.pcctl(lab, "user update ben --app wiki");
    }
    Await.until(
        Duration.ofMinutes(1), Duration.ofSeconds(3), "the login", () -> browse(LOG_IN).ok());
    if (!hasStack("gitea")) {
      log.report("importing Gitea with 1 GiB");
      LabStack.pcctl(
          lab, TIMEOUT, "stack import pi@" + server + ":gitea --domain git.lab.test --yes");
    }
    if (!first.run("test", "-e", SUMS).ok()) {
      log.report("copying 1 GiB of photos");
      first.outputWithin(
          TIMEOUT,
          "sh",
          "-ec",
          """
          mkdir -p /opt/docker/photos
          for file in $(seq -f /opt/docker/photos/%g.jpg 512); do
            head -c 2M /dev/urandom | tee /run/photo | md5sum | sed "s|-|$file|"
            dd if=/run/photo of=$file bs=1M conv=fsync status=none
          done > $0
          sync $0
          """,
          SUMS);
    }
  }

  private boolean hasStack(String name) {
    return first.run("pcctl", "stack", "show", name).ok();
  }

  /** Runs a script on the server, whose function "request" is curl for the floating address. */
  private CommandResult browse(String script) {
    return server.run(
        "sh",
        "-ec",
        "request() { curl -ksSf -m5 --connect-to ::$0 \"$@\"; }\n" + script,
        RequestStream.address(lab));
  }

  private CommandResult wiki() {
    return browse("request -b /root/jar https://wiki.lab.test/");
  }

  /** Uses the same session throughout. */
  public boolean wikiAnswers() {
    return wiki().ok();
  }

  /** Commits a change, and waits until the cluster has found and deployed it. */
  public void updateWiki() {
    String text = UUID.randomUUID().toString();
    server.shell(
        "cd /root/stacks && echo " + text + " > wiki/index.html && git commit -qam update");
    Await.until(
        Duration.ofMinutes(3),
        Duration.ofSeconds(2),
        "the new page",
        () -> wiki().text().equals(text));
  }

  private CommandResult gitea(String queryAndOptions) {
    return browse(
        "request " + giteaLogin + " https://git.lab.test" + ComposeHost.LABELS + queryAndOptions);
  }

  /** Some of these requests write. After a failed write, only a write counts as an answer. */
  public boolean giteaAnswers() {
    long number = requests.incrementAndGet();
    if (lastWriteSucceeded && number % REQUESTS_PER_WRITE != 0) {
      return gitea("?limit=1").ok();
    }
    String label = "\"item-" + number + "\"";
    lastWriteSucceeded =
        gitea(" --json '{\"color\": \"#000000\", \"name\": " + label + "}'").ok()
            && labels.add(label);
    return lastWriteSucceeded;
  }

  /** Throws if Gitea has lost a write, or if the wiki needs no login. Returns a summary. */
  public String verify() {
    List<String> acknowledged = List.copyOf(labels);
    CommandResult stored = gitea("?limit=100000 -m30");
    if (!stored.ok()) {
      throw new LabException("Gitea does not list its labels: " + stored.errorSummary());
    }
    List<String> lost = acknowledged.stream().filter(it -> !stored.out().contains(it)).toList();
    if (!lost.isEmpty()) {
      throw new LabException("Gitea has lost writes: " + lost);
    }
    if (browse("request https://wiki.lab.test/").ok()) {
      throw new LabException("the wiki answers without a login");
    }
    return "Gitea has all " + acknowledged.size() + " writes";
  }

  /** Throws if a photo or Gitea's large file has changed. */
  public void verifyLargeFiles() {
    first.outputWithin(TIMEOUT, "md5sum", "--check", "--quiet", SUMS);
    if (!LabStack.pcctl(lab, "stack exec gitea server md5sum large")
        .equals(server.shell("cd /home/pi/gitea/data && md5sum large"))) {
      throw new LabException("Gitea's large file differs from the one that was imported");
    }
  }
}
