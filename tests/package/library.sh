#!/usr/bin/env bash
# Builds the project in outside/ against the library and runs the mini board with it.
#
#   library.sh find_package BUILD_FOLDER     installs that build first
#   library.sh FetchContent BUILD_FOLDER     fetches a git repository that holds this checkout's files
set -euo pipefail
route=$1 built=$2
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

if [[ $route == find_package ]]; then
  cmake --install "$built" --prefix "$folder/prefix" >/dev/null
  "$folder/prefix/bin/ackboard" run "$folder/prefix/share/doc/ackboard/scenarios/mini-board.json" >/dev/null
  gzip -dc "$folder/prefix/share/man/man1/ackboard.1.gz" | grep '^\.SH ACKBOARD SEARCH' >/dev/null
  [[ $(cd "$folder/prefix/include" && find . -type f) == ./ackboard/ackboard.hpp ]]
  source_option=CMAKE_PREFIX_PATH=$folder/prefix
else
  command -v git >/dev/null || {
    echo "SKIPPED: git is not installed"
    exit 77 # CTest: skipped
  }
  mkdir "$folder/ackboard"
  tar -C "$root" --exclude=./build --exclude=./.git --exclude=node_modules -cf - . | tar -C "$folder/ackboard" --no-same-owner -xf -
  git -C "$folder/ackboard" init --quiet --initial-branch=main
  git -C "$folder/ackboard" add --all
  git -C "$folder/ackboard" -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit --quiet --message=sources
  source_option=ACKBOARD_GIT_URL=file://$folder/ackboard
fi

# The library needs neither CLI11 nor Catch2.
cmake -S "$root/tests/package/outside" -B "$folder/build" -G Ninja -D "$source_option" --no-warn-unused-cli \
  -D CMAKE_DISABLE_FIND_PACKAGE_CLI11=ON -D CMAKE_DISABLE_FIND_PACKAGE_Catch2=ON
cmake --build "$folder/build" --parallel "$(getconf _NPROCESSORS_ONLN)"
"$folder/build/outside" <"$root/scenarios/mini-board.json" | diff - <(
  echo "every-delivery: 13 deliveries, 10 applied, 1 twice"
  echo "id-check: 13 deliveries, 10 applied, 0 twice"
)

# The project has no build type, so a fetched engine is not optimized. It must give the same fingerprints as every other build.
cd "$root"
cut -d ' ' -f 1 tests/data/fingerprints.txt | uniq | xargs "$folder/build/fingerprints" | sort |
  diff - <(cut -d ' ' -f 1-3 tests/data/fingerprints.txt | sort)
