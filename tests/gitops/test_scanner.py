"""What the scanner writes is no drift, and its reports go with their objects."""

import json

from drift import BY_ARGO_CD, as_list, difference
from harness.objects import SERVES_METRICS, service
from harness.processes import wait_until
from harness.release import Release
from harness.reports import report_api
from harness.scanner import scan_as_installed


def test_an_annotated_service_is_no_drift_and_takes_its_report_along(whole_cluster, folder):
    def reports():
        return json.loads(whole_cluster.kubectl("get", "policyreports", "--namespace", namespace, "--output=json").stdout)["items"]

    namespace = whole_cluster.create_namespace("tempo")
    of_flux, of_argo_cd = [service(namespace, "of-flux")], [service(namespace, "of-argo-cd")]
    whole_cluster.flux(as_list(of_flux))
    whole_cluster.kubectl("apply", *BY_ARGO_CD, "-f", "-", stdin=as_list(of_argo_cd))
    webhook = Release(whole_cluster, folder / "scanning", "--set", "mode=enforce,scan.enabled=true,scan.reports=true,scan.annotate=true")
    with report_api(whole_cluster, "policyreports"):
        try:
            webhook.start()
            assert scan_as_installed(webhook, f"--namespace={namespace}").returncode == 0
            assert [one["metadata"]["annotations"] for one in whole_cluster.api.list("Service", namespace)] == [SERVES_METRICS] * 2
            assert set(whole_cluster.flux(as_list(of_flux)).values()) == {"unchanged"}
            assert difference(whole_cluster, of_argo_cd) == ""
        finally:
            webhook.stop()
        assert len(reports()) == 2
        assert whole_cluster.api.delete("Service", namespace, "of-flux").ok
        wait_until(lambda: len(reports()) == 1, "the garbage collector to remove the report", timeout=120, interval=1)
