#!/bin/sh
# install.sh FOLDER: installs the servers and the client libraries of other_stores.py.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
mkdir -p "$1"
cd "$1"
pinned=$(cat "$here/install.sh" "$here/package-lock.json" | cksum)
[ "$(cat installed 2>/dev/null)" != "$pinned" ] || exit 0
rm -rf env
micromamba create --quiet --yes --prefix "$PWD/env" --override-channels --channel conda-forge mongodb=8.3 moto=5.1 flask flask-cors celery pycurl
cp "$here"/package*.json .
npm ci --no-audit --no-fund --ignore-scripts
echo "$pinned" >installed
