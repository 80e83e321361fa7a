package org.personalcontainers.agent.executor;

import java.util.Optional;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.SecretName;

/** Executes steps that configure the operating system. */
record HostStepExecutor(HostSystem host, StepPayload payload) {
  StepResult execute(HostStep step) {
    return StepResults.ifKnown(host.status(), status -> execute(step, status));
  }

  private StepResult execute(HostStep step, HostStatus status) {
    return switch (step) {
      case HostStep.StartJob start ->
          StepResults.from(host.startJob(start.id(), start.job(), payload.repository()));
      case HostStep.RemoveJob remove -> StepResults.from(host.removeJob(remove.id()));
      case HostStep.WriteHosts write when status.hosts().equals(write.hosts()) ->
          StepResults.done();
      case HostStep.WriteHosts write -> StepResults.from(host.writeHosts(write.hosts()));
      case HostStep.WriteFirewall write when status.firewall().equals(Optional.of(write.nodes())) ->
          StepResults.done();
      case HostStep.WriteFirewall write -> StepResults.from(host.writeFirewall(write.nodes()));
      case HostStep.ConfigureShare configure -> configureShare(configure, status);
      case HostStep.RemoveFirewall remove -> StepResults.from(host.removeFirewall());
      case HostStep.WriteMacvlanRoutes write
          when status.macvlanRoutes().equals(Optional.of(write.destinations())) ->
          StepResults.done();
      case HostStep.WriteMacvlanRoutes write ->
          StepResults.from(host.writeMacvlanRoutes(write.routes()));
      case HostStep.WriteGrants write ->
          StepResults.from(
              host.writeGrants(write.grants()),
              "remove default-runtime from /etc/docker/daemon.json, and the runtime options from the arguments of dockerd, then restart Docker");
      case HostStep.ConfigureGlusterd configure -> configureGlusterd(status);
      case HostStep.InstallCertificates install
          when status.certificates().equals(Optional.of(install.content())) ->
          StepResults.done();
      case HostStep.InstallCertificates install ->
          payload
              .certificates()
              .map(bundle -> installCertificates(install, bundle))
              .orElseGet(
                  () -> StepResults.retry("the step request did not include the certificates"));
      case HostStep.SuspendMount suspend ->
          StepResults.from(host.suspendMount(suspend.volume(), suspend.mountPoint()));
      case HostStep.CreateStorageKey create -> StepResults.from(host.createStorageKey());
      case HostStep.InstallStorageCertificate install -> installStorageCertificate(install, status);
      case HostStep.SetStorageTls set
          when status.storageTlsOrNone().mode() == StorageTlsStatus.Mode.of(set.enabled()) ->
          StepResults.done();
      case HostStep.SetStorageTls set -> StepResults.from(host.setStorageTls(set.enabled()));
      case HostStep.ConfigureVip configure ->
          StepResults.from(
              host.configureVip(configure.config(), configure.isNew()),
              "for ingress.vip, " + FloatingAddress.REMEDY);
      case HostStep.ConfigureInternalIngress configure ->
          StepResults.from(host.configureInternalIngress(configure.config()));
      case HostStep.SetDockerGid setGid when status.dockerGid().equals(Optional.of(setGid.gid())) ->
          StepResults.done();
      case HostStep.SetDockerGid setGid ->
          StepResults.from(
              host.setDockerGid(setGid.gid()),
              "give the group that already uses this GID a different GID (groupmod -g), then chgrp"
                  + " that group's files");
    };
  }

  private StepResult installCertificates(
      HostStep.InstallCertificates step, CertificateBundle bundle) {
    return bundle.content().equals(step.content())
        ? StepResults.from(host.installCertificates(bundle))
        : StepResults.stale(
            "the certificates in the step request do not match the step's content hash");
  }

  private StepResult configureGlusterd(HostStatus status) {
    return switch (status.glusterd()) {
      case CONFIGURED -> StepResults.done();
      case UNCONFIGURED -> StepResults.from(host.configureGlusterd());
    };
  }

  private StepResult installStorageCertificate(
      HostStep.InstallStorageCertificate step, HostStatus status) {
    if (!status.storageTlsOrNone().key().equals(Optional.of(step.key()))) {
      return StepResults.stale("the node has another storage key");
    }
    return payload
        .storage()
        .map(issued -> StepResults.from(host.installStorageCertificates(issued, step.trusted())))
        .orElseGet(() -> StepResults.retry("the step request did not include the certificates"));
  }

  private StepResult configureShare(HostStep.ConfigureShare step, HostStatus status) {
    if (Optional.ofNullable(status.sharesOrNone().get(step.share()))
        .map(ShareStatus::config)
        .equals(step.config())) {
      return StepResults.done();
    }
    Optional<SecretName> secret = step.config().flatMap(ShareSpec::password);
    return secret.isPresent() && payload.sharePassword().isEmpty()
        ? new StepResult.Blocked(
            "the secret with the password does not exist",
            "to create it, run: pcctl secret set " + secret.get())
        : StepResults.from(
            host.configureShare(step.share(), step.config(), payload.sharePassword()),
            "move it elsewhere, or give the share another name");
  }
}
