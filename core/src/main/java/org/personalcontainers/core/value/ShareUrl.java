package org.personalcontainers.core.value;

/** The location of an NFS export or an SMB share, without credentials. */
public record ShareUrl(String value) implements StringValue<ShareUrl> {
  private static final int SERVER_START = "nfs://".length();

  /** The error omits the value, which can contain a password. */
  public ShareUrl {
    if (!value.matches(
        "(nfs|smb(?=://[^/]+/[^/]))://[A-Za-z0-9][A-Za-z0-9.-]{0,252}/[^\\p{Cc}\\\\]{0,200}")) {
      throw new InvalidValueException(
          "invalid share URL",
          "use nfs://SERVER/PATH or smb://SERVER/SHARE, without a user, a password or a port");
    }
  }

  public boolean isSmb() {
    return value.startsWith("smb:");
  }

  public String server() {
    return value.substring(SERVER_START, value.indexOf('/', SERVER_START));
  }

  public String path() {
    return value.substring(value.indexOf('/', SERVER_START));
  }

  @Override
  public String toString() {
    return value;
  }
}
