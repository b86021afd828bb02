"""A scan with another policy than the installed one answers "No" only for a real problem."""

import pytest
from audited_cluster import RULES, entry, tempo
from fake_api_server import FakeApiServer
from stored_objects import report_of, webhook

HARMLESS = "Nothing stored violates this policy. It is not installed yet."


@pytest.fixture(params=["audit", "enforce"])
def api(certs, tmp_path, request):
    with FakeApiServer(certs, tmp_path) as server:
        server.store(*webhook("system", RULES, [f"--mode={request.param}"]), *tempo("tracing", {"shop": entry(30)}))
        yield server


@pytest.fixture
def with_cap(policy):
    return lambda cap: ("--policy", policy("extends: recommended\n" + RULES.replace("50MB", cap)))


def test_a_harmless_policy_is_not_known_to_be_ready(api, with_cap):
    report = report_of(api, *with_cap("40MB"))
    assert (report["verdict"]["answer"], report["verdict"]["reasons"][0]) == ("not known", HARMLESS)
    assert report["policy"]["installed"] == "differs" and [row["ready"] for row in report["namespaces"]] == [False]
    assert api.scan(*with_cap("40MB")).returncode == 0


def test_a_policy_that_a_tenant_violates_gets_no(api, with_cap):
    verdict = report_of(api, *with_cap("20MB"))["verdict"]
    assert verdict["answer"] == "no" and "edits would be refused" in verdict["reasons"][0] and HARMLESS not in verdict["reasons"]


@pytest.mark.parametrize(("objects", "cause"), [
    (tempo("system", {}), "its own namespace"), (webhook("system", RULES, ready=0), "NO READY POD")], ids=["own namespace", "no pod"])
def test_a_real_problem_comes_first_and_gets_no(api, with_cap, objects, cause):
    api.store(*objects)
    verdict = report_of(api, *with_cap("40MB"))["verdict"]
    assert verdict["answer"] == "no" and cause in verdict["reasons"][0]


def test_the_built_in_policy_is_a_preview_only_if_it_is_named(api):
    bare, named = (report_of(api, *flags) for flags in ((), ("--policy", "preset:default")))
    assert (bare["policy"]["installed"], named["verdict"]["reasons"][0]) == ("same", HARMLESS)
