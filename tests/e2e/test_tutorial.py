"""docs/tutorial.md, typed in from its first command to the last: it prints what the page shows."""

import contextlib
import re

import pytest

from harness.documented import Reader, sections
from harness.installation import NAMESPACE
from harness.policy_check import checking_policies
from harness.processes import wait_until

BLOCK = re.compile(r"^```(sh)?\n(.*?)^```$", re.DOTALL | re.MULTILINE)


@pytest.fixture
def installation(cluster, documented_installation):
    """What the cluster does once a command has installed the program."""
    if cluster.api.get("Namespace", None, "tempo").ok:  # so do they with a namespace that the page creates
        cluster.kubectl("delete", "namespace", "tempo", "--wait=false")
        cluster.finalize_namespace("tempo")
    return documented_installation


def after(command, installation):
    """What the nodes of a cluster would do next."""
    if "helm install" in command:
        installation.run_pods()
    if "helm upgrade" in command:
        installation.roll_out()


def typed(reader, command, installation):
    """What a block prints, and tempo-runtime.yaml after it. Pods run before the block goes on after Helm's command."""
    of_helm, rest = re.match(r"(helm (?:install|upgrade) .*?[^\\]\n)?(.*)", command, re.DOTALL).groups()
    with checking_policies(installation.cluster, NAMESPACE, reader.folder / "hook") if of_helm else contextlib.nullcontext():
        printed = reader.type(of_helm or "")
    after(of_helm or "", installation)
    printed += reader.type(rest, exit_codes=(0, 1))
    return f"{printed}\n" + (reader.folder / "tempo-runtime.yaml").read_text()


def assert_logs_and_counts_a_refusal(installation):
    """The step shows the pods' log, which needs a kubelet."""
    replicas = installation.replicas
    assert sum(replica.metric("tempo_admission_would_deny_total") for replica in replicas) > 0
    wait_until(lambda: any(record.get("outcome") == "would_deny" for replica in replicas for record in replica.log_records()),
               "the log to have the edit that would be refused")


def test_the_tutorial_prints_what_it_shows(cluster, folder, installation):
    reader = Reader(cluster, folder / "tutorial-reader", installation.port)
    for heading, text in sections("tutorial.md").items():
        printed = ""
        for is_command, block in BLOCK.findall(text):
            if is_command:
                printed = typed(reader, block, installation)
            else:
                assert block in printed, f"{heading} shows\n{block}\nbut it prints\n{printed}"
        if heading.startswith("3."):
            assert_logs_and_counts_a_refusal(installation)
    for namespace in ("tempo", NAMESPACE):
        cluster.finalize_namespace(namespace)
