#!/usr/bin/env bash
# Unpacks Debian's ARM64 builds of packages into FOLDER, as a sysroot for cross-compiling: arm64-libraries.sh FOLDER PACKAGE...
# apt gets its own package lists, so this needs no root and does not add an architecture to the system.
set -euo pipefail
mkdir -p -- "${1:?usage: arm64-libraries.sh FOLDER PACKAGE...}"
folder=$(cd -- "$1" && pwd)
shift
[[ -f $folder/packages.txt && $(<"$folder/packages.txt") == "$*" ]] && exit

downloads=$(mktemp -d)
trap 'rm -rf "$downloads"' EXIT
cd "$downloads"
mkdir -p lists/partial
options=(-o APT::Architecture=arm64 -o APT::Architectures=arm64 -o "Dir::State::lists=$PWD/lists" -o Dir::State::status=/dev/null
  -o "Dir::Cache=$PWD" -o Dir::Cache::pkgcache=packages.bin -o Debug::NoLocking=1 -o APT::Sandbox::User=)
apt-get -qq "${options[@]}" update
# libboost-dev is empty, and depends on the package of the current version.
boost=$(apt-cache "${options[@]}" show --no-all-versions libboost-dev | sed -n 's/^Depends: \([^ ,]*\).*/\1/p')
apt-get -qq "${options[@]}" download "${@/#libboost-dev/$boost}"
# As on a real system, /lib and /usr/lib are one folder: the C library's linker scripts and packages use both names.
rm -rf "${folder:?}"/{lib,usr}
mkdir -p "$folder/usr/lib"
ln -s usr/lib "$folder/lib"
for package in *.deb; do dpkg-deb --fsys-tarfile "$package" | tar -xC "$folder" --keep-directory-symlink; done
# shellcheck disable=SC2016  # dpkg-deb expands these
dpkg-deb --show --showformat='${Package} ${Version}' libc6-dev_*.deb >"$folder/libc.txt" # for package/notices.py
echo "$*" >"$folder/packages.txt"
