#!/usr/bin/env bash
# Installs the npm packages and the wheel from FOLDER, offline and outside the checkout, and uses them: registries.sh FOLDER
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
packages=$(cd -- "${1:?usage: registries.sh FOLDER}" && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp "$root"/examples/{lambda/*.*,webhook_naive.py} "$root"/{scenarios/mini-board.json,tests/try/guests/billing_run.py} "$folder"
cd "$folder"

expect() {
  local status=0
  "${@:2}" >output 2>&1 || status=$?
  ((status == $1)) || { cat output && echo "status $status instead of $1: ${*:2}" && exit 1; }
}

# The lock of the killed run lasts ten minutes, so this passes only with the clock that the program carries.
skip_time() {
  rm -f shop.db
  sqlite3 shop.db 'create table loans (id text, is_charged default false); create table fees (loan, cents);
    create table locks (name text primary key, until float)'
  expect 0 "$1" try --cron --jobs 1 --setup "sqlite3 shop.db \"insert into loans (id) values ('{id}')\"" \
    --fault 'kill before the 3rd SQLite write of job 1' -- python3 billing_run.py lease
  tr '\n' ' ' <output | grep 'within 16 min' >/dev/null
}

# use PROGRAM STATUS_OF_TRY
use() {
  "$1" run mini-board.json --format json | node "$root/tests/package/check_mini_board.cjs"
  expect 1 "$1" search mini-board.json --variant every-delivery --faults 1
  expect "$2" "$1" try --webhook /webhook --fault 'kill after the charge of job 1' -- python3 webhook_naive.py
  (($2 == 2)) || skip_time "$1"
}

npm install --silent --offline --omit=optional --prefix . "$packages"/ackboard-[0-9]*.tgz
use node_modules/.bin/ackboard 2
grep -q 'does not include' output

rm -r node_modules package.json package-lock.json
tarballs=("$packages"/ackboard-[0-9]*.tgz "$packages/ackboard-linux-$(node -p process.arch)"-*.tgz)
npm install --silent --offline --prefix . "${tarballs[@]}"
use node_modules/.bin/ackboard 1
expect 0 "$root/tests/package/interrupt.py" node_modules/.bin/ackboard
expect 0 node --test faults.test.cjs

python3 -m pip install --quiet --root-user-action=ignore --no-index --find-links "$packages" --target wheel ackboard
use wheel/bin/ackboard 1
for notices in {wheel/*.dist-info,node_modules/ackboard-linux-*}/licenses.txt; do grep -qx '==== OpenSSL ====' "$notices"; done
PATH=$PWD/wheel/bin:$PATH expect 0 python3 -m pytest test_faults.py

sed -i 's/Idempotency-Key/Comment/' app.py
ACKBOARD_PACKAGE=$(printf '%s\n' "${tarballs[@]}") INPUT_TRY=trial.json GITHUB_STEP_SUMMARY=summary npm_config_offline=true \
  expect 1 node "$root/package/action.cjs"
grep -q '^::error ' output
grep -q 'duplicate charge' summary
echo "the npm packages and the wheel run"
