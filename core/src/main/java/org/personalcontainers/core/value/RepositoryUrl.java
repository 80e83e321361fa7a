package org.personalcontainers.core.value;

/** The location of a restic repository, without credentials. */
public record RepositoryUrl(String value) implements StringValue<RepositoryUrl> {
  public RepositoryUrl {
    if (value.matches("[^@]*//[^/@]*:[^/@]*@.*")) {
      throw new InvalidValueException(
          "the repository contains a password",
          "remove the user and the password, and pass RESTIC_REST_USERNAME and RESTIC_REST_PASSWORD to: pcctl backup init");
    }
    if (!value.matches("(/|(s3|sftp|rest|b2|azure|gs|swift|rclone):)[^\\p{Cc}]{1,500}")) {
      throw new InvalidValueException(
          "invalid repository " + InvalidValueException.quoted(value),
          "use an absolute path, or restic's syntax, such as sftp:backup@nas:/backups or s3:s3.example.org/bucket");
    }
  }

  public boolean isDirectory() {
    return value.startsWith("/");
  }

  @Override
  public String toString() {
    return value;
  }
}
