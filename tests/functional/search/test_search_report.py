"""The text of a search, for somebody who has no webhook: installations, what was not judged, fixes, and upgrades."""

import re

import pytest
from repositories import (
    BAD,
    CONFIG,
    GOOD,
    OLD,
    Report,
    an_object,
    compose,
    config_map,
    container,
    deployment,
    flux,
    overlay,
    run,
    service,
    text,
)

TYPO = CONFIG + "server:\n  http_listen_prt: 3200\n"
FLAT = CONFIG + "overrides:\n  max_bytes_per_trace: 1000\n"
KAFKA = {"ingest": {"kafka": {"address": "kafka:9092"}}, "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "a"}}}}
STACK = an_object("tempo.grafana.com/v1alpha1", "TempoMonolithic", spec={"extraConfig": {"tempo": {"server": {"nonsense": 1}}}})


def composed(config, image="grafana/tempo:2.9.0", **keys):
    return {"compose.yaml": compose(tempo=service(image, **keys)), "main.yaml": config}


def deployed(config, image="grafana/tempo:2.9.0"):
    return {"all.yaml": text(deployment(container(image)), config_map({"main.yaml": config}))}


def below(directory, files):
    return {f"{directory}/{name}": content for name, content in files.items()}


def sections(report):
    return [part for part in report.split("\n\n") if part.startswith("Tempo ")]


BROKEN = {"Compose": composed(TYPO), "manifests": deployed(TYPO), "Flux": {"r.yaml": flux(values=BAD)},
          "a file": {"tempo.yaml": TYPO}, "tempo-operator": {"stack.yaml": STACK}}


@pytest.mark.parametrize("files", BROKEN.values(), ids=BROKEN)
def test_each_installation_leads_its_own_findings_and_the_counts_end_the_report(tmp_path, files):
    done = run(tmp_path, below("a", composed(CONFIG)) | below("b", files) | below("c", deployed(CONFIG)), ".")
    first, second, third = sections(done.stdout)
    assert (done.returncode, first) == (1, "Tempo 2.9.0 at a/compose.yaml:2 (Compose): no findings")
    assert re.match(r"Tempo .* at b/.*: does not start\n  b/\S+: error: ", second)
    assert third.endswith("(manifests): no findings")
    assert re.fullmatch(r"3 Tempo installations: 1 error, \d warnings?", done.stdout.splitlines()[-1])
    assert not re.search(r"allowed|denied|patched|\brule\b|enforce", done.stdout)


def test_an_overlay_that_shares_an_error_does_not_look_clean(tmp_path):
    base = deployed(TYPO)
    report = run(tmp_path, overlay("dev", base, namespace="dev") | overlay("prod", base, namespace="prod"), ".").stdout
    assert [part.splitlines()[0].endswith("does not start") for part in sections(report)] == [True, True]
    assert report.count("[config/unknown-field]") == 1


def test_the_heading_says_when_a_flag_decides_the_version(tmp_path):
    report = run(tmp_path, composed(OLD), ".", "--tempo-version", "3.0").stdout
    assert report.startswith("Tempo 2.9.0 at compose.yaml:2 (Compose), judged as 3.0: does not start\n")


def test_the_heading_has_the_patch_that_the_policy_names(tmp_path, policy):
    named = ["--policy", policy("extends: default\ntempo: {version: 2.9.1}\n")]
    assert ", judged as 2.9.1: " in run(tmp_path, composed(CONFIG, "grafana/tempo:2.10.7"), ".", *named).stdout
    assert "Tempo 2.9.1 (" in run(tmp_path, {}, "main.yaml", *named).stdout


@pytest.mark.parametrize("component", ["tempo", "querier"])
def test_a_tag_that_is_no_version_is_an_assumption_until_one_is_named(tmp_path, policy, component):
    def is_assumed(tag, *flags, comment=""):
        release = comment + text(flux(values={component: {"image": {"tag": tag}}}))
        return "the chart's Tempo 2.9.0 is assumed" in run(tmp_path, {"r.yaml": release}, ".", *flags).stderr

    assert is_assumed("prod-17")
    assert not is_assumed("2.9.1-patched")
    assert not is_assumed("prod-17", "--tempo-version", "2.9")
    assert not is_assumed("prod-17", "--policy", policy("extends: default\ntempo: {version: 2.9.1}\n"))
    assert not is_assumed("prod-17", comment="# tempo-admission/tempo-version: 2.9.1\n")


def test_a_named_file_that_is_no_object_gets_no_words_of_admission(tmp_path):
    report = run(tmp_path, {"tempo.yaml": TYPO}, "tempo.yaml").stdout
    assert report.endswith("\n1 file: 1 error, 0 warnings\n")
    assert not re.search(r"allowed|denied|patched|\brule\b|enforce", report)


def test_a_partial_installation_says_what_is_missing_and_what_to_do(tmp_path):
    report = run(tmp_path, {"compose.yaml": compose(tempo=service())}, ".").stdout
    [section] = sections(report)
    assert "partial" in section and "'/conf/main.yaml', which is not among the checked files" in section and "--config" in section
    assert report.endswith(", 1 not judged\n")


@pytest.mark.parametrize(("labels", "port"), [({"app": "tempo"}, "http"), ({"app.kubernetes.io/name": "tempo"}, "grpc")])
def test_a_service_without_a_rule_fails_nothing(tmp_path, labels, port):
    front = an_object("v1", "Service", spec={"ports": [{"name": port, "port": 9095}]})
    front["metadata"] = {"name": "tempo", "labels": labels}
    assert Report(tmp_path, deployed(CONFIG) | {"service.yaml": front}).code == 0
    assert "Service" not in run(tmp_path, {}, ".", "--upgrade", "3.0").stdout


LABELLED = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  {{- include \"a\" . }}\n  labels: {app.kubernetes.io/name: tempo}\ndata:\n"
SETTINGS = "  tempo.yaml: |\n    {{- toYaml .Values.config }}\n"
TEMPLATES = {
    "labels": (0, '{{- define "labels" -}}\napp.kubernetes.io/name: tempo\n{{- end }}\n'),
    "a data source": (0, LABELLED + "  a.yaml: |\n    datasources: []\n"),
    "a dashboard": (0, LABELLED + '  a.json: \'{"panels": []}\'\n'),
    "a helper with settings": (1, '{{- define "tempo.config" -}}\ndistributor:\n  receivers: {{ .Values.a }}\n{{- end }}\n'),
    "settings": (1, LABELLED + SETTINGS),
    "settings beside a dashboard": (1, LABELLED + SETTINGS + '  a.json: \'{"panels": []}\'\n'),
}


@pytest.mark.parametrize(("listed", "template"), TEMPLATES.values(), ids=TEMPLATES)
def test_a_template_is_listed_if_it_may_hold_settings(tmp_path, listed, template):
    assert len(Report(tmp_path, {"templates/a.tpl": template}).gaps) == listed


@pytest.mark.parametrize("make", [composed, deployed])
@pytest.mark.parametrize("config", [OLD, FLAT, OLD.replace("receivers: {", "receivers: {opencensus: {}, ")],
                         ids=["refused", "does not start", "the last patches do not start"])
@pytest.mark.parametrize("image", ["grafana/tempo:latest", "grafana/tempo", "registry:5000/grafana/tempo"])
def test_an_image_that_is_not_pinned_gets_a_tag_that_works(tmp_path, make, config, image):
    done = run(tmp_path, make(config, image), ".")
    assert (done.returncode, done.stdout[:16]) == (0, "Tempo latest at ")
    assert "the next pull brings Tempo 3.0, which does not run" in done.stdout
    [tag] = re.findall(r"pin the tag, for example to ([\d.]+);", done.stdout)
    pinned = Report(tmp_path, make(config, f"grafana/tempo:{tag}"))
    assert (pinned.code, [result["tempoRuns"] for result in pinned.results]) == (0, [True])


@pytest.mark.parametrize(("config", "image"), [(CONFIG, "grafana/tempo:latest"), (TYPO, "grafana/tempo:latest"),
                                               (OLD, "grafana/tempo@sha256:ab")])
def test_no_tag_is_advised_where_it_would_not_help(tmp_path, config, image):
    report = run(tmp_path, composed(config, image), ".").stdout
    assert "1 Tempo installation: " in report and "pin the tag" not in report


def test_latest_in_the_values_of_a_chart_for_an_older_tempo_is_reported(tmp_path):
    files = {"r.yaml": flux("1.24.4", chart="tempo", values={"tempo": {"tag": "latest"}})}
    assert "pin the tag, for example to 2.9.0;" in run(tmp_path, files, ".").stdout


@pytest.mark.parametrize(("image", "config", "edits"), [("2.9.0", TYPO, 2), ("3.0.3", FLAT + "server:\n  http_listen_prt: 3200\n", 3)])
def test_check_shows_what_fix_edits_behind_a_refusal(tmp_path, image, config, edits):
    config = config.replace('  receivers: {otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}}', "  receivers:\n    zipkin:")
    files = composed(config, f"grafana/tempo:{image}", ports=["9411:9411"])
    assert run(tmp_path, files, ".").stdout.count("fixable with --fix") == edits
    preview = run(tmp_path, files, ".", "--fix", "--diff")
    assert f"{edits} findings can be fixed" in preview.stderr
    assert '     zipkin:\n+      endpoint: "0.0.0.0:9411"\n' in preview.stdout


THERE = {"Flux": {"r.yaml": flux("3.3.0", values=KAFKA | GOOD)}, "Compose": composed(CONFIG, "grafana/tempo:3.0.0"),
         "manifests": deployed(CONFIG, "grafana/tempo:3.0.3"), "newer": composed(CONFIG + "of_its_own: 1\n", "grafana/tempo:3.1.0")}


@pytest.mark.parametrize("goal", ["2.10", "3.0"])
@pytest.mark.parametrize("files", THERE.values(), ids=THERE)
def test_an_installation_that_is_there_already_has_no_plan(tmp_path, files, goal):
    done = run(tmp_path, files, ".", "--upgrade", goal, "--fail-on", "warning")
    assert (done.returncode, len(re.findall(r"runs Tempo 3\.\d already", done.stdout))) == (0, 1)
    assert "by default" not in done.stdout and "From Tempo" not in done.stdout


def test_the_plan_is_for_the_installations_that_need_it(tmp_path):
    plan = run(tmp_path, below("new", THERE["Compose"]) | below("old", composed(OLD)), ".", "--upgrade", "3.0").stdout
    assert plan.startswith("From Tempo 2.9 to 3.0\n\nnew/compose.yaml:2 runs Tempo 3.0 already;")
    assert "- old/main.yaml:" in plan and "- new/" not in plan


def test_a_tag_that_was_raised_too_early_hides_no_break(tmp_path):
    done = run(tmp_path, composed(OLD, "grafana/tempo:3.0.3"), ".", "--upgrade", "3.0")
    assert (done.returncode, "'compactor'" in done.stdout) == (1, True)
    assert "by default" in run(tmp_path, {}, ".", "--upgrade", "3.0", "--tempo-version", "2.10").stdout


def test_a_refusal_that_fix_leaves_hides_no_other_break(tmp_path):
    window = "query_frontend: {metrics: {query_backend_after: 2h}}\n"
    alone = run(tmp_path, composed(CONFIG + window), ".", "--upgrade", "3.0").stdout
    [line] = re.findall(r"(?m)^- .*metrics queries fail.*", alone)
    assert line in run(tmp_path, composed(CONFIG + window + "nonsense: 1\n"), ".", "--upgrade", "3.0").stdout
