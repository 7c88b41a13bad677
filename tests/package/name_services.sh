#!/usr/bin/env bash
# Checks that a static program ignores the system's name services, in which it could crash: name_services.sh PROGRAM
# The trial gets a private nsswitch.conf that names only a missing service, and must still read /etc/hosts.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
unshare --map-root-user --mount true 2>/dev/null || exit 77
settings=$(mktemp -d)
trap 'rm -r "$settings"' EXIT
echo 'hosts: missing' >"$settings/nsswitch.conf"
echo '127.0.0.1 localhost shop.test' >"$settings/hosts"
port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
# shellcheck disable=SC2016
output=$(unshare --map-root-user --mount sh -ec 'for file in nsswitch.conf hosts; do mount --bind "$0/$file" "/etc/$file"; done; exec "$@"' "$settings" \
  "$1" try --webhook "http://127.0.0.1:$port/webhook" --proxy "shop=shop.test:$port" --allow-host shop.test \
  --jobs 1 --watch 0s --fault 'kill after the charge of job 1' \
  -- python3 "$root/examples/webhook_naive.py" 2>&1) || true
# The endpoint ignores the proxy, which Ackboard notices only after it has resolved the host.
grep -q 'did not connect to shop' <<<"$output" || { echo "$output" && exit 1; }
