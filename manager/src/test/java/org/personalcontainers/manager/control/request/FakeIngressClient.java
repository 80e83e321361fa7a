package org.personalcontainers.manager.control.request;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.IngressClient;

/** An ingress that works until a test says otherwise, and that records its requests. */
public final class FakeIngressClient implements IngressClient {
  public final Set<NodeName> dead = ConcurrentHashMap.newKeySet();

  /** The node from which each ingress was last probed; empty for the manager itself. */
  public final Map<NodeName, Optional<NodeName>> sources = new ConcurrentHashMap<>();

  public final List<String> requests = Collections.synchronizedList(new ArrayList<>());
  public volatile Function<NodeName, OptionalInt> response = _ -> OptionalInt.of(200);

  @Override
  public boolean isUp(NodeSpec node, Optional<NodeSpec> from) {
    sources.put(node.name(), from.map(NodeSpec::name));
    return !dead.contains(node.name());
  }

  @Override
  public OptionalInt status(NodeSpec node, String host, String path, boolean internal) {
    requests.add(host + path);
    return response.apply(node.name());
  }
}
