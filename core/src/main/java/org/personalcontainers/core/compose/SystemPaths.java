package org.personalcontainers.core.compose;

import java.util.regex.Pattern;

/** The paths that a service mounts to reach its host, and that hold no data of an app. */
public final class SystemPaths {
  private static final Pattern PATTERN =
      Pattern.compile(
          "/|/(etc|tmp|var/log|var/lib/docker/volumes)|/(var/)?run(?!/media)(/.*)?|/var/lib/docker(?!/volumes)(/.*)?"
              + "|/(boot|dev|proc|sys|(usr/)?(s?bin|lib)|usr/share/(fonts|zoneinfo)|etc/ssl/certs)(/.*)?"
              + "|/etc/(TZ|group|hostname|hosts|localtime|machine-id|os-release|passwd|resolv\\.conf|timezone)");

  private SystemPaths() {}

  /** Takes a normalized path. */
  public static boolean contains(String path) {
    return PATTERN.matcher(path).matches();
  }
}
