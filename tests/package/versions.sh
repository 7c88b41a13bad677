#!/usr/bin/env bash
# Checks what CMake says about libraries that are too old or too new. It runs cmake/packages.cmake in an empty project,
# with stub packages that only state a version.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cat >CMakeLists.txt <<END
cmake_minimum_required(VERSION 4.4)
project(Versions LANGUAGES CXX)
include("$root/cmake/packages.cmake")
END

stub() {
  local name=$1 version=$2
  mkdir -p "stubs/$name"
  if [[ $name == ImGui ]]; then
    echo "#define IMGUI_VERSION       \"$version\"" >stubs/ImGui/imgui.h
  else
    : >"stubs/$name/${name}Config.cmake"
    echo "set(PACKAGE_VERSION $version)" >"stubs/$name/${name}ConfigVersion.cmake"
  fi
}

# configure ACKBOARD_PLAYER STATUS: leaves CMake's output in $said, on one line.
configure() {
  local status=0 name options=()
  for name in CLI11 nlohmann_json Catch2 Boost glfw3; do options+=(-D "${name}_DIR=$folder/stubs/$name"); done
  said=$(cmake -S . -B tree -G Ninja "${options[@]}" -D "IMGUI_INCLUDE_DIR=$folder/stubs/ImGui" -D IMGUI_LIBRARY=stub \
    -D ACKBOARD_PROGRAMS=ON -D ACKBOARD_TESTS=ON -D "ACKBOARD_PLAYER=$1" 2>&1 | tr -s ' \n' ' ') || status=$?
  ((status == $2)) || fail "exit status $status, expected $2"
}
fail() {
  printf '%s\nCMake said: %s\n' "$1" "$said" >&2
  exit 1
}
says() { [[ ${said//" in $folder/stubs/"/ in } == *"$1"* ]] || fail "missing: $1"; }

stub CLI11 2.1.0 && stub nlohmann_json 3.11.0 && stub Catch2 3.99.0 && stub Boost 1.74.0 && stub glfw3 3.3.0
for version in 1.86 1.90.1 '1.92.9b' '1.92.10 WIP'; do
  stub ImGui "$version"
  configure AUTO 0
  [[ $said != *supported* ]] || fail "a supported version is refused"
done

# Optional components are left out, unless they were asked for.
stub ImGui 1.93.0
configure AUTO 0
says 'The player is left out: ImGui 1.93.0 in ImGui is too new (supported: 1.86, or 1.90 to 1.92)'
configure ON 1
says 'ImGui 1.93.0 in ImGui is too new'
stub ImGui 1.89.9 && stub Boost 1.71.0 && stub glfw3 3.2.1
configure AUTO 0
says 'ImGui 1.89.9 in ImGui is too old'
says 'glfw3 3.2.1 in glfw3 is too old'
says "\`try\` is left out: Boost 1.71.0 in Boost is too old (supported: 1.74 to 1.x)"

# One run names every required library that is unsupported.
stub CLI11 1.9.1 && stub nlohmann_json 4.0.0 && stub Catch2 2.12.4
configure OFF 1
says 'CLI11 1.9.1 in CLI11 is too old (supported: 2.1 to 2.x)'
says 'nlohmann_json 4.0.0 in nlohmann_json is too new (supported: 3.11 to 3.x)'
says 'Catch2 2.12.4 in Catch2 is too old (supported: 2.13, or 3.1 to 3.x)'
