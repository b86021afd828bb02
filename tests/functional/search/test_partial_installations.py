"""An installation is complete, or says what it lacks; what it lacks decides which findings and edits still hold."""

import pytest
from repositories import (
    BAD,
    BUCKET,
    CONFIG,
    GOOD,
    NO_BUCKET,
    OLD,
    RATE,
    TYPO,
    Report,
    ansible,
    argo,
    compose,
    config_map,
    container,
    deployer,
    deployment,
    fleet,
    flux,
    flux_patch,
    helm_charts,
    helmfile,
    k3s,
    overlay,
    rate,
    run,
    service,
    skaffold,
    terraform,
    text,
    umbrella,
)

INSTALL = "helm install traces grafana/tempo-distributed --version 1.61.3 -f v.yaml"
VALUES = '  values = [file("v.yaml")]\n'


def with_file(name, content):
    return lambda values: {name: content, "v.yaml": values}


# Each release gets the given values, and more from a source that is not read. The gap is in the first file.
MORE_VALUES = {
    "Flux: a Secret": lambda values: {"r.yaml": flux(values=values, valuesFrom=[{"kind": "Secret", "name": "more"}])},
    "Flux: an optional Secret": lambda values: {
        "r.yaml": flux(values=values, valuesFrom=[{"kind": "Secret", "name": "more", "optional": True}])},
    "Flux: another namespace": lambda values: {
        "r.yaml": flux(namespace="a", values=values, valuesFrom=[{"kind": "ConfigMap", "name": "more"}]),
        "c.yaml": config_map({"more": "{}"}, "more", "b")},
    "Flux: an unknown key": lambda values: {"r.yaml": flux(values=values, valuesOfTomorrow=["a"])},
    "Flux: a patch that nothing applies": lambda values: {"p.yaml": flux_patch(values=values), "base/r.yaml": flux()},
    "Argo CD: fileParameters": lambda values: {"a.yaml": argo(valuesObject=values, fileParameters=[{"name": "config", "path": "c"}])},
    "Argo CD: a glob": lambda values: {"a.yaml": argo(valuesObject=values, valueFiles=["$git/env/*.yaml"])},
    "k3s: valuesSecrets": lambda values: {"r.yaml": k3s(valuesContent=text(values), valuesSecrets=[{"name": "more", "keys": ["a"]}])},
    "helmfile: secrets": with_file("helmfile.yaml", helmfile(values=["v.yaml"], secrets=["more.yaml"])),
    "helmfile: inherit": with_file("helmfile.yaml", helmfile(values=["v.yaml"], inherit=[{"template": "common"}])),
    "helmfile: a list in set": with_file("helmfile.yaml", helmfile(values=["v.yaml"], set=[{"name": "a.b", "values": [1]}])),
    "helmfile: helmDefaults": with_file("helmfile.yaml", helmfile(values=["v.yaml"]) | {"helmDefaults": {"args": ["--set", "a=b"]}}),
    "Skaffold: setValueTemplates": with_file("skaffold.yaml", skaffold(valuesFiles=["v.yaml"], setValueTemplates={"a": "{{.A}}"})),
    "Skaffold: flags": lambda values: {"skaffold.yaml": skaffold() | {"deploy": {"helm": {
        "flags": {"upgrade": ["--set", "a=b"]}, "releases": skaffold(overrides=values)["deploy"]["helm"]["releases"]}}}},
    "Fleet: targetCustomizations": lambda values: {
        "fleet.yaml": fleet(values=values) | {"targetCustomizations": [{"name": "prod", "helm": {"values": BUCKET}}]}},
    "Fleet: valuesFrom": lambda values: {"fleet.yaml": fleet(values=values, valuesFrom=[{"secretKeyRef": {"name": "more"}}])},
    "Ansible: set_values": lambda values: {"tasks.yaml": ansible(values=values, set_values=[{"value": "a=b"}])},
    "umbrella: tags": lambda values: {"Chart.yaml": umbrella(tags=["tracing"]), "values.yaml": {"spans": values}},
    "script: --reuse-values": with_file("up.sh", INSTALL + " --reuse-values\n"),
    "script: --set-json": with_file("up.sh", INSTALL + " --set-json 'a={}'\n"),
    "script: its own arguments": with_file("up.sh", INSTALL + ' "$@"\n'),
    "script: flags in a branch": with_file("up.sh", f'A=""\nif test -n "$1"; then A="--set a=b"; fi\n{INSTALL} $A\n'),
    "script: an unknown directory": with_file("up.sh", INSTALL + " -f $STAGE/v.yaml\n"),
    "script: standard input": with_file("up.sh", "sops -d more.yaml | " + INSTALL + " -f -\n"),
    "script: an item of a list": with_file("up.sh", INSTALL + " --set 'tempo.structuredConfig.a[0].b=1'\n"),
    "Terraform: dynamic": with_file("main.tf", terraform(VALUES + '  dynamic "set" {\n    for_each = var.more\n  }')),
    "Terraform: set_list": with_file("main.tf", terraform(VALUES + '  set_list {\n    name = "a"\n    value = ["b"]\n  }')),
    "Terraform: an expression": with_file("main.tf", terraform('  values = [file("v.yaml"), var.big ? local.a : local.b]')),
}


@pytest.mark.parametrize("files_with", MORE_VALUES.values(), ids=MORE_VALUES)
def test_unread_values_may_add_what_is_absent_but_do_not_excuse_a_wrong_key(tmp_path, files_with):
    absent = Report(tmp_path, files_with(NO_BUCKET))
    assert (absent.code, absent.errors, absent.complete.count(False)) == (1, [], 1)
    assert {gap["file"] for gap in absent.gaps} == {next(iter(files_with(GOOD)))}
    assert run(tmp_path, {}, "--fail-on=error", ".").returncode == 0
    assert [error.split()[1] for error in Report(tmp_path, files_with(TYPO)).errors] == ["overrides/unknown-field"]


def test_what_is_absent_is_an_error_only_in_a_complete_installation(tmp_path):
    complete = Report(tmp_path, {"r.yaml": flux(values=NO_BUCKET)})
    partial = Report(tmp_path, MORE_VALUES["Flux: a Secret"](NO_BUCKET))
    assert complete.errors and set(complete.errors) <= set(partial.warnings)
    assert [result["tempoRuns"] for result in complete.results + partial.results] == [False, None]


def test_fix_corrects_a_wrong_key_whatever_other_values_say(tmp_path):
    assert run(tmp_path, MORE_VALUES["helmfile: secrets"](TYPO), "--fix", ".").returncode == 0
    assert (tmp_path / "v.yaml").read_text() == text(GOOD)


RELEASE = {"r.yaml": flux(values=TYPO)}
REPLACEMENT = {"source": {"kind": "ConfigMap"}, "targets": [{"select": {"kind": "HelmRelease"}, "fieldPaths": ["spec.values"]}]}
UNREAD_PATCHES = {
    "transformers": overlay("prod", RELEASE, transformers=["t.yaml"]),
    "replacements": overlay("prod", RELEASE, replacements=[REPLACEMENT]),
    "a missing patch": overlay("prod", RELEASE, patches=[{"path": "gone.yaml"}]),
    "a remote component": overlay("prod", RELEASE, components=["https://example.com/part"]),
    "a patch that does not apply": overlay("prod", RELEASE, patches=[
        {"target": {"kind": "HelmRelease"}, "patch": text([{"op": "remove", "path": "/spec/none"}])}]),
    "an invalid kustomization": overlay("prod", RELEASE) | {"prod/kustomization.yaml": "resources:\n- ../base\npatches: [\n"},
    "a no-break space": overlay("prod", RELEASE) | {"prod/kustomization.yaml": "resources:\n- ../base\npatches:\u00a0[{path: p.yaml}]\n"},
    "valuesMerge": {"kustomization.yaml": helm_charts(valuesFile="v.yaml", valuesInline=GOOD, valuesMerge="replace"), "v.yaml": TYPO},
    "a replaced ConfigMap": overlay("prod", {"kustomization.yaml": helm_charts(valuesInline=TYPO)}, configMapGenerator=[
        {"name": "tempo-runtime", "behavior": "replace", "literals": ["overrides.yaml={}"]}]),
    "postRenderers": {"r.yaml": flux(
        values=TYPO, postRenderers=[{"kustomize": {"patches": [{"target": {"kind": "ConfigMap"}, "patch": "[]"}]}}])},
    "--post-renderer": {"up.sh": INSTALL + " --post-renderer ./change\n", "v.yaml": TYPO},
}


@pytest.mark.parametrize("files", UNREAD_PATCHES.values(), ids=UNREAD_PATCHES)
def test_what_an_unread_patch_may_remove_is_a_warning_without_an_edit(tmp_path, files):
    report = Report(tmp_path, files)
    assert (report.code, report.errors, report.complete) == (1, [], [False])
    assert [found["edits"] for found in report.findings if found["code"] == "overrides/unknown-field"] == [[]]
    assert run(tmp_path, {}, "--fix", "--diff", ".").stdout.count("\n+") == 0


FROM_CLUSTER = deployer(postBuild={"substituteFrom": [{"kind": "Secret", "name": "cluster"}]})
VARIABLES = {
    "Flux": {"app/r.yaml": flux(values=rate("${RATE}")), "k.yaml": FROM_CLUSTER},
    "Flux, with a default": {"app/r.yaml": flux(values=rate("${RATE:=15MB}")), "k.yaml": FROM_CLUSTER},
    "Flux, in a tenant named like a key of the chart": {
        "app/r.yaml": flux(values={"per_tenant_overrides": {"service": rate("${RATE}")["per_tenant_overrides"]["a"]}}),
            "k.yaml": FROM_CLUSTER},
    "Flux, in a tempo.yaml": {
        "app/d.yaml": deployment(), "app/c.yaml": config_map({"main.yaml": OLD.replace("48h", "${AGE}")}), "k.yaml": FROM_CLUSTER},
    "Flux, as the version": {"app/r.yaml": flux("${CHART}", values={"ingester": {"replicas": 3}}), "k.yaml": FROM_CLUSTER},
    "Fleet": {"fleet.yaml": fleet(values=rate("${ .ClusterValues.rate }"))},
    "Argo CD": {"a.yaml": argo(valuesObject=GOOD, parameters=[{"name": RATE, "value": "$ARGOCD_ENV_RATE"}])},
    "helmfile": {"helmfile.yaml": helmfile(values=["v.yaml"]), "v.yaml": rate("ref+vault://limits#/rate")},
    "Ansible": {"tasks.yaml": ansible(values=rate("{{ rate }}"))},
    "Terraform": {"main.tf": terraform('  values = [templatefile("v.yaml", { rate = var.rate })]'), "v.yaml": rate("${rate}")},
    "Terraform, with tfvars": {
        "main.tf": terraform("", "var.chart") + 'variable "chart" {\n  default = "1.32.0"\n}\n', "prod.tfvars": 'chart = "3.3.0"\n'},
    "script": {"up.sh": f'{INSTALL} --set {RATE}="$RATE"\n', "v.yaml": GOOD},
    "script, set twice": {"up.sh": f"R=15MB\n[ -n \"$1\" ] && R=1000\n{INSTALL} --set {RATE}=$R\n", "v.yaml": GOOD},
    "make, for one target": {"Makefile": f"R = 15MB\nprod: R = 1000\nup:\n\t{INSTALL} --set {RATE}=$(R)\n", "v.yaml": GOOD},
    "an invalid constraint": {"r.yaml": flux("newest", values={"ingester": {"replicas": 3}})},
    "Compose": {"compose.yaml": compose(tempo=service("grafana/tempo:${TAG}")), "main.yaml": OLD},
}


@pytest.mark.parametrize("files", VARIABLES.values(), ids=VARIABLES)
def test_a_value_that_is_not_known_is_a_gap_and_not_an_error(tmp_path, files):
    report = Report(tmp_path, files)
    assert (report.code, report.errors, report.complete) == (1, [], [False])
    assert run(tmp_path, {}, "--fix", "--diff", ".").stdout.count("\n+") == 0


def test_a_variable_does_not_excuse_another_value(tmp_path):
    values = BAD | {"compactor": {"config": {"compaction": {"block_retention": "${AGE}"}}}}
    assert Report(tmp_path, {"app/r.yaml": flux(values=values), "k.yaml": FROM_CLUSTER}).errors == ["app/r.yaml overrides/wrong-type"]


@pytest.mark.parametrize("post_build", [{}, {"postBuild": {"substitute": {"RATE": "1000"}}}], ids=["no postBuild", "disabled"])
def test_a_variable_that_flux_leaves_alone_reaches_tempo(tmp_path, post_build):
    release = flux(values=rate("${RATE}"))
    if post_build:
        release["metadata"]["annotations"] = {"kustomize.toolkit.fluxcd.io/substitute": "disabled"}
    report = Report(tmp_path, {"app/r.yaml": release, "k.yaml": deployer(**post_build)})
    assert (len(report.errors), report.complete) == (1, [True])


BROKEN = text(flux(values=GOOD)) + " a: b\n"
UNREADABLE = {
    "LF": BROKEN,
    "CRLF": BROKEN.replace("\n", "\r\n"),
    "CR": BROKEN.replace("\n", "\r"),
    "quotes": BROKEN.replace("chart: tempo-distributed", 'chart: "tempo"').replace("per_tenant_", "other_"),
    "tab": text(flux()).replace("  chart:", "\tchart:", 1),
    "our label": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  labels: {tempo-admission.io/tenants: 'true'}\n a: b\n",
    "too deep": text(flux()) + "  values: " + "{a: " * 120 + "1" + "}" * 120 + "\n",
    "aliases": text(flux()) + "  values:\n    a0: &a0 [1, 1]\n" + "".join(f"    a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(30)),
}


@pytest.mark.parametrize("content", UNREADABLE.values(), ids=UNREADABLE)
def test_a_file_of_tempos_that_cannot_be_read_does_not_pass(tmp_path, content):
    found = run(tmp_path, {"r.yaml": content}, "--fail-on", "not-judged", ".")
    assert found.returncode != 0 and "r.yaml" in found.stdout + found.stderr
    assert run(tmp_path, {}, "r.yaml").returncode == 2


@pytest.mark.parametrize("files", [
    {"values.yaml": "tempo:\n  retention: [\n"}, {"kustomization.yaml": text(helm_charts()) + " a: b\n"},
    {"compose.yaml": text(compose(tempo=service())) + " a: b\n"}], ids=lambda files: next(iter(files)))
def test_a_named_file_with_a_syntax_error_exits_2(tmp_path, files):
    assert run(tmp_path, files, *files).returncode == 2


@pytest.mark.parametrize("release", [flux(chart="tempo"), argo("tempo"), k3s(chart="tempo")], ids=lambda one: one["kind"])
def test_a_release_in_a_template_is_listed(tmp_path, release):
    template = "{{- if .Values.on }}\n" + text(release) + "{{- end }}\n"
    report = Report(tmp_path, {"Chart.yaml": {"name": "all"}, "templates/a/b.yaml": template})
    assert (report.code, [gap["file"] for gap in report.gaps]) == (1, ["templates/a/b.yaml"])


def test_a_jinja_template_with_delimiters_of_its_own_is_listed(tmp_path):
    report = Report(tmp_path, {"tempo.yaml.j2": OLD.replace("48h", "#{ age }#")})
    assert (report.findings, [gap["file"] for gap in report.gaps]) == ([], ["tempo.yaml.j2"])


CYCLES = {
    "kustomizations": {"a/kustomization.yaml": {"resources": ["r.yaml", "../b"]}, "b/kustomization.yaml": {"resources": ["../a"]},
                       "a/r.yaml": flux(values=TYPO)},
    "components": overlay("prod", RELEASE, components=["../part"]) |
        {"part/kustomization.yaml": {"kind": "Component", "components": ["."]}},
    "Flux": {"a/k.yaml": deployer("./b"), "b/k.yaml": deployer("./a", "other"), "b/r.yaml": flux(values=TYPO)},
    "charts": {"a/Chart.yaml": {"name": "a", "dependencies": [*umbrella()["dependencies"], {"name": "b", "repository": "file://../b"}]},
               "b/Chart.yaml": {"name": "b", "dependencies": [{"name": "a", "repository": "file://../a"}]},
                   "a/values.yaml": {"spans": TYPO}},
    "extends": {"compose.yaml": compose(a=service(extends="b"), b={"extends": "a"}), "main.yaml": CONFIG + "typo: 1\n"},
    "locals": {"main.tf": terraform(VALUES, "local.a") + "locals {\n  a = local.b\n  b = local.a\n}\n", "v.yaml": TYPO},
    "make": {"Makefile": f"A = $(B)\nB = $(A)\nup:\n\t{INSTALL} $(A)\n", "v.yaml": TYPO},
}


@pytest.mark.parametrize("files", CYCLES.values(), ids=CYCLES)
def test_a_cycle_ends_and_hides_no_finding(tmp_path, files):
    report = Report(tmp_path, files)
    assert report.code == 1
    assert len([found for found in report.findings if found["code"].endswith("/unknown-field")]) == 1


def test_a_finding_in_a_base_is_printed_once_with_the_overlays_that_it_concerns(tmp_path):
    files = {}
    removes = {"per_tenant_overrides": {"a": {"ingestion": {"rate_limit_byte": None, "rate_limit_bytes": 1}}}}
    for name, values in (
        ("dev", {"per_tenant_overrides": {"b": {"x": 1}}}), ("prod", {"per_tenant_overrides": {"c": {"y": 1}}}), ("test", removes)):
        files |= overlay(name, RELEASE, patches=[{"path": "p.yaml"}]) | {f"{name}/p.yaml": flux_patch(values=values)}
    report = Report(tmp_path, files)
    assert {found["file"]: [place.split("/")[0] for place in found["installations"]] for found in report.findings if found[
        "severity"] == "error"} == {
        "base/r.yaml": ["dev", "prod"], "dev/p.yaml": ["dev"], "prod/p.yaml": ["prod"]}
    assert (len(report.errors), report.complete) == (3, [True] * 3)
    assert "3 errors" in run(tmp_path, {}, ".").stdout


def test_a_finding_that_every_environment_overrides_is_not_reported(tmp_path):
    files = {"Chart.yaml": umbrella(), "values.yaml": {"spans": BAD}, "values-a.yaml": {"spans": GOOD}, "values-b.yaml": {"spans": GOOD}}
    report = Report(tmp_path, files)
    assert (report.failures, report.errors, report.gaps, report.complete) == ([], [], [], [True, True])


def test_each_cluster_fills_in_its_own_variables(tmp_path):
    files = {f"clusters/{name}/k.yaml": deployer(postBuild={"substitute": {"RATE": value}}) for name,
        value in (("a", "1000"), ("b", "15MB"))}
    report = Report(tmp_path, files | {"app/r.yaml": flux(values=rate("${RATE}"))})
    assert [found["installations"] for found in report.findings if found["severity"] == "error"] == [["clusters/b/k.yaml:1"]]


CHART_COMMENT, VERSION_COMMENT = "# tempo-admission/chart: tempo-distributed@1.32.0\n", "# tempo-admission/tempo-version: 2.7.2\n"
COMMENTS = {
    "lone values": {"values.yaml": CHART_COMMENT + text({"traces": {"otlp": {"grpc": {"enabled": True}}}})},
    "values that look like nobody's": {"values.yaml": CHART_COMMENT + text({"ingester": {"replicas": 3}})},
    "a release": {"r.yaml": CHART_COMMENT + text(flux("newest"))},
    "a chart of another name": {"r.yaml": CHART_COMMENT + text(flux(chart="our-fork", values={"ingester": {"replicas": 3}}))},
    "a release's values": {"main.tf": terraform(VALUES, "var.chart"), "v.yaml": CHART_COMMENT + "ingester: {replicas: 3}\n"},
    "a script": {"up.sh": CHART_COMMENT + 'helm install traces grafana/tempo-distributed --version "$V"\n'},
    "a release's version": {"r.yaml": VERSION_COMMENT + text(flux("1.32.0"))},
    "a lone tempo.yaml": {"tempo.yaml": VERSION_COMMENT + OLD},
    "a mounted tempo.yaml": {"compose.yaml": compose(tempo=service("grafana/tempo:${TAG}")), "main.yaml": VERSION_COMMENT + OLD},
    "a workload": {"d.yaml": VERSION_COMMENT + text(deployment(container("grafana/tempo:latest")), config_map({"main.yaml": OLD}))},
    "CRLF and quotes": {"tempo.yaml": ('# tempo-admission/tempo-version: "2.7.2"\n' + OLD).replace("\n", "\r\n")},
}


@pytest.mark.parametrize("files", COMMENTS.values(), ids=COMMENTS)
def test_a_comment_says_the_chart_or_the_version(tmp_path, files):
    report = Report(tmp_path, files)
    assert (report.failures, report.errors, report.gaps) == ([], [], [])
    assert (report.complete, [version[:3] for version in report.versions]) == ([True], ["2.7"])
    assert {result["tempoVersion"][:3] for result in report.results} == {"2.7"}


def test_a_comment_is_for_the_next_installation_of_its_file(tmp_path):
    files = {"r.yaml": text(flux(name="a")) + "---\n" + CHART_COMMENT + text(flux(name="b"), flux(name="c"))}
    assert [one["chartVersion"] for one in Report(tmp_path, files).installations] == ["1.61.3", "1.32.0", "1.61.3"]


def test_the_flag_wins_over_a_comment(tmp_path):
    assert Report(tmp_path, COMMENTS["a lone tempo.yaml"], "--tempo-version", "3.0", ".").errors == ["tempo.yaml config/unknown-field"]


@pytest.mark.parametrize("comment", ["tempo-version: new", "tempo_version: 2.9", "chart: loki@1.0.0", "chart:"])
def test_a_comment_that_is_not_understood_is_listed(tmp_path, comment):
    report = Report(tmp_path, {"r.yaml": f"\n# tempo-admission/{comment}\n" + text(flux())})
    assert (report.code, [(gap["file"], gap["line"]) for gap in report.gaps]) == (1, [("r.yaml", 2)])


def test_a_comment_in_an_overlay_counts_or_is_listed(tmp_path):
    files = overlay("prod", {"d.yaml": deployment(), "c.yaml": config_map({"main.yaml": OLD})})
    files["prod/kustomization.yaml"] = "# tempo-admission/tempo-version: 3.0\nresources: [../base]\n"
    assert Report(tmp_path, files).code == 1
