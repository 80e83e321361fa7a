name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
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
          apt-get install -y --no-install-recommends ca-certificates curl git libatomic1 maven openjdk-25-jdk-headless procps python3 rsync xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: .mvn/install-maven.sh
      - name: Run the tests, the demo and the smoke suite
        run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: |
            */target/surefire-reports
            ui/target/test-results

  docs:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - name: Build the documentation site
        run: docs/build-site.py
