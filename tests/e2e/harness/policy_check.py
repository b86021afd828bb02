"""The Job that checks a changed policy, in a cluster without nodes: its pod is a process."""

import contextlib
import http.server
import ssl
import threading

from harness import volumes
from harness.provisioning import running_jobs
from harness.tools import binary

MOUNTS = "/etc/tempo-admission"


def pod_command(cluster, job, folder):
    """Returns the command line of the Job's container, with its volumes in `folder`."""
    pod = job["spec"]["template"]["spec"]
    container, = pod["containers"]
    paths = {mount["name"]: mount["mountPath"].replace(MOUNTS, str(folder)) for mount in container["volumeMounts"]}
    for volume in pod["volumes"]:
        kind, name = ("Secret", volume["secret"]["secretName"]) if "secret" in volume else ("ConfigMap", volume["configMap"]["name"])
        stored = cluster.api.get(kind, job["metadata"]["namespace"], name)
        assert stored.ok, stored.message
        volumes.mount(folder / paths[volume["name"]], stored.body)
    return [binary(), *(argument.replace(MOUNTS, str(folder)) for argument in container["args"])]


def checking_policies(cluster, namespace, folder):
    """Runs every Job of the namespace meanwhile. Yields the list of runs."""
    return running_jobs(cluster, namespace, folder, pod_command)


@contextlib.contextmanager
def pod_of_job(cluster, namespace, job, certificate, log):
    """A Pod of that Job, on a node whose kubelet does nothing but answer with log() when it is asked for a log."""

    class Kubelet(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Length", str(len(log().encode())))
            self.end_headers()
            self.wfile.write(log().encode())

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate / "tls.crt", certificate / "tls.key")
    kubelet = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Kubelet)
    kubelet.socket = context.wrap_socket(kubelet.socket, server_side=True)
    threading.Thread(target=kubelet.serve_forever).start()
    status = {"addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
              "daemonEndpoints": {"kubeletEndpoint": {"Port": kubelet.server_port}}}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": job, "namespace": namespace, "labels": {"job-name": job}},
           "spec": {"nodeName": namespace, "containers": [{"name": "policy-check", "image": "tempo-admission"}]}}
    try:
        assert cluster.api.request("POST", "/api/v1/nodes", {"metadata": {"name": namespace}, "status": status}).ok
        assert cluster.api.create(pod).ok
        yield
    finally:
        cluster.kubectl("delete", f"pod/{job}", f"node/{namespace}", "--namespace", namespace, "--force", "--ignore-not-found")
        kubelet.shutdown()
        kubelet.server_close()
