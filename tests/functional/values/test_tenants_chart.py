"""`check` on the values of the chart tempo-tenants."""

import json
import shutil

import pytest
import yaml
from support.program import ROOT, check_json, run

CHART = ROOT / "charts/tempo-tenants"
CLOSED = "networkPolicy: {enabled: true}\n"
GOOD = """tenants:
- name: Prod
access_policies:
- name: read-prod
  realms: [{tenant: Prod}]
  scopes: [traces:read]
tokens:
- {name: grafana, access_policy: read-prod, expiration: "2099-01-01T00:00:00Z"}
"""
DANGLING = GOOD.replace("access_policy: read-prod", "access_policy: read-prud")
LABELS = GOOD.replace("Prod", "prod").replace("{tenant: prod}", "{tenant: prod, label_policies: [{selector: '{a=\"b\"}'}]}")


def findings(*arguments):
    report = check_json(*arguments)[1]
    return [(found["code"], found["fileLine"]) for result in report["results"] for found in result["findings"]]


def write(directory, name, text):
    path = directory / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return path


def indented(text, columns):
    return "".join(" " * columns + line for line in text.splitlines(keepends=True))


def helm_release(chart, values):
    return (f"apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{name: access}}\n"
            f"spec:\n  chart: {{spec: {{chart: {chart}, version: 0.1.0}}}}\n  values:\n" + indented(values, 4))


def application(values):
    return ("apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: access}\nspec:\n  source:\n"
            "    repoURL: https://charts.example.com\n    chart: tempo-tenants\n    helm:\n      values: |\n" + indented(values, 8))


WAYS = {
    "values": lambda text: text,
    "flux": lambda text: helm_release("tempo-tenants", text),
    "flux from git": lambda text: helm_release("./charts/tempo-tenants", text),
    "argo": application,
    "subchart": lambda text: "tempo-tenants:\n" + indented(text, 2),
}


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("flags", [None, [], ["--values"], ["--chart", "tempo-tenants", "--values"],
                                   ["--chart", "tempo-tenants@0.1.0", "--values"]])
def test_a_finding_is_at_the_users_line(tmp_path, way, flags):
    for values, codes in [(GOOD, []), (DANGLING, ["declared/unknown-policy"])]:
        text = WAYS[way](CLOSED + values)
        path = write(tmp_path, "access.yaml", text)
        arguments = [tmp_path] if flags is None else [*flags, path]
        assert findings(*arguments) == [(code, text.count("\n")) for code in codes]
        assert len(check_json(*arguments)[1]["results"]) == 1


def test_the_backend_is_the_gateway_unless_a_layer_names_another(tmp_path):
    labels, backend = write(tmp_path, "a.yaml", LABELS), write(tmp_path, "b.yaml", "backend: admin-api\n")
    assert findings("--values", labels) == [("declared/unenforceable", 5)]
    assert findings("--values", labels, "--values", backend) == []
    assert findings("--values", write(tmp_path, "c.yaml", GOOD), "--values", backend) == [("declared/bad-name", 2)]


def test_lists_in_several_files_are_one_declaration(tmp_path):
    cut = GOOD.index("access_policies")
    grants, tenants = write(tmp_path, "a.yaml", GOOD[cut:]), write(tmp_path, "b.yaml", GOOD[:cut])
    assert findings("--values", grants, "--values", tenants) == []
    code, report = check_json(tmp_path)
    assert (code, len(report["notJudged"])) == (0, 1)


def test_a_misspelt_list_and_an_empty_declaration_are_errors(tmp_path):
    path = write(tmp_path, "a.yaml", GOOD.replace("tokens:", "tokns:"))
    assert findings("--values", path) == [("declared/unknown-field", 7)]
    assert check_json("--chart", "tempo-tenants", "--values", write(tmp_path, "b.yaml", "timeoutSeconds: 9\n"))[0] == 1


def test_every_value_of_the_chart_is_known_as_its_own(tmp_path):
    values = yaml.safe_load((CHART / "values.yaml").read_text()) | {"tenants": [{"name": "prod.eu"}]}
    assert findings(write(tmp_path, "a.json", json.dumps(values))) == [("declared/bad-name", 1)]


def test_a_copy_of_the_chart_is_clean_and_its_release_is_judged(tmp_path):
    shutil.copytree(CHART, tmp_path / "charts/tempo-tenants", ignore=shutil.ignore_patterns("ci", "tests"))
    assert findings(tmp_path) == []
    write(tmp_path, "release.yaml", helm_release("./charts/tempo-tenants", CLOSED + DANGLING))
    assert findings(tmp_path) == [("declared/unknown-policy", 15)]


def test_a_search_leaves_other_peoples_tenants_alone(tmp_path):
    write(tmp_path, "logs.yaml", DANGLING.replace("traces:", "logs:"))
    write(tmp_path, "tempo/teams.yaml", "tenants:\n- {name: a, owner: b}\n")
    write(tmp_path, "plain/tenants.yaml", LABELS)
    write(tmp_path, "plain/kustomization.yaml", "configMapGenerator:\n- {name: tempo-tenants, files: [tenants.yaml]}\n")
    write(tmp_path, "good.yaml", GOOD)
    assert findings(tmp_path) == []


def test_a_token_is_reported_before_it_expires(tmp_path):
    path = write(tmp_path, "a.yaml", GOOD)
    assert findings("--now", "2098-12-18", path) == [("declared/expires-soon", 8)]
    assert run("check", "--now", "2098-12-17", "--fail-on", "warning", path).returncode == 0


@pytest.mark.parametrize("way", WAYS)
def test_a_search_finds_the_short_form_and_reports_the_users_line(tmp_path, way):
    text = WAYS[way](CLOSED + "tenantsByName:\n  shop:\n    expiration: '2099-01-01T00:00:00Z'\n    read: {status: gone}\n")
    write(tmp_path, "access.yaml", text)
    assert findings(tmp_path) == [("declared/bad-status", text.count("\n"))]


@pytest.mark.parametrize(("rotation", "codes"), [
    ("{generation: 2, oldValueUntil: '2020-01-01T00:00:00Z'}", []),
    ("{generation: 2}", ["declared/missing-field"]),
    ("{oldValueUntil: '2020-01-01T00:00:00Z'}", ["declared/missing-field"]),
    ("{generation: 2, oldValueUntil: soon}", ["declared/bad-timestamp"]),
    *((f"{{generation: {bad}, oldValueUntil: '2020-01-01T00:00:00Z'}}", ["declared/wrong-type"])
      for bad in ("1", "'2'", "2.5", "[2]", "4294967298")),
    ("2", ["declared/wrong-type"]),
])
def test_a_rotation_needs_a_generation_and_a_time(tmp_path, rotation, codes):
    path = write(tmp_path, "a.yaml", GOOD.replace("{name: grafana,", f"{{name: grafana, rotation: {rotation},"))
    assert findings(path) == [(code, 8) for code in codes]


@pytest.mark.parametrize(("flags", "text", "error"), [
    (["--apply"], GOOD, "cannot be used with --apply"),
    ([], "# nothing\n", "is empty"),
    ([], "tenants: [", "a.yaml:"),
    ([], "{apiVersion: v1, kind: ConfigMap, metadata: {name: tenants, namespace: default}}", "ConfigMap tracing/tenants, but has 0"),
    ([], "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: tenants}}\n" * 2, "but has 2"),
])
def test_a_declaration_that_cannot_be_planned_is_refused_before_any_request(tmp_path, flags, text, error):
    # Without --admin-url, a run that got further would end with another error.
    done = run("provision", "--backend=admin-api", "--namespace=tracing", "--config-map=tenants",
               "--declaration", write(tmp_path, "a.yaml", text), *flags)
    assert (done.returncode, error in done.stderr.decode()) == (2, True), done.stderr


def test_a_misplaced_rotation_is_shown_with_its_time_and_the_keys_of_the_short_form(tmp_path):
    line = 'tenantsByName: {shop: {rotation: {generation: 2, oldValueUntil: "2099-01-01T00:00:00Z"}}}\n'
    report = run("check", write(tmp_path, "values.yaml", line)).stdout.decode()
    assert line in report
    assert "in tenantsByName also expiration, limits, and write and read" in report


def test_an_excerpt_shows_no_other_string_and_no_time_that_is_a_password(tmp_path):
    for entry in ('{typo: "2099-01-01T00:00:00Z-more"}', '{typo: 1, password: "2099-01-01T00:00:00Z"}'):
        report = run("check", write(tmp_path, "values.yaml", f"tenantsByName: {{shop: {entry}}}\n")).stdout.decode()
        assert "'typo'" in report and "2099" not in report


def changed(folder, before, after):
    """Returns the messages of the errors that `check --base` finds. Each side maps names to texts."""
    for side, files in (("before", before), ("after", after)):
        for name, text in files.items():
            write(folder / side, name, text)
    report = json.loads(run("check", ".", "--base", "../before", "--format=json", cwd=folder / "after").stdout)
    return [found["message"] for result in report["results"] for found in result["findings"] if found["severity"] == "error"]


TEAMS = CLOSED + "tenantsByName:\n  maps: {}\n"
TYPO = TEAMS + "  mpas: {status: inactive}\n"


@pytest.mark.parametrize("way", WAYS)
def test_a_misspelt_revocation_is_an_error_only_at_the_gateway(tmp_path, way):
    def errors(backend):
        return changed(tmp_path / backend, *({"a.yaml": WAYS[way](f"backend: {backend}\n{text}")} for text in (TEAMS, TYPO)))

    assert errors("gateway") == ["the tenant 'mpas' was not declared before, so setting it to inactive revokes nothing"]
    assert errors("admin-api") == []


def test_a_revocation_is_no_error_if_other_values_may_declare_the_entry(tmp_path):
    other = {"b.yaml": "tenantsByName: {mpas: {}}\n"}
    assert changed(tmp_path / "layers", {"a.yaml": TEAMS} | other, {"a.yaml": TYPO} | other) == []
    unread = "  valuesFrom: [{kind: ConfigMap, name: more}]\n"
    assert changed(tmp_path / "unread", *({"a.yaml": WAYS["flux"](text) + unread} for text in (TEAMS, TYPO))) == []


@pytest.mark.parametrize(("version", "more", "is_error"), [
    ("0.7.0", "", True), ("'>=0.6.0'", "", True), ("0.10.0", "", True), ("0.7.0", "    networkPolicy: {enabled: null}\n", True),
    ("0.7.0", "    networkPolicy: {enabled: false}\n", False), ("0.7.0", "    backend: admin-api\n", False),
    ("0.7.0", "  valuesFrom: [{kind: ConfigMap, name: more}]\n", False), ("0.6.0", "", False), ("~0.5", "", False)])
def test_the_network_policy_must_be_chosen_if_all_values_are_known(tmp_path, version, more, is_error):
    values = "tenantsByName: {maps: {expiration: '2099-01-01T00:00:00Z'}}\n"
    write(tmp_path, "release.yaml", helm_release("tempo-tenants", values).replace("0.1.0", version) + more)
    assert [code for code, _ in findings(tmp_path)] == ["values/not-rendered"] * is_error
    assert findings("--values", write(tmp_path, "layer.yaml", values)) == findings(tmp_path / "layer.yaml") == []
