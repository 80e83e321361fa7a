package org.personalcontainers.manager.workload.deploy;

import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.Catalogue;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

/** The catalogue entries that admins have added. Each is one document. */
public record AddedCatalogue(ApiContext context) {
  private static final String KIND = "catalogue";
  private static final JsonCodec<Catalogue.Directory> CODEC =
      JsonCodec.stored(Catalogue.Directory.class);

  Stream<String> names() {
    return context.cluster().documents().keySet().stream()
        .map(DocumentName::value)
        .filter(it -> it.startsWith(KIND + "/"))
        .map(it -> it.substring(KIND.length() + 1));
  }

  public Catalogue.Directory require(StackName name) {
    return Optional.ofNullable(context.cluster().documents().get(DocumentName.of(KIND, name)))
        .map(it -> CODEC.read(it.content().bytes()))
        .orElseThrow(() ->
            ApiException.notFound(
                "no stack named \"" + name + "\" was added to the catalogue",
                "to list the catalogue, run: pcctl stack catalogue"));
  }

  public NoBody add(RequestContext request, StackName name, Catalogue.Directory directory) {
    if (StackCatalogue.contains(name.value())) {
      throw ApiException.conflict("a built-in stack is named " + name, "rename the directory");
    }
    byte[] content = CODEC.write(directory);
    if (content.length > Catalogue.Directory.MAX_BYTES) {
      throw ApiException.unprocessable(
          "the files of " + name + " exceed 100 kB after compression",
          "remove the files that the stack does not use");
    }
    try {
      directory.files().keySet().forEach(directory::file);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(
          "cannot decode a file: " + e.getMessage(), "send gzip in base64");
    }
    if (!(ComposeYaml.tree(directory.text(Catalogue.Directory.COMPOSE))
            instanceof YamlNode.Mapping root)
        || root.entry("services").isEmpty()) {
      throw ApiException.unprocessable(
          name + "/stack.yml is missing or has no services", "check it with pcctl stack check");
    }
    DocumentName document = DocumentName.of(KIND, name);
    var write =
        new DocumentWrite.Put(
            document,
            DocumentWrite.revisionIn(context.cluster().documents(), document),
            DocumentContent.of(content));
    return write(request, name, "added", write);
  }

  public NoBody remove(RequestContext request, StackName name) {
    require(name);
    DocumentName document = DocumentName.of(KIND, name);
    var write =
        new DocumentWrite.Delete(
            document, DocumentWrite.revisionIn(context.cluster().documents(), document));
    return write(request, name, "removed", write);
  }

  private NoBody write(RequestContext request, StackName name, String verb, DocumentWrite write) {
    if (!request.isDryRun()) {
      context.write(write);
      context.recordEvent(
          request,
          EventType.CATALOGUE_CHANGED,
          EventSubject.CLUSTER,
          verb + " catalogue entry " + name);
    }
    return NoBody.INSTANCE;
  }
}
