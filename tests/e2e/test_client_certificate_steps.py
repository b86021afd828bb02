"""The steps for client certificates in docs/certificates.md, with an API server that has the certificate under one name only."""

import re
import shutil

import yaml
from harness.control_plane import ControlPlane
from harness.documented import sections
from harness.installation import Installation
from harness.objects import SERVES_METRICS, service
from harness.processes import wait_until
from harness.tools import make_certs

PAGE = sections("certificates.md")


class WithOneName(ControlPlane):
    user_name = None

    def _write_admission_configuration(self):
        super()._write_admission_configuration()
        file = self.folder / "webhook-kubeconfig.yaml"
        kubeconfig = yaml.safe_load(file.read_text())
        kubeconfig["users"][0]["name"] = self.user_name
        file.write_text(yaml.safe_dump(kubeconfig))


def test_the_name_with_a_port_matches_and_a_renewal_needs_no_restart(folder, request):
    cluster = WithOneName(folder / "client-certificate")
    old, new, trusted = cluster.folder / "webhook-client", cluster.folder / "renewed", cluster.folder / "client-ca.crt"
    installation = Installation(cluster, cluster.folder / "webhook", replicas=1, extra_arguments=[f"--client-ca={trusted}"])
    cluster.user_name = re.search(r"`(\S+\.svc):PORT`", PAGE["Client certificates"])[1] + f":{installation.port}"
    request.addfinalizer(cluster.stop)
    cluster.start()
    shutil.copy(old / "ca.crt", trusted)
    request.addfinalizer(installation.stop)
    installation.start()

    def trust(*folders):
        replica, = installation.replicas
        before = replica.reloads("certificate")
        (cluster.folder / "next.crt").write_text("".join((one / "ca.crt").read_text() for one in folders))
        (cluster.folder / "next.crt").replace(trusted)
        wait_until(lambda: replica.reloads("certificate") > before, "the pod to load the CAs")

    def answers_a_new_connection():
        installation.cut_connections()
        return wait_until(lambda: cluster.api.create(service("default"), dry_run=True).annotations == SERVES_METRICS, "an answer")

    assert answers_a_new_connection()
    make_certs(re.search(r"`certs/make-certs\.sh (\w+) NEW`", PAGE["Renew the client certificate"])[1], new)
    trust(old, new)
    assert answers_a_new_connection()
    for name in ("tls.crt", "tls.key"):
        shutil.copy(new / name, old / name)
    trust(new)
    assert answers_a_new_connection()
