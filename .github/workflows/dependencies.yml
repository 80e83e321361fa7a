name: Dependencies

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "43 5 * * 1"
  workflow_call:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: sudo .mvn/install-maven.sh
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: scan
          create-args: osv-scanner=2.2.2
      - name: Write the SBOMs
        run: mvn -B -ntp -Dquick -Psbom -Dmaven.test.skip=true -pl agent,manager,cli -am package
      - name: Check for known vulnerabilities
        shell: bash -el {0}
        run: osv-scanner scan source --lockfile={acme,agent,cli,manager}/target/bom.json --lockfile=ui/package-lock.json
