#!/usr/bin/env bash
# Prints the C++ and Python files of this work tree, committed or not, that are missing from the list of spared files.
# It reads no history, so a shallow clone gives the same answer. Usage: scripts/new-files.sh LIST
set -euo pipefail
export LC_ALL=C

readonly list=${1:?a file with one spared path on each line}
present=$(git -c core.quotePath=false ls-files --cached --others --exclude-standard -- '*.py' '*.[ch]pp' |
    while read -r file; do [[ ! -f $file ]] || echo "$file"; done | sort -u)
spared=$(sort -u "$list")

# A line without a file would spare the next file that gets this name.
gone=$(comm -13 <(echo "$present") <(echo "$spared"))
if [[ -n $gone ]]; then
    printf 'new-files: %s lists files that do not exist; rename or remove these lines:\n%s\n' "$list" "$gone" >&2
    exit 1
fi
comm -23 <(echo "$present") <(echo "$spared")
