name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  debian:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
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
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - run: bash .ci/run

  # The README's commands on the runner itself, as an ordinary user with sudo.
  ubuntu:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with: {fetch-depth: 0}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: sudo env "PATH=$PATH" .ci/toolchain --all
      - run: ./dev run scenarios/mini-board.json --id-check both
      - run: ./dev test
