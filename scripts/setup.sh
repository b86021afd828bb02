#!/usr/bin/env bash
# Installs what the project needs on Debian or Ubuntu and lists it; prints nothing if everything is installed.
# Usage: scripts/setup.sh GROUP...     groups: build run test lint suites e2e chart image node roots package release arm64 bench reproducible
# With SKIP_PACKAGES=1, or in the environment of environment.yml, it leaves the system's packages to you.
set -euo pipefail
cd "$(dirname "$0")/.."

# A|B is the first of the two that the system offers, and A>=1.2 is A in that version or a later one.
declare -rA packages_of=(
    [build]="g++ make cmake ninja-build pkg-config ccache git
             libboost-dev>=1.81|libboost1.81-dev libssl-dev zlib1g-dev libyaml-dev libre2-dev
             nlohmann-json3-dev libsimdjson-dev libspdlog-dev libcli11-dev libexpected-dev prometheus-cpp-dev
             libgtest-dev libgmock-dev"
    [run]="openssl curl jq python3"
    [test]="bash zsh fish groff-base openssl curl python3 python3-venv python3-pip python3-pytest python3-yaml python3-jsonschema time valgrind
            yq"
    [lint]="clang-19 clang-tidy-19 clang-format-19 libclang-rt-19-dev llvm-19 shellcheck
            ca-certificates python3 python3-venv python3-pip libbenchmark-dev"
    [suites]="rsync npm testssl.sh sslscan slowhttptest chromium fonts-liberation poppler-utils"
    [e2e]="prometheus ca-certificates openssl util-linux python3 python3-venv python3-pip python3-pytest python3-yaml faketime
           nginx curl jq mmdebstrap debian-archive-keyring"
    [chart]="ca-certificates python3 python3-venv python3-pip"
    [image]="mmdebstrap buildah"
    [node]="qemu-system-x86 e2fsprogs"
    [roots]="mmdebstrap debian-archive-keyring util-linux"
    [package]="patchelf dpkg-dev binutils python3 openssl"
    [release]="docker-registry python3-jsonschema"
    [arm64]="g++-aarch64-linux-gnu mmdebstrap qemu-user-static"
    [bench]="libbenchmark-dev wrk nghttp2-client valgrind python3 openssl time"
    [reproducible]="faketime binutils"
)

main() {
    [[ $# -gt 0 ]] || { sed -n '2,4s/^# //p' "$0" >&2; exit 2; }
    local packages=() group
    for group in "$@"; do
        [[ -v packages_of[$group] ]] || { echo "setup: no group named '$group'" >&2; exit 2; }
        read -ra members -d '' <<<"${packages_of[$group]}" || true
        packages+=("${members[@]}")
    done
    [[ -n ${SKIP_PACKAGES:-} ]] || is_in_our_environment || install_missing "$*" "${packages[@]}"
    if [[ " $* " == *" test "* ]]; then python_tools tests/requirements.txt; fi
    if [[ " $* " == *" lint "* ]]; then python_tools scripts/lint-requirements.txt; fi
    if [[ " $* " == *" suites "* ]]; then python_tools tests/suites/requirements.txt; fi
}

# Another conda environment, such as `base`, lacks this library.
is_in_our_environment() {
    [[ -n ${CONDA_PREFIX:-} ]] && compgen -G "$CONDA_PREFIX/conda-meta/prometheus-cpp-*" >/dev/null
}

can_be_root() {
    [[ $EUID -eq 0 ]] || { command -v sudo >/dev/null && sudo true; }
}

# install_missing WHAT-FOR PACKAGE...
install_missing() {
    local what_for=$1 missing=()
    shift
    [[ $# -gt 0 ]] || return 0
    mapfile -t missing < <(printf '%s\n' "$@" | sort -u | not_installed)
    [[ ${#missing[@]} -gt 0 ]] || return 0
    command -v apt-get >/dev/null || cannot_install "this system has no apt-get" "$what_for" "${missing[*]}"
    can_be_root || cannot_install "apt-get needs root" "$what_for" "${missing[*]}"
    echo "setup: installing ${#missing[@]} packages for: $what_for"
    echo "       ${missing[*]}"
    with_no_daemon_started apt_install "${missing[@]}"
}

# cannot_install WHY WHAT-FOR PACKAGES: the versions are Debian 12's, the oldest that the program is built with.
cannot_install() {
    cat >&2 <<END
setup: $1, so nothing was installed. environment.yml has all that 'make run' and 'make test' need:
    micromamba create --file environment.yml && micromamba run --name tempo-admission make run
With your system's own packages, the build needs at least:
    GCC 12, CMake 3.25, Ninja, pkg-config, and the development files of
    Boost 1.81, OpenSSL 3.0, zlib 1.2, libyaml 0.2.5, RE2 2022-06-01, nlohmann_json 3.11, simdjson 3.0,
    spdlog 1.10, CLI11 2.1, tl-expected 1.0, prometheus-cpp 1.0, GoogleTest 1.12 with GoogleMock
Debian's names of everything for '$2': $3
Install these and run make again with SKIP_PACKAGES=1, or build the Dockerfile: docker build --tag tempo-admission .
END
    exit 1
}

# Reads entries of packages_of, prints those that no installed package satisfies.
not_installed() {
    local entry choice
    while read -r entry; do
        if [[ $entry == npm ]] && command -v npm >/dev/null; then continue; fi # whoever brought it
        for choice in ${entry//|/ }; do
            if is_installed ${choice/>=/ }; then continue 2; fi
        done
        echo "$entry"
    done
}

# is_installed PACKAGE [MINIMUM-VERSION]
is_installed() {
    local version
    version=$(dpkg-query -W -f='${Status} ${Version}\n' "$1" 2>/dev/null | sed -n 's/^install ok installed //p' | head -1)
    [[ -n $version ]] && dpkg --compare-versions "$version" ge "${2:-0~}"
}

apt_install() {
    local log relations
    log=$(mktemp)
    relations=$(printf '%s\n' "$@" | sed -E 's/>=([^|]*)/ (>= \1)/g' | paste -sd,)
    if ! { as_root apt-get -q update && as_root apt-get -q satisfy -y --no-install-recommends "$relations"; } \
        </dev/null >"$log" 2>&1; then
        cat "$log" >&2
        rm -f "$log"
        echo "setup: apt-get could not install: $*" >&2
        return 1
    fi
    rm -f "$log"
}

as_root() {
    if [[ $EUID -eq 0 ]]; then
        env DEBIAN_FRONTEND=noninteractive "$@"
    else
        sudo env DEBIAN_FRONTEND=noninteractive "$@"
    fi
}

# Debian starts what it installs (prometheus, for one); tests start their own and end them.
with_no_daemon_started() {
    local guard=/usr/sbin/policy-rc.d status=0 daemon
    if [[ -e $guard ]]; then
        "$@"
        return
    fi
    printf '#!/bin/sh\nexit 101\n' | as_root tee "$guard" >/dev/null
    as_root chmod 755 "$guard"
    "$@" || status=$?
    as_root rm -f "$guard"
    # Not at the next boot either.
    for daemon in prometheus nginx; do
        if [[ " $* " == *" $daemon "* ]] && command -v systemctl >/dev/null; then
            as_root systemctl disable --quiet "$daemon" 2>/dev/null || true
        fi
    done
    return "$status"
}

# Prints the Python that belongs to the installed packages. The first on the PATH may be any other, such as pyenv's,
# which is slower and may be a version for which the pinned tools have no wheels.
our_python() {
    if [[ -n ${SKIP_PACKAGES:-} ]] || is_in_our_environment; then echo python3; else echo /usr/bin/python3; fi
}

# python_tools FILE: those that Debian does not have, in .venv/, by pinned version.
python_tools() {
    local wanted=$1 stamp=.venv/${1//\//-}
    cmp -s "$wanted" "$stamp" && return
    echo "setup: Python tools into .venv: $(grep -v '^#' "$wanted" | tr '\n' ' ')"
    [[ -x .venv/bin/pip ]] || "$(our_python)" -m venv .venv
    # Most modules are never imported, and Python compiles the others at their first use.
    .venv/bin/python -m pip install --quiet --no-compile --disable-pip-version-check -r "$wanted" </dev/null
    cp "$wanted" "$stamp"
}

main "$@"
