#!/usr/bin/env bash
# Runs the linker for the static program: link-static.sh COMMAND...
#
# glibc warns that four functions may load shared libraries. cli/main.cpp limits the name services to the built-in ones,
# and OpenSSL needs dlopen only for extra providers. The linker has no option for single warnings, so this removes them.
set -o pipefail
"$@" 2>&1 | sed -zE "s/[^\n]*: in function [^\n]*\n[^\n]*warning: Using '(getaddrinfo|gethostbyname|getpwnam|dlopen)' in statically linked[^\n]*\n//g" >&2
