# Unpacks Debian's packages of headers below build/debian if they cannot be installed. scripts/setup.sh sources this file.
#
# Two of our dependencies conflict with common packages. Boost 1.81 conflicts with Debian 12's default Boost, which SciPy needs,
# and prometheus-cpp depends on one of three exclusive variants of curl's headers.
#
# Each package gets the folder NAME_VERSION, which cmake/unpacked_headers.cmake and scripts/sbom.py read. The version is part of
# the path because unpacked files keep their old timestamps, so only a new path makes the build compile new headers.

readonly headers_folder=build/debian

# header_pattern ENTRY: prints a glob for the name of the package with the entry's headers, or fails if the entry must be installed.
header_pattern() {
    case $1 in
        libboost*) echo 'libboost[0-9]*-dev' ;; # libboost-dev itself only depends on such a package.
        prometheus-cpp-dev) echo "$1" ;;
        *) return 1 ;;
    esac
}

can_be_unpacked() {
    header_pattern "$1" >/dev/null
}

# header_package ENTRY: prints the package of headers that apt would choose on an empty system, or fails if it offers none.
# On the real system, apt may find no solution at all, for example if the user has put the conflicting package on hold.
header_package() {
    local action package
    while read -r action package _; do
        # shellcheck disable=SC2053 # The right side is a glob.
        if [[ $action == Inst && $package == $(header_pattern "$1") ]]; then
            echo "$package"
            return
        fi
    done < <(simulate -o Dir::State::status=/dev/null -o Dir::Cache::pkgcache= "$(relations "$1")")
    return 1
}

# candidate_field PACKAGE FIELD: prints a field of the version that apt would install.
candidate_field() {
    apt-cache show --no-all-versions "$1" 2>/dev/null | sed -n "s/^$2: //p"
}

# candidate_folder PACKAGE: prints the folder for the version that apt would install. The colon of an epoch becomes an underscore.
candidate_folder() {
    local version
    version=$(candidate_field "$1" Version)
    echo "$headers_folder/${1}_${version//:/_}"
}

# missing_runtime_libraries PACKAGE: prints an entry for the shared library that matches the headers, unless it is installed.
# The library has no conflicts, and is installed normally so that the program still runs after `make clean`.
missing_runtime_libraries() {
    local entry
    for entry in $(candidate_field "$1" Depends | sed -En 's/.*(libprometheus-cpp-core[^ ,]*) \(>?= ([^)]*)\).*/\1>=\2/p'); do
        is_installed "$entry" || echo "$entry"
    done
}

# unpacked_folders ENTRY: prints the folders that were unpacked for the entry.
unpacked_folders() {
    local pattern
    if pattern=$(header_pattern "$1"); then compgen -G "$headers_folder/${pattern}_*" || true; fi
}

# has_current_headers ENTRY: succeeds if the version that apt offers for the entry is unpacked and can be linked.
has_current_headers() {
    local folder package
    folder=$(unpacked_folders "$1")
    package=${folder##*/} package=${package%%_*}
    [[ -n $folder && $folder == "$(candidate_folder "$package")" && -z $(missing_runtime_libraries "$package") ]]
}

# unpack_headers PACKAGE: replaces any other unpacked version. The new folder gets its name only when it is complete.
unpack_headers() {
    local package=$1 download=$headers_folder/download
    echo "setup: $package conflicts with your installed packages, so it is unpacked in $headers_folder instead"
    rm -rf "$download"
    mkdir -p "$download"
    run_apt env --chdir="$download" LC_ALL=C apt-get download "$package" || fail_with_apt_log "apt-get could not download $package"
    dpkg-deb --raw-extract "$download"/*.deb "$download/files"
    remove_headers "$package"
    mv "$download/files" "$(candidate_folder "$package")"
    rm -r "$download"
}

remove_headers() {
    unpacked_folders "$1" | xargs --no-run-if-empty rm -r
}

# remove_superseded_headers ENTRY...: removes unpacked headers whose package is now installed, because the build would prefer them.
remove_superseded_headers() {
    local entry
    for entry in "$@"; do
        if [[ -n $(unpacked_folders "$entry") ]] && is_installed "$entry"; then remove_headers "$entry"; fi
    done
}
