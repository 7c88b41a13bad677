#!/bin/sh
# install.sh FOLDER [NAME...]: installs the applications of corpus.py, each into FOLDER/NAME/bin. The default is all.
# A name is a file in requirements/. A Python application needs a line such as "# python=3.12", and micromamba.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
mkdir -p "$1"
cd "$1"
shift
# shellcheck disable=SC2046  # the names have no spaces
[ $# -gt 0 ] || set -- $(basename -s .txt "$here"/requirements/*.txt)
for name; do
  requirements=$here/requirements/$name.txt
  ! cmp -s "$requirements" "$name/installed" || continue
  rm -rf "$name"
  if [ "$name" = miniflux ]; then
    GOBIN=$PWD/$name/bin go install "$(cat "$requirements")"
  else
    version=$(sed -n 's/^# python=//p' "$requirements")
    python=$PWD/python-$version/bin/python
    [ -x "$python" ] ||
      micromamba create --quiet --yes --prefix "$PWD/python-$version" --override-channels --channel conda-forge "python=$version" pip
    "$python" -m venv --without-pip "$name"
    "$python" -m pip --python "$name/bin/python" install --quiet --no-deps --no-compile --requirement "$requirements"
  fi
  cp "$requirements" "$name/installed"
done
