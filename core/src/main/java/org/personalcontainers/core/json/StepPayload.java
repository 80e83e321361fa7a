package org.personalcontainers.core.json;

import static java.util.Optional.empty;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.status.DirtyShards;

/**
 * Data that is sent along with a step, because it is secret or must be current at dispatch.
 *
 * @param token the swarm join token for a join step, fetched from a swarm manager just before
 *     dispatch
 * @param stack the compose file for a deploy step
 * @param certificates the certificate bundle for an ingress node
 * @param registries the registry credentials for a deploy step
 * @param storage the certificates for Gluster
 * @param repository the credentials for a backup job
 * @param dirtyShards the shards that an attach step must rewrite
 * @param images the digests for a deploy step
 */
public record StepPayload(
    Optional<SwarmJoinTokenMessage> token,
    Optional<RenderedStack> stack,
    Optional<CertificateBundle> certificates,
    List<RegistryCredential> registries,
    Optional<StorageCertificates> storage,
    Optional<RepositoryAccess> repository,
    Optional<DirtyShards> dirtyShards,
    Optional<SharePassword> sharePassword,
    Optional<StackImages> images) {
  public static final StepPayload NONE =
      new StepPayload(
          empty(), empty(), empty(), List.of(), empty(), empty(), empty(), empty(), empty());

  public StepPayload {
    registries = List.copyOf(registries);
  }

  public static StepPayload of(SwarmJoinTokenMessage token) {
    return new StepPayload(
        Optional.of(token),
        empty(),
        empty(),
        List.of(),
        empty(),
        empty(),
        empty(),
        empty(),
        empty());
  }

  public static StepPayload of(RenderedStack stack) {
    return new StepPayload(
        empty(),
        Optional.of(stack),
        empty(),
        List.of(),
        empty(),
        empty(),
        empty(),
        empty(),
        empty());
  }

  public static StepPayload of(CertificateBundle certificates) {
    return new StepPayload(
        empty(),
        empty(),
        Optional.of(certificates),
        List.of(),
        empty(),
        empty(),
        empty(),
        empty(),
        empty());
  }

  public static StepPayload of(StorageCertificates storage) {
    return new StepPayload(
        empty(),
        empty(),
        empty(),
        List.of(),
        Optional.of(storage),
        empty(),
        empty(),
        empty(),
        empty());
  }

  public static StepPayload of(RepositoryAccess repository) {
    return new StepPayload(
        empty(),
        empty(),
        empty(),
        List.of(),
        empty(),
        Optional.of(repository),
        empty(),
        empty(),
        empty());
  }

  public static StepPayload of(DirtyShards shards) {
    return new StepPayload(
        empty(),
        empty(),
        empty(),
        List.of(),
        empty(),
        empty(),
        Optional.of(shards),
        empty(),
        empty());
  }

  public static StepPayload of(SharePassword password) {
    return new StepPayload(
        empty(),
        empty(),
        empty(),
        List.of(),
        empty(),
        empty(),
        empty(),
        Optional.of(password),
        empty());
  }

  public StepPayload withRegistries(List<RegistryCredential> credentials) {
    return new StepPayload(
        token,
        stack,
        certificates,
        credentials,
        storage,
        repository,
        dirtyShards,
        sharePassword,
        images);
  }

  public StepPayload withImages(StackImages details) {
    return new StepPayload(
        token,
        stack,
        certificates,
        registries,
        storage,
        repository,
        dirtyShards,
        sharePassword,
        Optional.of(details));
  }
}
