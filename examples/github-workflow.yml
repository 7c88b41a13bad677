# Checks your designs and your real consumer on each pull request. Copy it to .github/workflows/faults.yml and keep the jobs
# that you need. There is no published release yet, so each job builds Ackboard from a checkout, and caches it.
# If "repository" below is a placeholder, replace it with the repository that you got Ackboard from.
# After a release, one step replaces the build and the trial: {uses: _OWNER_/_REPO_@vX.Y.Z, with: {try: trial.json}}
name: faults
on:
  pull_request:
  push: {branches: [main]} # all pull requests can read the cache of the default branch

jobs:
  design:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/checkout@v6
        with: {repository: _OWNER_/_REPO_, path: .ackboard} # add "ref" to pin a commit
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - id: version
        run: |
          echo "key=ackboard-design-$ImageOS-$RUNNER_ARCH-$(git -C .ackboard rev-parse HEAD)" >> "$GITHUB_OUTPUT"
          echo "$PWD/.ackboard/build/release" >> "$GITHUB_PATH"
          sudo env "PATH=$PATH" .ackboard/.ci/toolchain # GCC 16 with its libstdc++, and CMake 4.4
          .ackboard/dev setup base # the cached program needs these libraries too
      - id: cache
        uses: actions/cache/restore@v5
        with: {path: .ackboard/build/release/ackboard, key: "${{ steps.version.outputs.key }}"}
      - name: Build Ackboard
        if: steps.cache.outputs.cache-hit != 'true'
        run: .ackboard/dev ackboard --version
      - uses: actions/cache/save@v5 # saves the program even if a later step fails
        if: steps.cache.outputs.cache-hit != 'true'
        with: {path: .ackboard/build/release/ackboard, key: "${{ steps.version.outputs.key }}"}
      - name: Run the faults listed in each scenario
        run: ackboard run scenarios --search-follows --report github=- --report markdown="$GITHUB_STEP_SUMMARY"
      - name: Search each scenario for other faults that violate a goal
        if: ${{ !cancelled() }}
        run: ackboard search scenarios --report github=- --report markdown="$GITHUB_STEP_SUMMARY"

  try:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      # A trial skips the waits for leases and retries only on servers that it starts itself, so do not use "services".
      - name: Install the servers that your trial needs
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends postgresql redis-server rabbitmq-server
      - run: pip install -r requirements.txt # what your consumer needs
      - uses: actions/checkout@v6
        with: {repository: _OWNER_/_REPO_, path: .ackboard} # add "ref" to pin a commit
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - id: version
        run: |
          echo "key=ackboard-try-$ImageOS-$RUNNER_ARCH-$(git -C .ackboard rev-parse HEAD)" >> "$GITHUB_OUTPUT"
          echo "$PWD/.ackboard/build/release" >> "$GITHUB_PATH"
          sudo env "PATH=$PATH" .ackboard/.ci/toolchain # GCC 16 with its libstdc++, and CMake 4.4
          .ackboard/dev setup base try # the cached program needs these libraries too
      - id: cache
        uses: actions/cache/restore@v5
        with: {path: .ackboard/build/release/ackboard, key: "${{ steps.version.outputs.key }}"}
      - name: Build Ackboard
        if: steps.cache.outputs.cache-hit != 'true'
        run: .ackboard/dev ackboard try --help > /dev/null
      - uses: actions/cache/save@v5 # saves the program even if a later step fails
        if: steps.cache.outputs.cache-hit != 'true'
        with: {path: .ackboard/build/release/ackboard, key: "${{ steps.version.outputs.key }}"}
      # trial.json has the options and the contract. Write it once, and commit it:
      #   ackboard try --review trial.json --database temporary --migrate schema.sql --proxy redis=temporary \
      #     --enqueue "python3 add.py {id}" -- python3 worker.py
      # If the file has a list "required", add those options here.
      - run: ackboard try trial.json --report github=- --report markdown="$GITHUB_STEP_SUMMARY"
