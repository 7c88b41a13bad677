# Checks your designs and your real consumer on each pull request. Copy it to .github/workflows/faults.yml and keep the jobs
# that you need. There is no published release yet, so each job builds Ackboard from a checkout.
# If "repository" below is a placeholder, replace it with the repository that you got Ackboard from.
# After a release, one step replaces the build and the trial: {uses: _OWNER_/_REPO_@vX.Y.Z, with: {try: trial.json}}
name: faults
on: [pull_request]

jobs:
  design:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/checkout@v6
        with: {repository: _OWNER_/_REPO_, path: .ackboard} # add "ref" to pin a commit
      - name: Build Ackboard
        run: |
          .ackboard/dev ackboard --version
          echo "$PWD/.ackboard/build/release" >> "$GITHUB_PATH"
      - name: Run the faults listed in each scenario
        run: ackboard run scenarios --search-follows --report github=- --report markdown="$GITHUB_STEP_SUMMARY"
      - name: Search each scenario for other faults that violate a goal
        if: ${{ !cancelled() }}
        run: ackboard search scenarios --report github=- --report markdown="$GITHUB_STEP_SUMMARY"

  try:
    runs-on: ubuntu-latest
    services:
      rabbitmq:
        image: rabbitmq:3
        ports: ["5672:5672"]
        options: --health-cmd "rabbitmq-diagnostics -q ping" --health-interval 5s --health-retries 20
      postgres:
        image: postgres:15
        env: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_DB: shop_test}
        ports: ["5432:5432"]
        options: --health-cmd pg_isready --health-interval 5s --health-retries 20
    steps:
      - uses: actions/checkout@v6
      - run: pip install pika psycopg2-binary # what your consumer needs
      - uses: actions/checkout@v6
        with: {repository: _OWNER_/_REPO_, path: .ackboard} # add "ref" to pin a commit
      - name: Build Ackboard
        run: |
          .ackboard/dev ackboard try --help
          echo "$PWD/.ackboard/build/release" >> "$GITHUB_PATH"
      # trial.json has the contract. Write it once, and commit it:
      #   ackboard try --review trial.json --queue payments --database temporary -- python3 worker.py
      - run: >
          ackboard try trial.json
          --broker amqp://guest:guest@127.0.0.1:5672/
          --database postgres://postgres@127.0.0.1:5432/shop_test
          --report github=- --report markdown=faults.md
      - if: always()
        run: cat faults.md >> "$GITHUB_STEP_SUMMARY"
