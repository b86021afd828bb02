"""A message keeps what its reader needs: the whole reason, the tenant, the line, and the way on."""

import json

import pytest
from fake_api_server import FakeApiServer, Handler
from reviews import review
from support.program import run
from support.writes import Policy, tenants


def capped(folder, **limit):
    return Policy(folder, {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": 5, **limit}]}]}).file


def test_a_reason_of_several_lines_is_shown_whole(tmp_path):
    policy = capped(tmp_path, reason="storage is finite:\n\n  ask the desk\n")
    answer = run("review", "--phase", "validate", "--policy", policy, "-", stdin=review(tenants({"mill": 1}))).stdout
    assert b"allowed; storage is finite: ask the desk [tenants/above-maximum]" in answer


def test_the_markdown_report_names_the_tenant(tmp_path):
    assert b"mill" in run("check", "--policy", capped(tmp_path), "--format", "markdown", "-", stdin=json.dumps(tenants({"mill": 1}))).stdout


def test_an_unknown_key_with_a_boolean_has_its_own_line(tmp_path):
    (tmp_path / "values.yaml").write_text("policy:\n  tenants:\n  - name: overrides\n    protect: yes\n")
    done = run("policy", "validate", "values.yaml", cwd=tmp_path)
    assert b"values.yaml:4:5" in done.stdout + done.stderr


@pytest.mark.parametrize("command", ["scan", "scan --policy installed", "tenants --cluster"])
@pytest.mark.parametrize(("status", "advice"), [(401, b"log in"), (403, b" -n")])
def test_a_refused_list_names_the_way_on(certs, tmp_path, command, status, advice):
    class Refusing(Handler):
        def do_GET(self):
            self.answer(status, {})

    with FakeApiServer(certs, tmp_path, handler=Refusing) as api:
        assert run(*command.split(), *api.flags).stderr.count(advice) == 1
