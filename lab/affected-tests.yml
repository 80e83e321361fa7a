# The shards and tests that "./pcctl lab test --since COMMIT" selects for a changed file.
# The first pattern that matches applies. A test class also selects itself.
# A file that matches no pattern selects everything, so list only code that few tests depend on.

# Documents that tests run
README.md: [SmokeTest, LabGuideTest]
docs/tutorial.md: [TutorialTest]
docs/development/lab.md: [LabGuideTest]
docs/guides/backups.md: [BackupGuideTest]
docs/guides/install.md: [RealKernelTest]
docs/guides/move-from-compose.md: [import]
docs/guides/one-server.md: [OneServerTest]
docs/guides/three-pis.md: [ThreePisTest]
docs/guides/{configuration,nodes}.md: [NodesGuideTest]
docs/guides/{stacks,apps,certificates,secrets}.md: [StacksGuideTest]
docs/reference/openapi.json: [OpenApiOnNodeTest]
packaging/README.md: [AptRepositoryOnNodeTest]
stacks/wireguard/**: [WireguardOnNodesTest, RealKernelTest]
"{**.md,docs/**,.ci/**,lab/*.yml}": []

# Tests and the lab
"**/StacksOnNodesTest.java": [stacks, BootstrapOnNodesTest, ComposeNetworkingOnNodesTest, TopOnNodesTest]
"**/StackFilesOnNodesTest.java": [StackFilesOnOneNodeTest]
"**/CommandLineOnNodesTest.java": [ExecOnNodesTest, StackCopyOnNodesTest, UsersOnNodesTest]
"**/src/test/**Test.java": []
"{agent,cli,core,manager,storage-gluster,transport}/src/test/**": []
lab/src/**/lab/{architecture,shard,join}/**: []
lab/src/**/lab/sim/**: [simulator]
lab/{bench,src/**/lab/bench}/**: [ReferenceScriptBootstrapTest]
lab/src/test/**/lab/contract/**: [contracts, RealBlockDevicesContractTest]
lab/src/main/**/{Soak*,Household,ConfiguredCluster}.java: [soak]
lab/src/main/**/lab/security/**: [hostile, spoofed-address]
lab/src/main/**/*Drill.java:
  [drills-restarts, drills-managers, drills-storage, drills-databases, drills-recovery, drills-load,
   health, hostile, spoofed-address, soak]

# Installation
.github/**: [WorkflowsTest]
ansible/**: [PlaybookTest]
terraform/**: [TerraformTest, CloudInitOnNodeTest]
packaging/{release,version}.sh: [packages, upgrades]
cli/**/cli/{install,ssh}/**: [install, import]

# The catalogue, except for the ingress stacks
stacks/{influxdb,logging,monitoring,netdata,tracing}/**: [monitoring]
stacks/{pihole,postgres,registry,verdaccio}/**: [catalogue, monitoring]
stacks/{gitea,miniflux,mosquitto,node-red,radicale,syncthing,wordpress}/**:
  [catalogue-apps, DemoTest, TutorialTest, NewcomerInBrowserTest, SourceOnNodesTest]

# Features
ui/**: [ui, SmokeTest, AppLoginOnNodesTest, SourceOnNodesTest, files, real-images]
"{acme,**/core/acme,**/cli/cert,**/workload/certificates}/**":
  [ingress, apps, catalogue, SmokeTest, AcmeProcessTest, RealZoneContractTest, AppLoginOnNodesTest,
   UnattendedNodeTest]
"**/{agent,cli,core,storage}/backup/**":
  [backups, interrupted-backup, restores, hostile-app, catalogue-apps, import, own-code, upgrades,
   shares-vm, simulator, TutorialTest, NewcomerInBrowserTest, SourceOnNodesTest]
"**/{agent,core,workload}/login/**": [AppLoginOnNodesTest]
"**/{cli,workload}/source/**": [SourceOnNodesTest]
"**/{agent,cli,workload}/files/**": [files, import]
"**/workload/image/**": [real-images, apps, stacks]
"**/cli/imports/**": [import]
"**/{cli/alert,monitoring/alerts}/**": [AlertsOnNodesTest, backups]
"**/workload/schedule/**": [own-code]
"**/agent/prometheus/**": [monitoring]
