#!/usr/bin/env bash
# The steps of a release, which .github/workflows/release.yml runs and docs/releasing.md explains.
# Usage: scripts/release.sh version                    print the version of the sources
#        scripts/release.sh check [TAG]                fail unless all files, and the tag, agree on the version
#        scripts/release.sh schemas PROGRAM DIR        write the JSON Schemas
#        scripts/release.sh charts DIR                 pack both charts, with the release's image as their default
#        scripts/release.sh sums DIR                   write SHA256SUMS
#        scripts/release.sh notes                      print the version's section of the changelog
#        scripts/release.sh push-image DIR ARCH        push what scripts/image.sh built, and keep its digest in DIR
#        scripts/release.sh push-index DIR             push one name for the images whose digests are in DIR
#        scripts/release.sh push-charts DIR            push the packed charts
# REGISTRY and GITHUB_REPOSITORY (OWNER/NAME) say where the release is published. With TOKEN, a push logs in as ACTOR.
# push-image and push-index print `name=` and `digest=` lines, as GitHub takes them for the outputs of a step.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/.."

readonly charts=(tempo-admission tempo-tenants)
version=$(sed -n 's/^project(tempo_admission VERSION \([0-9.]*\) .*/\1/p' CMakeLists.txt)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
readonly version work

main() {
    case ${1-}:$# in
        version:1) echo "$version" ;;
        check:[12]) check_versions "${2-}" ;;
        schemas:3) write_schemas "$2" "$3" ;;
        charts:2) pack_charts "$2" ;;
        sums:2) (cd "$2" && sha256sum tempo-* >SHA256SUMS) ;;
        notes:1) changelog_section ;;
        push-image:3) push_image "$2" "$3" ;;
        push-index:2) push_index "$2" ;;
        push-charts:2) push_charts "$2" ;;
        *)
            sed -n '3,12s/^# //p' scripts/release.sh >&2
            exit 2
            ;;
    esac
}

# Sets every name under which a release is published. Registries take only lower case.
set_names() {
    repository=${GITHUB_REPOSITORY:?set it to OWNER/NAME}
    image_path=${repository,,}
    image=${REGISTRY:?set it to the host of the registry}/$image_path
    chart_folder=oci://$REGISTRY/${image_path%/*}/charts
    sources_url=${GITHUB_SERVER_URL:-https://github.com}/$repository/blob/v$version
}

check_versions() {
    local tag=$1 chart problems=()
    for chart in "${charts[@]}"; do
        expect_line "charts/$chart/Chart.yaml" "version: $version"
        expect_line "charts/$chart/Chart.yaml" "appVersion: $version"
        expect_line "charts/$chart/Chart.yaml" "image: tempo-admission:$version"
    done
    expect_line manifests/base/kustomization.yaml "newTag: $version"
    expect_line manifests/components/scan/scanner.yaml "tempo-admission:$version"
    expect_line scripts/image.sh "tempo-admission:$version}"
    if [[ -n $tag ]]; then
        [[ $tag == "v$version" ]] || problems+=("the tag is $tag, but CMakeLists.txt has the version $version")
        [[ -n $(changelog_section) ]] || problems+=("CHANGELOG.md has no section '## [$version]'")
    fi
    ((${#problems[@]} > 0)) || return 0
    printf 'release: %s\n' "${problems[@]}" >&2
    return 1
}

# expect_line FILE TEXT: adds to the caller's problems unless a line of the file ends in the text.
expect_line() {
    grep -q -- "${2//./\\.}\$" "$1" || problems+=("$1 lacks '$2'")
}

changelog_section() {
    awk -v heading="## [$version]" '/^## /{shown = index($0, heading) == 1} shown' CHANGELOG.md
}

write_schemas() {
    local program=$1 out=$2 kind
    mkdir -p "$out"
    for kind in values overrides config settings; do
        "$program" schema "$kind" >"$out/tempo-admission-$kind.schema.json"
    done
    "$program" policy schema >"$out/tempo-admission-policy.schema.json"
}

# Edits copies of the charts, so that the checkout stays as it is.
pack_charts() {
    local out=$1 chart
    set_names
    cp -r charts "$work"
    sed -i -E "s|^( +)runbook: (.*)|&\n\1runbook_url: $sources_url/\2|" "$work/charts/tempo-admission/files/prometheus-rules.yaml"
    for chart in "${charts[@]}"; do
        sed -i "s|^  registry: .*|  registry: $REGISTRY|; s|^  repository: .*|  repository: $image_path|" "$work/charts/$chart/values.yaml"
        sed -i "s|image: tempo-admission:|image: $image:|" "$work/charts/$chart/Chart.yaml"
        helm package "$work/charts/$chart" --destination "$out"
    done
}

push_charts() {
    local chart
    set_names
    [[ -z ${TOKEN-} ]] || helm registry login "$REGISTRY" --username "${ACTOR:?}" --password-stdin <<<"$TOKEN"
    for chart in "${charts[@]}"; do
        helm push "$1/$chart-$version.tgz" "$chart_folder"
    done
}

# Keeps the login in Docker's file, because the actions that attach attestations read it there.
log_buildah_in() {
    [[ -n ${TOKEN-} ]] || return 0
    mkdir -p ~/.docker
    export REGISTRY_AUTH_FILE=~/.docker/config.json
    buildah login --username "${ACTOR:?}" --password-stdin "$REGISTRY" <<<"$TOKEN" >&2
}

# Names the storage driver as scripts/image.sh does. Without a storage.conf, buildah ignores the variable and picks a driver,
# and a flag would then open another, empty store.
push_image() {
    local digest_file=$1/image-$2.digest
    set_names
    log_buildah_in
    STORAGE_DRIVER=vfs buildah --root "$PWD/build/image/storage" --runroot "$PWD/build/image/run" push \
        --signature-policy build/image/policy.json --digestfile "$digest_file" \
        "tempo-admission:$version" "docker://$image:$version-$2" >&2
    printf 'name=%s\ndigest=%s\n' "$image" "$(<"$digest_file")"
}

push_index() {
    local architecture digest buildah=(buildah --storage-driver vfs --root "$work/storage" --runroot "$work/run")
    set_names
    log_buildah_in
    "${buildah[@]}" manifest create index >&2
    for architecture in amd64 arm64; do
        digest=$(<"$1/image-$architecture.digest")
        "${buildah[@]}" manifest add index "docker://$image@$digest" >&2
    done
    "${buildah[@]}" manifest push --all --digestfile "$work/digest" index "docker://$image:$version" >&2
    printf 'name=%s\ndigest=%s\n' "$image" "$(<"$work/digest")"
}

main "$@"
