package org.personalcontainers.core.spec.yaml;

import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.ShareUrl;

/** Parses the {@code shares} section. */
record SharesParser(ParseContext context) {
  static final SpecSection<ShareSpec> KEYS = new SpecSection<>();
  private static final SpecKey<ShareUrl> URL =
      KEYS.key("url", ScalarTypes.name("nfs://192.168.1.20/media", ShareUrl::new), ShareSpec::url)
          .required();
  private static final SpecKey<String> USER =
      KEYS.optionalKey("user", ScalarTypes.text("anna"), ShareSpec::user);
  private static final SpecKey<SecretName> PASSWORD =
      KEYS.optionalKey("password", AlertsParser.SECRET, ShareSpec::password);
  private static final SpecKey<String> OPTIONS =
      KEYS.optionalKey("options", ScalarTypes.text("vers=3"), ShareSpec::options);
  private static final String EXAMPLE = "media: {url: nfs://192.168.1.20/media}";

  SortedMap<ShareName, ShareSpec> parse(MappingReader root) {
    SortedMap<ShareName, ShareSpec> shares = new TreeMap<>();
    Optional<YamlNode.Mapping> section =
        root.mapping(ClusterSpecParser.SHARES, "shares: {" + EXAMPLE + "}");
    for (var entry : section.map(YamlNode.Mapping::entries).orElse(List.of())) {
      KeyPath path = root.path(ClusterSpecParser.SHARES).key(entry.key());
      Optional<ShareName> name = NamedEntries.key(context, path, entry, ShareName::new);
      MappingReader.mapping(context, path, entry.value(), EXAMPLE)
          .flatMap(mapping -> share(new MappingReader(context, path, mapping, KEYS.names())))
          .ifPresent(share -> name.ifPresent(it -> shares.put(it, share)));
    }
    return shares;
  }

  private Optional<ShareSpec> share(MappingReader fields) {
    Optional<ShareUrl> url = fields.read(URL);
    Optional<String> user = fields.read(USER);
    Optional<SecretName> password = fields.read(PASSWORD);
    Optional<String> options = fields.read(OPTIONS);
    try {
      return url.filter(_ -> password.isPresent() == fields.has(PASSWORD))
          .map(it -> new ShareSpec(it, user, password, options));
    } catch (InvalidValueException invalid) {
      context.add(fields.path(), invalid);
      return Optional.empty();
    }
  }
}
