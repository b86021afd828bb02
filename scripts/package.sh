#!/usr/bin/env bash
# Packs a built program: a tarball with its libraries beside it, and a .deb. The same program on the same commit gives
# the same bytes. Usage: scripts/package.sh PROGRAM DIRECTORY [ROOT]
#   ROOT:    Debian's arm64 libraries, for a program that scripts/package-arm64.sh compiled with them
#   tarball: every library but glibc's in lib/, found through rpath $ORIGIN; the oldest glibc it runs on is in its name
#   .deb:    Debian's own shared library packages as dependencies
set -euo pipefail
cd "$(dirname "$0")/.."

readonly program=${1:?the built program} out=${2:?where to put the packages} root=${3:-}
readonly kubectl_plugin=kubectl-tempo_admission # kubectl runs it for `kubectl tempo-admission`
readonly glibc='/(ld-linux[^/]*|lib(c|m|dl|rt|pthread|resolv|util|nss_[a-z]+))\.so\.[0-9]+$'
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct)}
export SOURCE_DATE_EPOCH
emulator=()
if [[ -n $root ]]; then
    export DEB_HOST_ARCH=arm64 DPKG_ADMINDIR=$root/var/lib/dpkg # for dpkg's own tools
    emulator=(qemu-aarch64-static -L "$root")
fi
version=$("${emulator[@]}" "$program" version | sed -n '1s/^[^ ]* \([^ ]*\).*/\1/p')
architecture=$(dpkg-architecture -qDEB_HOST_ARCH)
triplet=$(dpkg-architecture -a"$architecture" -qDEB_HOST_MULTIARCH)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
readonly emulator version architecture triplet work

main() {
    [[ -n $version ]] || { echo "package: $program does not report its version" >&2; exit 1; }
    umask 022
    mkdir -p "$out"
    rm -f "$out"/tempo-admission{-*-linux-"$architecture"-*.tar.gz,_*_"$architecture".deb}
    pack_tarball
    pack_deb
}

pack_tarball() {
    local tree=$work/tree name
    mkdir -p "$tree/lib" "$tree/licenses"
    install --strip --strip-program="$triplet-strip" -m 755 "$program" "$tree/tempo-admission"
    ln -s tempo-admission "$tree/$kubectl_plugin"
    bundled_libraries | while read -r library; do
        install -m 644 "$library" "$tree/lib"
        keep_license "$library" "$tree/licenses"
    done
    # shellcheck disable=SC2016 # the loader expands it
    patchelf --set-rpath '$ORIGIN/lib' "$tree/tempo-admission"
    # A library looks for its own libraries through its own rpath, not through the program's.
    # shellcheck disable=SC2016
    find "$tree/lib" -type f -exec patchelf --set-rpath '$ORIGIN' {} +
    install -m 644 LICENSE CHANGELOG.md "$tree"
    written completion bash >"$tree/completion.bash"
    written completion zsh >"$tree/completion.zsh"
    written completion fish >"$tree/completion.fish"
    written man >"$tree/tempo-admission.1"
    name=tempo-admission-$version-linux-$architecture-glibc$(oldest_glibc "$tree")
    mv "$tree" "$work/$name"
    tar --create --directory "$work" --sort=name --owner=0 --group=0 --numeric-owner --format=gnu \
        --mtime="@$SOURCE_DATE_EPOCH" "$name" | gzip --no-name --best >"$out/$name.tar.gz"
    echo "package: $out/$name.tar.gz ($(stat -c %s "$out/$name.tar.gz") bytes, $(find "$work/$name/lib" -type f | wc -l) libraries)"
}

# What the program says about itself.
written() {
    "${emulator[@]}" "$program" "$@"
}

# Paths of the libraries that the program loads, glibc's left out: a tarball takes them from the system it runs on.
bundled_libraries() {
    LD_TRACE_LOADED_OBJECTS=1 "${emulator[@]}" "$program" | grep -o '/[^ ]*' | grep -Ev "$glibc" | sed "s|^|$root|"
}

# keep_license LIBRARY DIRECTORY: the copyright file of the Debian package that the library comes from.
keep_license() {
    local path package
    for path in "$(realpath "$1")" "$1" "${1#/usr}"; do
        package=$(dpkg-query -S "$path" 2>/dev/null | head -1 | cut -d: -f1) || true
        [[ -z $package ]] || break
    done
    [[ -n $package ]] || { echo "package: no Debian package owns $1" >&2; return 1; }
    install -m 644 "$root/usr/share/doc/$package/copyright" "$2/$package"
}

# The newest version of glibc's symbols that anything in the folder asks for.
oldest_glibc() {
    find "$1" -type f \( -name tempo-admission -o -name '*.so*' \) -exec readelf --version-info --wide {} + |
        grep -o 'GLIBC_[0-9.]*' | sed 's/GLIBC_//' | sort -uV | tail -1
}

pack_deb() {
    local tree=$work/deb file=tempo-admission_${version}_$architecture.deb
    mkdir -p "$tree"/{DEBIAN,usr/bin,usr/share/doc/tempo-admission}
    install --strip --strip-program="$triplet-strip" -m 755 "$program" "$tree/usr/bin/tempo-admission"
    ln -s tempo-admission "$tree/usr/bin/$kubectl_plugin"
    install -m 644 CHANGELOG.md "$tree/usr/share/doc/tempo-admission"
    install -m 755 -d "$tree"/usr/share/{man/man1,bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}
    written man | gzip --no-name --best >"$tree/usr/share/man/man1/tempo-admission.1.gz"
    written completion bash >"$tree/usr/share/bash-completion/completions/tempo-admission"
    written completion zsh >"$tree/usr/share/zsh/vendor-completions/_tempo-admission"
    written completion fish >"$tree/usr/share/fish/vendor_completions.d/tempo-admission.fish"
    { echo "License: Apache-2.0, in /usr/share/common-licenses/Apache-2.0"; } >"$tree/usr/share/doc/tempo-admission/copyright"
    control "$tree" >"$tree/DEBIAN/control"
    find "$tree" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
    dpkg-deb --root-owner-group -Zxz --build "$tree" "$out/$file" >/dev/null
    echo "package: $out/$file ($(stat -c %s "$out/$file") bytes)"
}

# control TREE: what dpkg needs to know; the dependencies are those of the libraries that the program is linked with.
control() {
    local depends
    mkdir -p "$work/source/debian"
    printf 'Source: tempo-admission\n\nPackage: tempo-admission\nArchitecture: any\n' >"$work/source/debian/control"
    depends=$(cd "$work/source" && dpkg-shlibdeps -O -l"$root/lib/$triplet" -l"$root/usr/lib/$triplet" \
        "$1/usr/bin/tempo-admission" 2>"$work/shlibdeps.log") ||
        { cat "$work/shlibdeps.log" >&2; return 1; }
    cat <<END
Package: tempo-admission
Version: $version
Architecture: $architecture
Section: admin
Priority: optional
Maintainer: tempo-admission maintainers <$(git log -1 --format=%ae)>
Installed-Size: $(du -sk --exclude=DEBIAN "$1" | cut -f1)
Depends: ${depends#shlibs:Depends=}
Description: Admission webhook and checker for Grafana Tempo on Kubernetes
 Adds the annotations that Tempo's Services lack, and refuses per-tenant
 overrides that Tempo would refuse. The same engine checks files before they
 reach a cluster (tempo-admission check).
END
}

main
