# Copy this folder's files beside your Dockerfile, then run: docker compose build && ackboard try trial.json
# Do not set addresses under "environment", which would override the file.
services:
  worker:
    build: .
    env_file:
      - path: ${TRIAL_ENV:-/dev/null}
        format: raw  # Compose 2.30 or later. Without it, Compose expands "$" and removes " #" in the values.
