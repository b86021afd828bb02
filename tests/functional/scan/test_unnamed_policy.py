"""Without --policy, a scan uses the installed policy. It uses the built-in one only if there is none that the user may read."""

import pytest
from fake_api_server import Scanner, status
from stored_objects import GOOD, overrides, report_of, webhook

CAP = "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 500000}]}]\n"
CONFIGURATIONS = "validatingwebhookconfigurations"
# The first list of each of these resources belongs to the search for the installed policy.
LOOKUPS = [CONFIGURATIONS, "services", "deployments", "configmaps"]


@pytest.fixture
def capped(api):
    api.store(overrides(GOOD), *webhook("system", CAP))
    return api


def test_a_tenant_above_the_installed_cap_fails_the_scan(capped):
    done = capped.scan()
    assert done.returncode == 1 and b"tenants/above-maximum" in done.stdout
    assert report_of(capped) == report_of(capped, "--policy", "installed")


def test_a_named_policy_wins(capped):
    done = capped.scan("--policy", "preset:default")
    assert done.returncode == 0 and b"0 new violations, 0 shared, 1 resolved" in done.stdout


def test_without_a_webhook_the_built_in_policy_is_used(api):
    api.store(overrides(GOOD))
    done = api.scan()
    assert done.returncode == 0 and b"The policy is preset:default; no webhook is registered" in done.stdout
    assert b"the scan uses the built-in policy: no webhook is registered" in api.scan("--upgrade", "3.0").stderr


@pytest.mark.parametrize("resource", LOOKUPS)
def test_a_user_who_may_not_read_the_webhook_is_told_that_the_built_in_policy_is_used(capped, resource):
    capped.faults[resource] = [status(403)]
    report = report_of(capped, "-n", "tempo")
    assert (report["policy"]["name"], report["summary"]["errors"], report["verdict"]["answer"]) == ("preset:default", 0, "not known")
    assert any("the scan used the built-in policy" in reason for reason in report["verdict"]["reasons"])


@pytest.mark.parametrize("code", [401, 500])
@pytest.mark.parametrize("resource", LOOKUPS)
def test_another_failed_request_is_no_reason_to_use_the_built_in_policy(capped, resource, code):
    capped.faults[resource] = [status(code)]
    done = capped.scan()
    assert (done.returncode, done.stdout) == (2, b"") and f"cannot list {resource}".encode() in done.stderr


def test_a_failed_search_for_the_mutating_half_does_not_mean_that_nothing_is_installed(api):
    api.store(overrides(GOOD), *webhook("system", CAP)[:-1])
    api.faults["mutatingwebhookconfigurations"] = [status(500)]
    assert api.scan().returncode == 2


def renamed(objects):
    return [one | {"metadata": one["metadata"] | {"name": "second"}} for one in objects]


BROKEN = {
    "does not load": lambda: webhook("system", "tenants: 7"),
    "is missing, so only the mutating phase": lambda: webhook("system", CAP)[:-1],
    "no Deployment serves": lambda: [one for one in webhook("system", CAP) if one["kind"] != "Deployment"],
    "is in no ConfigMap": lambda: webhook("system", CAP)[1:],
    "several": lambda: webhook("system", CAP) + renamed(webhook("other", "")),
}


@pytest.mark.parametrize("cause", BROKEN)
def test_a_webhook_without_one_valid_policy_stops_the_scan_until_a_policy_is_named(api, cause):
    api.store(overrides(GOOD), *BROKEN[cause]())
    done = api.scan()
    assert done.returncode == 2 and cause.encode() in done.stderr and b"give --policy" in done.stderr
    assert api.scan("--policy", "preset:default").returncode == 0


def test_a_periodic_scan_chooses_its_policy_each_time_and_outlasts_a_failure(capped, tmp_path):
    capped.faults[CONFIGURATIONS] = [status(500), status(403)]
    with Scanner(capped, tmp_path / "log") as scanner:
        assert scanner.lines("scan failed") and not scanner.lines("scanned")
        scanner.again()
        assert "the scan uses the built-in policy" in str(scanner.lines("note"))
        scanner.again()
        assert [line["errors"] for line in scanner.lines("scanned")] == [0, 1]


@pytest.mark.parametrize(("flags", "expected"), [([], 1), (["--fail-on=not-judged"], 1), (["--fail-on=error"], 0)])
def test_an_outage_fails_the_scan(api, flags, expected):
    api.store(overrides(GOOD.replace(", burst_size_bytes: 2000000", "")), *webhook("system", ""))
    done = api.scan(*flags)
    assert done.returncode == expected and b"overrides/no-rate-limit" in done.stdout
