# The shards of "./pcctl lab test". Each must finish within 35 minutes on two cores; aim for 25.
# ShardsTest checks that every drill and every test class with the tag e2e is listed once.
#
# An entry is a test class or a "./pcctl lab" command. Drills run with --short.
#
# lab=NAME    Consecutive entries with the same name use one cluster, which is replaced after a failure.
#             Each must also pass alone. A test that damages the cluster comes last.
# disks=slow  Syncs reach the host's disk, as in any other lab. Without this, they are ten times faster.

cluster:
  - SmokeTest
  - AgentOnNodeTest
  - BootstrapOnNodesTest
  - CommandLineOnNodesTest
  - ConcurrentBootstrapOnNodesTest
  - LayoutsOnNodesTest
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
  - RefusalsOnNodesTest lab=one
  - InvalidStacksOnNodesTest lab=one
  - StackOperationsOnNodesTest lab=one
  - StackFilesOnOneNodeTest lab=one
  - AppUpdateOnNodesTest lab=one
  - StacksOnNodesTest lab=three
  - StackFilesOnNodesTest lab=three
  - HealthGateOnNodesTest lab=three
  - StartOrderOnNodesTest lab=three
  - ServiceDiscoveryOnNodesTest lab=three
  - ExecOnNodesTest

apps:
  - ComposeNetworkingOnNodesTest
  - DatabasesOnNodesTest
  - OneServerTest
  - RegistryOnNodesTest
  - StacksGuideTest
  - ThreePisTest

tutorial:
  - DemoTest disks=slow
  - NodesGuideTest
  - TutorialTest disks=slow

ingress:
  - CertificatesOnNodesTest
  - DomainOnNodeTest
  - HostNetworkOnNodesTest
  - IngressOnNodesTest
  - WildcardsOnNodesTest

isolation-login-git:
  - AppLoginOnNodesTest
  - IsolationOnNodesTest
  - SourceOnNodesTest

real-images:
  - RealImagesOnNodesTest

catalogue:
  - HaproxyOnNodesTest
  - InternalIngressOnNodesTest
  - PiholeOnNodesTest
  - WireguardOnNodesTest
  - PostgresOnNodesTest lab=one
  - VerdaccioOnNodesTest lab=one

devices-and-lan:
  - DevicesOnNodesTest
  - LanAddressOnNodesTest
  - SidecarOnNodesTest

catalogue-apps:
  - CatalogueAppsTest

monitoring:
  - InfluxdbOnNodesTest lab=two
  - NetdataOnNodesTest lab=two
  - LoggingOnNodesTest lab=two
  - PrivateRegistryOnNodesTest lab=two
  - MonitoringOnNodesTest
  - TracingOnNodesTest

diagnostics:
  - HostChecksOnNodeTest
  - ChangedAddressOnNodesTest
  - AlertsOnNodesTest lab=alerts
  - TopOnNodesTest lab=alerts
  - drill health

security:
  - DoctorOnNodesTest lab=ingress
  - IngressSecurityOnNodesTest lab=ingress
  - HostSecurityOnNodesTest lab=ingress
  - ComposeDifferentialTest
  - DeployerOnNodesTest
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
  - PowerCutTest disks=slow
  - ReferenceScriptBootstrapTest

vm:
  - RealKernelTest

virtual-ip-vm:
  - VirtualIpOnVmTest

block-volumes:
  - BlockVolumesOnNodesTest
  - FailoverWithoutRegistryTest

healing:
  - HealFixOnNodesTest
  - PowerCutInWriteTest
  - drill heal-race

block-devices:
  - RealBlockDevicesContractTest
  - VolumeMoveOnNodesTest
  - drill move-block-store

block-volumes-vm:
  - BlockVolumeOnVmTest lab=vm
  - BlockVolumeMemoryOnVmTest lab=vm

shares-vm:
  - SharesOnVmTest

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
  - drill kill-processes lab=three
  - drill reboot lab=three
  - drill power-cut lab=three
  - drill manual-changes lab=three
  - drill late-disk lab=three
  - drill slow-clock lab=three
  - drill cut lab=three
  - drill cold-start lab=three

drills-managers:
  - drill wiped-node lab=three
  - drill new-system-disk lab=three
  - drill leader-cut lab=three
  - drill leader-frozen lab=three
  - drill lost-manager lab=three
  # These two leave a fourth node behind.
  - drill old-system-disk lab=three
  - drill removed-node lab=three
  - drill only-manager

drills-storage:
  - drill split-brain lab=three
  - drill delete-volume lab=three
  - drill storage-tls lab=three
  # A new cluster, because the files of the earlier drills would slow down every brick move.
  - drill move-brick lab=empty
  - drill grow
  - drill grow-power-cut disks=slow

drills-databases:
  - drill database-failover disks=slow

drills-recovery:
  - drill lost-raft-logs lab=three
  - drill replace-node lab=three
  - drill lost-quorum
  - drill readmit-lost

drills-load:
  - drill healthy-load lab=three disks=slow
  - drill busy-heal lab=three disks=slow
  - drill adopt
  - drill killed-bootstrap disks=slow

simulator:
  - sim --seeds 10000

# Not a shard. These run only when they are named.
by-name:
  - Arm64Test
  # Only their full length adds a check to those of healthy-load and the other drills.
  - drill busy-hour disks=slow
  - drill soak disks=slow
