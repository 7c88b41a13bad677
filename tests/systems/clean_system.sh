#!/usr/bin/env bash
# Runs the README's commands in a new, minimal Debian 13. It needs root, micromamba, debootstrap and Linux namespaces.
#
#   clean_system.sh debian   every command with .ci/toolchain and Debian's packages: as a user with sudo, and then as root
#   clean_system.sh gcc      with environment.yml, as a user without sudo
#   clean_system.sh clang    the simulator, the player and their tests with clang++ and libc++, which macOS has
#
# After a failure, the system and its checkout stay in build/systems, where they belong to root.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.."
source tests/systems/common.sh
[[ ${1-} =~ ^(debian|gcc|clang)$ ]] || fail "usage: clean_system.sh debian|gcc|clang"
mkdir -p build/systems # before sudo, so that the user owns it
((EUID == 0)) || exec sudo --preserve-env env "PATH=$PATH" tests/systems/clean_system.sh "$@"
folder=$PWD/build/systems/$1
system=$folder/system
micromamba=$(command -v micromamba) || fail "please install micromamba"
certificates=/etc/ssl/certs/ca-certificates.crt

# inside USER COMMAND...: runs in the checkout. Its mounts and processes end with it.
# It uses pivot_root, because a process in a chroot cannot create the user namespace that `try --isolate` needs.
inside() {
  local name variables=()
  for name in CMAKE_BUILD_PARALLEL_LEVEL {http,https,no}_proxy; do
    if [[ ${!name-} ]]; then variables+=("$name=${!name}"); fi
  done
  # shellcheck disable=SC2016  # the inner shell expands these
  env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin NODE_EXTRA_CA_CERTS=$certificates SSL_CERT_FILE=$certificates "${variables[@]}" \
    unshare --mount --pid --fork --kill-child bash -euc '
      mount --bind "$0/system" "$0/system" && cd "$0/system"
      mount --bind "$0/ackboard" ackboard && mount -t proc proc proc && mount --rbind /dev dev && mount --rbind /sys sys
      pivot_root . mnt && hash -r && umount --lazy /mnt
      cd /ackboard && chown -R "$1" . && runuser --user "$1" -- "${@:2}"' "$folder" "$@"
}

# new_system PACKAGES: installs nothing else, but takes this machine's network settings.
new_system() {
  rm -rf --one-file-system "$system"
  debootstrap --variant=minbase --include="git,ca-certificates${1:+,$1}" trixie "$system" >"$folder/debootstrap.log" ||
    fail "debootstrap: $(tail "$folder/debootstrap.log")"
  cp --remove-destination /etc/{hosts,resolv.conf} "$system/etc"
  cp -r /usr/local/share/ca-certificates "$system/usr/local/share"
  cp "$micromamba" "$system/usr/local/bin"
  mkdir "$system/ackboard"
  touch "$system/etc/ackboard-test-system"
  inside root sh -c 'update-ca-certificates >/dev/null 2>&1 && useradd --create-home user'
}

rm -rf --one-file-system "$folder"
copy_checkout "$folder/ackboard"
case $1 in
  debian)
    new_system sudo
    echo 'user ALL=(ALL) NOPASSWD: ALL' >"$system/etc/sudoers.d/user"
    inside root .ci/toolchain --all
    inside user tests/systems/commands.sh debian
    # Root starts with no packages too. It keeps the compiled files, which do not depend on the user.
    new_system
    rm -r "$folder"/ackboard/build/{.installed-*,sources,packages,release/{CMakeCache.txt,build.ninja}}
    inside root .ci/toolchain --all
    inside root tests/systems/commands.sh debian
    ;;
  gcc)
    new_system
    inside user tests/systems/commands.sh gcc
    ;;
  clang)
    new_system
    inside root .ci/toolchain --all
    inside root tests/systems/commands.sh clang
    ;;
esac
rm -rf --one-file-system "$folder"
