#!/usr/bin/env bash
# Runs clang-tidy on each file, and fails if it finds anything. BUILD_DIR has compile_commands.json.
# Usage: scripts/tidy.sh BUILD_DIR HEADER_FILTER MORE_CHECKS FILE...
# With STAMPS=FOLDER, a file that has passed is skipped until it, the configuration or clang-tidy changes. A stamp does not
# cover the headers that its file includes, so give headers as files of their own, and now and then run without stamps.
set -euo pipefail

export build_dir=${1:?a build directory with compile_commands.json} header_filter=${2?} more_checks=${3?}
export stamps=${STAMPS:-}
shift 3

main() {
    if [[ -n $stamps ]]; then
        mkdir -p "$stamps"
        find "$stamps" -type f -mtime +30 -delete
        configuration=$({
            clang-tidy-19 --version | grep -v 'Host CPU'
            printf '%s\n' "$header_filter" "$more_checks"
            cat "$0" .clang-tidy cmake/build_settings.cmake
        } | sha256sum)
        export configuration
    fi
    export -f check run_clang_tidy
    # One process for each file, so that a slow file does not hold up the others.
    # shellcheck disable=SC2016 # for the inner shell
    printf '%s\0' "$@" | xargs -0 -n 1 -P "${JOBS:-$(nproc)}" bash -c 'check "$1"' _
}

# check FILE: the stamp's name is taken before the run, so an edit during the run is not marked as clean.
check() {
    if [[ -z $stamps ]]; then
        run_clang_tidy "$1"
        return
    fi
    local stamp
    stamp=$stamps/$({ echo "$configuration $1"; cat "$1"; } | sha256sum | cut -c1-40)
    { [[ -e $stamp ]] || run_clang_tidy "$1"; } && touch "$stamp"
}

# The build may be GCC's, whose options clang does not know; cmake/build_settings.cmake explains the other warnings that
# are off.
run_clang_tidy() {
    local out
    out=$(clang-tidy-19 -p "$build_dir" --header-filter="$header_filter" --checks="$more_checks" --quiet \
        --extra-arg=-Wno-unknown-warning-option --extra-arg=-Wno-deprecated-declarations \
        --extra-arg=-Wno-unused-command-line-argument --extra-arg=-Wno-sign-conversion \
        --extra-arg=-Wno-missing-designated-field-initializers --extra-arg=-Wno-ignored-optimization-argument \
        "$1" 2>&1) && return
    printf '%s\n' "$out" | grep -v 'warnings generated'
    return 1
}

main "$@"
