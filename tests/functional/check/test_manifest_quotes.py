"""`manifest/quoted-port` and `manifest/not-a-string` refuse a scalar of the wrong type, and `--fix` corrects its quotes."""

import pytest
import yaml
from support.objects import service, with_spec
from support.program import check_json, run

SERVICE = """apiVersion: v1
kind: Service
metadata:
  name: tempo
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: distributor}
spec:
  ports:
  - {name: http-metrics, port: "3200", targetPort: '3200'}
"""


def test_quoted_ports_are_refused_and_fixed():
    code, report = check_json("-", stdin=SERVICE)
    assert (code, [found["code"] for found in report["results"][0]["findings"]]) == (1, ["manifest/quoted-port"] * 2)
    assert "port: 3200, targetPort: 3200}" in run("check", "--fix", "-", stdin=SERVICE).stdout.decode()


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
