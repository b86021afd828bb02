#!/usr/bin/env bash
# Lays out the root of the image: the program, the libraries it is linked with, and an unprivileged user.
# Usage: scripts/image-root.sh PROGRAM ROOT
set -euo pipefail

readonly program=${1:?the built program} root=${2:?where to lay out the image}

mkdir -p "$root"/{usr/bin,etc,tmp,var/lib/dpkg/status.d}
chmod 1777 "$root/tmp"
install --strip -m 755 "$program" "$root/usr/bin/tempo-admission"

# Each library under the path that the loader looks for, as a file and not a link.
ldd "$program" | grep -o '/[^ ]*' | while read -r library; do
    install -D -m 755 "$library" "$root$library"
    # Scanners find its package here, as in a distroless image. dpkg knows the file either under /usr/lib or under /lib.
    file=$(realpath "$library")
    package=$({ dpkg-query --search "$file" "${file#/usr}" 2>/dev/null || true; } | sed -n '1s/:.*//p')
    dpkg-query --status "$package" >"$root/var/lib/dpkg/status.d/$package"
    install -D -m 644 "/usr/share/doc/$package/copyright" "$root/usr/share/doc/$package/copyright"
done
cp --recursive /usr/share/common-licenses "$root/usr/share" # the copyright files refer to these texts
install -D -m 644 "$(dirname "$0")/../LICENSE" "$root/usr/share/doc/tempo-admission/copyright"
cp --dereference /etc/os-release /etc/debian_version "$root/etc"

printf 'nonroot:x:65532:65532::/:/nonexistent\n' >"$root/etc/passwd"
printf 'nonroot:x:65532:\n' >"$root/etc/group"
