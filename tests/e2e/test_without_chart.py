"""Whoever follows only what the scan prints gets both jobs for a Tempo without a chart."""

import json
import re
import subprocess

import yaml
from harness import workloads
from harness.processes import wait_until
from harness.prometheus import Prometheus, TempoPorts
from harness.release import GUARDED, Release
from harness.tools import REPOSITORY, binary
from support.objects import in_namespace, named, with_spec
from support.without_chart import CONFIG, TENANTS, own_files, own_service, own_workload, printed_commands, printed_rules

NETWORK = "127.200.39"


def policy_of_readme():
    return yaml.safe_load(re.search(r"(?s)```yaml\n(.*?)```", (REPOSITORY / "README.md").read_text())[1])["policy"]


def follow_the_scan(cluster, release, namespace, policy):
    """Returns the first report that leaves nothing to paste."""
    for _ in range(5):
        report = subprocess.run([binary(), "scan", "--policy=installed", "-n", namespace], env=cluster.environment(), text=True,
                                capture_output=True, check=False).stdout
        commands = printed_commands(report, "label") + printed_commands(report, "annotate")
        commands += [["-n", namespace, "annotate", "--overwrite", "service", name, "prometheus.io/scrape=false"]
                     for name in re.findall(r'prometheus.io/scrape: "false" on Service ([\w-]+)', report)]
        rules = printed_rules(report)
        if not commands and not rules:
            return report
        for command in commands:
            cluster.kubectl(*command)
        for section, items in rules.items():
            policy.setdefault(section, []).extend(items)
        if rules:
            release.upgrade("--set-json", f"policy={json.dumps(policy)}")
            release.roll_out()
            release.wait_until_called()
    raise AssertionError(report)


def test_each_pod_is_scraped_once_and_mistakes_are_refused(cluster, tmp_path):
    namespace, policy = cluster.create_namespace("by-hand"), policy_of_readme()
    here = in_namespace(namespace)
    objects = [own_files(here), own_workload(here, with_spec(replicas=2)), own_service(here),
               own_service(here, named("peers"), with_spec(clusterIP="None"))]
    assert all(cluster.api.create(manifest).ok for manifest in objects)
    with Release(cluster, tmp_path / "webhook", *GUARDED, "--set-json", f"policy={json.dumps(policy)}", replicas=1) as release:
        assert "Is all well? Yes" in follow_the_scan(cluster, release, namespace, policy)
        assert cluster.api.get("Deployment", namespace, "spans-store").body["metadata"]["generation"] == 1
        for data, code in [({"main.yml": CONFIG + "sever: {}"}, "config/unknown-field"),
                           ({"teams.yml": TENANTS.replace("7000000", "70000000")}, "tenants/above-maximum")]:
            assert code in cluster.api.merge("ConfigMap", namespace, "spans-files", {"data": data}).message
        upgrade = cluster.kubectl("-n", namespace, "set", "image", "deployment/spans-store", "tempo=grafana/tempo:3.0.3", check=False)
        assert upgrade.returncode == 1 and "manifest/would-not-start" in upgrade.stderr
    pods = workloads.pods_of(objects, namespace)
    workloads.run(cluster.api, objects, pods)
    with TempoPorts(pods, NETWORK), Prometheus(cluster, tmp_path / "prometheus", namespace, NETWORK) as prometheus:
        prometheus.wait_until_all_is_discovered()
        wait_until(lambda: "unknown" not in prometheus.targets().values(), "every target to be scraped")
        assert prometheus.targets() == {(pod.name, 3200): "up" for pod in pods} and prometheus.target_count() == len(pods)
