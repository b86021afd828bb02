"""`expandEnv: auto`: a file is refused if it is refused both with and without -config.expand-env."""

import itertools
import json

import pytest
from reviews import GOOD_TENANT, gzipped_overrides, overrides, review
from support.program import check_json, run

RATE = GOOD_TENANT.replace("15000000", "${RATE}")
LIMITED = "limits: [{path: ingestion.rate_limit_bytes, max: 20000000}]"


def rules(expand_env, more="", steps=6_000_000):
    return (f"mode: enforce\nlossMode: warn\ntempo: {{{expand_env and 'expandEnv: ' + expand_env}}}\ntextLimits: {{steps: {steps}}}\n"
            f"tenants: [{{name: r, selector: {{}}, key: overrides.yaml, format: overrides, {more}}}]\n"
            "configs: [{name: c, selector: {}, key: tempo.yaml, limits: [{path: server.grpc_listen_port, max: 9095}]}]\n")


def answer(new, *arguments, old=None):
    done = run("review", "--phase", "validate", *arguments, stdin=review(new, "UPDATE" if old else "CREATE", old))
    return json.loads(done.stdout)["response"]


def config(text):
    return {**overrides(""), "data": {"tempo.yaml": text + "overrides: {defaults: {ingestion: {rate_limit_bytes: 1000}}}\n"}}


@pytest.mark.parametrize("preset", ["default", "scrape-gossip-ring"])
def test_the_built_in_policies_warn_of_a_reference_and_claim_nothing_about_tempo(preset):
    response = answer(overrides(RATE), "--policy", f"preset:{preset}")
    assert response["allowed"] and "tempo-runs" not in response["auditAnnotations"]
    assert ["without -config.expand-env" in warning for warning in response["warnings"]] == [True]


def test_a_gzipped_file_is_read_both_ways_too():
    packed = gzipped_overrides(RATE)
    response = answer(packed)
    assert response["allowed"] and response["warnings"]


def test_an_absent_key_means_false(policy):
    assert not answer(overrides(RATE), "--policy", policy(rules("")))["allowed"]


def test_a_reference_does_not_get_around_a_max_and_both_reasons_are_named(policy):
    lines = answer(overrides(RATE), "--policy", policy(rules("auto", LIMITED)))["status"]["message"].splitlines()[1:]
    assert len(lines) == 2 and "the policy's limit" in lines[0]
    assert "with -config.expand-env" in lines[0] and lines[0].endswith("[tenants/placeholder]")
    assert "without -config.expand-env" in lines[1] and lines[1].endswith("[overrides/wrong-type]")


def test_a_typo_beside_a_reference_is_the_only_error():
    causes = answer(overrides(RATE.replace("burst_size_bytes", "burst_size_byte")))["status"]["details"]["causes"]
    assert [cause["field"].rsplit(".", 1)[1] for cause in causes] == ["burst_size_byte"]


def test_a_rule_that_warns_does_not_help_another_to_refuse(policy):
    both = rules("auto", "}, {name: w, mode: warn, selector: {}, key: overrides.yaml, format: overrides, " + LIMITED)
    response = answer(overrides(RATE), "--policy", policy(both))
    assert response["allowed"] and "tenants/placeholder" in response["auditAnnotations"]["would-deny"]


TENANTS = [overrides(GOOD_TENANT.replace("15000000", rate) + f"    metrics_generator: {{trace_id_label_name: '{label}'}}\n")
           for rate, label in itertools.product(["15000000", "30000000", "${RATE}"], ["a", "${X}", "${"])]
CONFIGS = [config(f"server:\n  {field}: {value}\n  http_path_prefix: '{prefix}'\n")
           for field, value, prefix in itertools.product(["http_listen_port", "grpc_listen_port"], ["80", "${P}"], ["/a", "${"])]


@pytest.mark.parametrize("more", ["", LIMITED, "changes: {immutable: [ingestion.rate_limit_bytes]}"])
def test_it_refuses_what_true_and_false_both_refuse_and_warns_if_one_does(policy, more):
    files = {value: policy(rules(value, more), f"{value}.yaml") for value in ("true", "false", "auto")}
    seen = set()
    for new, old in [*itertools.product(TENANTS, [None, TENANTS[0], TENANTS[-2]]), *itertools.product(CONFIGS, [None])]:
        expanded, literal, auto = (answer(new, "--policy", file, old=old) for file in files.values())
        seen.add((expanded["allowed"], literal["allowed"]))
        assert auto["allowed"] == (expanded["allowed"] or literal["allowed"]), (new, old)
        keeps_variable = old and all("${RATE}" in str(version["data"]) for version in (old, new))
        assert expanded["allowed"] == literal["allowed"] or keeps_variable or auto["warnings"], (new, old)
    assert len(seen) == 4


def test_a_budget_that_ends_in_the_second_reading_changes_no_verdict(policy):
    others = "".join(f"  t{n}: {{ingestion: {{rate_limit_bytes: 1, burst_size_bytes: 1}}}}\n" for n in range(200))
    old, new = overrides(GOOD_TENANT + others + "# $$\n"), overrides(GOOD_TENANT.replace("15", "16") + "# $$\n")
    refusals = 0
    for steps in range(10_000, 200_000, 10_000):
        literal, auto = (answer(new, "--policy", policy(rules(value, "changes: {immutable: [ingestion]}", steps)), old=old)
                         for value in ("false", "auto"))
        assert auto["allowed"] == literal["allowed"], steps
        refusals += not auto["allowed"]
    assert 0 < refusals < 19


@pytest.mark.parametrize("flags, code, severities",
                         [([], 0, ["warning"]), (["--expand-env"], 0, []), (["--expand-env=false"], 1, ["error"])])
def test_check_reads_both_ways_unless_it_knows_the_flag(flags, code, severities):
    exit_code, report = check_json("--overrides", "-", *flags, stdin=RATE)
    assert (exit_code, [finding["severity"] for finding in report["results"][0]["findings"]]) == (code, severities)


@pytest.mark.parametrize("arguments, code", [("[]", 1), ("[-config.expand-env=true]", 0)])
def test_values_show_whether_tempo_has_the_flag(arguments, code):
    values = f"global: {{extraArgs: {arguments}}}\n" + RATE.replace("overrides:", "per_tenant_overrides:")
    assert check_json("--values", "-", stdin=values)[0] == code


@pytest.mark.parametrize("field", ["trace_id_label_name: ${LABEL:-tid}", "processors: ['${PROCESSOR}']"])
def test_a_variable_in_the_defaults_is_neither_judged_nor_fixed_as_text(field):
    text = "storage: {trace: {backend: gcs, gcs: {bucket_name: b}}}\n"
    text += f"overrides:\n  defaults:\n    metrics_generator:\n      {field}\n"
    arguments = ["check", "--config", "-", "--expand-env", "--tempo-version", "2.10"]
    assert b"[overrides/" not in run(*arguments, stdin=text).stdout
    assert run(*arguments, "--fix", stdin=text).stdout == text.encode()
