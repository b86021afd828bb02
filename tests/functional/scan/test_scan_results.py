"""What `scan --every` leaves for later: Events that are renewed at a limited rate, and the codes of the findings."""

import time

import pytest
from fake_api_server import Scanner
from stored_objects import GOOD, MISSPELT, TEMPO, manifest, overrides, querier


def written(api):
    return [(event["involvedObject"]["name"], event["type"], event["reason"]) for event in api.events]


def test_only_warnings_are_renewed_and_news_comes_first(api, tmp_path):
    def of_another_release(text):
        return manifest("ConfigMap", "b", {**TEMPO, "app.kubernetes.io/instance": "b"}, data={"overrides.yaml": text})

    api.store(overrides(MISSPELT, "a"), of_another_release(MISSPELT), querier())
    with Scanner(api, tmp_path / "log", "--event-renewal=10ms") as scanner:
        assert sorted(written(api)) == [("a", "Warning", "FindingsChanged"), ("b", "Warning", "FindingsChanged"),
                                        ("querier", "Normal", "FindingsChanged")]
        api.store(of_another_release(GOOD))
        for _ in range(2):
            time.sleep(0.02)
            scanner.again()
    assert written(api)[3:] == [("b", "Normal", "FindingsResolved"), *[("a", "Warning", "FindingsRemain")] * 2]
    assert len({event["message"] for event in api.events if event["involvedObject"]["name"] == "a"}) == 1


def test_events_beyond_the_rate_wait_for_the_next_scan_and_none_is_lost(api, tmp_path):
    api.store(*(overrides(MISSPELT, f"runtime-{number}") for number in range(45)))
    with Scanner(api, tmp_path / "log", "--timeout=3s") as scanner:
        assert 0 < len(api.events) <= 25 + 3 * 5
        assert scanner.lines("cannot write an Event")
        for _ in range(9):
            scanner.again()
    assert len(written(api)) == len(set(written(api))) == 45


def test_the_codes_of_an_object_add_up_to_its_findings(api, tmp_path):
    api.store(overrides(MISSPELT + "  team-b:\n" + "".join(f"  t{number}: {{typo: 1}}\n" for number in range(300))))
    with Scanner(api, tmp_path / "log") as scanner:
        errors = {"object_namespace": "tempo", "kind": "ConfigMap", "object": "runtime", "severity": "error"}
        assert scanner.metric("tempo_admission_scan_finding_codes", code="overrides/unknown-field", **errors) > 1
        assert (scanner.metric("tempo_admission_scan_finding_codes", **errors)
                == scanner.metric("tempo_admission_scan_findings", **errors) > 300)


def test_violations_beyond_the_list_are_counted_under_their_own_code(api, policy, tmp_path):
    api.store(overrides("overrides:\n" + "".join(f"  t{number}: {{}}\n" for number in range(330))))
    rules = policy("extends: default\ntenants: [{name: overrides, limits: [{path: global.max_bytes_per_trace, max: 1MB}]}]\n")
    with Scanner(api, tmp_path / "log", "--policy", rules) as scanner:
        for code in ("tenants/unlimited", "overrides/no-rate-limit"):
            assert scanner.metric("tempo_admission_scan_finding_codes", code=code) == 330


@pytest.mark.parametrize("tenants", [1, 250])
def test_only_an_error_that_stops_tempo_is_marked_so(api, policy, tmp_path, tenants):
    gauge = "tempo_admission_scan_stops_tempo"
    violations = "overrides:\n" + "".join(f"  t{number}: {{}}\n" for number in range(tenants))
    api.store(overrides(violations))
    rules = policy("extends: default\ntenants: [{name: overrides, limits: [{path: global.max_bytes_per_trace, max: 1MB}]}]\n")
    with Scanner(api, tmp_path / "log", "--policy", rules) as scanner:
        assert scanner.metric("tempo_admission_scan_findings", severity="error") >= tenants
        assert scanner.metric(gauge) == 0
        api.store(overrides(violations + "  zoo: {global: {typo: 1, another: 2}}\n"))
        scanner.again()
        labels = {"object_namespace": "tempo", "kind": "ConfigMap", "object": "runtime", "code": "overrides/unknown-field"}
        assert scanner.metric(gauge) == scanner.metric(gauge, **labels) == 1
