package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.PlanInvariant.NOT_IN_SPEC;

import java.util.Optional;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Checks that steps only touch resources that are in the spec. */
record UnmanagedResourceRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    switch (step) {
      case WriteLedger(LedgerEntry entry) -> checkEntry(step, entry);
      case BlockStep block -> {} // See BlockRules.
      case HostStep host -> checkHost(host);
      case SwarmStep swarm -> checkSwarm(swarm);
      case StorageStep storage -> checkStorage(storage);
    }
  }

  private void checkHost(HostStep step) {
    requireNode(step, step.node());
    var spec = context.spec();
    switch (step) {
      case HostStep.WriteFirewall write -> requireFirewallMode(step, FirewallMode.ON);
      case HostStep.RemoveFirewall remove -> requireFirewallMode(step, FirewallMode.OFF);
      case HostStep.InstallCertificates install -> checkCertificates(install);
      case HostStep.ConfigureShare(_, var share, var config)
          when !config.equals(Optional.ofNullable(spec.sharesOrNone().get(share))) ->
          violations.add(NOT_IN_SPEC, step, "the spec has another configuration of this share");
      case HostStep.ConfigureVip configure
          when configure.config().isPresent()
              && !configure.config().map(FloatingAddress::address).equals(spec.ingress().vip()) ->
          violations.add(NOT_IN_SPEC, step, "the spec has another floating address");
      case HostStep.ConfigureInternalIngress configure
          when !configure.config().equals(spec.ingress().internalOn(step.node())) ->
          violations.add(NOT_IN_SPEC, step, "the spec has another internal entry point");
      default -> {}
    }
  }

  private void checkCertificates(HostStep.InstallCertificates step) {
    if (!context.spec().ingress().isIngressNode(step.node())
        || !context.certificates().filter(step.content()::equals).isPresent()) {
      violations.add(NOT_IN_SPEC, step, "this node should not have this certificate bundle");
    }
  }

  private void requireFirewallMode(Step step, FirewallMode desired) {
    if (context.spec().firewall() != desired) {
      violations.add(
          NOT_IN_SPEC, step, "the spec sets the firewall to " + context.spec().firewall());
    }
  }

  /** A created resource is recorded even if it has been deleted from the spec in the meantime. */
  private void checkEntry(Step step, LedgerEntry entry) {
    switch (entry) {
      case LedgerEntry.OperationApproved _,
          LedgerEntry.OperationAdvanced _,
          LedgerEntry.JobFinished _,
          LedgerEntry.BlockEntry _,
          LedgerEntry.NodeReplaced _,
          LedgerEntry.VolumeDeleted _ -> {}
      case LedgerEntry.OperationStarted _, LedgerEntry.OperationFinished _ -> {}
      case LedgerEntry.SwarmPending(NodeName name) -> requireNode(step, name);
      case LedgerEntry.SwarmMoved moved -> requireNode(step, moved.to());
      case LedgerEntry.SwarmAbandoned abandoned -> requireNode(step, abandoned.to());
      case LedgerEntry.LostNodeCleared cleared -> requireNode(step, cleared.node());
      case LedgerEntry.PeerCreated created -> requireNode(step, created.node());
      case LedgerEntry.PeerReplaced replaced -> requireNode(step, replaced.node());
      case LedgerEntry.StorageKeyCreated created -> requireNode(step, created.node());
      case LedgerEntry.StorageTlsChanged changed -> {}
      case LedgerEntry.RangeAllocated allocated -> {
        requireNode(step, allocated.node());
        requireNetwork(step, allocated.network());
      }
      case LedgerEntry.VolumePending pending -> {
        requireVolume(step, pending.volume());
        pending.bricks().forEach(brick -> requireNode(step, brick.node()));
      }
      case LedgerEntry.DirectoryPending pending -> {
        requireVolume(step, pending.volume());
        requireNode(step, pending.location().node());
      }
      case LedgerEntry.DirectoryReplaced replaced -> {
        requireVolume(step, replaced.volume());
        requireNode(step, replaced.replacement().node());
      }
      case LedgerEntry.BrickReplacementPending pending -> {
        requireVolume(step, pending.volume());
        requireNode(step, pending.replacement().newBrick().node());
      }
      case LedgerEntry.SwarmCreated created -> {}
      case LedgerEntry.VolumeCreated created -> {}
      case LedgerEntry.DirectoryCreated created -> {}
      case LedgerEntry.DirectoryConverted converted -> requireVolume(step, converted.volume());
      case LedgerEntry.BrickSetEntry change -> requireVolume(step, change.volume());
      case LedgerEntry.PeerDetached detached -> requireMember(step, detached.node());
      case LedgerEntry.BrickReplaced replaced -> {}
    }
  }

  private void checkSwarm(SwarmStep step) {
    requireNode(step, step.node());
    switch (step) {
      case DaemonStep.JoinSwarm join -> requireNode(step, join.via());
      case MemberStep.LabelNode label -> requireNode(step, label.name());
      case MemberStep.SetAvailability set -> {
        if (set.availability() == Availability.DRAIN) {
          requireMember(step, set.name());
        } else {
          requireNode(step, set.name());
        }
      }
      case MemberStep.PromoteNode promote -> requireNode(step, promote.name());
      case MemberStep.DemoteNode demote -> requireMember(step, demote.name(), demote.member());
      case MemberStep.RemoveMember remove -> requireMember(step, remove.name(), remove.member());
      case SwarmStep.CreateOverlay create -> requireNetwork(step, create.network().name());
      case SwarmStep.CreateMacvlanRange create -> {
        if (context.macvlanSpec(create).isEmpty()) {
          violations.add(NOT_IN_SPEC, step, "the spec has no such macvlan network");
        }
      }
      case SwarmStep.CreateMacvlan create -> requireNetwork(step, create.network().name());
      case SwarmStep.DeployStack deploy -> {
        if (!(context.desiredStack(deploy.stack()).orElse(null)
                instanceof DesiredStack.Running running)
            || !running.content().equals(deploy.content())) {
          violations.add(NOT_IN_SPEC, step, "this stack version is not the desired one");
        }
      }
      case SwarmStep.RemoveStack remove -> {
        if (context
            .desiredStack(remove.stack())
            .filter(UnmanagedResourceRules::shouldNotRun)
            .isEmpty()) {
          violations.add(NOT_IN_SPEC, step, "this stack should not be stopped or removed");
        }
      }
      default -> {}
    }
  }

  private void checkStorage(StorageStep step) {
    requireNode(step, step.node());
    switch (step) {
      case PoolStep.ProbePeer probe -> requireNode(step, probe.peer());
      case StorageStep.CreateBrick createBrick -> requireVolume(step, createBrick.volume());
      case VolumeStep.CreateVolume create -> {
        requireVolume(step, create.volume());
        for (BrickLocation brick : create.bricks()) {
          requireNode(step, brick.node());
        }
      }
      case VolumeStep.DeleteIncompleteVolume delete -> requireVolume(step, delete.volume());
      case VolumeStep.SetVolumeOptions set -> requireVolume(step, set.volume());
      case VolumeStep.StartVolume start -> requireVolume(step, start.volume());
      case GlusterdStep.StartBrick start -> requireVolume(step, start.volume());
      case BrickStep.ReplaceBrick replace -> {
        requireVolume(step, replace.volume());
        requireNode(step, replace.newBrick().node());
      }
      case VolumeStep.HealVolume heal -> requireVolume(step, heal.volume());
      case BrickStep.AddBricks add -> {
        requireVolume(step, add.volume());
        add.bricks().forEach(brick -> requireNode(step, brick.node()));
      }
      case BrickStep.RemoveBricks remove -> requireVolume(step, remove.volume());
      case PoolStep.DetachPeer detach -> requireMember(step, detach.peer());
      case MountStep.MountVolume mount -> requireVolume(step, mount.volume());
      case MountStep.AdoptMount adopt -> requireVolume(step, adopt.volume());
      case MountStep.CompleteAdoption complete -> requireVolume(step, complete.volume());
      case MountStep.CreateDirectories directories -> requireVolume(step, directories.volume());
      default -> {}
    }
  }

  /** The leftover of an interrupted join belongs to no node. */
  private void requireMember(Step step, NodeName name, SwarmNodeId id) {
    if (context
        .swarm()
        .flatMap(view -> view.node(id))
        .filter(SwarmNode::isAbandonedJoin)
        .isEmpty()) {
      requireMember(step, name);
    }
  }

  /** Steps can also affect a node that the operator has removed. */
  private void requireMember(Step step, NodeName name) {
    if (!context.isRemoved(name)) {
      requireNode(step, name);
    }
  }

  private void requireNode(Step step, NodeName name) {
    if (!context.spec().nodes().containsKey(name)) {
      violations.add(NOT_IN_SPEC, step, "node " + name + " is not in cluster.yml");
    }
  }

  private void requireNetwork(Step step, NetworkName name) {
    if (!context.spec().networks().containsKey(name)
        && IngressNetworks.number(name.value()).isEmpty()) {
      violations.add(NOT_IN_SPEC, step, "network " + name + " is not in cluster.yml");
    }
  }

  private void requireVolume(Step step, VolumeName name) {
    if (!context.spec().storage().volumes().containsKey(name)) {
      violations.add(NOT_IN_SPEC, step, "volume " + name + " is not in cluster.yml");
    }
  }

  private static boolean shouldNotRun(DesiredStack desired) {
    return switch (desired) {
      case DesiredStack.Running running -> false;
      case DesiredStack.Stopped _, DesiredStack.Removed _ -> true;
    };
  }
}
