package org.personalcontainers.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.Subnet;

/** The files that install a node. The Terraform module uses the same script and template. */
final class InstallFiles {
  static final String SCRIPT = "install-node.sh";

  /** The script replaces this word in join.yml with the machine's address. */
  static final String THIS_NODE = "THIS_NODE";

  private InstallFiles() {}

  static String script() {
    return resource(SCRIPT);
  }

  static JoinKey newKey() {
    byte[] random = new byte[JoinKey.RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return JoinKey.of(random);
  }

  static String joinFile(ClusterName cluster, String key, List<?> managers) {
    String list =
        managers.stream().map(host -> "\"" + host + "\"").collect(Collectors.joining(", "));
    return "cluster: \"%s\"\nkey: %s\nmanagers: [%s]\n".formatted(cluster, key, list);
  }

  static String userData(
      String joinFile, PackageSource.Repository repository, Optional<Subnet> subnet) {
    String options =
        "--repository " + repository.url() + subnet.map(cidr -> " --subnet " + cidr).orElse("");
    return resource("user-data.tftpl")
        .replace("${options}", options)
        .replace("${join_file}", blockScalar(joinFile))
        .replace("${repository_key}", blockScalar(repository.key().orElse("")))
        .replace("${script}", blockScalar(script()));
  }

  private static String blockScalar(String text) {
    return text.indent(6).strip();
  }

  private static String resource(String name) {
    try (InputStream in = Objects.requireNonNull(InstallFiles.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
