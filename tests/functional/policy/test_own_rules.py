"""What test_promise.py does not draw: the words of a refusal, both of Tempo's files, and why a Service is left alone."""

import itertools
import json

import pytest
import yaml
from support.objects import in_namespace, modified, service, with_annotations, with_labels, with_spec
from support.program import check_json, run
from support.recordings import CHARTS, lines
from support.writes import Policy, rate, tenants

TEMPO = "selector: {matchLabels: {app.kubernetes.io/name: tempo}}"
RATE = "path: ingestion.rate_limit_bytes"
OWNER = f"services: [{{name: owner, {TEMPO}, required: true, annotations: {{owner: '{{{{ label \"team\" }}}}'}}}}]"


def messages(result):
    return [finding["message"] for finding in result["findings"]]


def with_config(text):
    return lambda one: one["data"].update({"tempo.yaml": "storage: {trace: {backend: local, local: {path: /var/tempo}}}\n" + text})


def test_a_required_value_that_cannot_be_filled_in_is_one_error_with_its_cause(tmp_path):
    result = Policy(tmp_path, OWNER).result(service())
    (message,) = messages(result)
    assert not result["allowed"] and "owner is missing and cannot be added" in message and "team" in message


@pytest.mark.parametrize("mode", ["audit", "warn", "enforce"])
@pytest.mark.parametrize("demands", ["required: false", "required: true", "exact: true", "exact: true, required: true"])
@pytest.mark.parametrize("written", [{}, {"team": "other"}])
def test_an_annotation_is_reported_once_and_never_if_the_webhook_would_add_it(mode, demands, written, tmp_path):
    policy = Policy(tmp_path, f"services: [{{name: own, {TEMPO}, mode: {mode}, {demands}, annotations: {{team: a, tier: b}}}}]")
    paths = [finding["path"] for finding in policy.result(service(with_annotations(written)))["findings"]]
    assert len(paths) == len(set(paths))
    assert ("metadata.annotations[tier]" in paths) == (mode != "enforce")
    assert not any("prometheus.io" in path for path in paths)


def test_a_required_annotation_stays_an_error_under_a_rule_that_warns(tmp_path):
    policy = Policy(tmp_path, f"services: [{{name: own, {TEMPO}, mode: warn, required: true, annotations: {{team: a}}}}]")
    assert [(one["code"], one["severity"]) for one in policy.result(service())["findings"]] == [("service/missing-annotation", "error")]


@pytest.mark.parametrize("bounds", list(itertools.permutations(["max: 50MB", "max: 5MB, tenants: [dev]", "max: 20MB"])))
def test_a_value_beyond_several_bounds_is_told_the_one_that_it_must_meet(bounds, tmp_path):
    limits = ", ".join(f"{{{RATE}, {one}}}" for one in (*bounds, "min: 1MB", "min: 3MB, tenants: [low]"))
    policy = Policy(tmp_path, f"tenants: [{{name: overrides, limits: [{limits}]}}]")
    found = messages(policy.result(tenants({"dev": 60, "shop": 60, "low": rate(0)})))
    assert [one.split("; ")[1] for one in found if "; at " in one] == [
        "at most 5MB is allowed", "at least 3MB is required", "at most 20MB is allowed"]


def test_a_stricter_bound_with_another_finding_does_not_hide_the_wider_one(tmp_path):
    path = "path: ingestion.max_traces_per_user"
    policy = Policy(tmp_path, f"tenants: [{{name: overrides, limits: [{{{path}, max: 50}}, {{{path}, max: 5, required: true}}]}}]")
    assert policy.refusals(tenants({"shop": 5})) == {"tenants/unlimited", "tenants/required-field"}


def test_validate_names_the_annotations_and_the_pattern(tmp_path):
    rows = "\n".join(Policy(tmp_path, OWNER + "\ntenants: [{name: overrides, tenantIds: {pattern: 'team-.*'}}]").validated())
    assert "adds owner" in rows and "does not match team-.*" in rows


def test_the_record_of_a_change_is_no_patch_for_the_writer(tmp_path):
    result = Policy(tmp_path, "").result(tenants({"shop": 6}), tenants({"shop": 5}))
    assert (result["allowed"], result["patch"], result["tempoAccepts"]) == (True, [], True)


def test_a_deletion_has_no_file_for_tempo_to_load(tmp_path):
    result = Policy(tmp_path, "tenants: [{name: overrides, deleteProtection: true}]").result(None, tenants({"shop": 5}))
    assert not result["allowed"] and not result["tempoVersion"]


@pytest.mark.parametrize(("place", "has_hint"), [("elsewhere", True), ("kube-system", False)])
def test_labels_are_suggested_only_where_they_would_help(place, has_hint, tmp_path):
    flags = ("--policy", Policy(tmp_path, "tenants: [{name: overrides, namespaces: [prod]}]").file, "-")
    printed = run("check", *flags, stdin=json.dumps(tenants({"shop": 5}, in_namespace(place)))).stdout.decode()
    assert "not judged" in printed and ("the labels of a rule" in printed) == has_hint


@pytest.mark.parametrize("key", ["name", "namespace"])
@pytest.mark.parametrize("word", ["y", "123", "off"])
def test_a_name_that_yaml_reads_as_no_string_is_refused_and_quoted_as_written(key, word, tmp_path):
    file = tmp_path / "service.yaml"
    written = yaml.safe_dump(service(lambda one: one["metadata"].update({key: "WORD"}), with_spec(ports=[{"name": "web", "port": 80}])))
    file.write_text(written.replace("WORD", word))
    _, report = check_json(file)
    assert [(one["code"], one["path"]) for one in report["results"][0]["findings"]] == [("manifest/not-a-string", f"metadata.{key}")]
    run("check", "--fix", file)
    assert yaml.safe_load(file.read_text())["metadata"][key] == word


def test_large_annotations_do_not_get_around_required(tmp_path):
    padded = service(with_labels({"team": "a"}), with_annotations({"notes": "x" * 262130}))
    assert Policy(tmp_path, OWNER).refusals(padded) == {"service/missing-annotation"}


def test_a_raised_severity_leaves_a_stored_service_writable(tmp_path):
    policy, wrong = Policy(tmp_path, "severity: {service/different-value: error}"), service(with_annotations({"prometheus.io/path": "/x"}))
    assert policy.refusals(wrong) == {"service/different-value"}
    assert not policy.refusals(modified(wrong, with_labels({"a": "b"})), wrong)


def test_a_removed_tenant_is_held_against_the_defaults_beside_it(tmp_path):
    policy = Policy(tmp_path, f"tenants: [{{name: overrides, limits: [{{{RATE}, max: 5MB, tenants: [dev]}}]}}]")

    def warnings_with(config):
        stored, written = (tenants(entries, with_config(config)) for entries in ({"dev": 5, "shop": 9}, {"shop": 9}))
        assert policy.refusals(written, stored) == set()
        return [message for message in messages(policy.result(written, stored)) if "without its entry" in message]

    assert "tenant 'dev' gets the defaults of tempo.yaml" in warnings_with("")[0]
    assert warnings_with("overrides: {defaults: {ingestion: {rate_limit_bytes: 4000000}}}") == []


def test_a_glob_binds_the_default_retention_unless_no_default_could_meet_it(tmp_path):
    def refusals(least, days):
        policy = Policy(tmp_path, f"retention: [{{max: 30d, except: ['audit-*']}}, {{min: {least}d, tenants: ['audit-*']}}]")
        config = (f"multitenancy_enabled: true\ncompactor: {{compaction: {{block_retention: {days * 24}h}}}}\n"
                  "overrides: {per_tenant_override_config: /conf/overrides.yaml}")
        return policy.refusals(tenants({"audit-a": rate(5, compaction={"block_retention": "400d"})}, with_config(config)))

    assert [refusals(21, 14), refusals(21, 21)] == [{"tenants/below-minimum"}, set()]
    assert [refusals(365, 14), refusals(365, 31)] == [set(), {"tenants/above-maximum"}]


@pytest.mark.parametrize(("labels", "codes"), [
    ({"helm.sh/chart": "tempo-distributed-3.0.0"}, set()), ({"helm.sh/chart": "tempo-3.0.0"}, {"configmap/leaves-rule"}),
    ({"helm.sh/chart": "tempo-distributed-3.0.0", "tier": "b"}, {"configmap/leaves-rule"})])
def test_only_the_version_of_its_chart_moves_a_config_map_to_another_rule(labels, codes, tmp_path):
    policy = Policy(tmp_path, "tenants: [{name: old, chart: tempo-distributed <3, selector: {matchLabels: {tier: a}},"
                              " key: overrides.yaml, format: overrides}]")
    stored = tenants({"shop": 5}, with_labels({"helm.sh/chart": "tempo-distributed-2.26.2", "tier": "a"}))
    assert policy.refusals(modified(stored, with_labels(labels)), stored) == codes


def test_an_exception_for_a_namespace_also_lifts_a_limit_on_tempo_yaml(tmp_path):
    limit = "path: overrides.defaults.ingestion.rate_limit_bytes"
    policy = Policy(tmp_path, f"configs: [{{name: config, limits: [{{{limit}, max: 10MB}},"
                              f" {{{limit}, max: 20MB, namespaces: [prod], exception: true}}]}}]")
    refused = [policy.refusals(tenants({}, with_config(""), in_namespace(name))) for name in ("prod", "test")]
    assert refused == [set(), {"tenants/above-maximum"}]


@pytest.mark.parametrize(("text", "written", "reason"), [
    ("", service(with_spec(ports=[{"name": "web", "port": 3200}])), "rule 'component-metrics' needs a TCP port named http-metrics"),
    ("", service(in_namespace("kube-system")), "the policy exempts this namespace or user"),
    ("services: [{name: component-metrics, mode: 'off'}]", service(), "rule 'component-metrics' is off"),
    ("services: [{name: component-metrics, namespaces: [prod]}]", service(), "rule 'component-metrics' is for other namespaces"),
    ("services: [{name: component-metrics, types: [LoadBalancer]}]", service(),
     "rule 'component-metrics' is only for Services that are of the type LoadBalancer"),
    ("services: [{name: component-metrics, skipWhenLabel: {app.kubernetes.io/component: querier}}]", service(),
     "rule 'component-metrics' skips it because of one of its labels (skipWhenLabel)")])
def test_check_names_the_condition_that_the_nearest_rule_missed(text, written, reason, tmp_path):
    flags = ("--policy", Policy(tmp_path, text).file, "--fail-on", "warning,not-judged", "-")
    code, report = check_json(*flags, stdin=json.dumps(written))
    assert (code, [one["reason"] for one in report["unselectedServices"]]) == (0, [reason])
    done = run("check", *flags, stdin=json.dumps(written))
    assert reason in done.stdout.decode() and done.stderr == b""


def test_no_service_of_a_chart_needs_an_explanation():
    services = [one for chart in lines(CHARTS) for one in yaml.load_all(chart["yaml"], yaml.CSafeLoader)
                if one and one["kind"] == "Service"]
    _, report = check_json("-", stdin="\n---\n".join(map(json.dumps, services)))
    assert len(services) > report["summary"]["selected"] > 0 and report["unselectedServices"] == []
