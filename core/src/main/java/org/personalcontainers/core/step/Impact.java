package org.personalcontainers.core.step;

import org.personalcontainers.core.operation.BackgroundJob;

/** The risk class of a step or a background job. */
public enum Impact {
  /** Adds or corrects something without affecting anything that is running. */
  SAFE,
  /**
   * Interrupts something that is running. Runs one at a time, and only if the safety check passes.
   */
  DISRUPTIVE,
  /**
   * Interrupts services to complete a change that nothing else depends on. Requires the operator's
   * approval, and the cluster counts as converged without it.
   */
  DEFERRABLE,
  /** Can destroy data. Requires the operator's approval. */
  DESTRUCTIVE;

  /**
   * A disruptive job takes its node out of service while it runs. A destructive job needs the
   * approval of its operation.
   */
  public static Impact of(BackgroundJob job) {
    return switch (job) {
      case BackgroundJob.LookUpFiles _, BackgroundJob.AwaitHeal _ -> SAFE;
      case BackgroundJob.ChecksumBrick _, BackgroundJob.MeasureSpace _ -> SAFE;
      case BackgroundJob.SaveVersions _, BackgroundJob.SetMountServers _ -> SAFE;
      case BackgroundJob.MeasureData _, BackgroundJob.AwaitUnused _ -> SAFE;
      case BackgroundJob.DescribeMachine _, BackgroundJob.MeasureSync _ -> SAFE;
      case BackgroundJob.TestVolume _ -> SAFE;
      case BackgroundJob.HoldMounts _, BackgroundJob.AwaitMounts _ -> SAFE;
      case BackgroundJob.CopyFiles _, BackgroundJob.SaveShards _ -> SAFE;
      // A restore only has its approval checked, because it must also run during a disruption.
      case BackgroundJob.Backup _ -> SAFE;
      // A shutdown stops all nodes at once, so no safety check applies. See OperationRules.
      case BackgroundJob.AwaitTasksStopped _, BackgroundJob.PowerOff _ -> SAFE;
      case BackgroundJob.RestartGlusterd _, BackgroundJob.Reboot _ -> DISRUPTIVE;
      case BackgroundJob.UpgradePackages upgrade -> upgrade.installs() ? DISRUPTIVE : SAFE;
      case BackgroundJob.UnmountVolume _, BackgroundJob.DeleteBrick _ -> DESTRUCTIVE;
      case BackgroundJob.OverwriteVersions _, BackgroundJob.DeleteFiles _ -> DESTRUCTIVE;
    };
  }

  public boolean needsApproval() {
    return this == DEFERRABLE || this == DESTRUCTIVE;
  }
}
