#!/usr/bin/env bash
# Runs a command that writes to BUILD_DIR. If root runs it in another user's clone, as `sudo make install` does, that user gets
# the new files, also if the command fails or is interrupted. Otherwise the user could neither build again nor clean up.
# Usage: scripts/keep-owner.sh BUILD_DIR COMMAND...
set -euo pipefail

readonly build_dir=${1:?the build directory}
shift
if [[ $EUID -ne 0 || -O . ]]; then exec "$@"; fi

# The rest of build/ is left alone, because the root file systems of `make image` and `make arm64` must stay root's.
restore_owner() {
    local folder
    trap '' HUP INT TERM
    if [[ -d build ]]; then chown --reference=. build; fi
    for folder in "$build_dir" build/debian; do
        if [[ -d $folder ]]; then chown --recursive --no-dereference --reference=. "$folder"; fi
    done
}

trap restore_owner EXIT
# With a trap for a signal, Bash waits until the command has ended, and so until it has stopped writing.
trap : HUP INT TERM
"$@"
