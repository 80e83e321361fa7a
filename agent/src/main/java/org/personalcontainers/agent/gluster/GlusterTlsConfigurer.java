package org.personalcontainers.agent.gluster;

import java.io.IOException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.InvalidCredentialException;
import org.personalcontainers.transport.identity.StorageCa;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.NodePublicKey;

/** Manages the files with which all Gluster programs on this node use TLS. */
public final class GlusterTlsConfigurer {
  /** Also contains a self-signed certificate, from which the agent reads the public key. */
  private static final String KEY = "/etc/ssl/glusterfs.key";

  private static final String CERTIFICATE = "/etc/ssl/glusterfs.pem";
  private static final String AUTHORITY = "/etc/ssl/glusterfs.ca";

  /** Gluster programs that start while this file exists use TLS for management connections. */
  private static final String SECURE_ACCESS = "/var/lib/glusterd/secure-access";

  /** Exists until all programs have restarted. A reboot removes it and restarts them. */
  private static final String RESTART_MARKER = "/run/personal-containers/gluster-tls-needs-restart";

  /** Starts the first line of the CA file, which repeats the certificate's name constraints. */
  private static final String TRUSTED = "# Permitted names: ";

  /**
   * A killed mount client leaves a dead mount, on which writes fail until the planner mounts the
   * volume again. glusterd is stopped first, because it would start a self-heal daemon again.
   */
  private static final String RESTART =
      """
      state=$(systemctl is-active glusterd.service)
      systemctl stop glusterd.service
      while pkill -KILL -x -r D,R,S,T 'glusterfsd?'; do sleep 0.1; done
      case $state in inactive | failed) exit 0 ;; esac
      systemctl reset-failed glusterd.service
      systemctl start glusterd.service
      """;

  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(6);

  private record ParsedFiles(
      List<String> texts, Optional<String> key, Optional<X509Certificate> certificate) {}

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final InstantSource clock;
  private volatile ParsedFiles parsed =
      new ParsedFiles(List.of(), Optional.empty(), Optional.empty());

  public GlusterTlsConfigurer(NodeFileSystem files, CommandRunner runner, InstantSource clock) {
    this.files = files;
    this.runner = runner;
    this.clock = clock;
  }

  public StorageTlsStatus observe() throws IOException {
    boolean enabled = files.exists(SECURE_ACCESS);
    StorageTlsStatus.Mode mode =
        files.exists(RESTART_MARKER)
            ? StorageTlsStatus.Mode.RESTART_PENDING
            : StorageTlsStatus.Mode.of(enabled);
    if (!files.exists(KEY)) {
      return StorageTlsStatus.NONE.withMode(mode);
    }
    ParsedFiles current = parse();
    Optional<SortedSet<String>> trusted =
        files
            .read(AUTHORITY)
            .flatMap(text -> text.lines().findFirst())
            .filter(line -> line.startsWith(TRUSTED))
            .map(line -> new TreeSet<>(List.of(line.substring(TRUSTED.length()).split(" "))));
    return new StorageTlsStatus(
        mode,
        current.key(),
        trusted.flatMap(names -> current.certificate().flatMap(it -> status(it, names))));
  }

  private Optional<StorageTlsStatus.Certificate> status(
      X509Certificate certificate, SortedSet<String> trusted) {
    return StorageCa.commonName(certificate)
        .map(name ->
            new StorageTlsStatus.Certificate(
                name, trusted, expiry(certificate), isRenewalDue(certificate)));
  }

  /** Parsing verifies a signature, so it is repeated only when a file has changed. */
  private ParsedFiles parse() throws IOException {
    List<String> texts = List.of(files.read(KEY).orElse(""), files.read(CERTIFICATE).orElse(""));
    ParsedFiles current = parsed;
    if (!current.texts().equals(texts)) {
      Optional<PublicKey> key = ifValid(() -> TlsIdentity.fromPem(texts.getFirst()).publicKey());
      current =
          new ParsedFiles(
              texts,
              key.map(it -> NodePublicKey.of(it).value()),
              ifValid(() -> CertificatePemCodec.decode(texts.getLast()))
                  .filter(it -> key.equals(Optional.of(it.getPublicKey()))));
      parsed = current;
    }
    return current;
  }

  private static <T> Optional<T> ifValid(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (InvalidCredentialException e) {
      return Optional.empty();
    }
  }

  private static Instant expiry(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  private boolean isRenewalDue(X509Certificate certificate) {
    return clock.instant().plus(StorageCertificates.RENEW_BEFORE).isAfter(expiry(certificate));
  }

  public DaemonResult createKey() throws IOException {
    if (!files.exists(KEY)) {
      files.writePrivate(KEY, TlsIdentity.selfSigned("storage").pem());
    }
    return parse().key().isPresent()
        ? new DaemonResult.Done()
        : new DaemonResult.Rejected(
            KEY + " is damaged or was not created by the agent; move it elsewhere");
  }

  /** A leader whose clock is behind must not replace a certificate with one that expires sooner. */
  public DaemonResult install(StorageCertificates certificates, SortedSet<String> trusted)
      throws IOException {
    files.write(AUTHORITY, TRUSTED + String.join(" ", trusted) + "\n" + certificates.authority());
    X509Certificate issued = CertificatePemCodec.decode(certificates.node());
    boolean keepsCurrent =
        parse()
            .certificate()
            .filter(it -> it.getSubjectX500Principal().equals(issued.getSubjectX500Principal()))
            .filter(it -> expiry(it).isAfter(expiry(issued)))
            .isPresent();
    if (!keepsCurrent) {
      files.write(CERTIFICATE, certificates.node());
    }
    return parse().certificate().filter(this::isRenewalDue).isEmpty()
        ? new DaemonResult.Done()
        : new DaemonResult.Rejected(
            "the new storage certificate expires at "
                + expiry(issued)
                + ", which is too soon; correct the clock of this node or of the leader");
  }

  public void setEnabled(boolean enabled) throws IOException {
    files.write(RESTART_MARKER, "");
    if (enabled) {
      files.write(SECURE_ACCESS, "");
    } else {
      files.remove(SECURE_ACCESS);
    }
    runner.runChecked(RESTART_TIMEOUT, List.of("sh", "-c", RESTART));
    files.remove(RESTART_MARKER);
  }
}
