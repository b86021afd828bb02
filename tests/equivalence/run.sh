#!/usr/bin/env bash
# Holds two builds to the same answers, for a change that must change no behaviour.
# Usage: tests/equivalence/run.sh OLD NEW [pytest arguments]     by default, golden reviews, drawn series, confirmations and small budgets
# OLD and NEW in the environment make both_builds.py a program that other tests can run.
set -euo pipefail

if [[ $# -lt 2 || ! -x $1 || ! -x $2 ]]; then sed -n '2,4s/^# //p' "$0" >&2; exit 2; fi
OLD=$(realpath "$1") NEW=$(realpath "$2")
shift 2
cd "$(dirname "$0")/../.."
(($# > 0)) || set -- tests/equivalence tests/functional/serve/test_golden*.py tests/functional/policy/test_promise.py \
  tests/functional/losses/test_{sequences,confirmations,owners_confirm,config_in_a_secret}.py
export OLD NEW TEMPO_ADMISSION_BINARY=$PWD/tests/equivalence/both_builds.py PYTHONPATH=$PWD/tests/equivalence:$PWD/tests:$PWD/tests/functional
exec .venv/bin/python -m pytest -p comparison -p both_servers -p both_scans "$@"
