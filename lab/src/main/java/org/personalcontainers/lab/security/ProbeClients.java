package org.personalcontainers.lab.security;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.personalcontainers.agent.join.MembershipStore;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.JoinAdmission;

/** Clients with different certificates, some of them copied from a node's disk. */
record ProbeClients(
    ProbeClient manager,
    ProbeClient agent,
    ProbeClient user,
    ProbeClient forger,
    ProbeClient unauthenticated) {
  private static final String STATE_DIRECTORY = "/var/lib/personal-containers/";
  private static final String CONTEXT_DIRECTORY = "/root/.config/pcctl/contexts/home/";

  /** Also enrolls a user in the normal way. */
  static ProbeClients of(RealNode node) throws IOException {
    // An earlier drill may have added this user.
    node.run("pcctl", "user", "rm", "anna", "--yes");
    String json =
        node.output("pcctl", "user", "add", "anna", "--role", "admin", "--output", "json");
    String code = json.replaceAll("(?s).*\"code\": *\"([^\"]+)\".*", "$1");
    // An earlier drill may have created this context.
    node.run("pcctl", "context", "rm", "home");
    node.shell("echo " + code + " | pcctl context add home https://" + node.address() + ":7670");
    TlsIdentity manager = readIdentity(node, STATE_DIRECTORY + "manager/identity/");
    return new ProbeClients(
        new ProbeClient("a manager of the cluster", manager),
        new ProbeClient("an agent of the cluster", readAgentIdentity(node)),
        new ProbeClient("a user", readIdentity(node, CONTEXT_DIRECTORY)),
        new ProbeClient(
            "a manager certified by a fake CA with the same name", forge(manager, node)),
        new ProbeClient("an unauthenticated client", TlsIdentity.selfSigned(node.name().value())));
  }

  private static TlsIdentity readIdentity(RealNode node, String directory) throws IOException {
    return TlsIdentity.fromPem(Files.readString(node.hostPath(directory + "identity.pem")));
  }

  /** The agent stores its cluster certificate in the membership file, not with its key. */
  private static TlsIdentity readAgentIdentity(RealNode node) throws IOException {
    String directory = STATE_DIRECTORY + "identity/";
    JoinAdmission admission =
        JsonCodec.stored(MembershipStore.StoredMembership.class)
            .read(Files.readAllBytes(node.hostPath(directory + "membership.json")))
            .admission()
            .orElseThrow();
    return readIdentity(node, directory)
        .withCertificate(
            CertificatePemCodec.decode(admission.certificate()),
            CertificatePemCodec.decode(admission.ca()));
  }

  private static TlsIdentity forge(TlsIdentity manager, RealNode node) {
    ClusterId cluster = manager.cluster().orElseThrow();
    ClusterCa fakeCa = ClusterCa.create(cluster);
    TlsIdentity holder = TlsIdentity.selfSigned(node.name().value());
    return holder.withCertificate(
        fakeCa.issue(
            holder.publicKey(), CertificateRole.MANAGER, node.name().value(), ClusterCa.NO_EXPIRY),
        fakeCa.certificate());
  }

  List<ProbeClient> nonManagers() {
    return List.of(agent, user, forger, unauthenticated);
  }
}
