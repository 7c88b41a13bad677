# Runs the checks that are too slow for every push. They are one job, so that they share their builds.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      stage:
        description: One stage to run instead of tonight's, such as try-verdicts

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  stages:
    runs-on: ubuntu-latest
    # The stage `systems` creates namespaces and mounts.
    container: {image: "debian:12", options: --privileged}
    timeout-minutes: 300
    steps:
      # Without git in the container, the checkout would be a plain download with no history.
      - run: |
          apt-get update
          apt-get install --yes --no-install-recommends git ca-certificates
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with: {fetch-depth: 0}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: .ci/toolchain --all
      - uses: actions/setup-go@v6
        with: {go-version: "1.27", cache: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - name: Install Maven 3.10
        run: |
          apt-get install --yes --no-install-recommends curl
          curl -fsS https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz | tar -xzC /opt
          echo /opt/apache-maven-3.10.3/bin >> "$GITHUB_PATH"
      - if: ${{ !inputs.stage }}
        run: ./dev test --nightly
      - if: ${{ inputs.stage }}
        run: ./dev test --stage "$STAGE"
        env: {STAGE: "${{ inputs.stage }}", ACKBOARD_STRICT_SKIPS: 1}
