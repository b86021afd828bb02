"""A real Prometheus that scrapes the replicas, the scanner and the API server, as a cluster's monitoring does, and has our alerts."""

import yaml

from harness.prometheus_server import PrometheusServer
from harness.tools import MANIFESTS

RULES = MANIFESTS / "monitoring" / "prometheus-rules.yaml"


class Monitoring(PrometheusServer):
    """Scrapes every second. It adds `namespace` but not `pod`, like the job that reads the Service's annotations."""

    def __init__(self, cluster, installation, scanner, folder):
        super().__init__(folder, {
            "global": {"scrape_interval": "1s", "scrape_timeout": "1s", "evaluation_interval": "1s"},
            "rule_files": [str(RULES)],
            "scrape_configs": [_pods(installation, scanner), _api_server(cluster)],
        })


def _pods(installation, scanner):
    return {"job_name": "tempo-admission", "static_configs": [
        {"targets": ["{}:{}".format(*pod.health)],
         "labels": {"namespace": installation.namespace}} for pod in (*installation.replicas, scanner)]}


def _api_server(cluster):
    kubeconfig = yaml.safe_load(cluster.kubeconfig.read_text())
    server = kubeconfig["clusters"][0]["cluster"]
    return {
        "job_name": "apiserver", "scheme": "https",
        "static_configs": [{"targets": [server["server"].removeprefix("https://")]}],
        "tls_config": {"ca_file": server["certificate-authority"]},
        "authorization": {"credentials": kubeconfig["users"][0]["user"]["token"]},
        # Tens of thousands of series, of which a few are about webhooks.
        "metric_relabel_configs": [{"action": "keep", "source_labels": ["__name__"],
                                    "regex": "apiserver_admission_webhook_.+|apiserver_current_inflight_requests"}]}
