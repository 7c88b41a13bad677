# What the scripts in this folder share. They start in the root of a checkout.
# shellcheck shell=bash

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

# copy_checkout FOLDER: clones this checkout with its uncommitted changes, and without anything that was built.
copy_checkout() {
  git clone --quiet --no-checkout --no-hardlinks . "$1"
  git ls-files -z --cached --others --exclude-standard | tar -c --null --files-from=- --ignore-failed-read | tar -x -C "$1"
  git -C "$1" reset --quiet
}

# A warning fails the script only when it ends, so that one long run reports all of them.
warnings=${TMPDIR:-/tmp}/ackboard-warnings-$$
trap 'if [[ -s $warnings ]]; then cat "$warnings" && rm "$warnings" && fail "these commands printed warnings"; fi' EXIT

# expect STATUS PATTERN COMMAND...: the command must exit with that status, print a line that matches, and not warn.
expect() {
  local status=0 start=$SECONDS log found
  log=$(mktemp)
  echo "\$ ${*:3}"
  rm -f build/release.log
  "${@:3}" &>"$log" || status=$?
  if ((status != $1)) || ! grep -qE "$2" "$log"; then
    cat "$log"
    fail "${*:3}: expected status $1 and /$2/, got status $status"
  fi
  # ./dev keeps the output of some builds in a file. Debian's packages warn that a small system lacks manuals and init.
  if found=$({ cat "$log" && { cat build/release.log 2>/dev/null || true; }; } | grep -avE '^(update-alternatives|invoke-rc.d): ' |
    grep -aE -A 3 '[Ww]arning:|CMake( Deprecation)? Warning|\bWARNING\b|npm (warn|WARN)'); then
    printf '$ %s\n%s\n' "${*:3}" "$found" | tee -a "$warnings"
  fi
  grep -E -m 1 "$2" "$log"
  echo "passed in $((SECONDS - start)) s"
  rm "$log"
}

first_command() { expect 0 '^PASS: mini-board' ./dev run scenarios/mini-board.json --id-check both; }

quick_tests() { ACKBOARD_STRICT_SKIPS=1 expect 0 '^100% tests passed' ./dev test; }

# activate_environment PREFIX: creates the environment of environment.yml, and activates it as micromamba would.
activate_environment() {
  command -v micromamba >/dev/null || fail "please install micromamba, which fetches the packages of conda-forge"
  micromamba create --quiet --yes --prefix "$1" --file environment.yml
  set +u
  eval "$(micromamba shell activate --shell bash --prefix "$1")"
  set -u
  micromamba list | awk '$1 ~ /^(gxx|cmake|catch2|cli11|imgui|libboost|nlohmann_json|xxhash)$/ { print $1, $2 }'
}
