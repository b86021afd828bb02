#!/bin/bash
# The first process of the virtual machine: it starts a cluster of one node, runs the test and turns the machine off.
set -euo pipefail
export PATH=/usr/local/bin:/usr/sbin:/usr/bin HOME=/root KUBECONFIG=/etc/kubernetes/super-admin.conf
export GOGC=400 # The emulated processor is scarce, and memory is not.
readonly address=10.0.0.1 pki=/etc/kubernetes/pki

main() {
    trap end EXIT
    prepare_system
    echo "node: starting the control plane"
    start_control_plane
    echo "node: starting the kubelet"
    start_node
    cd /project
    python3 -u node/walk.py
    echo "node: passed"
}

end() {
    # shellcheck disable=SC2181 # this is the status with which the script ends
    if [[ $? -ne 0 ]]; then
        kubectl get pods,events --all-namespaces || true
        tail -n 8 /var/log/*.out
    fi
    busybox poweroff -f
}

start() {
    "$@" >"/var/log/$1.out" 2>&1 &
}

await() {
    for _ in {1..60}; do
        if "$@" >/dev/null 2>&1; then return; fi
        sleep 5
    done
    "$@"
}

# kube-proxy's rules apply only to packets that have a route, so the default route leads to a device without a peer.
prepare_system() {
    mount -t cgroup2 none /sys/fs/cgroup
    mount --make-rshared /
    hostname node
    echo "127.0.0.1 localhost node" >/etc/hosts
    modprobe -a br_netfilter nf_conntrack overlay
    echo 1 >/proc/sys/net/ipv4/ip_forward
    ip link set lo up
    ip link add nowhere up type dummy
    ip address add "$address/24" dev nowhere
    ip route add default dev nowhere
}

start_control_plane() {
    local common=(--kubernetes-version "$(kubeadm version -o short | cut -d- -f1)" --apiserver-advertise-address "$address")
    kubeadm init phase certs all "${common[@]}" >/dev/null
    kubeadm init phase kubeconfig all "${common[@]}" >/dev/null
    start etcd --data-dir /var/lib/etcd
    start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address "$address" --authorization-mode Node,RBAC \
        --service-cluster-ip-range 10.96.0.0/12 --client-ca-file $pki/ca.crt --kubelet-preferred-address-types InternalIP \
        --tls-cert-file $pki/apiserver.crt --tls-private-key-file $pki/apiserver.key \
        --kubelet-client-certificate $pki/apiserver-kubelet-client.crt --kubelet-client-key $pki/apiserver-kubelet-client.key \
        --service-account-issuer https://kubernetes --service-account-key-file $pki/sa.pub --service-account-signing-key-file $pki/sa.key
    await kubectl get --raw /readyz
    kubectl create clusterrolebinding kubelet-api --clusterrole system:kubelet-api-admin --user kube-apiserver-kubelet-client
    start kube-controller-manager --kubeconfig $KUBECONFIG --leader-elect=false --root-ca-file $pki/ca.crt \
        --service-account-private-key-file $pki/sa.key
    start kube-scheduler --kubeconfig $KUBECONFIG --leader-elect=false
}

start_node() {
    mkdir -p /etc/cni/net.d
    echo '{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "isDefaultGateway": true,
           "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}]}' >/etc/cni/net.d/pods.conflist
    cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
cni.bin_dir = "/usr/lib/cni"
END
    start containerd
    await ctr --namespace k8s.io images import /pause.tar
    ctr --namespace k8s.io images import /image.tar
    start kubelet --kubeconfig /etc/kubernetes/kubelet.conf --node-ip "$address" --client-ca-file $pki/ca.crt \
        --resolv-conf '' --cluster-dns 10.96.0.10
    start kube-proxy --kubeconfig $KUBECONFIG --cluster-cidr 10.244.0.0/24
    await kubectl get node/node
    kubectl wait --for condition=Ready node/node --timeout 10m
    await curl --fail http://127.0.0.1:10256/healthz
}

main
