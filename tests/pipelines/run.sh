#!/usr/bin/env bash
# Runs the snippets of docs/ci.md with act, gitlab-ci-local, pre-commit and kustomize; actionlint and zizmor read them.
# Usage: tests/pipelines/run.sh PROGRAM [pytest arguments]
set -euo pipefail

if [[ $# -lt 1 || ! -x $1 ]]; then sed -n '2,3s/^# //p' "$0" >&2; exit 2; fi
TEMPO_ADMISSION_BINARY=$(realpath "$1")
export TEMPO_ADMISSION_BINARY
shift
cd "$(dirname "$0")/../.."

readonly tools=$PWD/build/pipelines
readonly act=0.2.87 actionlint=1.7.12 kustomize=5.7.1
readonly gitlab_ci_local=4.61.1 # the last one for the Node of Debian bookworm

main() {
    scripts/setup.sh test suites
    mkdir -p "$tools"
    installed act "$act" || scripts/conda-tools.sh "$tools" "act=$act" "actionlint=$actionlint" "kustomize=$kustomize"
    installed gitlab-ci-local "$gitlab_ci_local" || fetch_gitlab_ci_local
}

installed() {
    [[ $("$tools/bin/$1" --version 2>/dev/null) == *"$2" ]]
}

# None of its packages needs an install script.
fetch_gitlab_ci_local() {
    echo "pipelines: gitlab-ci-local from npm"
    npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$tools/npm" "gitlab-ci-local@$gitlab_ci_local"
    ln -sf ../npm/node_modules/.bin/gitlab-ci-local "$tools/bin/gitlab-ci-local"
}

main
export PATH=$tools/bin:$PWD/.venv/bin:$PATH
mkdir -p build/suites
exec python -m pytest -q -p no:cacheprovider --junitxml=build/suites/pipelines-results.xml tests/pipelines "$@"
