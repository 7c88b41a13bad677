#!/usr/bin/env bash
# Builds the command, the player and the tests against conda-forge's newest libraries, and runs the quick and
# extended tests.
#
#   tests/current_libraries.sh [CTEST ARGS...]
#
# The libraries go into build/current-libraries; delete that folder to get newer ones. The compiler and all other
# dependencies are the system's: `./dev test --stage libraries` installs them.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."
prefix=$PWD/build/current-libraries
tree=$PWD/build/current
packages=('catch2>=3' 'cli11>=2.5' 'imgui>=1.92' 'libboost-devel>=1.83' 'nlohmann_json>=3.12' 'glfw>=3.4' 'yaml>=0.2.5')

die() {
  echo "current_libraries.sh: $*" >&2
  exit 1
}

if [[ $(cat "$prefix/.requested" 2>/dev/null) != "${packages[*]}" ]]; then
  command -v micromamba >/dev/null ||
    die "micromamba is not on PATH. Install it (see the Mamba project's documentation); it fetches the libraries from conda-forge."
  rm -rf "$prefix" "$tree"
  micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "${packages[@]}"
  echo "${packages[*]}" >"$prefix/.requested"
fi

# The engine sets its own optimisation level in a release build. conda-forge's libraries need its newer libstdc++.
cmake -S . -B "$tree" -G Ninja -D CMAKE_CXX_COMPILER=g++ -D CMAKE_BUILD_TYPE=Release -D CMAKE_CXX_FLAGS_RELEASE=-O0 \
  -D CMAKE_PREFIX_PATH="$prefix" -D CMAKE_EXE_LINKER_FLAGS="-L$prefix/lib -Wl,-rpath,$prefix/lib" -D ACKBOARD_PLAYER=ON
cmake --build "$tree" --parallel "$(nproc)"

# Ninja records every header that the compiler read. A pass proves nothing if one of these came from the system.
headers=$(ninja -C "$tree" -t deps | sed -n 's/^ \+//p' | sort -u | (cd "$tree" && xargs -d '\n' realpath -m))
for header in CLI/CLI.hpp nlohmann/json.hpp catch2/catch_test_macros.hpp boost/asio.hpp boost/locale/message.hpp \
  imgui.h GLFW/glfw3.h yaml.h; do
  used=$(grep "/$header\$" <<<"$headers" | sort -u) || die "nothing was compiled with $header"
  [[ $used == "$(realpath "$prefix/include/$header")" ]] || die "$header did not come from $prefix alone: $used"
done
for program in ackboard ackboard-player ackboard_cli_tests ackboard_try_tests ackboard_gui_tests; do
  [[ -x $tree/$program ]] || die "$program was not built; CMake says above what it left out"
done

echo "Built with:"
(cd "$prefix/conda-meta" && printf '  %s\n' {catch2,cli11,imgui,libboost,nlohmann_json,glfw,yaml}-[0-9]*) | sed 's/-[^-]*$//'
tests/try/servers.py share \
  ctest --test-dir "$tree" --output-on-failure --no-tests=error --label-exclude '^long' --parallel "$((2 * $(nproc)))" "$@"
