"""What `check` says of objects that no webhook would judge: no rule selects them, or the API server refuses them."""

import pytest

from program import check_json, run

UNLABELLED = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: runtime}
data:
  overrides.yaml: "overrides: {}"
"""
VALUES_FROM = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo-values}
data:
  values.yaml: |
    per_tenant_overrides:
      team-a:
"""


@pytest.fixture
def unlabelled(tmp_path):
    file = tmp_path / "runtime.yaml"
    file.write_text(UNLABELLED)
    return file


def test_it_is_named_with_its_reason_and_does_not_fail(unlabelled):
    code, report = check_json(unlabelled)
    assert code == 0
    assert report["notJudged"] == [{
        "file": str(unlabelled), "line": 1, "kind": "ConfigMap", "namespace": "default", "name": "runtime",
        "key": "overrides.yaml", "reason": "rule 'overrides' needs the label app.kubernetes.io/name: tempo", "hint": None}]
    assert report["summary"]["notJudged"] == 1


def test_fail_on_not_judged_makes_it_a_failure(unlabelled):
    assert check_json(unlabelled, "--fail-on", "not-judged")[0] == 1


def test_a_forgotten_bar_is_an_error_with_its_place(tmp_path):
    file = tmp_path / "runtime.yaml"
    file.write_text(UNLABELLED.replace('"overrides: {}"', "{overrides: {}}").replace(
        "{name: runtime}", "{name: runtime, labels: {app.kubernetes.io/name: tempo}}"))
    code, report = check_json(file)
    assert code == 1
    [result] = report["results"]
    assert (result["allowed"], result["tempoAccepts"]) == (False, None)
    [finding] = result["findings"]
    assert (finding["code"], finding["fileLine"], finding["fileColumn"]) == ("manifest/not-a-string", 5, 3)


def test_all_configmaps_judges_it_whatever_its_labels(unlabelled):
    unlabelled.write_text(UNLABELLED.replace("overrides: {}", "overrides: {team-a: }"))
    code, report = check_json(unlabelled, "--all-configmaps")
    assert code == 1
    assert [f["code"] for f in report["results"][0]["findings"]] == ["overrides/null-tenant"]
    assert report["notJudged"] == []


def test_a_secret_with_tempos_files_is_named(tmp_path):
    file = tmp_path / "secret.yaml"
    file.write_text("apiVersion: v1\nkind: Secret\nmetadata: {name: tempo}\nstringData: {tempo.yaml: x}\n")
    [secret] = check_json(file)[1]["notJudged"]
    assert (secret["kind"], secret["key"]) == ("Secret", "tempo.yaml")
    assert "needs the label" in secret["reason"]


def test_an_encrypted_file_is_named_and_not_refused(tmp_path):
    file = tmp_path / "runtime.yaml"
    file.write_text(UNLABELLED.replace('"overrides: {}"', "ENC[AES256_GCM,data:Zm9v,type:str]").replace(
        "{name: runtime}", "{name: runtime, labels: {app.kubernetes.io/name: tempo}}") + "sops: {version: 3.9.0}\n")
    code, report = check_json(file)
    assert (code, report["results"]) == (0, [])
    assert report["notJudged"][0]["reason"] == "encrypted with SOPS; check the decrypted manifest"


SERVICE = """\
apiVersion: v1
kind: Service
metadata: {name: tempo-querier, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}}
spec: {ports: [{name: http-metrics, port: "ENC[AES256_GCM,data:Zm9v,type:int]"}]}
"""


@pytest.mark.parametrize(("text", "kind"), [
    (SERVICE, "Service"),
    ("{apiVersion: v1, kind: List, items: [{%s}]}\n" % "apiVersion: v1, kind: ConfigMap, metadata: {name: tempo, labels: "
     "{app.kubernetes.io/name: tempo}}, data: {overrides.yaml: 'ENC[AES256_GCM,data:Zm9v,type:str]'}", "ConfigMap"),
    ("apiVersion: ENC[AES256_GCM,data:Zm9v,type:str]\nkind: ENC[AES256_GCM,data:Zm9v,type:str]\n", "<encrypted>"),
])
def test_any_encrypted_object_is_named(tmp_path, text, kind):
    file = tmp_path / "file.yaml"
    file.write_text(text + "sops: {version: 3.9.0}\n" * text.startswith("apiVersion"))
    code, report = check_json(file)
    assert (code, report["results"]) == (0, [])
    assert [(one["kind"], one["reason"]) for one in report["notJudged"]] == [
        (kind, "encrypted with SOPS; check the decrypted manifest")]


def test_an_encrypted_object_of_others_is_not_named(tmp_path):
    file = tmp_path / "secret.yaml"
    file.write_text("apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: 'ENC[AES256_GCM,data:Zm9v]'}\n")
    assert check_json(file)[1]["notJudged"] == []


@pytest.mark.parametrize("data", ["stringData: {values.yaml: 'per_tenant_overrides: {}'}",
                                  "data: {values.yaml: cGVyX3RlbmFudF9vdmVycmlkZXM6IHt9}"])
def test_a_secret_with_helm_values_is_judged(tmp_path, data):
    file = tmp_path / "values.yaml"
    file.write_text(f"apiVersion: v1\nkind: Secret\nmetadata: {{name: traces}}\n{data}\n")
    assert {result["kind"] for result in check_json(file)[1]["results"]} == {"Secret"}


def test_a_config_map_with_helm_values_is_judged(tmp_path):
    file = tmp_path / "values.yaml"
    file.write_text(VALUES_FROM)
    assert check_json(file)[0] == 1
    assert check_json("--values", file)[0] == 1


def test_a_config_map_without_helm_values_is_not_read_as_one(unlabelled):
    done = run("check", "--values", unlabelled)
    assert done.returncode == 2
    assert "is a Kubernetes manifest; leave out --values" in done.stderr.decode()


def test_a_list_of_config_maps_is_not_read_as_values(tmp_path):
    file = tmp_path / "list.yaml"
    file.write_text("apiVersion: v1\nkind: List\nitems:\n" + "- {apiVersion: v1, kind: ConfigMap}\n" * 2)
    done = run("check", "--values", file)
    assert (done.returncode, done.stderr.decode().count("leave out --values")) == (2, 1)


@pytest.mark.parametrize(("text", "name"), [
    ("chart: tempo\nvalues: |\n  {{- if .prod }}\n  a: 1\n  {{- end }}\n", "values"),
    ("a: 1\noverrides: |\n  overrides: {{ .Values.tenants }}\n", "overrides"),
    ("distributor: {}\nconfig: |\n  server: {{ .Values.server }}\n", "config"),
    ("a: 1\nconfig: |\n  server: {}\n", "config")])
def test_values_that_were_not_read_are_named(tmp_path, text, name):
    first, second = tmp_path / "a.yaml", tmp_path / "b.yaml"
    first.write_text("b: 1\n")
    second.write_text(text)
    code, report = check_json("--values", first, second)
    assert (code, [(one["file"], one["line"], one["name"]) for one in report["notJudged"]]) == (0, [(str(second), 2, name)])
    done = run("check", "--values", second, "--fail-on", "not-judged")
    assert done.returncode == 1
    assert "no tenants" not in done.stderr.decode()
