"""The manual's queries of the log count each write once, in audit mode and enforcing."""

import json
import re
import subprocess

import pytest
from guarded_cluster import GuardedCluster
from support.program import ROOT, wait_until
from support.writes import tenants

RULES = "extends: default\nmode: enforce\ntenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 8MB}]}]\n"
QUERIES = {page.name: found for page in (ROOT / "docs").rglob("*.md") if (found := re.findall(r"jq .*fromjson.*", page.read_text()))}
REFUSALS, CHANGES = QUERIES["operations.md"]


@pytest.fixture(params=["audit", "enforce"])
def mode(request):
    return request.param


@pytest.fixture
def printed_by(certs, tmp_path, mode):
    with GuardedCluster(certs, tmp_path, RULES, flags=["--mode", mode]) as cluster:
        cluster.store(tenants({"pier": 3}))
        cluster.write(tenants({"pier": 9}), dry_run=True, user="trying")
        cluster.write(tenants({"pier": 9}), user="violating")
        cluster.write(tenants({"pier": 10}), phases=["validate"], user="late")
        cluster.write(tenants({"pier": 5}), user="changing")
        cluster.write(tenants({"pier": 5}), user="repeating")
        wait_until(lambda: str(cluster.server.lines("admission decision")).count("repeating") == 2, "each review is logged")
    log = "no JSON\n" + (tmp_path / "serve.log").read_text()
    return lambda query: subprocess.check_output(["sh", "-c", query], input=log, text=True).splitlines()


def test_no_query_escapes_these_tests():
    assert {page: len(found) for page, found in QUERIES.items()} == {"operations.md": 2}


def test_each_refusal_counts_once(printed_by):
    assert [line.split()[:2] for line in printed_by(REFUSALS)] == [["1", "late"], ["1", "violating"]]


def test_each_stored_change_is_printed_once(printed_by, mode):
    changes = [json.loads(line) for line in printed_by(CHANGES)]
    assert [change["user"] for change in changes] == (["violating", "late", "changing"] if mode == "audit" else ["changing"])
    assert changes[-1]["tenantChanges"][0]["new"] == "5000000"
