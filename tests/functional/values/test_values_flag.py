"""`check --values` refuses files of another kind, and takes values that resemble one."""

import json

import pytest
from reviews import GOOD_TENANT, service
from single_inputs import CONFIG_MAP
from support.program import run

TENANTS = GOOD_TENANT.replace("overrides:", "per_tenant_overrides:")
DEPLOYMENT = """apiVersion: apps/v1
kind: Deployment
metadata: {name: tempo}
spec: {selector: {matchExpressions: [{key: app, operator: In, values: [tempo]}]}}
"""


@pytest.mark.parametrize("others", [[], ["values.yaml"]])
@pytest.mark.parametrize(("text", "advice"), [
    (CONFIG_MAP, "leave out --values"),
    ("# rendered from values.yaml\n" + CONFIG_MAP, "leave out --values"),
    (DEPLOYMENT + "---\n" + json.dumps(service()), "leave out --values"),
    ("server: {http_listen_port: 3200}\n", "use --config"),
    ("distributor: {receivers: {otlp: {}}}\noverrides: {defaults: {}}\n", "use --config"),
    ("storage: {trace: {backend: local, local: {path: /var/tempo}}}\n", "use --config"),
])
def test_another_kind_of_file_is_not_taken_for_values(tmp_path, text, advice, others):
    (tmp_path / "values.yaml").write_text(TENANTS)
    done = run("check", "--values", *others, "-", stdin=text, cwd=tmp_path)
    assert done.returncode == 2
    assert advice in done.stderr.decode()


def test_other_objects_are_only_accepted_beside_values(tmp_path):
    (tmp_path / "values.yaml").write_text(TENANTS)
    assert run("check", "--values", "-", stdin=DEPLOYMENT).returncode == 2
    assert run("check", "--values", "-", "values.yaml", stdin=DEPLOYMENT, cwd=tmp_path).returncode == 0


@pytest.mark.parametrize("text", [
    "storage: {trace: {backend: s3}}\nserver: {grpc_server_max_recv_msg_size: 1}\n",
    "distributor: {replicas: 2, receivers: {}}\n",
    "reportingEnabled: false\nmultitenancy_enabled: true\n",
    "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a}\n---\n" + DEPLOYMENT,
])
def test_values_that_resemble_another_kind_of_file_pass(text):
    done = run("check", "--values", "-", stdin=text)
    assert done.returncode == 0 and b"0 errors" in done.stdout
