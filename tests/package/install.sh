#!/usr/bin/env bash
# Makes the packages, installs each into an empty folder, and runs the mini board from there. install.sh CHECKOUT
set -euo pipefail
cd -- "$1"
./dev package
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
board=share/doc/ackboard/scenarios/mini-board.json
check_mini_board=$PWD/tests/package/check_mini_board.cjs

mkdir "$folder/static" "$folder/debian"
tar -xzf build/packages/ackboard-*.tar.gz --strip-components=1 -C "$folder/static"
# An empty root has no library at all. Only root may enter one.
if ((EUID == 0)); then
  chroot "$folder/static" /bin/ackboard run "/$board" --format json | node "$check_mini_board"
else
  env -i "$folder/static/bin/ackboard" run "$folder/static/$board" --format json | node "$check_mini_board"
fi

# examples/github-workflow.yml tries a consumer with this package.
examples=$folder/static/share/doc/ackboard/examples
SHOP_DB="$folder/shop.db" "$folder/static/bin/ackboard" try --webhook /webhook --jobs 1 -- python3 "$examples/webhook_mended.py"
status=0
"$folder/static/bin/ackboard" try --webhook /webhook --jobs 1 -- python3 "$examples/webhook_naive.py" >/dev/null || status=$?
((status == 1))

tests/package/fingerprints.py "$folder/static/bin/ackboard"
tests/package/name_services.sh "$folder/static/bin/ackboard" || (($? == 77))
tests/package/release_commands.sh build/packages
tests/package/registries.sh build/packages

# As WebAssembly, with the same bytes as the program for Linux, in an empty folder and without a network.
mkdir "$folder/npm"
npm install --silent --offline --omit=optional --prefix "$folder/npm" ./build/packages/ackboard-[0-9]*.tgz
for words in "run $board" "run $board --format json" "search $board --variant id-check --faults 1" "catalog broker" "run no.json"; do
  # shellcheck disable=SC2086
  (cd "$folder/static" && "$folder/npm/node_modules/.bin/ackboard" $words >"$folder/by-npm" 2>&1) || true
  # shellcheck disable=SC2086
  (cd "$folder/static" && bin/ackboard $words >"$folder/native" 2>&1) || true
  cmp "$folder/by-npm" "$folder/native"
done

# The importer's YAML library is built from source for npm, and linked statically for Linux.
for kind in npm static; do
  program=$folder/static/bin/ackboard
  if [[ $kind == npm ]]; then program=$folder/npm/node_modules/.bin/ackboard; fi
  imported=$folder/$kind/imported
  "$program" import examples/orders-template.yaml --out "$imported" | grep 'above 300 ms per message' >/dev/null
  "$program" import examples/orders-template.yaml --check "$imported" >/dev/null
  "$program" sweep "$imported/OrdersQueue.json" --set board.ChargeOrder.handler=id_check \
    --vary board.ChargeOrder.handling_time=100ms,400ms --format json | grep -v '"file"' >"$imported.txt"
  status=0
  "$program" import - <<<'Resources: [' 2>/dev/null || status=$?
  ((status == 2))
done
diff -r "$folder/npm/imported" "$folder/static/imported"
cmp "$folder/npm/imported.txt" "$folder/static/imported.txt"

# What a workflow of GitHub and a hook of pre-commit run.
export ACKBOARD_PACKAGE="$PWD/$(echo build/packages/ackboard-[0-9]*.tgz)"
: >"$folder/summary"
status=0
INPUT_FILES=scenarios/mini-board.json INPUT_OPTIONS=$'--set\nvariants.every-delivery.expect=meet' GITHUB_STEP_SUMMARY="$folder/summary" \
  node package/action.cjs >"$folder/annotations" || status=$?
((status == 1))
grep '^::error file=scenarios/mini-board.json,line=' "$folder/annotations" >/dev/null
grep 'Duplicates' "$folder/summary" >/dev/null
package/released.cjs check scenarios/mini-board.json
status=0
INPUT_FILES=tests/data/findings/search/key-from-message-id.json INPUT_SEARCH=true GITHUB_STEP_SUMMARY="$folder/summary" \
  env INPUT_SEARCH-OPTIONS=$'--faults\n1\n--variant\npayment-id' node package/action.cjs >/dev/null || status=$?
((status == 1))
grep 'FAIL: the search found Duplicates' "$folder/summary" >/dev/null

# A trial loads these libraries into the consumer, so they must bring no other library with them.
for preload in build/{static,deb}/try/libackboard_*.so; do
  needed=$(objdump -p "$preload" | awk '$1 == "NEEDED" && $2 != "libdl.so.2" { print $2 }')
  [[ ! $needed ]] || { echo "$preload needs $needed" && exit 1; }
done

dpkg-deb -x build/packages/ackboard_*.deb "$folder/debian"
grep -qx '==== GNU C Library ====' "$folder/static/share/doc/ackboard/licenses.txt"
grep -qx '==== LibYAML ====' "$folder/npm/node_modules/ackboard/licenses.txt"
cd "$folder/debian/usr"
grep -qx '==== Dear ImGui ====' share/doc/ackboard/licenses.txt
bin/ackboard run "$board" --format json | node "$check_mini_board"
bin/ackboard run share/doc/ackboard/scenarios >/dev/null
bin/ackboard-player --version
for page in ackboard ackboard-player; do gzip -dc "share/man/man1/$page.1.gz" | grep '^\.SH NAME' >/dev/null; done
gzip -dc share/man/man1/ackboard.1.gz | grep -x '\.SH ACKBOARD SEARCH' >/dev/null
test -f share/applications/ackboard-player.desktop

# The completions know the commands, the options of one, and files.
source share/bash-completion/completions/ackboard
complete_words() {
  COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
  _ackboard
  printf '%s ' "${COMPREPLY[@]}"
}
[[ $(complete_words bin/ackboard se) == 'search ' ]]
[[ $(complete_words bin/ackboard run --rep) == '--report ' ]]
[[ $(complete_words bin/ackboard run share/doc/ackboard/scenarios/mini) == "$board " ]]
echo "all packages run"
