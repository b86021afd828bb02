#!/usr/bin/env bash
# Follows the README on a new Debian that has only git and make: `make run`, then `make test`, in a clone of HEAD.
# The system is a temporary root made by mmdebstrap. Needs root. Usage: scripts/fresh-debian.sh bookworm|trixie
set -euo pipefail
cd "$(dirname "$0")/.."

readonly release=${1:?the name of a Debian release}
[[ $EUID -eq 0 ]] || { echo "fresh-debian: needs root" >&2; exit 1; }
scripts/setup.sh roots
root=$(mktemp -d)
readonly root
trap 'rm -rf --one-file-system "$root"' EXIT

mmdebstrap --quiet --variant=minbase --include=git,make "$release" "$root"
chmod 755 "$root"
git clone --quiet --no-hardlinks . "$root/tempo-admission"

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
    chroot "$0" env -i HOME=/root PATH=/usr/sbin:/usr/bin LANG=C.UTF-8 CI=true "$@" \
        sh -ec "cd /tempo-admission; make run DEMO=--once; make test"' "$root" "${proxies[@]}"
