"""`manifest/too-large`: a ConfigMap or a Secret holds at most 1 MiB."""

import base64
import json

import pytest
from reviews import GOOD_TENANT
from single_inputs import errors_in
from support.program import run

MIB = 1 << 20


@pytest.mark.parametrize(("kind", "plain", "encoded"), [("ConfigMap", "data", "binaryData"), ("Secret", "stringData", "data")])
@pytest.mark.parametrize("extra", [0, 1])
def test_the_decoded_values_of_an_object_have_at_most_one_mebibyte(kind, plain, encoded, extra):
    manifest = {"apiVersion": "v1", "kind": kind, "metadata": {"name": "a"},
                plain: {"a": "é" * (MIB // 4)}, encoded: {"b": base64.b64encode(b"x" * (MIB // 2 + extra)).decode()}}
    assert errors_in(json.dumps(manifest)) == ["manifest/too-large"] * extra


def test_tenants_in_values_must_fit_into_the_config_map_of_the_chart():
    tenants = {f"{number}{'x' * 100}": {"forwarders": ["y" * 1000]} for number in range(1000)}
    assert "manifest/too-large" in errors_in(json.dumps({"per_tenant_overrides": tenants}), "--values")


def test_a_file_of_tenants_that_no_config_map_holds_gets_a_warning():
    done = run("check", "--overrides", "-", stdin=GOOD_TENANT + "#" * MIB)
    assert done.returncode == 0
    assert b"larger than 1 MiB" in done.stderr
