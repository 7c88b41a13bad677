#!/usr/bin/env bash
# Checks that npx's choice of package does not reach the consumer. A script that prints its environment stands in for the program.
set -euo pipefail
command -v npx >/dev/null || { echo "SKIPPED: npx is not installed" && exit 77; }
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
name=ackboard-$(node -p 'process.platform + "-" + process.arch')
native=$folder/package/node_modules/$name
mkdir -p "$native"
cp "$root/package/npm/ackboard.cjs" "$folder/package"
echo '{"name": "ackboard", "version": "1.0.0", "bin": "ackboard.cjs"}' >"$folder/package/package.json"
echo "{\"name\": \"$name\", \"version\": \"1.0.0\"}" >"$native/package.json"
printf '#!/bin/sh\nenv\n' >"$native/ackboard"
chmod +x "$native/ackboard"

cd "$folder"
ACKBOARD_PACKAGE=$folder/package npm_config_cache=$folder/cache npm_config_offline=true "$root/package/released.cjs" try >environment
grep -qx npm_command=exec environment
if grep '^npm_config_package=' environment; then exit 1; fi
