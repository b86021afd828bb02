#!/usr/bin/env bash
# Installs what the project needs on Debian or Ubuntu and lists it; prints nothing if everything is installed.
# Usage: scripts/setup.sh GROUP...     groups: build run test lint suites e2e chart site image node roots package release arm64 bench reproducible
# With SKIP_PACKAGES=1, or in the environment of environment.yml, it leaves the system's packages to you.
set -euo pipefail

# This check comes first, because macOS has Bash 3.2, which cannot run the rest of the script.
if [[ $(uname -s) != Linux ]]; then
    echo "setup: tempo-admission can only be built on Linux. On macOS and Windows, run it from its container image:" >&2
    echo "       see docs/install-program.md#macos-and-windows" >&2
    exit 1
fi

cd "$(dirname "$0")/.."
source scripts/setup-headers.sh
source scripts/setup-packages.sh

# A|B is the first of the two that the system offers, and A>=1.2 is A in that version or a later one.
declare -rA packages_of=(
    [build]="g++ make cmake ninja-build pkg-config ccache git
             libboost-dev>=1.81|libboost1.81-dev libssl-dev zlib1g-dev libyaml-dev libre2-dev
             nlohmann-json3-dev libsimdjson-dev libspdlog-dev libcli11-dev libexpected-dev prometheus-cpp-dev
             libgtest-dev libgmock-dev"
    [run]="openssl curl jq python3"
    [test]="bash zsh fish groff-base openssl curl jq python3 python3-venv python3-pip python3-pytest python3-yaml python3-jsonschema time valgrind"
    [lint]="clang-19 clang-tidy-19 clang-tools-19 clang-format-19 libclang-rt-19-dev llvm-19 shellcheck
            ca-certificates python3 python3-venv python3-pip libbenchmark-dev"
    [suites]="git-lfs rsync npm testssl.sh sslscan slowhttptest chromium fonts-liberation poppler-utils"
    [e2e]="prometheus ca-certificates openssl util-linux python3 python3-venv python3-pip python3-pytest python3-yaml faketime
           nginx curl jq mmdebstrap debian-archive-keyring"
    [chart]="ca-certificates python3 python3-venv python3-pip"
    [site]="ca-certificates python3 python3-venv python3-pip"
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
    local packages=() group services=allow
    for group in "$@"; do
        [[ -v packages_of[$group] ]] || { echo "setup: no group named '$group'" >&2; exit 2; }
        read -ra members -d '' <<<"${packages_of[$group]}" || true
        packages+=("${members[@]}")
        # The groups of `make run`, `make test` and `make install` contain no service that would have to be blocked.
        [[ $group == @(build|run|test) ]] || services=block
    done
    [[ -n ${SKIP_PACKAGES:-} ]] || is_in_our_environment || provide_packages "$*" "$services" "${packages[@]}"
    if [[ " $* " == *" test "* ]]; then python_tools tests/requirements.txt; fi
    if [[ " $* " == *" lint "* ]]; then python_tools scripts/lint-requirements.txt; fi
    if [[ " $* " == *" suites "* ]]; then python_tools tests/suites/requirements.txt; fi
    if [[ " $* " == *" site "* ]]; then python_tools scripts/site/requirements.txt; fi
}

# Another conda environment, such as `base`, lacks this library.
is_in_our_environment() {
    [[ -n ${CONDA_PREFIX:-} ]] && compgen -G "$CONDA_PREFIX/conda-meta/prometheus-cpp-*" >/dev/null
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
