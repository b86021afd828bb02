#!/usr/bin/env bash
# Runs COMMAND if PROGRAM was built as the instruction budgets were counted; any other build takes other instructions.
# Usage: with_counted_compiler.sh PROGRAM COMMAND...
set -euo pipefail

compilers=$(readelf --string-dump=.comment "${1:?the built program}")
if [[ $compilers == *'GCC: (Debian 12.'* && $(uname -m) == x86_64 ]]; then exec "${@:2}"; fi
echo "skipped: the instruction budgets were counted with Debian's GCC 12 on x86_64, and do not apply to this build"
