#!/usr/bin/env bash
# Runs the README's first command with environment.yml, which has newer libraries than Debian, and then compiles all programs,
# tests and benchmarks with them. Any warning fails. It needs micromamba, but neither root nor namespaces.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.."
source tests/systems/common.sh
folder=$PWD/build/systems/current
rm -rf "$folder"
copy_checkout "$folder/ackboard"
cd "$folder/ackboard"
outside=$(command -v cmake)
activate_environment "$folder/environment"

# An editor may call a CMake outside the environment. If a library is missing, the error must point to conda and not to apt.
expect 1 'Update the active conda environment' bash -o pipefail -c \
  "$outside -B ../incomplete -G Ninja -D CMAKE_DISABLE_FIND_PACKAGE_CLI11=ON 2>&1 | tee ../advice"
if grep -w apt-get ../advice; then fail "the advice in a conda environment names apt"; fi

first_command
expect 0 '^-- Build files' cmake --preset release -DACKBOARD_{TESTS,BENCHMARKS,PLAYER,TRY}=ON
expect 0 Linking cmake --build --preset release --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}" -- -k 0

# This machine has older libraries too. Ninja has recorded each header that the compiler read.
headers=$(ninja -C build/release -t deps | sed -n 's/^ \+//p' | sort -u)
grep -q "^$CONDA_PREFIX/include/CLI/" <<<"$headers" || fail "CLI11 did not come from the environment"
if grep -E '^/usr/(local/)?(include|lib)/' <<<"$headers"; then fail "these headers did not come from the environment"; fi
if grep -E '^ *LINK_LIBRARIES =.*[ ,:L]/usr/(local/)?lib' build/release/build.ninja; then fail "these link a library of the system"; fi
rm -rf "$folder"
