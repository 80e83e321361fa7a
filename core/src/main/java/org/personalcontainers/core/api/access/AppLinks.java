package org.personalcontainers.core.api.access;

import java.util.List;
import org.personalcontainers.core.value.StackName;

/** The running apps behind the cluster's login that a user can open. */
public record AppLinks(List<App> apps) {
  public AppLinks {
    apps = List.copyOf(apps);
  }

  public record App(StackName name, List<String> urls) {}

  /** The parameters with which the ingress has sent a browser to the web UI. */
  public record OpenRequest(String url, String state) {}

  /** Where the browser goes next. The URL is valid once, for a minute. */
  public record Redirect(String url) {}
}
