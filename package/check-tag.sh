#!/usr/bin/env bash
# Fails unless a release tag matches the version in CMakeLists.txt: check-tag.sh TAG
# The packages take their version from that file, and so do the GitHub action and the pre-commit hooks.
set -euo pipefail
tag=${1:?usage: check-tag.sh TAG}
version=$(sed -n 's/^project(Ackboard VERSION \([0-9.]*\).*/\1/p' "$(dirname -- "$0")/../CMakeLists.txt")
if [[ $tag != "v$version" ]]; then
  echo "The tag is $tag, but CMakeLists.txt has version $version. Tag this commit v$version, or change the version." >&2
  exit 1
fi
