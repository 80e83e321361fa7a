package org.personalcontainers.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.ssh.RemoteShell;
import org.personalcontainers.cli.ssh.SshConnection.Output;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.yaml.JoinFileResult;
import org.personalcontainers.core.spec.yaml.JoinYaml;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/** Runs install-node.sh as root on one machine, from a private temporary directory. */
final class InstallHost implements AutoCloseable {
  private static final String PREPARE =
      "echo \"user: $(id -un)\" && d=$(mktemp -d) && echo \"directory: $d\" && cat > \"$d/$0\"";
  private static final Pattern APT_STATUS = Pattern.compile("(dl|pm)status:.*?:(\\d+)[.:].*");

  private final RemoteShell ssh;
  private final List<String> scriptOptions = new ArrayList<>();
  private String user = "";
  private String directory = "";
  private List<String> sudo = List.of();
  private byte[] sudoInput = new byte[0];

  /**
   * The result of checking a machine.
   *
   * @param changes what an installation would change, apart from join.yml
   */
  record Facts(
      NodeName name,
      IpAddress address,
      Optional<Membership> membership,
      boolean isManager,
      Optional<JoinFile> joinFile,
      List<String> changes,
      boolean needsReboot,
      boolean hasUfw,
      List<String> warnings,
      boolean hasPackages) {}

  /** The cluster that has admitted a machine. */
  record Membership(ClusterName cluster, String id) {}

  InstallHost(RemoteShell ssh, Optional<Subnet> subnet) {
    this.ssh = ssh;
    subnet.ifPresent(cidr -> scriptOptions.addAll(List.of("--subnet", cidr.toString())));
  }

  String loginCommand() {
    return ssh.loginCommand();
  }

  /** Logs in and uploads the script. Returns false if sudo needs a password. */
  boolean connect() {
    byte[] script = InstallFiles.script().getBytes(UTF_8);
    Output output =
        require(ssh.run(List.of("sh", "-c", PREPARE, InstallFiles.SCRIPT), script, _ -> {}));
    user = value(output, "user");
    directory = value(output, "directory");
    scriptOptions.addAll(List.of("--user", user));
    if (user.equals("root")) {
      return true;
    }
    sudo = List.of("sudo", "-n");
    Output test = ssh.run("sudo", "-n", "true");
    if (test.exitCode() == 127) {
      throw CliException.failed("sudo is not installed\nInstall it, or log in as root.");
    }
    return test.ok();
  }

  /** Uses the password for all further commands. Throws if sudo rejects it. */
  void useSudoPassword(String password) {
    sudo = List.of("sudo", "-S", "-p", "");
    sudoInput = (password + "\n").getBytes(UTF_8);
    if (!runAsRoot(List.of("true"), _ -> {}).ok()) {
      throw CliException.failed(
          "sudo failed for " + user + "\nCheck the password, and that this user may use sudo.");
    }
  }

  Facts check() {
    Output output = require(runScript("check", List.of(), _ -> {}));
    JoinFileResult joinFile = JoinYaml.parse("join.yml", String.join("\n", output.values("join")));
    try {
      return new Facts(
          new NodeName(NodeName.withoutDomain(value(output, "name"))),
          new IpAddress(value(output, "address")),
          output.values("cluster").stream()
              .findFirst()
              .map(name -> new Membership(new ClusterName(name), value(output, "id"))),
          !output.values("manager").isEmpty(),
          joinFile instanceof JoinFileResult.Valid(var file) ? Optional.of(file) : Optional.empty(),
          output.values("change"),
          !output.values("reboot").isEmpty(),
          !output.values("ufw").isEmpty(),
          output.values("warning"),
          output.values("missing").isEmpty());
    } catch (InvalidValueException e) {
      throw CliException.failed(
          e.problem() + "\nTo change the host name, run: sudo hostnamectl set-hostname NAME");
    }
  }

  /** Returns the warnings. */
  List<String> install(
      Optional<PackageSource> packages, Optional<String> joinFile, Consumer<String> progress) {
    List<String> options = new ArrayList<>();
    switch (packages.orElse(null)) {
      case PackageSource.Repository(String url, Optional<String> key) -> {
        options.addAll(List.of("--repository", url));
        key.ifPresent(text -> upload("repository.asc", text.getBytes(UTF_8)));
      }
      case PackageSource.LocalFiles(List<Path> files) -> {
        progress.accept("Uploading the packages");
        files.forEach(this::upload);
      }
      case null -> progress.accept("Configuring");
    }
    joinFile.ifPresent(text -> upload("join.yml", text.getBytes(UTF_8)));
    return require(
            runScript("install", options, line -> describeProgress(line).ifPresent(progress)))
        .values("warning");
  }

  /**
   * Rounds apt's percentages, because each change is a new line if the output is not a terminal.
   */
  private static Optional<String> describeProgress(String line) {
    Matcher status = APT_STATUS.matcher(line);
    if (status.matches()) {
      String action = status.group(1).equals("dl") ? "Downloading" : "Installing";
      int percent = Integer.parseInt(status.group(2)) / 20 * 20;
      return Optional.of(action + " packages (" + percent + "%)");
    }
    return line.startsWith("step: ") ? Optional.of(line.substring(6)) : Optional.empty();
  }

  boolean hasJoined() {
    return runScript("joined", List.of(), _ -> {}).ok();
  }

  /** Runs pcctl on the machine and returns its result. */
  <T> T pcctl(String arguments, Class<T> result) {
    String command = "pcctl " + arguments + " --output json";
    Output output = runAsRoot(List.of(command.split(" ")), _ -> {});
    String hint =
        "\nInclude a manager node in the hosts, and check that this works there: " + command;
    if (!output.ok()) {
      throw CliException.failed("cannot reach the cluster through the listed nodes" + hint);
    }
    try {
      return JsonCodec.large(result).read(String.join("\n", output.lines()).getBytes(UTF_8));
    } catch (DecodeException e) {
      throw CliException.failed(
          "cannot read the output of " + command + "\nUse the same pcctl version as the nodes.");
    }
  }

  private void upload(Path file) {
    try {
      upload(file.toFile().getName(), Files.readAllBytes(file));
    } catch (IOException e) {
      throw CliException.failed("cannot read " + file + ": " + e.getMessage());
    }
  }

  private void upload(String name, byte[] content) {
    require(ssh.run(List.of("sh", "-c", "cat > \"$0\"", directory + "/" + name), content, _ -> {}));
  }

  private Output runScript(String action, List<String> options, Consumer<String> listener) {
    List<String> command =
        new ArrayList<>(List.of("sh", directory + "/" + InstallFiles.SCRIPT, action));
    command.addAll(scriptOptions);
    command.addAll(options);
    return runAsRoot(command, listener);
  }

  private Output runAsRoot(List<String> command, Consumer<String> listener) {
    List<String> words = new ArrayList<>(sudo);
    words.addAll(command);
    return ssh.run(words, sudoInput, listener);
  }

  private static Output require(Output output) {
    if (output.ok()) {
      return output;
    }
    List<String> message = new ArrayList<>(output.values("error"));
    message.addAll(output.values("hint"));
    throw CliException.failed(
        message.isEmpty()
            ? "a command exited with code " + output.exitCode() + ": " + output.lastError().strip()
            : String.join("\n", message));
  }

  private static String value(Output output, String key) {
    return output.values(key).stream()
        .findFirst()
        .orElseThrow(() ->
            CliException.failed(
                "the machine did not report its " + key + "\nCheck the user's login shell."));
  }

  @Override
  public void close() {
    try (ssh) {
      if (!directory.isEmpty()) {
        ssh.run("rm", "-rf", directory);
      }
    } catch (CliException unreachable) {
      // Only the user and root can read the directory.
    }
  }
}
