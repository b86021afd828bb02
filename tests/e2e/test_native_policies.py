"""docs/recipes/native-policies.md, typed in as it is, beside the enforcing webhook."""

import re

import pytest
from harness.documented import Reader, sections, shell_blocks
from harness.objects import service
from harness.processes import wait_until
from harness.release import Release
from support.objects import modified, with_spec

PAGE = sections("recipes/native-policies.md")


@pytest.fixture
def native_policy(cluster, tmp_path):
    def refuses():
        return shown in reader.type(*shell_blocks(PAGE["2. Try it"]), exit_codes=(0, 1))

    reader, shown = Reader(cluster, tmp_path / "reader", 0), re.search(r"```console\n(.*)", PAGE["2. Try it"])[1]
    reader.type(*shell_blocks(PAGE["1. Write the policy"]))
    try:
        wait_until(refuses, "the refusal that the page shows")
        yield
    finally:
        cluster.kubectl("delete", "validatingadmissionpolicybinding,validatingadmissionpolicy", "tempo-services")
        wait_until(lambda: not refuses(), "the policy to go")


@pytest.mark.usefixtures("native_policy")
def test_kubernetes_refuses_and_the_webhook_still_annotates(cluster, tmp_path):
    def create(annotations):
        return cluster.api.create(modified(service(namespace, "outer", annotations=annotations), with_spec(type="LoadBalancer")))

    namespace, paid = cluster.create_namespace("native"), {"example.com/cost-centre": "7"}
    with Release(cluster, tmp_path / "webhook", "--set", "mode=enforce,policyCheck.enabled=false", replicas=1):
        assert "needs the annotation" in create({}).message
        for prefix in ("external-dns", "external-dns.alpha"):
            assert "for a DNS name" in create(paid | {f"{prefix}.kubernetes.io/hostname": "traces.example.com"}).message
        assert create(paid).body["metadata"]["annotations"]["prometheus.io/scrape"] == "true"
        cluster.kubectl("--namespace", namespace, "delete", "service/outer")
        cluster.kubectl("label", "namespace", namespace, "example.com/stage=sandbox")
        wait_until(lambda: create({}).ok, "a sandbox to be left out")
        cluster.kubectl("--namespace", namespace, "delete", "service/outer")
