# Copy this folder's files beside your Dockerfile, then run: docker compose build && ackboard try trial.json
# Do not set addresses under "environment", which would override the file.
services:
  worker:
    build: .
    env_file: ${TRIAL_ENV:-/dev/null}
