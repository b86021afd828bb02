"""`check .` gives a release the values, the chart and the version that its tool gives it."""

import json
import re

import pytest
from repositories import (
    BUCKET,
    GOOD,
    NO_BUCKET,
    RATE,
    TYPO,
    Report,
    an_object,
    ansible,
    argo,
    config_map,
    deployer,
    fleet,
    flux,
    flux_patch,
    helm_charts,
    helmfile,
    k3s,
    overlay,
    rate,
    run,
    skaffold,
    terraform,
    text,
    umbrella,
)

INSTALL = "upgrade --install traces grafana/tempo-distributed --version 1.61.3"
FROM_MAP = [{"kind": "ConfigMap", "name": "traces"}]
TO_RATE = [{"kind": "ConfigMap", "name": "traces", "valuesKey": "rate", "targetPath": RATE}]
POINTER = "/spec/values/" + RATE.replace(".", "/")
RELEASES = {"kind": "HelmRelease"}


def patched(base, *patches, **files):
    return overlay("prod", {"r.yaml": base}, patches=list(patches)) | {f"prod/{name}.yaml": one for name, one in files.items()}


def script(command, name="up.sh"):
    return {name: command + "\n"}


def set_block(value, more=""):
    return f'  values = [file("good.yaml")]\n  set {{\n    name = "{RATE}"\n    value = {value}\n{more}  }}'


# Each function gets the value that must win and the one that must lose. The key names the file of the first.
WINNERS = {
    "Flux: values over valuesFrom (r.yaml)": lambda won, lost: {
        "r.yaml": flux(values=rate(won), valuesFrom=FROM_MAP), "c.yaml": config_map({"values.yaml": text(rate(lost))})},
    "Flux: targetPath over values (c.yaml)": lambda won, lost: {
        "r.yaml": flux(values=rate(lost), valuesFrom=TO_RATE), "c.yaml": config_map({"rate": str(won)})},
    "Flux: the release's own namespace (far/away/c.yaml)": lambda won, lost: {
        "r.yaml": flux(namespace="a", valuesFrom=FROM_MAP), "far/away/c.yaml": config_map({"values.yaml": text(rate(won))}, namespace="a"),
        "c.yaml": config_map({"values.yaml": "loki: {}\n"}, namespace="b")},
    "Flux: a literal of a generator (kustomization.yaml)": lambda won, lost: {
        "r.yaml": flux(values=rate(lost), valuesFrom=TO_RATE),
        "kustomization.yaml": {"resources": ["r.yaml"], "configMapGenerator": [{"name": "traces", "literals": [f"rate={won}"]}]}},
    "Flux: a patch of its Kustomization (k.yaml)": lambda won, lost: {
        "app/r.yaml": flux(values=rate(lost)),
            "k.yaml": deployer(patches=[{"target": RELEASES, "patch": text(flux_patch(values=rate(won)))}])},
    "Flux: substitute (app/r.yaml)": lambda won, lost: {
        "app/r.yaml": flux(values=rate(f"${{RATE:={lost}}}")), "k.yaml": deployer(postBuild={"substitute": {"RATE": str(won)}})},
    "Flux: a variable's default (app/r.yaml)": lambda won, lost: {
        "app/r.yaml": flux(values=rate(f"${{RATE:={won}}}")), "k.yaml": deployer(postBuild={"substitute": {"OTHER": str(lost)}})},
    "Flux: substitute over substituteFrom (app/r.yaml)": lambda won, lost: {
        "app/r.yaml": flux(values=rate("${RATE}")),
        "k.yaml": text(
            deployer(postBuild={"substitute": {"RATE": str(won)}, "substituteFrom": FROM_MAP}), config_map({"RATE": str(lost)}))},
    "Flux: a cluster that deploys itself (app/r.yaml)": lambda won, lost: {
        "app/r.yaml": flux(values=rate("${RATE}")), "clusters/a/settings.yaml": config_map({"RATE": str(won)}),
        "clusters/a/apps.yaml": deployer(postBuild={"substituteFrom": FROM_MAP}),
        "clusters/a/flux-system/sync.yaml": deployer("./clusters/a", "flux-system"),
        "clusters/a/flux-system/kustomization.yaml": {"resources": ["sync.yaml"]}},
    "patch: a file (prod/p.yaml)": lambda won, lost: patched(flux(values=rate(lost)), {"path": "p.yaml"}, p=flux_patch(values=rate(won))),
    "patch: one that names the chart (prod/p.yaml)": lambda won, lost: patched(
        flux(values=rate(lost)), {"path": "p.yaml"}, p=flux(values=rate(won))),
    "patch: inline (prod/kustomization.yaml)": lambda won, lost: patched(
        flux(values=rate(lost)), {"patch": text(flux_patch(values=rate(won)))}),
    "patch: by target (prod/p.yaml)": lambda won, lost: patched(
        flux(values=rate(lost)), {"path": "p.yaml", "target": RELEASES}, p=flux_patch("any", values=rate(won))),
    "patch: JSON (prod/p.yaml)": lambda won, lost: patched(
        flux(values=rate(lost)), {"path": "p.yaml", "target": RELEASES}, p=[{"op": "replace", "path": POINTER, "value": won}]),
    "patch: the later of two (prod/q.yaml)": lambda won, lost: patched(
        flux(), {"path": "p.yaml"}, {"path": "q.yaml"}, p=flux_patch(values=rate(lost)), q=flux_patch(values=rate(won))),
    "patch: not one for another target (base/r.yaml)": lambda won, lost: patched(
        flux(values=rate(won)), {"target": RELEASES | {"name": "logs"}, "patch": text([{"op": "add", "path": POINTER, "value": lost}])}),
    "patch: of an Application (prod/p.yaml)": lambda won, lost: patched(
        argo(valuesObject=rate(lost)), {"path": "p.yaml"},
        p=an_object("argoproj.io/v1alpha1", "Application", spec={"source": {"helm": {"valuesObject": rate(won)}}})),
    "patch: of a component (part/p.yaml)": lambda won, lost: overlay(
        "prod", {"r.yaml": flux(values=rate(lost))}, components=["../part"]) | {
        "part/kustomization.yaml": {"kind": "Component", "patches": [{"path": "p.yaml"}]}, "part/p.yaml": flux_patch(values=rate(won))},
    "kustomize: valuesInline over valuesFile (Kustomization)": lambda won, lost: {
        "Kustomization": helm_charts(valuesFile="v.yaml", valuesInline=rate(won)), "v.yaml": rate(lost)},
    "Argo CD: valuesObject instead of values (a.yaml)": lambda won, lost: {"a.yaml": argo(values=text(TYPO), valuesObject=rate(won))},
    "helmfile: set over values (helmfile.yaml)": lambda won, lost: {
        "helmfile.yaml": helmfile(values=["v.yaml"], set=[{"name": RATE, "value": won}]), "v.yaml": rate(lost)},
    "k3s: values over valuesContent (r.yaml)": lambda won, lost: {"r.yaml": k3s(valuesContent=text(rate(lost)), values=rate(won))},
    "k3s: a HelmChartConfig (c.yaml)": lambda won, lost: {
        "r.yaml": k3s(valuesContent=text(rate(lost))),
        "c.yaml": an_object("helm.cattle.io/v1", "HelmChartConfig", spec={"valuesContent": text(rate(won))})},
    "Skaffold: overrides (skaffold.yaml)": lambda won, lost: {
        "skaffold.yaml": skaffold(valuesFiles=["v.yaml"], overrides=rate(won)), "v.yaml": rate(lost)},
    "Skaffold: nested setValues (skaffold.yaml)": lambda won, lost: {"skaffold.yaml": skaffold(overrides=rate(lost), setValues=rate(won))},
    "Fleet: valuesFiles over values (v.yaml)": lambda won, lost: {
        "fleet.yaml": fleet(values=rate(lost), valuesFiles=["v.yaml"]), "v.yaml": rate(won)},
    "Ansible: values over values_files (tasks.yaml)": lambda won, lost: {
        "tasks.yaml": ansible(values_files=["v.yaml"], values=rate(won)), "v.yaml": rate(lost)},
    "umbrella: a file far below (envs/prod/x.yaml)": lambda won, lost: {
        "Chart.yaml": umbrella(), "values.yaml": {"spans": rate(lost)}, "envs/prod/x.yaml": {"spans": rate(won)}},
    "umbrella: two files of a script (b.yaml)": lambda won, lost: {
        "Chart.yaml": umbrella(), "values.yaml": {}, "a.yaml": {"spans": rate(lost)}, "b.yaml": {"spans": rate(won)},
        "up.sh": "helm install all . -f a.yaml -f b.yaml\n"},
    "script: a list with commas (b.yaml)": lambda won, lost: {
        "a.yaml": rate(lost), "b.yaml": rate(won), "up.sh": f"helm {INSTALL} -f a.yaml,b.yaml\n"},
    "script: --set before a file (up.sh)": lambda won, lost: {
        "a.yaml": rate(lost), "up.sh": f"helm {INSTALL} --set a=b,{RATE}={won} -f a.yaml\n"},
    "script: a variable (up.sh)": lambda won, lost: {
        "a.yaml": rate(lost), "up.sh": f'R={won}\nhelm {INSTALL} -f a.yaml --set "{RATE}=$R"\n'},
    "Terraform: a set block (main.tf)": lambda won, lost: {"good.yaml": rate(lost), "main.tf": terraform(set_block(f'"{won}"'))},
    "Terraform: a list of set (main.tf)": lambda won, lost: {
        "v.yaml": rate(lost), "main.tf": terraform(f'  set = [{{ name = "{RATE}", value = "{won}" }}]\n  values = [file("v.yaml")]')},
    "Terraform: a heredoc (main.tf)": lambda won, lost: {
        "v.yaml": rate(lost), "main.tf": terraform(f'  values = [file("v.yaml"), <<-END\n{text(rate(won))}  END\n  ]')},
    "Terraform: yamlencode (main.tf)": lambda won, lost: {"v.yaml": rate(lost), "main.tf": terraform(
        '  values = [file("v.yaml"), yamlencode({ per_tenant_overrides = { a = { ingestion = { rate_limit_bytes = X } } } })]'
        .replace("X", json.dumps(won)))},
    "Terraform: templatefile (v.yaml)": lambda won, lost: {
        "v.yaml": rate("${rate}"), "main.tf": terraform(f'  values = [templatefile("${{path.module}}/v.yaml", {{ rate = "{won}" }})]')},
}


@pytest.mark.parametrize("name", WINNERS)
def test_the_layer_that_wins_is_judged_and_the_other_is_not(tmp_path, name):
    wrong = Report(tmp_path / "wrong", WINNERS[name]("15MB", 1000))
    assert (wrong.errors, wrong.complete) == ([name[name.index("(") + 1:-1] + " overrides/wrong-type"], [True])
    right = Report(tmp_path / "right", WINNERS[name](1000, "15MB"))
    assert (right.failures, right.errors, right.gaps, right.complete) == ([], [], [], [True])


STRINGS = {
    "k3s": {"r.yaml": k3s(valuesContent=text(GOOD), set={RATE: "1000"})},
    "helmfile": {"helmfile.yaml": helmfile(values=[GOOD], setString=[{"name": RATE, "value": 1000}])},
    "Argo CD": {"a.yaml": argo(valuesObject=GOOD, parameters=[{"name": RATE, "value": "1000", "forceString": True}])},
    "Flux": {"r.yaml": flux(values=GOOD, valuesFrom=TO_RATE), "c.yaml": config_map({"rate": "'1000'"})},
    "script": {"good.yaml": GOOD, "up.sh": f"helm {INSTALL} -f good.yaml --set-string {RATE}=1000 --set {RATE}=1000\n"},
    "Terraform": {"good.yaml": GOOD, "main.tf": terraform(set_block("1000", '    type = "string"\n'))},
}


@pytest.mark.parametrize("files", STRINGS.values(), ids=STRINGS)
def test_a_number_that_the_tool_passes_as_a_string_is_refused(tmp_path, files):
    assert [error.split()[1] for error in Report(tmp_path, files).errors] == ["overrides/wrong-type"]


# Each installs good.yaml. There is no other.yaml, so taking it for values leaves a gap.
COMMANDS = {
    "comment": script(f"helm {INSTALL} -f good.yaml # -f other.yaml"),
    "commented command": script(f"# helm {INSTALL} -f other.yaml\nhelm {INSTALL} -f good.yaml"),
    "command after": script(f"helm {INSTALL} -f good.yaml && kubectl apply -f other.yaml"),
    "command before": script(f"kubectl apply -f other.yaml && helm {INSTALL} --values=good.yaml"),
    "pipe": script(f"helm {INSTALL} -f good.yaml 2>&1 | grep -f other.yaml; tail -f other.yaml"),
    "echo": script(f"echo helm {INSTALL} -f other.yaml\nhelm {INSTALL} -f 'good.yaml'"),
    "here-document": script(f"cat <<END\nhelm {INSTALL} -f other.yaml\nEND\nhelm {INSTALL} -f good.yaml"),
    "CRLF": script(f"helm {INSTALL} \\\r\n  -f good.yaml\r"),
    "--repo": script("helm install traces tempo-distributed --repo https://example.com --version 1.61.3 -f good.yaml"),
    "OCI tag": script("helm install traces oci://example.com/charts/tempo-distributed:1.61.3 -f good.yaml"),
    "flag first": script(f"if true; then sudo helm -n traces {INSTALL} -f good.yaml; fi"),
    "attached value": script(f"helm {INSTALL} -f=good.yaml"),
    "subshell": script(f"(cd docs && make)\nhelm {INSTALL} -f good.yaml"),
    "own directory": script(f'helm {INSTALL} -f "$(dirname "$0")/good.yaml"'),
    "$(HELM)": script(f"HELM ?= helm\nup:\n\t@$(HELM) {INSTALL} -f good.yaml", "Makefile"),
    **{name: script(f"up:\n\thelm {INSTALL} -f good.yaml", name) for name in ("makefile", "GNUmakefile", "Justfile", "rules.mk")},
    "bash": script(f"helm {INSTALL} -f good.yaml", "up.bash"),
    **{f"Terraform {start}": {"main.tf": terraform(f'values = [\nfile("good.yaml"),\n{start} file("other.yaml"), {end}\n]')}
       for start, end in (("#", ""), ("//", ""), ("/*", "*/"))},
    "Terraform, commented resource": {
        "main.tf": "/*\n" + terraform('values = [file("other.yaml")]') + "*/\n" + terraform('values = [file("good.yaml")]')},
}


@pytest.mark.parametrize("files", COMMANDS.values(), ids=COMMANDS)
def test_a_command_is_read_by_its_own_syntax(tmp_path, files):
    for content, errors in ((GOOD, []), (TYPO, ["good.yaml overrides/unknown-field"])):
        report = Report(tmp_path, files | {"good.yaml": content})
        assert (report.errors, report.complete, report.installations[0]["chartVersion"]) == (errors, [True], "1.61.3")


TWO_TENANTS = {"per_tenant_overrides": GOOD["per_tenant_overrides"] | {"b": {"typo": 1}}}
TOGETHER = {
    "two patches": patched(flux(), {"path": "p.yaml"}, {"path": "q.yaml"}, p=flux_patch(values=NO_BUCKET), q=flux_patch(values=BUCKET)),
    "a base and its overlay": patched(flux(values=NO_BUCKET), {"path": "p.yaml"}, p=flux_patch(values=BUCKET)),
    "null removes": patched(flux(values=TWO_TENANTS), {"path": "p.yaml"}, p=flux_patch(values={"per_tenant_overrides": {"b": None}})),
    "$patch removes": patched(
        flux(values=TWO_TENANTS), {"path": "p.yaml"}, p=flux_patch(values={"per_tenant_overrides": {"b": {"$patch": "delete"}}})),
    "JSON removes": patched(
        flux(values=TWO_TENANTS), {"target": RELEASES, "patch": text([{"op": "remove", "path": "/spec/values/per_tenant_overrides/b"}])}),
    "a list replaces a list": patched(
        flux(valuesFrom=[{"kind": "Secret", "name": "gone"}]), {"path": "p.yaml"}, p=flux_patch(valuesFrom=FROM_MAP),
        c=config_map({"values.yaml": text(GOOD)})) | {
            "prod/kustomization.yaml": {"resources": ["../base", "c.yaml"], "patches": [{"path": "p.yaml"}]}},
    "null in valuesInline": {
        "kustomization.yaml": helm_charts(valuesFile="v.yaml", valuesInline={"per_tenant_overrides": {"b": None}}), "v.yaml": TWO_TENANTS},
    "a number in k3s's set": {"r.yaml": k3s(valuesContent=text(GOOD), set={RATE: 1000})},
    "a tenant named like a key of the chart": {
        "app/r.yaml": flux(values={"per_tenant_overrides": {"service": rate("${RATE}")["per_tenant_overrides"]["a"]}}),
        "k.yaml": deployer(postBuild={"substitute": {"RATE": "1000"}})},
}


@pytest.mark.parametrize("files", TOGETHER.values(), ids=TOGETHER)
def test_layers_that_are_deployed_together_are_one_installation(tmp_path, files):
    report = Report(tmp_path, files)
    assert (report.failures, report.errors, report.gaps, report.complete) == ([], [], [], [True])


TURNED_OFF = {
    "condition": {"Chart.yaml": umbrella(condition="spans.enabled"), "values.yaml": {"spans": NO_BUCKET | {"enabled": False}}},
    "second condition": {"Chart.yaml": umbrella(condition="a.on, b.enabled"), "values.yaml": {"spans": NO_BUCKET, "b": {"enabled": False}}},
    "deleted": patched(flux(values=NO_BUCKET), {"patch": text(flux_patch() | {"$patch": "delete"})}),
    "lgtm-distributed": {"r.yaml": flux("2.1.0", chart="lgtm-distributed", values={"tempo": NO_BUCKET | {"enabled": False}})},
}


@pytest.mark.parametrize("files", TURNED_OFF.values(), ids=TURNED_OFF)
def test_a_release_that_is_turned_off_is_not_an_installation(tmp_path, files):
    report = Report(tmp_path, files)
    assert (report.code, report.errors, report.installations) == (0, [], [])


def lock(version):
    return {"dependencies": [{"name": "tempo-distributed", "version": version, "repository": "https://example.com"}]}


OLD_REPOSITORY = "https://grafana.github.io/helm-charts"
VERSIONS = {
    "Chart.lock": ("2.9", {"Chart.yaml": umbrella(">=1.50.0"), "Chart.lock": lock("1.61.3"), "values.yaml": {"spans": GOOD}}),
    "a lock that is out of date": ("3.0", {"Chart.yaml": umbrella("3.3.0"), "Chart.lock": lock("1.61.3"), "values.yaml": {"spans": GOOD}}),
    "wide range": ("3.0", {"r.yaml": flux(">=1.50.0 <=3.3.0")}),
    "~>": ("2.7", {"r.yaml": flux("~>1.32.0")}),
    "hyphen": ("2.8", {"r.yaml": flux("1.20 - 1.48")}),
    "two terms": ("2.10", {"r.yaml": flux("^1.20.0 >=1.30.0")}),
    "old repository": ("2.9", {"Chart.yaml": umbrella(">=1.50.0", repository=OLD_REPOSITORY), "values.yaml": {"spans": GOOD}}),
    "old HelmRepository": ("2.9", {
        "r.yaml": flux_patch(chart={"spec": {"chart": "tempo", "version": "*", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}),
        "s.yaml": an_object("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", spec={"url": OLD_REPOSITORY})}),
    "patch": ("3.0", patched(flux(), {"path": "p.yaml"}, p=flux_patch(chart={"spec": {"version": "3.3.0"}}))),
    "postBuild": ("2.7", {"app/r.yaml": flux("${CHART}"), "k.yaml": deployer(postBuild={"substitute": {"CHART": "1.32.0"}})}),
    "Terraform's ~>": ("2.7", {"main.tf": terraform("", '"~> 1.32.0"')}),
    "Terraform's variable": (
        "2.7", {"main.tf": terraform("", "var.chart"), "variables.tf": 'variable "chart" {\n  default = "1.32.0"\n}\n'}),
    "Terraform's local": ("2.7", {"main.tf": terraform("", "local.chart") + 'locals {\n  chart = "1.32.0"\n}\n'}),
    "make's variable": ("2.7", {"Makefile": "V := 1.32.0\nup:\n\thelm install t grafana/tempo-distributed --version $(V)\n"}),
}


@pytest.mark.parametrize(("version", "files"), VERSIONS.values(), ids=VERSIONS)
def test_the_version_is_the_one_that_helm_would_install(tmp_path, version, files):
    report = Report(tmp_path, files)
    assert ([one.rsplit(".", 1)[0] for one in report.versions], report.complete) == ([version], [True])
    assert {result["tempoVersion"] for result in report.results} == {version}


def test_a_chart_that_is_older_than_the_table_gets_no_invented_version(tmp_path):
    done = run(tmp_path, {"r.yaml": flux("1.4.8", values={"tempo": {"image": {"tag": "2.1.1"}}})}, ".")
    assert (done.returncode, "Tempo 2.1.1 at" in done.stdout, "2.3" in done.stdout) == (0, True, False), done.stdout


BUNDLES = {
    "Flux": {"r.yaml": flux("2.1.0", chart="lgtm-distributed", values={"tempo": {"ingester": {"replicaCount": 3}}})},
    "Argo CD": {"r.yaml": argo("lgtm-distributed", "2.1.0", valuesObject={"tempo": {"ingester": {"replicaCount": 3}}})},
    "script": {"up.sh": "helm install all grafana/lgtm-distributed --version 2.1.0 --set tempo.ingester.replicaCount=3\n"},
    "umbrella": {"Chart.yaml": umbrella("2.1.0", name="lgtm-distributed"),
        "values.yaml": {"spans": {"tempo": {"ingester": {"replicaCount": 3}}}}},
}


@pytest.mark.parametrize("files", BUNDLES.values(), ids=BUNDLES)
def test_lgtm_distributed_has_tempo_distributed_below_the_key_tempo(tmp_path, files):
    report = Report(tmp_path, files)
    assert [one["chart"] for one in report.installations] == ["tempo-distributed"]
    assert [found["path"].split(".")[-1] for found in report.findings if found["code"] == "values/ignored-key"] == ["replicaCount"]


@pytest.mark.parametrize("helm", [{"values": text(TYPO)}, {"valuesObject": TYPO}], ids=str)
def test_the_values_flag_judges_an_application_that_names_no_chart(tmp_path, helm):
    patch = an_object("argoproj.io/v1alpha1", "Application", spec={"source": {"helm": helm}})
    assert Report(tmp_path, {"p.yaml": patch}, "--values", "p.yaml").errors == ["p.yaml overrides/unknown-field"]


def test_the_key_tempo_of_the_charts_own_values_is_not_a_subchart(tmp_path):
    values = TYPO | {"traces": {"otlp": {"http": {"enabled": True}}}, "tempo": {"ingester": {"replicas": 2}}}
    report = Report(tmp_path, {"v.yaml": values}, "--values", "v.yaml", "--chart", "tempo-distributed@1.61.3")
    assert report.errors == ["v.yaml overrides/unknown-field"]
    assert [found["path"] for found in report.findings if found["code"] == "values/ignored-key"] == ["tempo.ingester"]


@pytest.mark.parametrize("flags", [[], ["--upgrade", "3.0"]], ids=str)
def test_a_file_beside_a_releases_values_is_for_the_same_chart(tmp_path, flags):
    files = {"a.yaml": argo("tempo", "1.24.4", valueFiles=["$git/tempo/dev.yaml"]), "tempo/dev.yaml": {"tempo": {"retention": "1h"}},
             "tempo/prod.yaml": {"tempo": {"retention": "99h", "ingester": {"max_block_duration": "9m"}, "compactor": {}}}}
    done = run(tmp_path, files, *flags, ".")
    assert "tempo/prod.yaml" in done.stdout
    assert "kafka" not in done.stdout.lower() and not re.search("(?<!move to the chart )tempo-distributed", done.stdout)


COLUMNS = {"storage": {"trace": {"block": {"dedicated_columns": [{"name": "team", "type": "string", "scope": "span"}]}}}}


@pytest.mark.parametrize("files", [
    {"Chart.yaml": {"apiVersion": "v2", "name": "tempo-distributed", "version": "1.61.3"}, "values.yaml": GOOD, "ci/more.yaml": COLUMNS},
    {"a.yaml": argo(valueFiles=["$git/ci/v.yaml"]), "ci/v.yaml": GOOD, "ci/more.yaml": COLUMNS}], ids=["chart", "release"])
def test_a_file_with_only_storage_among_values_is_not_a_tempo_yaml(tmp_path, files):
    done = run(tmp_path, files, "--fix", "--fail-on=error", ".")
    assert done.returncode == 0 and ": 0 errors" in done.stdout
    assert (tmp_path / "ci/more.yaml").read_text() == text(COLUMNS)


@pytest.mark.parametrize(
    "file, declared, errors",
    [("terraform.tfvars", "", 1), ("a.auto.tfvars", "", 1), ("prod.tfvars", "", 0), ("terraform.tfvars", "sensitive = true", 0)],
)
def test_terraform_loads_some_variables_by_itself(tmp_path, file, declared, errors):
    body = 'set {\n name = "compactor.config.compaction.block_retention"\n value = var.keep\n}'
    report = Report(tmp_path, {"main.tf": f'variable "keep" {{\n{declared}\n}}\n' + terraform(body), file: 'keep = "2w"\n'})
    assert (len(report.errors), report.complete) == (errors, [errors == 1])
