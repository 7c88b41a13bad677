# Pushing the tag vX.Y.Z builds and tests the packages, then publishes them on npm, on PyPI and as a GitHub release.
# tests/package/release_commands.sh runs the npm commands of this file locally. A path for npm must start with "./":
# npm reads "packages/NAME" as a GitHub repository.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  packages:
    strategy: {matrix: {stage: [packages, arm64]}}
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - run: bash package/check-tag.sh "$GITHUB_REF_NAME"
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: .ci/toolchain --all
      # Builds the packages, installs each into an empty folder and runs it there.
      - run: ./dev test --stage ${{ matrix.stage }}
      - uses: actions/upload-artifact@v7
        with: {name: "packages-${{ matrix.stage }}", path: build/packages, if-no-files-found: error}

  # The npm package must run on every system with only Node installed.
  npm:
    needs: packages
    strategy: {matrix: {system: [ubuntu-latest, macos-latest, windows-latest]}}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 15
    defaults: {run: {shell: bash}}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: {node-version: 26}
      - uses: actions/download-artifact@v8
        with: {pattern: "packages-*", merge-multiple: true, path: packages}
      - run: |
          npm install --global --offline ./packages/ackboard-[0-9]*.tgz
          ackboard run scenarios/mini-board.json --format json | node tests/package/check_mini_board.cjs

  # The cross-compiled packages must also run without an emulator.
  arm64:
    needs: packages
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: {node-version: 26}
      - uses: actions/download-artifact@v8
        with: {pattern: "packages-*", merge-multiple: true, path: packages}
      - uses: actions/setup-python@v6
      - run: |
          pip install pytest
          tests/package/arm64.sh packages
          tests/package/registries.sh packages
          tests/package/release_commands.sh packages

  # npm trusts this workflow by its file name, so there is no token. CONTRIBUTING.md has the setup.
  publish:
    needs: [npm, arm64]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with: {pattern: "packages-*", merge-multiple: true, path: packages}
      - uses: actions/setup-node@v6
        with: {node-version: 26, check-latest: true, registry-url: "https://registry.npmjs.org"}
      - run: |
          tar -xOzf packages/ackboard-[0-9]*.tgz package/package.json | grep optionalDependencies ||
            { echo "::error::owns_npm_names is false in package/address.json." && exit 1; }
          # A rerun skips the packages that an earlier attempt published.
          exists() { [ -n "$(npm view "$1@${GITHUB_REF_NAME#v}" version 2>/dev/null)" ]; }
          exists ackboard-linux-x64 || npm publish ./packages/ackboard-linux-x64-*.tgz
          exists ackboard-linux-arm64 || npm publish ./packages/ackboard-linux-arm64-*.tgz
          exists ackboard || npm publish ./packages/ackboard-[0-9]*.tgz

  pypi:
    needs: [npm, arm64]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v8
        with: {pattern: "packages-*", merge-multiple: true, path: packages}
      - run: |
          if [ -n "$TWINE_PASSWORD" ]; then
            pipx run twine upload --username __token__ packages/*.whl
          else
            echo "::warning::The secret PYPI_TOKEN is not set, so the wheel was not published."
          fi
        env:
          TWINE_PASSWORD: ${{ secrets.PYPI_TOKEN }}

  release:
    needs: [npm, arm64]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: {pattern: "packages-*", merge-multiple: true, path: packages}
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes packages/*
        env:
          GH_TOKEN: ${{ github.token }}

  # A release that is created with GITHUB_TOKEN triggers no workflow, but a dispatch does. The run is on the default
  # branch because, by default, the github-pages environment rejects deployments from tags.
  pages:
    needs: release
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      actions: write
      contents: read
    steps:
      - run: gh workflow run pages.yml --repo "$GITHUB_REPOSITORY" --raw-field ref="$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
