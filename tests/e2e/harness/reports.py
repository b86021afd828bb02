"""The real definitions of the two APIs for policy reports."""

import contextlib

from harness.processes import wait_until
from harness.tools import CACHE

DEFINITIONS = {"policyreports": "wgpolicyk8s.io_policyreports.yaml", "reports": "openreports.io_reports.yaml"}


@contextlib.contextmanager
def report_api(cluster, resource):
    file = str(CACHE / "crds" / DEFINITIONS[resource])
    cluster.kubectl("create", "-f", file)
    try:
        wait_until(lambda: cluster.kubectl("get", resource, check=False).returncode == 0, f"the API server to serve {resource}")
        yield resource
    finally:
        cluster.kubectl("delete", "-f", file)
