#!/usr/bin/env bash
# Runs a Go program that Debian does not have; builds it into build/tools the first time.
# Usage: scripts/go-tool.sh actionlint|helm-docs|helm-unittest [ARGUMENT...]
set -euo pipefail

declare -rA modules=(
    [actionlint]=github.com/rhysd/actionlint@v1.7.12
    [helm-docs]=github.com/norwoodj/helm-docs@v1.14.2
    [helm-unittest]=github.com/helm-unittest/helm-unittest@v1.1.2
)
if [[ $# -lt 1 || ! -v modules[$1] ]]; then sed -n '2,3s/^# //p' "$0" >&2; exit 2; fi
root=$(realpath "$(dirname "$0")/..")
readonly root name=$1 module=${modules[$1]} go_needed=26
readonly bin=$root/build/tools/${module##*/}

if [[ ! -x $bin/$name ]]; then
    echo "go-tool: building ${module##*/}" >&2
    go=$("$root/scripts/find-go.sh" "$go_needed" "$root/build/go")
    export GOTOOLCHAIN=local GOGC=400
    # From within its module: `go install` refuses one that has a replace directive.
    "$go" mod download "$module"
    # The compiler's flags are those of tests/e2e/tools.sh: they halve the time, and the builds share Go's cache.
    "$go" build -C "$("$go" env GOMODCACHE)/$module" -buildvcs=false -gcflags='all=-dwarf=false -l' -ldflags '-s -w' -o "$bin/" "./cmd/$name"
fi
exec "$bin/$name" "${@:2}"
