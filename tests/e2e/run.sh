#!/usr/bin/env bash
# The program against a real API server, Helm and Prometheus.
# Usage: tests/e2e/run.sh PROGRAM [pytest arguments]     K8S=1.36.3 takes another Kubernetes
set -euo pipefail

if [[ $# -lt 1 || ! -x $1 ]]; then sed -n '2,3s/^# //p' "$0" >&2; exit 2; fi
TEMPO_ADMISSION_BINARY=$(realpath "$1")
export TEMPO_ADMISSION_BINARY
shift
cd "$(dirname "$0")"

../../scripts/setup.sh e2e
./tools.sh
mkdir -p ../../build/e2e
rm -f ../../build/e2e/{*-results.xml,part-*.log}
# Debian's Python: it is the one that python3-pytest belongs to.
readonly pytest=(/usr/bin/python3 -m pytest) results=../../build/e2e
# Helm, kubectl and the API server would otherwise spend much of their time on collecting garbage.
export GOGC=400
if (($# > 0)); then exec "${pytest[@]}" --junitxml=$results/e2e-results.xml "$@"; fi

# One run of pytest keeps less than one core busy, so four run side by side, each with an API server of its own. The last has the files
# that no pattern names. The parts are fixed, so that a test always follows the same tests. Keep their times about equal.
readonly parts=('test_provision_*.py' 'test_[a-c]*.py' 'test_[d-mw]*.py')
runs=() ignored=()

# start NAME ARGUMENT...
start() {
    "${pytest[@]}" --junitxml="$results/$1-results.xml" "${@:2}" >"$results/$1.log" 2>&1 &
    runs+=("$!")
}

# The failures of all parts come last, because often only the end of a long output is kept.
finish() {
    kill "${runs[@]}" 2>/dev/null || true
    wait
    cat "$results"/part-*.log
    grep -hE '^(FAILED|ERROR) ' "$results"/part-*.log || true
}

trap finish EXIT
for part in "${parts[@]}"; do
    # shellcheck disable=SC2206 # The patterns are expanded here.
    files=($part)
    start "part-${#runs[@]}" "${files[@]}"
    ignored+=("${files[@]/#/--ignore=}")
done
start "part-${#runs[@]}" "${ignored[@]}"
echo "e2e: ${#runs[@]} parts are running; their output is in build/e2e/part-*.log, and follows here"

status=0
for run in "${runs[@]}"; do wait "$run" || status=$?; done
runs=()
exit "$status"
