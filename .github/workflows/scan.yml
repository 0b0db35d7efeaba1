name: Vulnerability scan

on:
  schedule:
    - cron: "41 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: scan
          create-args: --channel conda-forge osv-scanner=2.2.2
      - run: ./quoin package
      - name: Scan the bills of materials of the server and the tools
        shell: bash -el {0}
        run: |
          osv-scanner scan source --lockfile distribution/target/quoin-*-linux-x86_64.cdx.json \
            --lockfile tools/target/quoin-tools-*/bill-of-materials.cdx.json --config .github/osv-scanner.toml
