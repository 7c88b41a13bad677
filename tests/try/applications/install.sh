#!/bin/sh
# install.sh FOLDER: installs the applications of applications.py and their Node.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
mkdir -p "$1"
cd "$1"
pinned=$(cat "$here/install.sh" "$here"/*/package-lock.json | cksum)
[ "$(cat installed 2>/dev/null)" != "$pinned" ] || exit 0
[ -x nodejs/bin/node ] || micromamba create --quiet --yes --prefix "$PWD/nodejs" --override-channels --channel conda-forge nodejs=24
PATH=$PWD/nodejs/bin:$PATH
rm -rf libraries vendure ghost
mkdir libraries vendure ghost
for name in libraries vendure; do
  cp "$here/$name"/package*.json "$name"
  (cd "$name" && npm ci --no-audit --no-fund --ignore-scripts)
done
# Ghost's package is a whole project, with a lock file for this version of pnpm.
tar -xzf "$(npm pack --silent ghost@6.65.0)" -C ghost --strip-components=1
(cd ghost && npx --yes pnpm@12.4.2 install --prod --frozen-lockfile --ignore-scripts --reporter=silent)
echo "$pinned" >installed
