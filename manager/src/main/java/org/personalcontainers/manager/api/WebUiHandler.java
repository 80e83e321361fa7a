package org.personalcontainers.manager.api;

import java.io.InputStream;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.manager.access.SessionCookie;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Serves the files of the web UI, and passes other requests to the API. It needs neither
 * credentials nor a cluster.
 *
 * @param directory the directory of the gzipped files on the class path
 */
public record WebUiHandler(String directory, RequestHandler api) implements RequestHandler {
  private static final Pattern API_PATH = Pattern.compile("/(v1|metrics)(/.*)?");
  private static final Pattern ASSET = Pattern.compile("/assets/[\\w-][\\w.-]*");
  private static final Pattern ACCEPTS_GZIP =
      Pattern.compile("\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml",
          "png", "image/png",
          "woff2", "font/woff2");

  /** The editor and the terminal insert style elements. */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    if (request.method().equals("GET") && !API_PATH.matcher(request.path()).matches()) {
      // There is no HSTS, because it would make the certificate warning impossible to skip.
      return page(request)
          .withHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY)
          .withHeader("Referrer-Policy", "same-origin")
          .withHeader("Cross-Origin-Opener-Policy", "same-origin")
          .withHeader("Cross-Origin-Resource-Policy", "same-origin");
    }
    ServerResponse response = api.handle(request);
    // The browser also logs out if there is no leader to remove the session.
    return isLogout(request) && response.status() != 403
        ? response.withCookie(Optional.of(SessionCookie.cleared()))
        : response;
  }

  private static boolean isLogout(ServerRequest request) {
    return request.method().equals(AccessApi.LOGOUT.method())
        && request.path().equals(AccessApi.LOGOUT.path());
  }

  private ServerResponse page(ServerRequest request) {
    String path = request.path();
    if (path.startsWith("/assets/")) {
      return ASSET.matcher(path).matches() && exists(path)
          ? file(request, path, "public, max-age=31536000, immutable")
          : ServerResponse.text(404, "File not found. Reload the page.\n");
    }
    String name = path.equals("/favicon.svg") ? path : "/index.html";
    return exists(name)
        ? file(request, name, "no-cache")
        : ServerResponse.text(
            404,
            "This build of the manager does not include the web UI. Install a package that does, or use pcctl.\n");
  }

  private boolean exists(String name) {
    return WebUiHandler.class.getResource(directory + name + ".gz") != null;
  }

  private ServerResponse file(ServerRequest request, String name, String cacheControl) {
    String accepted = request.header("Accept-Encoding").orElse("").toLowerCase(Locale.ROOT);
    boolean gzip = ACCEPTS_GZIP.matcher(accepted).find();
    ServerResponse.FileBody body =
        out -> {
          try (InputStream stored =
                  WebUiHandler.class.getResourceAsStream(directory + name + ".gz");
              InputStream in = gzip ? stored : new GZIPInputStream(stored)) {
            in.transferTo(out);
          }
        };
    String type =
        TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "application/octet-stream");
    ServerResponse response =
        ServerResponse.stream(type, body)
            .withHeader("Cache-Control", cacheControl)
            .withHeader("Vary", "Accept-Encoding");
    return gzip ? response.withHeader("Content-Encoding", "gzip") : response;
  }
}
