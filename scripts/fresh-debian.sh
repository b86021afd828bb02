#!/usr/bin/env bash
# Runs make on a new Debian that has only git and make, in a clone with the changes of this work tree. The system is a
# temporary root made by mmdebstrap. The exit code is 77 if this user cannot enter one.
# Usage: scripts/fresh-debian.sh bookworm|trixie MAKE_ARGUMENT...
set -euo pipefail
cd "$(dirname "$0")/.."

readonly release=${1:?the name of a Debian release}
readonly make_arguments=("${2:?a target of the Makefile}" "${@:3}")
if ! unshare --mount --pid --fork --mount-proc true 2>/dev/null; then
    echo "fresh-debian: nothing ran on $release: this needs root, and a container needs --privileged" >&2
    exit 77
fi
scripts/setup.sh roots
root=$(mktemp -d)
readonly root
trap 'rm -rf --one-file-system "$root"' EXIT

mmdebstrap --quiet --variant=minbase --include=git,make "$release" "$root"
chmod 755 "$root"
git clone --quiet --no-hardlinks . "$root/tempo-admission"
git diff-index --patch --binary HEAD | git -C "$root/tempo-admission" apply --index --allow-empty
git ls-files -z --others --exclude-standard | xargs -0r cp --parents --no-dereference --target-directory="$root/tempo-admission"

# The new system reaches its package sources as this one does, which may be through a proxy with a CA of its own.
cp --dereference /etc/hosts /etc/resolv.conf "$root/etc"
mkdir -p "$root/usr/local/share"
[[ ! -d /usr/local/share/ca-certificates ]] || cp -r /usr/local/share/ca-certificates "$root/usr/local/share"
mapfile -t proxies < <(env | grep -iE '^((https?|no)_proxy|goproxy|pip_index_url)=')

# Mounts and processes end with their namespaces.
# shellcheck disable=SC2016 # for the inner shell
unshare --mount --pid --fork --kill-child bash -ec '
    mount --rbind "$0" "$0"
    mount --rbind /dev "$0/dev"
    mount --rbind /sys "$0/sys"
    mount -t proc proc "$0/proc"
    chroot "$0" env -i --chdir=/tempo-admission HOME=/root PATH=/usr/sbin:/usr/bin LANG=C.UTF-8 CI=true "$@"' \
    "$root" "${proxies[@]}" make "${make_arguments[@]}"
