#!/usr/bin/env bash
# Installs the ARM64 packages from FOLDER outside the checkout, and uses them: arm64.sh FOLDER
# On another processor, the program runs under qemu-user, and its consumer runs natively.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
packages=$(cd -- "${1:?usage: arm64.sh FOLDER}" && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp "$root"/examples/{lambda/app.py,webhook_naive.py} "$root/scenarios/mini-board.json" "$folder"
cd "$folder"
emulator=() trial=(try)
if [[ $(uname -m) != aarch64 ]]; then
  emulator=(qemu-aarch64)
  trial+=(--unprotected) # qemu-user has no seccomp filters, which a trial's protection needs
fi

tar -xzf "$packages"/ackboard-*-linux-aarch64.tar.gz --strip-components=1
gzip -dc share/man/man1/ackboard.1.gz | grep -x '\.SH ACKBOARD TRY' >/dev/null
# Without --force, npm refuses a package for another processor.
npm install --silent --offline --force --prefix . "$packages"/ackboard-linux-arm64-*.tgz
python3 -m pip install --quiet --no-index --find-links "$packages" --target wheel \
  --platform manylinux2014_aarch64 --only-binary :all: ackboard
for program in bin/ackboard node_modules/ackboard-linux-arm64/ackboard wheel/bin/ackboard; do
  "${emulator[@]}" "$program" run mini-board.json --format json | node "$root/tests/package/check_mini_board.cjs"
done

# A consumer would search such a folder for the libraries of a trial's preloads.
if grep -aq -P 'arm64-compiler/lib\x00' bin/ackboard; then echo "the program names the compiler's library folder" && exit 1; fi

# expect STATUS TEXT ARGUMENT...
expect() {
  local status=0
  "${emulator[@]}" bin/ackboard "${@:3}" >output 2>&1 || status=$?
  if ((status != $1)) || ! grep -q "$2" output; then
    cat output
    echo "expected status $1 and '$2', and got status $status: ${*:3}"
    exit 1
  fi
}

expect 1 Counterexample search mini-board.json --variant every-delivery --faults 1
expect 0 PASS search mini-board.json --variant id-check --faults 1 --threads 2
fault='kill after the charge of job 1'
expect 1 'duplicate charge' "${trial[@]}" --webhook /webhook --fault "$fault" -- python3 webhook_naive.py
expect 0 PASS "${trial[@]}" --lambda app.handler --fault "$fault"
if ((${#emulator[@]} == 0)); then # qemu-user has no seccomp filters, which the watch on SQLite needs
  SHOP_DB=shop.db expect 0 'shop.db:' try --webhook /webhook --jobs 1 -- python3 "$root/examples/webhook_mended.py"
fi
"$root/tests/package/fingerprints.py" "${emulator[@]}" bin/ackboard
echo "the ARM64 packages run"
