"""The rollback of docs/upgrading.md, typed from the page, with a custom certificate whose CA may have been rotated."""

import re
import textwrap

import pytest
from cluster import HELMS
from harness.documented import Reader, sections, shell_blocks
from harness.installation import NAME, NAMESPACE
from harness.load import Load
from harness.objects import GOOD_OVERRIDES, tenants
from harness.processes import wait_until
from harness.sources import patches_and_refuses
from harness.tools import make_certs, tool

PAGE = sections("upgrading.md")
GOING_BACK = PAGE["Rolling back tempo-admission"]
GOOD_VALUES = "mode: enforce\ncertificates: {source: secret, secret: {name: given}}\n"
BAD_CHANGE = "podAnnotations: {example.com/change: bad}\n"
UNTRUSTED = "x509: certificate signed by unknown authority"


def blocks_in_steps(section):
    return [textwrap.dedent(block) for block in re.findall(r"(?ms)^    ```sh\n(.*?)^    ```$", section)]


class Operator:
    """Has installed revision 1, and made a bad change in revision 2."""

    def __init__(self, release, helm):
        self.release = release
        self.reader = Reader(release.cluster, release.folder / "reader", release.port)
        (self.reader.folder / "bin" / "helm").unlink()
        (self.reader.folder / "bin" / "helm").symlink_to(tool(HELMS[helm]))
        self.rollback_flag = re.search(r"With Helm 4, add `(.*?)`", GOING_BACK)[1] if helm == "helm4" else ""
        release.give_secret()
        for values in (GOOD_VALUES, GOOD_VALUES + BAD_CHANGE):
            self.write_values(values)
            self.upgrade()
        release.run_pods()

    def write_values(self, text):
        (self.reader.folder / "policy-values.yaml").write_text(text)

    def type(self, commands, exit_codes=(0,)):
        commands = re.sub(rf"(--namespace|-n) {NAMESPACE}", rf"\1 {self.release.namespace}", commands)
        return self.reader.type(commands.replace("REVISION", "1").replace("DIR", str(self.release.certificates)), exit_codes)

    def upgrade(self, with_bundle=True, exit_codes=(0,)):
        _, commands = blocks_in_steps(PAGE["Every upgrade"])
        flag = re.search(r"`(--set-file .*?)`", GOING_BACK)[1] if with_bundle else ""
        return self.type(commands.replace("policy-values.yaml", f"policy-values.yaml {flag}"), exit_codes)

    def rotate(self):
        for step in ("add-ca", "swap-leaf", "drop-ca"):
            make_certs("rotate", self.release.certificates, step)
            self.type("kubectl apply -f DIR/secret.yaml")
            self.upgrade()
            self.release.sync_and_wait("certificate")
        # The API server keeps a client for each bundle that it has seen. An open connection of the first one would hide a wrong CA.
        self.release.cut_connections()
        self.release.wait_until_called()

    def roll_back(self):
        _, _, commands, _ = blocks_in_steps(GOING_BACK)
        self.type(commands.replace("REVISION", f"REVISION {self.rollback_flag}"))

    def replace_pods(self):
        """As in a rolling update, the old pods drain once the new ones are ready. A pod that refuses its CA raises an error."""
        old = list(self.release.replicas)
        self.release.route(*[self.release.add_replica() for _ in old])
        for replica in old:
            self.release.replicas.remove(replica)
            replica.terminate()
        wait_until(lambda: not any(replica.process.running() for replica in old), "the old pods to end", timeout=45)


@pytest.fixture
def operator(release, request):
    return Operator(release, request.node.callspec.params["cluster"])


@pytest.mark.parametrize("rotated", [True, False], ids=["rotated", "same-ca"])
def test_no_call_fails_in_the_rollback_of_the_page(cluster, release, operator, rotated):
    if rotated:
        operator.rotate()
    history, compare, _, validate = blocks_in_steps(GOING_BACK)
    with Load(cluster, cluster.create_namespace("load")) as load:
        operator.type(history)
        operator.write_values(GOOD_VALUES)
        answer = operator.type(compare).splitlines()[-1]
        if answer == "different CA":
            operator.upgrade()
        else:
            operator.roll_back()
        operator.replace_pods()
    assert (load.result["failed"], load.result["unpatched"]) == (0, 0), load.result["examples"]
    assert load.result["requests"] > 0 and answer == ("different CA" if rotated else "same CA")
    assert "example.com/change" not in str(cluster.api.get("Deployment", release.namespace, NAME).body["spec"])
    assert patches_and_refuses(cluster) and "enforce" in operator.type(validate)


@pytest.mark.parametrize("cluster", ["helm3"], indirect=True)
def test_helm_rollback_after_a_rotation_is_the_outage_that_the_page_warns_of(cluster, operator):
    operator.rotate()
    operator.roll_back()
    wait_until(lambda: UNTRUSTED in cluster.api.create(tenants("default", GOOD_OVERRIDES), dry_run=True).message, "calls to fail")
    with pytest.raises(RuntimeError, match="refused by clients that trust this CA"):
        operator.replace_pods()
    operator.upgrade()  # The chart's check of the bundle lets the repair through.
    wait_until(lambda: cluster.api.create(tenants("default", GOOD_OVERRIDES), dry_run=True).ok, "calls to succeed")


def test_saved_values_cannot_bring_back_a_dropped_ca(cluster, release, operator):
    operator.type(*shell_blocks(PAGE["If you installed with `--set`"]))
    operator.rotate()
    trusted = release.ca_bundles()
    assert "caBundle lacks the CA that signed the certificate" in operator.upgrade(with_bundle=False, exit_codes=(1,))
    assert release.ca_bundles() == trusted and patches_and_refuses(cluster)
