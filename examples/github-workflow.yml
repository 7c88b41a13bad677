# Puts the consumer of this repository to every fault, on each pull request. Copy it to .github/workflows/faults.yml.
name: faults
on: [pull_request]

jobs:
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
      - uses: actions/checkout@v4
      - run: pip install pika psycopg2-binary # what your consumer needs
      - name: Get Ackboard for Linux # the package of npm is without `try`
        env: {GH_TOKEN: "${{ github.token }}"}
        run: |
          gh release download v0.1.0 --repo ackboard/ackboard --pattern 'ackboard-*-linux-x86_64.tar.gz' --output - |
            tar -xz --strip-components=1 -C "$RUNNER_TEMP"
          echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - run: >
          ackboard try --queue payments
          --broker amqp://guest:guest@127.0.0.1:5672/
          --database postgres://postgres@127.0.0.1:5432/shop_test
          --report github=- --report markdown=faults.md
          -- python3 worker.py
      - if: always()
        run: cat faults.md >> "$GITHUB_STEP_SUMMARY"
