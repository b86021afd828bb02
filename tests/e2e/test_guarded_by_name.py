"""A rule without a selector, written in the chart's values."""

import json
import subprocess

import yaml
from harness.objects import BAD_OVERRIDES, tenants
from harness.release import Release
from harness.tools import binary

SELECTING = ("rules", "namespaceSelector", "objectSelector", "matchConditions")


def test_the_chart_registers_what_the_program_prints_and_only_that_name_fails_closed(cluster, folder):
    def write(name):
        return cluster.api.create(tenants(namespace, "", name, labels={}) | {"data": {"caps.yml": BAD_OVERRIDES}}, dry_run=True)

    def by_name(text):
        return {(one["kind"], hook["name"]): {key: value for key, value in hook.items() if value and key in SELECTING}
                for one in yaml.safe_load_all(text) for hook in one["webhooks"] if ".by-name." in hook["name"]}

    namespace = cluster.create_namespace("by-hand")
    namespaces = [namespace, "more"]  # For a single one, the program prints the shorter matchLabels.
    rules = {"tenants": [{"name": "by-hand", "namespaces": namespaces, "names": ["span-*"], "key": "caps.yml", "format": "overrides"}],
             "configs": [{"name": "main", "namespaces": namespaces, "names": ["a.b", "c"], "keys": ["main.yml", "b.yml"]}]}
    release = Release(cluster, folder / "by-name", "--set", "mode=enforce,policyCheck.enabled=false",
                      "--set-json", f"policy={json.dumps(rules)}")
    try:
        release.start()
        files = cluster.api.get("ConfigMap", release.namespace, release.name).body["data"]
        printed = subprocess.run([binary(), "policy", "webhooks", "--policy=-", "--fail-closed", f"--namespace={release.namespace}"],
                                 input=files["policy.yaml"], text=True, capture_output=True, check=True).stdout
        assert by_name(files["webhooks.yaml"]) == by_name(printed) != {}
        assert (write("span-caps").code, write("other").ok) == (422, True)
        release.route_to()
        assert (write("span-caps").code, write("other").ok) == (500, True)
    finally:
        release.stop()
