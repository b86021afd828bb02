# Creates a temporary Debian system with mmdebstrap, and runs commands in it. Scripts source this file from the top of the repository.

# create_system RELEASE PACKAGES: sets $root to a minimal system with the comma-separated packages, which is removed on exit.
# The script exits with 77 if this user cannot enter such a system.
create_system() {
    if ! unshare --mount --pid --fork --mount-proc true 2>/dev/null; then
        echo "temporary-debian: nothing ran on $1: this needs root, and a container needs --privileged" >&2
        exit 77
    fi
    scripts/setup.sh roots
    # With a build, the system takes several gigabytes, and Debian 13 keeps /tmp in memory.
    root=$(mktemp -d --tmpdir="${TMPDIR:-/var/tmp}")
    readonly root
    trap 'rm -rf --one-file-system "$root"' EXIT
    mmdebstrap --quiet --variant=minbase --include="$2" "$1" "$root"
    chmod 755 "$root"

    # The new system reaches its package sources as this one does, which may be through a proxy with a CA of its own.
    cp --dereference /etc/hosts /etc/resolv.conf "$root/etc"
    mkdir -p "$root/usr/local/share"
    [[ ! -d /usr/local/share/ca-certificates ]] || cp -r /usr/local/share/ca-certificates "$root/usr/local/share"
}

# clone_work_tree: clones this repository, with its uncommitted changes, to /tempo-admission in the system.
clone_work_tree() {
    git clone --quiet --no-hardlinks . "$root/tempo-admission"
    git diff-index --patch --binary HEAD | git -C "$root/tempo-admission" apply --index --allow-empty
    git ls-files -z --others --exclude-standard | xargs -0r cp --parents --no-dereference --target-directory="$root/tempo-admission"
}

# run_in_system COMMAND...: runs the command as root in the clone. Its mounts and processes end with their namespaces.
# The root is remounted with suid, because temporary directories are often mounted nosuid, and sudo does not work there.
# The final `exit` keeps the shell as process 1. If make were process 1, it would survive an interruption and spin forever.
run_in_system() {
    local proxies
    mapfile -t proxies < <(env | grep -iE '^((https?|no)_proxy|goproxy|pip_index_url)=')
    # shellcheck disable=SC2016 # for the inner shell
    unshare --mount --pid --fork --kill-child bash -ec '
        mount --rbind "$0" "$0"
        mount --options remount,bind,suid "$0"
        mount --rbind /dev "$0/dev"
        mount --rbind /sys "$0/sys"
        mount -t proc proc "$0/proc"
        chroot "$0" env -i --chdir=/tempo-admission HOME=/root PATH=/usr/sbin:/usr/bin LANG=C.UTF-8 CI=true "$@"
        exit' \
        "$root" "${proxies[@]}" "$@"
}
