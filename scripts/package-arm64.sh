#!/usr/bin/env bash
# Cross-compiles the program for arm64, packs it in build/package and tests the packages under qemu-user. The first run
# unpacks Debian's arm64 libraries into build/arm64-root and needs root. Usage: [JOBS=N] scripts/package-arm64.sh
set -euo pipefail
cd "$(dirname "$0")/.."

readonly root=$PWD/build/arm64-root build=build/arm64 out=build/package
# The libraries that setup.sh installs for a build on Debian 12, which has the last of each entry's choices.
packages=$(sed -n '/\[build\]=/,/"$/{s/[^ ]*|//g;p}' scripts/setup.sh | grep -o '[^ "]*-dev' | paste -sd,)
readonly packages

main() {
    # The list is written last: a root without it is unfinished.
    [[ $(cat "$root/packages" 2>/dev/null) == "$packages" ]] || step "Debian's arm64 libraries" make_root
    step "program" compile
    step "packages" scripts/package.sh "$build/tempo-admission" "$out" "$root"
    step "tests under qemu-user" python3 tests/package/package_test.py "$out" "$root"
}

# step NAME COMMAND...: runs it and reports how long it took.
step() {
    local started=$SECONDS
    echo "arm64: $1 ..."
    "${@:2}"
    echo "arm64: $1: done ($((SECONDS - started)) s)"
}

# Unpacked, never configured: no arm64 program has to run for it.
make_root() {
    local sources
    mapfile -t sources < <(find /etc/apt -maxdepth 2 \( -name debian.sources -o -name sources.list \) | head -1)
    rm -rf "$root"
    mmdebstrap --quiet --architecture=arm64 --variant=extract --skip=cleanup --include="$packages" \
        bookworm "$root" "${sources[@]}"
    record_packages
    rm -rf "$root"/var/{cache,lib}/apt
    keep_links_inside
    echo "$packages" >"$root/packages"
}

# The part of dpkg's database that package.sh reads: who owns a file, and which version brought a symbol.
# Paths start with the root, as dpkg-shlibdeps looks them up.
record_packages() {
    local database=$root/var/lib/dpkg package name kind
    for package in "$root"/var/cache/apt/archives/*.deb; do
        name=$(dpkg-deb --field "$package" Package)
        { dpkg-deb --field "$package"; printf 'Status: install ok installed\n\n'; } >>"$database/status"
        dpkg-deb --fsys-tarfile "$package" | tar --list | sed "s|^\.|$root|; s|/$||" >"$database/info/$name.list"
        for kind in symbols shlibs; do # an empty one counts as none
            dpkg-deb --info "$package" "$kind" >"$database/info/$name.$kind" 2>/dev/null || true
        done
    done
}

# The linker would follow libz.so -> /lib/... to this machine's libraries.
keep_links_inside() {
    local link
    find "$root/usr/lib" -type l -lname '/*' | while read -r link; do
        ln -sfr "$root$(readlink "$link")" "$link"
    done
}

compile() {
    cmake --preset release -B "$build" --toolchain cmake/arm64.cmake -DTEMPO_ADMISSION_TESTS=OFF \
        --no-warn-unused-cli >/dev/null # the second time, the toolchain is known
    cmake --build "$build" --target tempo-admission -j "${JOBS:-$(scripts/jobs.sh)}"
}

main
