# Installs missing Debian packages, and never removes one. scripts/setup.sh sources this file.
# An ENTRY is one requirement from the table in that script, such as `cmake` or `libboost-dev>=1.81|libboost1.81-dev`.

# provide_packages PURPOSE SERVICES ENTRY...
# Makes every entry available to the build, or ends the script with an error. PURPOSE names the package groups in messages.
# SERVICES is `block` if newly installed services must not start, and otherwise `allow`.
provide_packages() {
    local purpose=$1 services=$2 missing
    mapfile -t missing < <(missing_entries "${@:3}")
    if ((${#missing[@]} > 0)); then
        command -v apt-get >/dev/null || cannot_install "this system has no apt-get" "$purpose" "${missing[*]}"
        can_be_root || cannot_install "apt-get needs root" "$purpose" "${missing[*]}"
        echo "setup: installing ${#missing[@]} packages for: $purpose"
        echo "       ${missing[*]}"
        create_apt_log
        exit_after_current_command_on_signal
        update_package_lists
        # The new lists may have a newer version of headers that were current until now.
        mapfile -t missing < <(missing_entries "${@:3}")
        install_or_unpack "$purpose" "$services" "${missing[@]}"
    fi
    remove_superseded_headers "${@:3}"
}

# missing_entries ENTRY...: prints the entries that are neither installed nor unpacked.
missing_entries() {
    local entry
    printf '%s\n' "$@" | sort -u | while read -r entry; do
        is_installed "$entry" || has_current_headers "$entry" || echo "$entry"
    done
}

# is_installed ENTRY: succeeds if an installed package satisfies one of the entry's alternatives.
is_installed() {
    local alternative package minimum version
    if [[ $1 == npm ]] && command -v npm >/dev/null; then return; fi # Node.js from another vendor includes its own npm.
    for alternative in ${1//|/ }; do
        read -r package minimum <<<"${alternative/>=/ }"
        version=$(dpkg-query -W -f='${Status} ${Version}\n' "$package" 2>/dev/null | sed -En 's/^(install|hold) ok installed //p' | head -1)
        if [[ -n $version ]] && dpkg --compare-versions "$version" ge "${minimum:-0~}"; then return; fi
    done
    return 1
}

# install_or_unpack PURPOSE SERVICES ENTRY...
# The system and the build folder stay unchanged until apt has confirmed that no package would be removed.
install_or_unpack() {
    local purpose=$1 services=$2 entry package to_install=() to_unpack=()
    for entry in "${@:3}"; do
        if can_be_unpacked "$entry" && ! simulate --no-remove "$(relations "$entry")" >/dev/null && package=$(header_package "$entry"); then
            to_unpack+=("$package")
            mapfile -t -O "${#to_install[@]}" to_install < <(missing_runtime_libraries "$package")
        else
            to_install+=("$entry")
        fi
    done
    if ((${#to_install[@]} > 0)); then
        simulate --no-remove "$(relations "${to_install[@]}")" >/dev/null || report_conflict "$purpose" "${to_install[@]}"
        run_apt as_root scripts/setup-install.sh "$services" "$(relations "${to_install[@]}")" ||
            fail_with_apt_log "apt-get could not install: ${to_install[*]}"
    fi
    for package in "${to_unpack[@]}"; do
        unpack_headers "$package"
    done
}

# relations ENTRY...: prints the entries in the syntax of a Depends field, which `apt-get satisfy` takes.
relations() {
    printf '%s\n' "$@" | sed -E 's/>=([^|]*)/ (>= \1)/g' | paste -sd,
}

# simulate [OPTION...] RELATIONS: prints what apt would do to satisfy the relations, and fails if it cannot satisfy them.
simulate() {
    LC_ALL=C apt-get --simulate --no-install-recommends satisfy "$@" </dev/null 2>&1
}

# report_conflict PURPOSE ENTRY...: explains why the entries cannot be installed beside the user's packages, and ends the script.
report_conflict() {
    local plan removed
    plan=$(simulate -o APT::Get::AutomaticRemove=false "$(relations "${@:2}")") || true
    removed=$(sed -En 's/^(Remv|Purg) ([^ ]+).*/\2/p' <<<"$plan" | sort | paste -sd ' ')
    [[ -z $removed ]] || cannot_install "apt-get would remove your packages $removed" "$1" "${*:2}"
    echo "$plan" >&2
    cannot_install "apt-get cannot resolve the dependencies above" "$1" "${*:2}"
}

# cannot_install WHY PURPOSE PACKAGES: the versions are Debian 12's, the oldest that the program is built with.
cannot_install() {
    cat >&2 <<END
setup: $1, so nothing was installed.
The conda environment in environment.yml has all that 'make run' and 'make test' need:
    micromamba create --file environment.yml && micromamba run --name tempo-admission make run
With your system's own packages, the build needs at least:
    GCC 12, CMake 3.25, Ninja, pkg-config, and the development files of
    Boost 1.81, OpenSSL 3.0, zlib 1.2, libyaml 0.2.5, RE2 2022-06-01, nlohmann_json 3.11, simdjson 3.0,
    spdlog 1.10, CLI11 2.1, tl-expected 1.0, prometheus-cpp 1.0, GoogleTest 1.12 with GoogleMock
Debian's names of the missing packages for '$2': $3
Install these and run make again with SKIP_PACKAGES=1, or build the Dockerfile: docker build --tag tempo-admission .
END
    exit 1
}

update_package_lists() {
    if ! run_apt as_root apt-get update; then
        echo "setup: warning: apt-get could not update every package source; continuing with the lists that it has:" >&2
        sed -n 's/^E: /       /p' "$apt_log" >&2
    fi
    # Unlike a simulation, this command takes dpkg's lock, so the simulations do not see another installation half done.
    run_apt as_root apt-get -qq check || fail_with_apt_log "apt-get reports a problem with this system, so nothing was installed"
}

# run_apt COMMAND...: runs a command that calls apt-get, and repeats it for as long as another program holds one of apt's locks.
# A terminal shows the progress. All other output goes to $apt_log. apt's own DPkg::Lock::Timeout does not apply to `update`.
run_apt() {
    local lock_error announced=false
    until with_apt_log "$@" </dev/null; do
        lock_error=$(grep -m1 '^E: Could not get lock' "$apt_log") || return 1
        "$announced" || echo "setup: waiting for another program to release apt's lock; Ctrl-C cancels. ${lock_error#E: }" >&2
        announced=true
        sleep 1
    done
}

with_apt_log() {
    if [[ -t 1 ]]; then "$@" 2>"$apt_log"; else "$@" >"$apt_log" 2>&1; fi
}

create_apt_log() {
    apt_log=$(mktemp)
    trap 'rm -f "$apt_log"' EXIT
}

# Bash runs these traps only after the current command has ended, so an interrupted installation has cleaned up by then.
exit_after_current_command_on_signal() {
    trap 'exit 129' HUP
    trap 'exit 130' INT
    trap 'exit 143' TERM
}

fail_with_apt_log() {
    cat "$apt_log" >&2
    echo "setup: $1" >&2
    exit 1
}

can_be_root() {
    [[ $EUID -eq 0 ]] || { command -v sudo >/dev/null && sudo true; }
}

# The locale is fixed, because run_apt reads apt's messages. On Ubuntu, apt would run needrestart after an installation, which
# restarts every service that uses an updated library.
as_root() {
    local with_settings=(env DEBIAN_FRONTEND=noninteractive LC_ALL=C NEEDRESTART_SUSPEND=1 "$@")
    if [[ $EUID -eq 0 ]]; then "${with_settings[@]}"; else sudo "${with_settings[@]}"; fi
}
