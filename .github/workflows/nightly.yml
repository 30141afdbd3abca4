name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 95
    container:
      image: python:3.15-trixie
      # Some tests create network namespaces and mounts; the init process reaps the nodes that tests kill.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The upgrade test builds the previous release from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # The workspace belongs to another user than the container's root.
      - run: git config --system --add safe.directory '*'
      - run: .ci/run nightly
      # A release of this main code may commit the file, instead of running the tier again.
      - uses: actions/upload-artifact@v4
        with:
          name: nightly-passed
          path: tests/nightly-passed.txt
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: '**/target/surefire-reports'

  search:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: soak
            command: scripts/soak --minutes 60
            findings: target/soak
          - name: search
            command: scripts/soak --search --minutes 60
            findings: target/soak
          - name: fuzz
            command: scripts/fuzz --seconds 120
            findings: tests/system/target/fuzz
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.name }}-findings
          path: ${{ matrix.findings }}
