#!/usr/bin/env bash
# The commands that clean_system.sh runs inside its systems: commands.sh debian|gcc|clang
set -euo pipefail
source tests/systems/common.sh
[[ -e /etc/ackboard-test-system ]] || fail "these commands change the system; use clean_system.sh, which makes a new one"

game() {
  rm -f build/screen.png
  expect 0 drawn sh -c './dev play 1 --screenshot build/screen.png && test -s build/screen.png && echo drawn'
}

first_trial() {
  expect 1 '^FAIL: .* duplicate charge' ./dev ackboard try --webhook /webhook -- python3 examples/webhook_naive.py
}

exercise() (
  PATH=$PWD/build/release:$PATH
  cd "$(mktemp -d)"
  expect 0 charged-once-python ackboard levels exercise 2
  cd charged-once-python
  expect 1 '^FAIL: ' ackboard try trial.json
)

# Prints the front page that `./dev web` serves.
served_page() {
  ./dev web &
  local server=$! fetch='import urllib.request as web; print(web.build_opener(web.ProxyHandler({})).open("http://127.0.0.1:ACKBOARD_PORT/").read().decode())'
  local deadline=$((SECONDS + 3600)) # it builds the site first
  until python3 -c "${fetch/ACKBOARD_PORT/$ACKBOARD_PORT}" 2>/dev/null; do
    kill -0 "$server" && ((SECONDS < deadline)) || return
    sleep 1
  done
  kill "$server"
}

installed_package() (
  local install=(env DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends)
  ((EUID == 0)) || install=(sudo "${install[@]}")
  expect 0 '^Setting up ackboard' "${install[@]}" "$PWD"/build/packages/ackboard_*.deb
  cd "$(mktemp -d)"
  cp /usr/share/doc/ackboard/{scenarios/mini-board.json,examples/webhook_naive.py} .
  expect 1 '^Counterexample: ' /usr/bin/ackboard search mini-board.json --variant every-delivery
  expect 1 '^FAIL: .* duplicate charge' /usr/bin/ackboard try --webhook /webhook --jobs 1 -- python3 webhook_naive.py
)

# These tests need no server, and depend most on the libraries: pictures, a real window, JSON schemas and stored files.
library_tests() {
  expect 0 '^dev: .* installed' ./dev setup play_tests
  expect 0 '^100% tests passed' ctest --preset release-all --parallel "$(nproc)" --label-regex '^extended-(gui|report|compat)$' \
    --output-junit "$PWD/build/tests.xml"
  python3 -B tests/skips.py build/tests.xml || fail "a test was skipped"
}

# In the README's order, so that no command finds a package that only a later one installs.
# The user's run also tests what the commands built. Root's run would only repeat that.
with_debian() {
  first_command
  game
  expect 0 '^PASS: ' ./dev run scenarios
  quick_tests
  first_trial
  exercise
  ((EUID == 0)) || library_tests
  ACKBOARD_PORT=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
  export ACKBOARD_PORT
  expect 0 '<title>.* charged twice' served_page
  if ((EUID == 0)); then
    expect 0 '^dev: build/packages has ' ./dev package
  else
    expect 0 '^all packages run' ./dev test --stage packages
  fi
  installed_package
  ((EUID == 0)) || expect 0 '^(#|ℹ) fail 0' ./dev web --test
}

with_gcc() {
  activate_environment ~/environment
  first_command
  quick_tests
  first_trial
}

# from_source PACKAGE CMAKE_OPTION...: Debian's C++ libraries need libstdc++, so this builds them again.
from_source() (
  cd "$(mktemp -d)"
  apt-get source -qq --download-only -o APT::Sandbox::User= "$1"
  tar -xf ./*.orig.tar.*z --strip-components=1
  cmake -S . -B tree -G Ninja -D CMAKE_CXX_FLAGS="$CXXFLAGS -w" -D BUILD_TESTING=OFF "${@:2}"
  cmake --build tree --parallel "$(nproc)" --target install
) >/dev/null

with_clang() {
  export DEBIAN_FRONTEND=noninteractive
  sed 's/^deb /deb-src /' /etc/apt/sources.list >/etc/apt/sources.list.d/sources.list
  expect 0 '^dev: .* installed' ./dev setup base tests play
  apt-get install -qq --no-install-recommends clang-22 libc++-22-dev libc++abi-22-dev xz-utils >/dev/null
  rm -r /usr/include/EGL # macOS has none
  export CC=clang-22 CXX=clang++-22 CXXFLAGS=-stdlib=libc++ CMAKE_PREFIX_PATH=/usr/local
  from_source catch2
  # CMake 4 refuses the old minimum versions that some parts of Boost 1.83 state.
  from_source boost1.83 -D BOOST_INCLUDE_LIBRARIES='program_options;locale' -D BOOST_LOCALE_ENABLE_ICU=OFF -D CMAKE_POLICY_VERSION_MINIMUM=3.10
  first_command
  quick_tests
  ldd build/release/ackboard_gui_tests | grep -F libc++.so || fail "the player's tests were not built with libc++"
}

"with_$1"
