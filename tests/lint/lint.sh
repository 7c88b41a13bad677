#!/usr/bin/env bash
# Runs the linters on every file that exempt.txt does not list, or on the given files. Type checkers skip tests.
# `./dev lint` installs the tools and calls this.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.."
tools=tests/lint/node_modules

if (($#)); then
  files=$(printf '%s\n' "$@")
else
  files=$(find . \( -name .git -o -name node_modules -o -path ./build \) -prune -o -type f -printf '%P\n' |
    grep -vxFf tests/lint/exempt.txt | sort)
fi
source_files=$(grep -v '^tests/' <<<"$files" || true)
failed=()

# check NAME FILES PATTERN COMMAND...: runs the command with those of the files that match the pattern, if any do.
check() {
  local name=$1 chosen
  mapfile -t chosen < <(grep -E "$3" <<<"$2")
  echo "$name: ${#chosen[@]} files"
  ((${#chosen[@]} == 0)) || "${@:4}" "${chosen[@]}" || failed+=("$name")
}

# prints_only PATTERN PROGRAM OPTION FILE...: for a program that checks one file, and exits with 0 after a warning.
prints_only() {
  local file output status=0
  for file in "${@:4}"; do
    output=$("$2" "$3" "$file" 2>&1) || true
    # shellcheck disable=SC2053  # the first argument is a pattern
    [[ $output == $1 ]] || { echo "$output" && status=1; }
  done
  return "$status"
}

# Files with the same name here are read as one unit, so their private names must differ.
unit_of() {
  case $1 in
    cli/try_* | cli/commands/try_* | report/trial/*) echo trials ;;
    try/*/preload/*) echo preload ;; # it replaces functions of the C library
    tests/package/* | tests/fuzz/wire/*_fuzzer.cpp) tr / - <<<"$1" ;; # each has an entry point
    tests/*) cut -d / -f 1,2 <<<"$1" | tr / - ;;
    *) echo "${1%%/*}" ;;
  esac
}

# Most of clang-tidy's time goes into library headers, so it reads the files of a unit together. Version 22 parses those
# headers but does not search them, which halves its time. The compiler finds reserved names much faster than
# bugprone-reserved-identifier does.
tidy() {
  local file units=build/tidy
  rm -rf "$units"
  mkdir -p "$units"
  for file; do
    echo "#include \"$file\"  // NOLINT(bugprone-suspicious-include)" >>"$units/$(unit_of "$file").cpp"
  done
  # The largest units start first. clang-tidy counts the warnings of system headers, which it does not show.
  find "$units" -name '*.cpp' -printf '%s %p\n' | sort -rn | cut -d ' ' -f 2 |
    xargs -P "$(nproc)" -I {} clang-tidy-22 --quiet --warnings-as-errors='*' \
      --checks='-bugprone-reserved-identifier,clang-diagnostic-reserved*' \
      --header-filter="(^|/)($(IFS='|' && echo "$*"))\$" {} -- \
      -std=c++23 --gcc-install-dir="$(dirname "$(g++ -print-libgcc-file-name)")" \
      -I. -Iapi/include -isystem /usr/include/imgui -isystem /usr/include/stb -isystem /usr/include/utf8cpp \
      -isystem /usr/include/libbson-1.0 -Xclang -fno-cxx-modules -DBOOST_ASIO_HAS_{CO_AWAIT,STD_COROUTINE} \
      -Wreserved-identifier -DACKBOARD_{VERSION,SOURCE_DIR,BINARY_DIR,COMMAND,PYTHON,FONT_DIR,CODE_FONT_DIR}='""' 2>&1 |
    { grep -v ' warnings\? generated' || true; }
}

check shellcheck "$files" '\.(sh|bash)$' /usr/bin/shellcheck
check flake8 "$files" '\.py$' flake8 --max-line-length=120
check mypy "$source_files" '\.py$' mypy --strict --cache-dir=build/mypy
check eslint "$files" '\.[cm]?js$' "$tools/.bin/eslint" --config tests/lint/eslint.config.js
check "tsc --checkJs" "$source_files" '\.([cm]?js|ts)$' "$tools/.bin/tsc" --noEmit --allowJs --checkJs --strict \
  --target es2022 --module nodenext --typeRoots "$tools/@types" --types node
check "ruby -wc" "$files" '\.rb$' prints_only "Syntax OK" ruby -wc
check "php -l" "$files" '\.php$' prints_only "No syntax errors detected in *" php -l
check clang-tidy "$files" '\.[ch]pp$' tidy

if ((${#failed[@]})); then
  echo "These found something: ${failed[*]}" >&2
  exit 1
fi
