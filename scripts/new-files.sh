#!/usr/bin/env bash
# Prints the files of this work tree that were added after the commit BASE, committed or not. A file that was only moved
# is not new, however much it was edited in other commits. Usage: scripts/new-files.sh BASE
set -euo pipefail

readonly base=${1:?the last commit whose files are old}
if ! git cat-file -e "$base^{commit}" 2>/dev/null; then
    echo "new-files: this clone lacks the commit $base; fetch the whole history (git fetch --unshallow)" >&2
    exit 1
fi

{
    git -c core.quotePath=false log --reverse --topo-order --find-renames --name-status --format= "$base..HEAD"
    git -c core.quotePath=false diff --find-renames --name-status HEAD
    git -c core.quotePath=false ls-files --others --exclude-standard | sed 's/^/A\t/'
} | awk -F '\t' '
    $1 == "A" { added[$2] }
    $1 == "D" { delete added[$2] }
    $1 ~ /^R/ && $2 in added { delete added[$2]; added[$3] }
    END { for (file in added) print file }' | sort
