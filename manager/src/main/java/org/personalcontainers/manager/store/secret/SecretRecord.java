package org.personalcontainers.manager.store.secret;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.rendered.ClusterSecret;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * A stored secret. Previous values are not kept.
 *
 * @param value the value in base64
 * @param salt random for each value, so that the secret's name in swarm cannot be used to guess the
 *     value
 * @param version counts the values, starting at 1
 * @param owner the deployer who set this value; empty if an admin did
 */
public record SecretRecord(
    String value, String salt, Instant at, String by, int version, Optional<UserName> owner) {
  static final String KIND = "secret";
  private static final JsonCodec<SecretRecord> CODEC = JsonCodec.stored(SecretRecord.class);
  private static final int SALT_BYTES = 16;

  /** Creates the first version. */
  public static SecretRecord of(String value, Instant at, Caller caller, RandomGenerator random) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    Optional<UserName> owner = caller.user().filter(_ -> caller.role() != UserRole.ADMIN);
    return new SecretRecord(value, HexFormat.of().formatHex(salt), at, caller.name(), 1, owner);
  }

  /** Returns this value as the version after the given one. */
  public SecretRecord after(SecretRecord before) {
    return new SecretRecord(value, salt, at, by, before.version() + 1, owner);
  }

  static SecretRecord read(StoredDocument document) {
    return CODEC.read(document.content().bytes());
  }

  public static DocumentName name(SecretName secret) {
    return DocumentName.of(KIND, secret);
  }

  /** Overwrites the document at the given revision. */
  public DocumentWrite write(SecretName secret, long revision) {
    return new DocumentWrite.Put(name(secret), revision, DocumentContent.of(CODEC.write(this)));
  }

  /** Returns the stored size. */
  public int bytes() {
    return CODEC.write(this).length;
  }

  /** Returns the secret in the form that stacks use. */
  public ClusterSecret resolved() {
    byte[] salted = (salt + value).getBytes(StandardCharsets.US_ASCII);
    return new ClusterSecret(value, ContentHash.of(salted));
  }

  @Override
  public String toString() {
    return "secret version " + version;
  }
}
