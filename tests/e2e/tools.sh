#!/usr/bin/env bash
# Puts what the tests run against into tests/e2e/.cache/bin: etcd, kube-apiserver, kubectl, Helm 3 and 4, Compose, kubeconform,
# and the Go programs of the tests. Makes nothing that is already there. Prometheus is Debian's.
# Where micromamba is installed, Kubernetes, Helm and Compose are conda-forge's, which takes seconds; else they are built.
# K8S=1.36.3 takes another Kubernetes; KUBEBUILDER_ASSETS names a folder with etcd, kube-apiserver and kubectl.
set -euo pipefail
cd "$(dirname "$0")"

readonly pinned=1.34.1
readonly wanted=${K8S:-$pinned}
readonly here=$PWD
readonly cache=$here/.cache
readonly bin=$cache/bin
readonly go_needed=25
readonly cert_manager=v1.18.2
readonly compose=v2.40.3 # the one that is built; later ones need a newer Go
readonly helm4=v4.0.0    # the same
go=
fetched=false # whether Kubernetes and Helm came from conda-forge

main() {
    mkdir -p "$bin"
    local stamp
    stamp=$(fingerprint)
    if [[ -f $bin/built-from && $(<"$bin/built-from") == "$stamp" ]]; then return; fi
    find_go
    enter_module
    fetch_kubernetes
    build_all
    fetch 'docker-compose>=2' docker-compose docker-compose || build_alone "github.com/docker/compose/v2@$compose" ./cmd docker-compose
    fetch kubernetes-helm=4 helm helm4 || build_alone "helm.sh/helm/v4@$helm4" ./cmd/helm helm4
    echo "$stamp" >"$bin/built-from"
}

# What the binaries depend on, in one word.
fingerprint() {
    { echo "$wanted ${KUBEBUILDER_ASSETS:-} $(command -v micromamba)"; cat go.mod go.sum discovery/*.go dispatcher/*.go load/*.go tools.sh; } | sha256sum | cut -c1-40
}

find_go() {
    export GOGC=400 GOTOOLCHAIN=local GOFLAGS="-buildvcs=false -p=${JOBS:-$(nproc)}"
    go=$(../../scripts/find-go.sh "$go_needed" "$cache/go")
}

# The module of this folder, or for another Kubernetes a copy of it with other versions.
enter_module() {
    if [[ $wanted == "$pinned" ]]; then return; fi
    local module=$cache/k8s-$wanted published=v0.${wanted#1.} staging
    echo "e2e: Kubernetes $wanted instead of $pinned"
    rm -rf "$module"
    mkdir -p "$module"
    cp -r go.mod go.sum discovery dispatcher load "$module"
    cd "$module"
    "$go" mod edit -require "k8s.io/kubernetes@v$wanted"
    staging=$("$go" mod download -json "k8s.io/kubernetes@v$wanted" | sed -n 's/.*"GoMod": "\(.*\)".*/\1/p')
    while read -r name; do
        "$go" mod edit -replace "$name=$name@$published"
    done < <(sed -n 's/^\t\(k8s.io\/[a-z-]*\) => .\/staging.*/\1/p' "$staging")
    for name in api apimachinery apiserver client-go; do "$go" mod edit -require "k8s.io/$name@$published"; done
    "$go" mod tidy >/dev/null 2>&1 || { "$go" mod tidy; return 1; }
}

# The same minor version, from conda-forge. If that fails, it is built instead.
fetch_kubernetes() {
    if [[ $wanted != "$pinned" || -n ${KUBEBUILDER_ASSETS:-} ]] || ! command -v micromamba >/dev/null; then return; fi
    local from=$cache/conda-forge minor=${pinned%.*} name
    echo "e2e: fetching Kubernetes $minor and Helm from conda-forge"
    micromamba create --yes --quiet --prefix "$from" --override-channels --channel conda-forge \
        "kubernetes-server=$minor" "kubernetes-client=$minor" etcd kubernetes-helm=3 >"$cache/conda-forge.log" 2>&1 || {
        echo "e2e: conda-forge does not have them (see $cache/conda-forge.log); they are built instead"
        return
    }
    for name in etcd kube-apiserver kube-controller-manager kube-scheduler kubectl helm; do ln -sf "$from/bin/$name" "$bin/"; done
    fetched=true
}

# One `go build` for all: what they share is compiled once, and one program is linked while others compile.
build_all() {
    local packages=(github.com/yannh/kubeconform/cmd/kubeconform ./load ./discovery)
    local version=k8s.io/component-base/version named="-s -w"
    local quickly="-gcflags=all=-dwarf=false -l" # without debug information and inlining: half the time
    $fetched || packages+=(helm.sh/helm/v3/cmd/helm)
    if [[ -z ${KUBEBUILDER_ASSETS:-} ]] && ! $fetched; then
        packages+=(go.etcd.io/etcd/server/v3 k8s.io/kubernetes/cmd/kube-apiserver k8s.io/kubernetes/cmd/kubectl)
        named+=" -X $version.gitVersion=v$wanted -X $version.gitMajor=1 -X $version.gitMinor=$(cut -d. -f2 <<<"$wanted")"
    fi
    echo "e2e: building $($fetched || echo "Kubernetes $wanted, Helm and ")the tests' tools; the first time this takes minutes"
    saying_so "$go" build "$quickly" -ldflags "$named" -o "$bin/" "${packages[@]}"
    [[ ! -f $bin/server ]] || mv "$bin/server" "$bin/etcd"
    mv "$bin/load" "$bin/admission-load"
    mv "$bin/discovery" "$bin/kubernetes-discovery"
    saying_so "$go" test -c -vet=off "$quickly" -ldflags "-s -w" -o "$bin/dispatcher-test" ./dispatcher
    cert_manager_crds
    report_crds
}

# fetch PACKAGE PROGRAM NAME: from conda-forge. Of Compose, only `config` is used, which needs no Docker.
fetch() {
    local from=$cache/conda-forge-$3
    command -v micromamba >/dev/null &&
        micromamba create --yes --quiet --prefix "$from" --override-channels --channel conda-forge "$1" >"$from.log" 2>&1 &&
        ln -sf "$from/bin/$2" "$bin/$3"
}

# build_alone MODULE@VERSION PACKAGE NAME: in its own module, which needs other versions of Kubernetes' libraries than
# this folder's, and which `go install` refuses if it excludes some.
build_alone() {
    local module
    echo "e2e: building $1"
    module=$(source_of "$1")
    rm -f "$bin/$3"
    saying_so "$go" build -C "$module" "-gcflags=all=-dwarf=false -l" -ldflags "-s -w" -o "$bin/$3" "$2"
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
