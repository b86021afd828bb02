#!/usr/bin/env bash
# Puts what these tests run against into tests/e2e/.cache/bin, next to what tests/e2e/tools.sh puts there: kwok,
# cert-manager's controllers, Argo CD and Flux's way to apply. Makes nothing that is already there.
set -euo pipefail
cd "$(dirname "$0")"

cache=$(realpath ../e2e)/.cache
readonly cache
readonly bin=$cache/bin built=$cache/gitops
readonly go_needed=26
go=

main() {
    ../e2e/tools.sh
    local stamp
    stamp=$(cat go.mod go.sum ./*/go.* ./*/*.go tools.sh | sha256sum | cut -c1-40)
    if [[ -f $bin/gitops-built-from && $(<"$bin/gitops-built-from") == "$stamp" ]]; then return; fi
    export GOTOOLCHAIN=local GOFLAGS="-buildvcs=false -p=${JOBS:-$(nproc)}"
    go=$(../../scripts/find-go.sh "$go_needed" "$cache/go")
    fetch_argo_cd
    build ./flux sigs.k8s.io/kwok/cmd/kwok
    build_cert_manager
    echo "$stamp" >"$bin/gitops-built-from"
}

# Argo CD's command line program has its controller and its repository server too.
fetch_argo_cd() {
    ../../scripts/conda-tools.sh "$cache/argo-cd" 'argocd-cli>=3.2,<4' redis-server
    ln -sf "$cache"/argo-cd/bin/{argocd,redis-server} "$bin"
}

build() {
    rm -rf "$built"
    mkdir -p "$built/bin"
    echo "gitops: building ${*##*/}; the first time this takes minutes"
    patch_kwok
    "$go" build -modfile="$built/go.mod" "-gcflags=all=-dwarf=false -l" -ldflags "-s -w" -o "$built/bin/" "$@"
    mv "$built"/bin/* "$bin"
}

# It has a module of its own, because it needs newer libraries of Kubernetes than the other programs.
build_cert_manager() (
    cd cert-manager
    echo "gitops: building cert-manager"
    "$go" build "-gcflags=all=-dwarf=false -l" -ldflags "-s -w" -o "$bin/cert-manager" .
    install -m 644 "$(module github.com/cert-manager/cert-manager)"/deploy/crds/cert-manager.io_*.yaml -Dt "$built/crds"
)

# kwok 0.7 names a constant that Kubernetes 1.34 no longer has, and kwok 0.8 needs 1.36.
patch_kwok() {
    cp -r --no-preserve=mode "$(module sigs.k8s.io/kwok)" "$built/kwok"
    sed -i 's|metav1.InitialEventsListBlueprintAnnotationKey|"kubernetes.io/initial-events-list-blueprint"|' \
        "$built/kwok/pkg/utils/informer/informer.go"
    cp go.mod go.sum "$built"
    "$go" mod edit -replace "sigs.k8s.io/kwok=$built/kwok" "$built/go.mod"
}

# Folder with the sources of a module.
module() {
    "$go" mod download "$1"
    "$go" list -m -f '{{.Dir}}' "$1"
}

main
