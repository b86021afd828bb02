#!/usr/bin/env bash
# Installs released programs from conda-forge into FOLDER/bin. The tests get Kubernetes, Helm and the like only in this
# way, because a Helm that `go build` has made assumes another Kubernetes than the released one.
# Usage: scripts/conda-tools.sh FOLDER PACKAGE...
set -euo pipefail

readonly folder=${1:?the folder of the environment}
shift
if ! command -v micromamba >/dev/null; then
    echo "conda-tools: these tests need micromamba on the PATH, to install: $*" >&2
    echo "             see https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html" >&2
    exit 1
fi
echo "conda-tools: installing $*"
micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge "$@" >"$folder.log" 2>&1 ||
    { cat "$folder.log" >&2; exit 1; }
