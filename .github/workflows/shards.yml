name: Shards

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        # ShardsTest compares this list with lab/shards.yml.
        shard:
          - cluster
          - contracts
          - stacks
          - apps
          - tutorial
          - ingress
          - isolation-login-git
          - real-images
          - catalogue
          - devices-and-lan
          - catalogue-apps
          - monitoring
          - diagnostics
          - security
          - install
          - packages
          - ui
          - lab
          - vm
          - virtual-ip-vm
          - block-volumes
          - healing
          - block-devices
          - block-volumes-vm
          - shares-vm
          - backups
          - interrupted-backup
          - restores
          - hostile-app
          - floating-address
          - reboots
          - power
          - upgrades
          - files
          - import
          - own-code
          - drills-restarts
          - drills-managers
          - drills-storage
          - drills-databases
          - drills-recovery
          - drills-load
          - simulator
    runs-on: ubuntu-24.04
    # Each job also builds the packages and the images that its tests need.
    timeout-minutes: 120
    # The lab needs Debian, root, loop devices, and a directory that is not on overlayfs.
    container:
      image: debian:trixie
      options: --privileged --cgroupns=host --init
      volumes:
        - /dev:/dev
        - lab:/var/lib/personal-containers-lab
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git libatomic1 maven openjdk-25-jdk-headless procps python3 xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: .mvn/install-maven.sh
      # For CatalogueAppsTest, NewcomerInBrowserTest, TerraformTest and WorkflowsTest.
      - if: matrix.shard == 'catalogue-apps' || matrix.shard == 'install' || matrix.shard == 'packages' || matrix.shard == 'ui'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run the shard
        run: ./pcctl lab test ${{ matrix.shard }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ matrix.shard }}
          path: /var/lib/personal-containers-lab/test-results
