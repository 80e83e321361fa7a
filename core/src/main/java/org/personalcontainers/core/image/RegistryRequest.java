package org.personalcontainers.core.image;

import java.util.List;
import java.util.Optional;

/** A request from the leader to the agent on a swarm manager. */
public sealed interface RegistryRequest {
  /** Checks that the registry accepts the credential. */
  record Login(RegistryCredential credential) implements RegistryRequest {}

  /** Gives every service that the cluster deployed the current credential for its image. */
  record ApplyCredentials(List<RegistryCredential> credentials) implements RegistryRequest {
    public ApplyCredentials {
      credentials = List.copyOf(credentials);
    }
  }

  /** Finds the newest image that the policy accepts, without downloading a manifest. */
  record FindLatest(
      ImageReference image, UpdatePolicy policy, Optional<RegistryCredential> credential)
      implements RegistryRequest {}

  /** Passes on another agent's inspection, because any swarm manager can report the tasks. */
  record ShareInspection(ImageReference image, RegistryResponse result)
      implements RegistryRequest {}

  /** Succeeds if the node has the image, or has found it in its registry. Queries no registry. */
  record FindKnown(ImageReference image) implements RegistryRequest {}

  /** Reads the image's manifest. The agent uses the result to explain why tasks fail. */
  record Inspect(ImageReference image, Optional<RegistryCredential> credential)
      implements RegistryRequest {}

  /** Reads the image's digest and its declared volumes from its registry. */
  record Describe(
      ImageReference image, Optional<RegistryCredential> credential, long timeoutSeconds)
      implements RegistryRequest {}

  /** Reads the declared volumes from the node's copy of the image. Queries no registry. */
  record DescribeLocal(ImageReference image) implements RegistryRequest {}

  /** Deletes the node's other unused images that their registry still has. */
  record Prune(List<ImageReference> keep, List<RegistryCredential> credentials)
      implements RegistryRequest {}
}
