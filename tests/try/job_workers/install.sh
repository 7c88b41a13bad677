#!/bin/sh
# install.sh FOLDER: installs the libraries of job_workers.py, and builds its Go workers. Sidekiq and Laravel come from Debian.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
mkdir -p "$1"
cd "$1"
folder=$PWD
pinned=$(cat "$here/install.sh" "$here/package-lock.json" "$here/requirements.txt" "$here/go.sum" "$here"/*/*.go | cksum)
[ "$(cat installed 2>/dev/null)" != "$pinned" ] || exit 0
rm -rf venv
python3 -m venv venv
venv/bin/pip install --quiet --requirement "$here/requirements.txt"
cp "$here"/package*.json .
npm ci --no-audit --no-fund --ignore-scripts
for name in river asynq; do
  (cd "$here" && go build -o "$folder/bin/$name-shop" "./$name")
done
echo "$pinned" >installed
