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
rm -f ../../build/e2e/*-results.xml
# Debian's Python: it is the one that python3-pytest belongs to.
readonly pytest=(/usr/bin/python3 -m pytest) results=../../build/e2e
if (($# > 0)); then exec "${pytest[@]}" --junitxml=$results/e2e-results.xml "$@"; fi

# One run of pytest keeps less than one core busy. These take about half of the time, and run beside the others, with an API server
# of their own.
readonly half=(test_dashboard.py test_prometheus.py test_failures.py
    test_derived_webhooks.py test_provision_*.py test_reach.py test_team_*.py)
"${pytest[@]}" --junitxml=$results/beside-results.xml "${half[@]}" >$results/beside.log 2>&1 &
readonly beside=$!
trap 'kill "$beside" 2>/dev/null || true; wait' EXIT
status=0
"${pytest[@]}" --junitxml=$results/e2e-results.xml "${half[@]/#/--ignore=}" || status=$?
wait "$beside" || status=$?
trap - EXIT
cat $results/beside.log
exit "$status"
