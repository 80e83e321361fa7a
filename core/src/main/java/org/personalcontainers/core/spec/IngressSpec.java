package org.personalcontainers.core.spec;

import java.net.URI;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.value.CaCertificate;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The ingress settings.
 *
 * @param email the contact for the ACME account; if empty, no certificates are ordered
 * @param ca the CA certificate of the ACME server, if the system does not trust it
 * @param dns empty if no DNS zones or wildcards are configured
 * @param internal empty if there is no entry point for private services
 * @param ui the entry point that serves the web UI and the API
 * @param vip the floating address
 */
public record IngressSpec(
    Optional<DomainName> domain,
    Optional<EmailAddress> email,
    NodeSelection nodes,
    Acme acme,
    Challenge challenge,
    Optional<CaCertificate> ca,
    Optional<DnsSpec> dns,
    Optional<InternalIngress> internal,
    @StoredDefault("\"off\"") Ui ui,
    Optional<IpAddress> vip,
    Optional<DynamicDnsSpec> dynamicDns) {

  /** The settings of a cluster.yml without an ingress section. */
  public static final IngressSpec DEFAULT =
      new IngressSpec(
          Optional.empty(),
          Optional.empty(),
          new NodeSelection.All(),
          new Acme.LetsEncrypt(),
          Challenge.HTTP,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Ui.OFF,
          Optional.empty(),
          Optional.empty());

  /** The prefix that {@link #domain} gets in the host name of the web UI. */
  public static final String UI_PREFIX = "cluster.";

  /**
   * The node label that is "false" on nodes that are not ingress nodes, and absent on the others.
   * Ingress services use the constraint {@code node.labels.org.personalcontainers.ingress !=
   * false}.
   */
  public static final LabelName LABEL = new LabelName(LabelName.RESERVED_PREFIX + "ingress");

  /** Returns whether the node accepts external requests. */
  public boolean isIngressNode(NodeName node) {
    return switch (nodes) {
      case NodeSelection.All all -> true;
      case NodeSelection.Listed(var listed) -> listed.contains(node);
    };
  }

  /** Returns the internal entry point if the node should forward it. */
  public Optional<InternalIngress> internalOn(NodeName node) {
    return internal.filter(_ -> isIngressNode(node));
  }

  /** Returns whether names that are only on the internal entry point use the HTTP challenge. */
  public boolean usesHttpForInternalNames() {
    return internal.filter(found -> found.challenge() == Challenge.HTTP).isPresent();
  }

  /**
   * Returns whether a challenge is configured for a name that is only on the internal entry point.
   */
  public boolean canCertifyInternal(DomainName name) {
    return usesHttpForInternalNames() || dns.flatMap(found -> found.zoneOf(name)).isPresent();
  }

  /** Returns the port of internal URLs. */
  public int internalPort() {
    return internal.map(InternalIngress::port).orElse(InternalIngress.CONTAINER_PORT);
  }

  /** Returns the host name of the web UI, or empty if the ingress does not serve it. */
  public Optional<DomainName> uiHost() {
    return domain.filter(_ -> ui != Ui.OFF).map(base -> new DomainName(UI_PREFIX + base.value()));
  }

  /** Returns the URL of the web UI without a path, or empty if the ingress does not serve it. */
  public Optional<String> uiUrl() {
    String port = ui == Ui.INTERNAL ? ":" + internalPort() : "";
    return uiHost().map(host -> "https://" + host.value() + port);
  }

  /** The entry point that serves the web UI and the API. */
  public enum Ui {
    OFF,
    PUBLIC,
    INTERNAL
  }

  /** The nodes that accept external requests. */
  public sealed interface NodeSelection {
    record All() implements NodeSelection {}

    record Listed(SortedSet<NodeName> nodes) implements NodeSelection {
      public Listed {
        nodes = SortedCopies.copy(nodes);
      }
    }
  }

  /** The ACME server that issues certificates. */
  public sealed interface Acme {
    record LetsEncrypt() implements Acme {}

    record LetsEncryptStaging() implements Acme {}

    record Directory(URI url) implements Acme {}
  }

  /** The ACME challenge type. Wildcard certificates always use DNS. */
  public enum Challenge {
    HTTP,
    DNS
  }

  public Builder toBuilder() {
    return new Builder();
  }

  /** Builds a modified copy. */
  public final class Builder {
    private Optional<DomainName> domain = IngressSpec.this.domain;
    private Optional<EmailAddress> email = IngressSpec.this.email;
    private NodeSelection nodes = IngressSpec.this.nodes;
    private Acme acme = IngressSpec.this.acme;
    private Challenge challenge = IngressSpec.this.challenge;
    private Optional<CaCertificate> ca = IngressSpec.this.ca;
    private Optional<DnsSpec> dns = IngressSpec.this.dns;
    private Optional<InternalIngress> internal = IngressSpec.this.internal;
    private Ui ui = IngressSpec.this.ui;
    private Optional<IpAddress> vip = IngressSpec.this.vip;
    private Optional<DynamicDnsSpec> dynamicDns = IngressSpec.this.dynamicDns;

    private Builder() {}

    public Builder domain(Optional<DomainName> value) {
      domain = value;
      return this;
    }

    public Builder email(Optional<EmailAddress> value) {
      email = value;
      return this;
    }

    public Builder nodes(NodeSelection value) {
      nodes = value;
      return this;
    }

    public Builder acme(Acme value) {
      acme = value;
      return this;
    }

    public Builder challenge(Challenge value) {
      challenge = value;
      return this;
    }

    public Builder ca(Optional<CaCertificate> value) {
      ca = value;
      return this;
    }

    public Builder dns(Optional<DnsSpec> value) {
      dns = value;
      return this;
    }

    public Builder internal(Optional<InternalIngress> value) {
      internal = value;
      return this;
    }

    public Builder ui(Ui value) {
      ui = value;
      return this;
    }

    public Builder vip(Optional<IpAddress> value) {
      vip = value;
      return this;
    }

    public Builder dynamicDns(Optional<DynamicDnsSpec> value) {
      dynamicDns = value;
      return this;
    }

    public IngressSpec build() {
      return new IngressSpec(
          domain, email, nodes, acme, challenge, ca, dns, internal, ui, vip, dynamicDns);
    }
  }
}
