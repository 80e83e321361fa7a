# The shards of "./pcctl lab test". Each must finish within 35 minutes on two cores; aim for 25.
# ShardsTest checks that every drill and every test class with the tag e2e is listed once.
#
# An entry is a test class or a "./pcctl lab" command. Drills run with --short.
# Consecutive drills with "--lab shared" use one three-node cluster, which is replaced after a failure.

cluster:
  - SmokeTest
  - AgentOnNodeTest
  - BootstrapOnNodesTest
  - CommandLineOnNodesTest
  - ConcurrentBootstrapOnNodesTest
  - LayoutsOnNodesTest
  - RefusalsOnNodesTest
  - WorkersOnNodesTest

contracts:
  - AcmeProcessTest
  - RealDockerContractTest
  - RealGlusterContractTest
  - RealHostContractTest
  - RealRegistryTest
  - RealStackContractTest
  - RealVolumeMountTest
  - RealZoneContractTest

stacks:
  - AppUpdateOnNodesTest
  - ExecOnNodesTest
  - HealthGateOnNodesTest
  - InvalidStacksOnNodesTest
  - StackFilesOnNodesTest
  - StackFilesOnOneNodeTest
  - StackOperationsOnNodesTest
  - StacksOnNodesTest
  - StartOrderOnNodesTest

apps:
  - ComposeNetworkingOnNodesTest
  - DatabasesOnNodesTest
  - OneServerTest
  - RegistryOnNodesTest
  - StacksGuideTest
  - ThreePisTest

tutorial:
  - DemoTest
  - NodesGuideTest
  - TutorialTest

ingress:
  - CertificatesOnNodesTest
  - IngressOnNodesTest
  - IngressSecurityOnNodesTest
  - WildcardsOnNodesTest

isolation-login-git:
  - AppLoginOnNodesTest
  - IsolationOnNodesTest
  - SourceOnNodesTest

catalogue:
  - HaproxyOnNodesTest
  - InternalIngressOnNodesTest
  - PiholeOnNodesTest
  - PostgresOnNodesTest
  - PrivateRegistryOnNodesTest
  - VerdaccioOnNodesTest
  - WireguardOnNodesTest

devices-and-lan:
  - DevicesOnNodesTest
  - LanAddressOnNodesTest

catalogue-apps:
  - CatalogueAppsTest

monitoring:
  - InfluxdbOnNodesTest
  - LoggingOnNodesTest
  - MonitoringOnNodesTest
  - NetdataOnNodesTest
  - TracingOnNodesTest

diagnostics:
  - AlertsOnNodesTest
  - DoctorOnNodesTest
  - HostChecksOnNodeTest
  - TopOnNodesTest
  - drill health

security:
  - DeployerOnNodesTest
  - HostSecurityOnNodesTest
  - OpenApiOnNodeTest
  - UsersOnNodesTest
  - drill hostile
  - drill spoofed-address

install:
  - CloudInitOnNodeTest
  - NodeInstallOnNodesTest
  - PlaybookTest
  - TerraformTest

packages:
  - AptRepositoryOnNodeTest
  - LintianTest
  - PackagesOnNodesTest
  - VersionScriptTest
  - WorkflowsTest

ui:
  - NewcomerInBrowserTest
  - WebUiOnNodesTest

lab:
  - HostPrerequisitesTest
  - ImagesOnNodesTest
  - LabGuideTest
  - LabTest
  - LabsSideBySideTest
  - NetworkFaultsTest
  - NineNodesTest
  - NodeDisksTest
  - OrphanedLabsTest
  - PowerCutTest
  - ReferenceScriptBootstrapTest

vm:
  - RealKernelTest

block-volumes:
  - BlockVolumesOnNodesTest
  - FailoverWithoutRegistryTest

block-devices:
  - RealBlockDevicesContractTest
  - VolumeMoveOnNodesTest

block-volumes-vm:
  - BlockVolumeOnVmTest

shares-vm:
  - SharesOnVmTest

block-volumes-memory:
  - BlockVolumeMemoryOnVmTest

backups:
  - BackupsOnNodesTest

interrupted-backup:
  - InterruptedBackupTest

restores:
  - BackupGuideTest
  - DisasterRestoreTest

hostile-app:
  - HostileAppTest

floating-address:
  - FloatingAddressOnNodesTest
  - UnattendedNodeTest

reboots:
  - RollingRebootTest

power:
  - PowerOnNodesTest

upgrades:
  - RollingUpgradeTest

files:
  - StackCopyOnNodesTest

import:
  - ImportOnNodesTest

own-code:
  - OwnCodeOnNodesTest

drills-restarts:
  - drill kill-processes --lab shared
  - drill reboot --lab shared
  - drill power-cut --lab shared
  - drill manual-changes --lab shared
  - drill late-disk --lab shared
  - drill slow-clock --lab shared
  - drill cut --lab shared
  - drill cold-start --lab shared

drills-managers:
  - drill wiped-node --lab shared
  - drill new-system-disk --lab shared
  - drill leader-cut --lab shared
  - drill leader-frozen --lab shared
  - drill lost-manager --lab shared
  # These two leave a fourth node behind.
  - drill old-system-disk --lab shared
  - drill removed-node --lab shared
  - drill only-manager

drills-storage:
  - drill split-brain --lab shared
  - drill delete-volume --lab shared
  - drill storage-tls --lab shared
  - drill move-brick
  - drill grow
  - drill grow-power-cut

drills-databases:
  - drill database-failover

drills-recovery:
  - drill lost-raft-logs
  - drill replace-node
  - drill lost-quorum
  - drill readmit-lost

drills-load:
  - drill healthy-load
  - drill busy-hour --lab shared
  - drill busy-heal --lab shared
  - drill adopt
  - drill killed-bootstrap

soak:
  - drill soak

simulator:
  - sim --seeds 10000

# Not a shard. These run only when they are named.
by-name:
  - Arm64Test
