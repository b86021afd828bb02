#!/usr/bin/env bash
# Runs make on a new Debian that has only git and make, in a clone with the changes of this work tree. The system is a
# temporary root made by mmdebstrap. The exit code is 77 if this user cannot enter one.
# Usage: scripts/fresh-debian.sh bookworm|trixie MAKE_ARGUMENT...
set -euo pipefail
cd "$(dirname "$0")/.."
source scripts/temporary-debian.sh

readonly release=${1:?the name of a Debian release}
readonly make_arguments=("${2:?a target of the Makefile}" "${@:3}")

create_system "$release" git,make
clone_work_tree
run_in_system make "${make_arguments[@]}"
