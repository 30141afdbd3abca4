name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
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
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # The workspace belongs to another user than the container's root.
      - run: git config --system --add safe.directory '*'
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: '**/target/surefire-reports'

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the image
        run: COMMIT=${GITHUB_SHA::10} docker compose build alice bob charlie
      - name: Write a value, replace the containers, and read the value
        run: |
          up() {
            docker compose up --detach --no-build --wait --wait-timeout 120 alice bob charlie
            for port in 9944 9945 9946; do
              curl --fail --silent --show-error --retry 60 --retry-delay 1 --retry-all-errors "localhost:$port/ready"
            done
          }
          up
          docker compose exec -T alice quorate kv put colour blue
          docker compose down
          up
          docker compose exec -T bob quorate kv get alice/colour --rpc http://charlie:9944 | grep blue
      - if: failure()
        run: docker compose logs

  coverage:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -B -ntp verify -Pcoverage
      - uses: actions/upload-artifact@v4
        with:
          name: coverage
          path: target/coverage
