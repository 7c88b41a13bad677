#!/usr/bin/env bash
# Runs the release workflow's tag check and npm commands on the packages in FOLDER: release_commands.sh FOLDER
# The paths come from the workflow file. npm stays offline, and publishing is a dry run.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir "$folder/packages"
cp -- "${1:?usage: release_commands.sh FOLDER}"/ackboard-*.tgz "$folder/packages"
cd "$folder"

version=$(tar -xOzf packages/ackboard-[0-9]*.tgz package/package.json | node -p 'JSON.parse(fs.readFileSync(0)).version')
bash "$root/package/check-tag.sh" "v$version"
if bash "$root/package/check-tag.sh" "v${version}1" 2>/dev/null; then
  echo "check-tag.sh accepts a wrong tag" >&2
  exit 1
fi

# Prints the files that the workflow passes to this npm command.
tarball_of() {
  sed -n "s/^ .* npm $1 \([^ ]*\)\$/\1/p" "$root/.github/workflows/release.yml" | while read -r pattern; do compgen -G "$pattern" || true; done
}

tarball=$(tarball_of 'install --global --offline')
npm install --global --offline --no-audit --no-fund --prefix "$folder/global" "$tarball"
global/bin/ackboard run "$root/scenarios/mini-board.json" --format json | node "$root/tests/package/check_mini_board.cjs"

# Every package is published. The native ones come first, because the other depends on them.
[[ $(tarball_of publish | sort) == "$(compgen -G './packages/*.tgz' | sort)" ]]
published=$(tarball_of publish | xargs -n 1 npm publish --dry-run --offline 2> >(grep -v 'requires you to be logged in' >&2) | xargs)
[[ $published == "+ ackboard-linux-"*"@$version + ackboard@$version" ]]
