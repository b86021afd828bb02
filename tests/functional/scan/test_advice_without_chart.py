"""What a scan prints for a Tempo without a chart brings its files, Service and workload under the rules."""

import pytest
import yaml
from fake_api_server import FakeApiServer
from stored_objects import report_of, webhook
from support.objects import TEMPO, in_namespace, named, with_labels, with_metadata, with_spec
from support.program import run
from support.without_chart import own_files, own_service, own_workload, printed_commands, printed_rules

CAP = {"path": "ingestion.rate_limit_bytes", "max": "50MB", "reason": 'ask "ops": no'}
RULES = {"extends": "recommended", "services": [{"name": "http-port-metrics"}],
         "tenants": [{"name": "overrides", "maxTenants": 9, "limits": [CAP, CAP | {"max": "9MB", "namespaces": ["other"]}]}]}


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        server.store(own_files(), own_service(), own_workload())
        yield server


@pytest.fixture
def under(policy):
    return lambda **changes: ("--policy", policy(yaml.safe_dump(RULES | changes)))


def unguarded(api, flags):
    return {row["namespace"]: row["notGuarded"] for row in report_of(api, *flags)["namespaces"]}


@pytest.mark.parametrize("report_format", ["text", "markdown", "html", "json"])
def test_every_format_for_people_has_all_steps(api, under, report_format):
    report = api.scan(*under(), "--format", report_format).stdout.decode()
    assert all(words in report for words in ("label service spans", "label deployment spans", "print them again", "maxTenants"))


def test_the_printed_rules_repeat_the_demands_and_guard_only_their_files(api, under):
    rules = printed_rules(api.scan(*under(configs=[{"name": "config", "mode": "warn"}])).stdout.decode())
    assert (rules["configs"][0]["mode"], rules["tenants"][0]["limits"], rules["tenants"][0]["maxTenants"]) == ("warn", [CAP], 9)
    flags = under(configs=rules["configs"], tenants=RULES["tenants"] + rules["tenants"])
    assert b"warning:" not in run("policy", "validate", flags[1]).stdout
    api.store(own_workload(with_labels(TEMPO)))
    assert report_of(api, *flags)["namespaces"][0]["ready"]  # The Service still lacks the label.
    second = in_namespace("7" * 63)
    api.store(own_files(second, with_metadata(uid="a")), own_workload(second, with_metadata(uid="b")))
    more = printed_rules(api.scan(*flags).stdout.decode())
    assert run("policy", "validate", under(**{section: rules[section] + more[section] for section in rules})[1]).returncode == 0


def test_no_command_overwrites_a_label(api, under):
    other = with_labels({"app.kubernetes.io/name": "spans"})
    api.store(own_files(other, key="tempo.yaml"), own_service(other), own_workload(other, key="tempo.yaml"))
    report = api.scan(*under()).stdout.decode()
    assert not printed_commands(report, "label") and set(printed_rules(report)) == {"configs", "tenants"}


def test_a_label_is_advised_only_where_it_helps(api, under):
    of_operator = with_labels({"app.kubernetes.io/managed-by": "tempo-operator"})
    api.store(own_service(named("otlp"), with_spec(ports=[{"port": 4317}])),
              own_service(named("loki"), with_spec(selector={"app": "logs"})),
              own_service(named("made"), of_operator), own_workload(named("made"), of_operator))
    assert [command[4] for command in printed_commands(api.scan(*under()).stdout.decode(), "label")] == ["spans-store", "spans"]


@pytest.mark.parametrize("change", [{"workloadMode": "off"}, {"workloadMode": "warn"}, {"exempt": {"namespaces": ["tempo"]}},
                                    {"suppressions": [{"code": "scan/unguarded", "namespaces": ["tempo"], "reason": "a demo"}]}], ids=str)
def test_a_workload_counts_only_if_the_label_would_guard_it(api, under, change):
    assert "Deployment/spans-store" in unguarded(api, under())["tempo"]
    assert "Deployment/spans-store" not in str(unguarded(api, under(**change)))


@pytest.mark.parametrize("flags", [[], ["--read-configmaps"]])
def test_a_webhook_that_reads_no_files_could_not_guard_it(api, flags):
    api.store(*webhook("system", "", flags))
    assert ("Deployment/spans-store" in unguarded(api, ["--policy", "installed"])["tempo"]) == bool(flags)


def test_twin_services_are_reported_as_a_second_scrape(api, under):
    api.store(own_service(with_labels(TEMPO)), own_service(with_labels(TEMPO), named("twin")))
    report = report_of(api, *under())
    assert report["namespaces"][0]["wronglyScraped"] == ["Service/twin"] and "skipWhenLabel" not in str(report)
