#!/usr/bin/env bash
# Boots a Debian virtual machine without a network device, makes it a Kubernetes node, and types docs/install.md there: a
# real kubelet starts the image. Needs root, x86_64, micromamba and the image of scripts/image.sh.
set -euo pipefail
cd "$(dirname "$0")/../.."

readonly work=$PWD/build/node
readonly root=$work/root
readonly kubernetes=tests/e2e/.cache/conda-forge/bin
export STORAGE_DRIVER=vfs

main() {
    tests/e2e/tools.sh
    if [[ $EUID -ne 0 || ! -x $kubernetes/kubelet ]]; then
        echo "node: needs root, and the kubelet that tests/e2e/tools.sh fetches with micromamba" >&2
        exit 1
    fi
    [[ -f $work/has-debian ]] || make_debian
    add_images
    add_project
    trap 'rm -f "$work/disk"' EXIT
    mke2fs -q -F -t ext4 -d "$root" "$work/disk" 4G
    boot | tee "$work/console.log"
    grep -q '^node: passed' "$work/console.log"
}

make_debian() {
    rm -rf "$root"
    mkdir -p "$work"
    mmdebstrap --quiet --variant=minbase bookworm "$root" \
        --include=linux-image-cloud-amd64,containerd,containernetworking-plugins,iproute2,iptables,conntrack,busybox-static,python3,curl,jq
    cp "$kubernetes"/{etcd,helm,kubeadm,kubectl,kubelet,kube-{apiserver,controller-manager,proxy,scheduler}} "$root/usr/local/bin"
    touch "$work/has-debian"
}

images() {
    buildah --root build/image/storage --runroot build/image/run "$@"
}

# Each pod needs a process that only holds its namespaces, and BusyBox can be that.
add_images() {
    local policy=(--signature-policy build/image/policy.json) container
    rm -f "$root"/{pause,image}.tar
    container=$(images from "${policy[@]}" scratch)
    images add --quiet "$container" "$root/usr/bin/busybox" /busybox >/dev/null
    images config --entrypoint '["/busybox", "sleep", "infinity"]' "$container"
    images commit --quiet --rm "${policy[@]}" "$container" "docker-archive:$root/pause.tar:localhost/pause:1" >/dev/null
    images push --quiet "${policy[@]}" tempo-admission:0.9.0 "docker-archive:$root/image.tar:localhost/tempo-admission:0.9.0"
}

# The page also runs the program on the reader's machine, so the image's files are added to the system.
add_project() {
    rm -rf "$root/project"
    mkdir -p "$root/project"
    cp -r charts docs tests/node "$root/project"
    cp -r --no-clobber build/image/root/{,usr/}lib/. "$root/usr/lib" 2>/dev/null || true
    cp build/image/root/usr/bin/tempo-admission "$root/usr/local/bin"
}

# The processor is emulated, so that the test also runs inside a virtual machine. With `-cpu max`, the kernel may not boot.
# An emulator does not speculate, so the kernel's mitigations would only slow it down.
boot() {
    timeout 90m qemu-system-x86_64 -accel tcg -cpu qemu64 -smp 1 -m 4G -nic none -nographic -no-reboot -serial mon:stdio \
        -drive "file=$work/disk,format=raw,if=virtio,cache=unsafe" -kernel "$root"/boot/vmlinuz-* -initrd "$root"/boot/initrd.img-* \
        -append 'root=/dev/vda rw console=ttyS0 loglevel=4 panic=-1 mitigations=off init=/project/node/init.sh' </dev/null
}

main
