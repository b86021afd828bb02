#!/usr/bin/env bash
# Puts what the tests run against into tests/e2e/.cache/bin: etcd, kube-apiserver, kubectl, Helm 3 and 4, Compose, kubeconform,
# and the Go programs of the tests. Makes nothing that is already there. Prometheus is Debian's.
# Kubernetes, Helm and Compose are conda-forge's, so this needs micromamba.
# K8S=1.36.3 takes another Kubernetes; KUBEBUILDER_ASSETS names a folder with etcd, kube-apiserver and kubectl.
set -euo pipefail
cd "$(dirname "$0")"

readonly kubernetes=${K8S:-1.34}
readonly cache=$PWD/.cache
readonly bin=$cache/bin
readonly go_needed=25
readonly cert_manager=v1.18.2
go=

main() {
    mkdir -p "$bin"
    local stamp
    stamp=$(fingerprint)
    if [[ -f $bin/built-from && $(<"$bin/built-from") == "$stamp" ]]; then return; fi
    fetch_programs
    find_go
    build_all
    echo "$stamp" >"$bin/built-from"
}

# What the binaries depend on, in one word.
fingerprint() {
    { echo "$kubernetes"; cat go.mod go.sum discovery/*.go dispatcher/*.go load/*.go tools.sh; } | sha256sum | cut -c1-40
}

find_go() {
    export GOGC=400 GOTOOLCHAIN=local GOFLAGS="-buildvcs=false -p=${JOBS:-$(nproc)}"
    go=$(../../scripts/find-go.sh "$go_needed" "$cache/go")
}

# Of Compose, only `config` is used, which needs no Docker.
fetch_programs() {
    ../../scripts/conda-tools.sh "$cache/conda-forge" "kubernetes-server=$kubernetes" "kubernetes-client=$kubernetes" etcd \
        kubernetes-helm=3 'docker-compose>=2'
    ln -sf "$cache"/conda-forge/bin/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler,kubectl,helm,docker-compose} "$bin"
    ../../scripts/conda-tools.sh "$cache/conda-forge-helm4" kubernetes-helm=4
    ln -sf "$cache/conda-forge-helm4/bin/helm" "$bin/helm4"
}

# One `go build` for all: what they share is compiled once, and one program is linked while others compile.
build_all() {
    local packages=(github.com/yannh/kubeconform/cmd/kubeconform ./load ./discovery)
    local quickly="-gcflags=all=-dwarf=false -l" # without debug information and inlining: half the time
    echo "e2e: building the tests' tools; the first time this takes minutes"
    saying_so "$go" build "$quickly" -ldflags "-s -w" -o "$bin/" "${packages[@]}"
    mv "$bin/load" "$bin/admission-load"
    mv "$bin/discovery" "$bin/kubernetes-discovery"
    saying_so "$go" test -c -vet=off "$quickly" -ldflags "-s -w" -o "$bin/dispatcher-test" ./dispatcher
    cert_manager_crds
    report_crds
}

# source_of MODULE@VERSION: downloads it, and prints its folder.
source_of() {
    "$go" mod download -json "$1" | sed -n 's/.*"Dir": "\(.*\)".*/\1/p'
}

# What a cluster with cert-manager serves: its kinds. (Its module also has controllers; nothing here needs them.)
cert_manager_crds() {
    local module
    module=$(source_of "github.com/cert-manager/cert-manager@$cert_manager")
    mkdir -p "$cache/crds"
    install -m 644 "$module"/deploy/crds/crd-{certificates,issuers}.yaml "$cache/crds"
}

# The two APIs for policy reports.
report_crds() {
    install -m 644 -t "$cache/crds" \
        "$(source_of github.com/openreports/reports-api@v0.2.1)/config/crd/openreports.io_reports.yaml" \
        "$(source_of github.com/kyverno/kyverno@v1.19.1)/config/crds/policyreport/wgpolicyk8s.io_policyreports.yaml"
}

# saying_so COMMAND...: runs it and says every minute that it still does.
saying_so() {
    local started=$SECONDS ticker status=0
    # Waits on a pipe that says nothing, not in a sleep: what is killed below leaves no child behind.
    (exec {silence}<> <(:)
        until read -rt 60 -u "$silence"; do echo "e2e: still building ($((SECONDS - started)) s)"; done) &
    ticker=$!
    "$@" || status=$?
    kill "$ticker"
    wait "$ticker" 2>/dev/null || true
    ((status == 0)) || return "$status"
    echo "e2e: built in $((SECONDS - started)) s"
}

main
