"""Every format lists what was not judged, and none passes on a credential or a command for GitHub's runner."""

import json
import re
from xml.etree import ElementTree

import pytest
from support.program import run

FORMATS = ["text", "json", "sarif", "junit", "markdown", "code-quality"]
OUTPUTS = [["--format", name] for name in FORMATS] + [["--upgrade", "3.0", "--format", name] for name in ("text", "json", "markdown")]
TYPO = "overrides:\n  a:\n    ingestion:\n      rate_limit_byte: 1\n      burst_size_bytes: 1\n"


def with_values(folder, reference):
    (folder / "helmfile.yaml").write_text("# mine\nreleases:\n- name: traces\n  chart: grafana/tempo\n  version: 1.24.4\n"
                                          f"  values: [{json.dumps(reference)}]\n")


def printed(folder, *arguments):
    done = run("check", *arguments, cwd=folder)
    return (done.stdout + done.stderr).decode()


@pytest.mark.parametrize("fail_on", ["error", "warning", "not-judged"])
def test_every_format_has_what_was_not_judged_and_fails_with_the_command(tmp_path, fail_on):
    with_values(tmp_path, "absent.yaml")
    fails = fail_on == "not-judged"
    done = {name: run("check", ".", "--format", name, "--fail-on", fail_on, cwd=tmp_path) for name in FORMATS}
    assert {one.returncode for one in done.values()} == {int(fails)}
    [entry] = json.loads(done["json"].stdout)["notJudged"]
    reason, place = entry["reason"], f"helmfile.yaml:{entry['line']}"
    assert "absent.yaml" in reason and entry["line"] > 1

    suites = ElementTree.fromstring(done["junit"].stdout)
    [case] = suites.findall(".//failure" if fails else ".//skipped")
    assert suites.get("failures") == str(int(fails))
    assert case.get("message").startswith(place) and case.get("message").endswith(reason)

    sarif = json.loads(done["sarif"].stdout)["runs"][0]
    [result] = sarif["results"]
    assert result["level"] == ("error" if fails else "note") and result["message"]["text"].endswith(reason)
    assert sarif["tool"]["driver"]["rules"][result["ruleIndex"]]["id"] == result["ruleId"] == "not-judged"
    assert result["locations"] == [{"physicalLocation": {"artifactLocation": {"uri": "helmfile.yaml"},
                                                         "region": {"startLine": entry["line"]}}}]

    [issue] = json.loads(done["code-quality"].stdout)
    assert issue["severity"] == ("major" if fails else "info") and issue["description"].endswith(reason)
    assert issue["location"] == {"path": "helmfile.yaml", "lines": {"begin": entry["line"]}}

    page = done["markdown"].stdout.decode()
    assert f"| {place} |" in page and reason in page and ("**error**: 1 not judged" in page) == fails


def commands_in(text):
    """As the runner's ActionCommand.cs finds them."""
    return [line for line in re.split("[\r\n]", text) if "##[" in line or line.lstrip().startswith("::")]


@pytest.mark.parametrize("arguments", OUTPUTS + [["--fix", "--diff"], ["--fix"], ["--endpoints"]], ids=" ".join)
@pytest.mark.parametrize("name", ["::error::mine", " \u00a0\u3000::error::mine", "a###[error]mine", "a\n::error::mine"])
def test_no_path_or_text_becomes_a_command_of_the_runner(tmp_path, name, arguments):
    (tmp_path / name).mkdir()
    (tmp_path / name / "limits.yaml").write_text(
        TYPO.replace(": 1\n", ": 1 # ##[error]mine\n", 1) + f"      ::error::mine: 1\n      {json.dumps(name)}: 1\n")
    (tmp_path / name / "tempo.yaml").write_text("kind: ConfigMap\nmetadata: {labels: [\napp.kubernetes.io/name: tempo\n")
    (tmp_path / name / "service.yaml").write_text(json.dumps({
        "apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": name}, "spec": {"ports": [{"port": 1}]}}))
    text = printed(tmp_path, ".", *arguments)
    assert "mine" in text and commands_in(text) == []


def test_json_and_xml_keep_the_value_of_such_a_name(tmp_path):
    (tmp_path / "::a##[b.yaml").write_text(TYPO)
    assert json.loads(printed(tmp_path, ".", "--format", "json"))["results"][0]["file"] == "::a##[b.yaml"
    assert ElementTree.fromstring(printed(tmp_path, ".", "--format", "junit"))[0].get("name") == "::a##[b.yaml"


@pytest.mark.parametrize("url", [
    "https://me:hunter2@example.com/v.yaml", "https://hunter2@example.com/v.yaml", "s3://me:hunter2/a@bucket/v.yaml",
    "https://me:a@hunter2/b@example.com/v.yaml", "https://me:it's-hunter2@example.com/v.yaml",
    "https://example.com/hunter2/v.yaml", "https://example.com/v.yaml?sig=hunter2", "https://example.com?hunter2",
    "https://example.com#hunter2", "git::ssh://git@example.com/a.git@v.yaml?sshkey=hunter2",
    "https://hunter2aB3dE5fG7hJ9kL1mN.example.com/v.yaml", "me:hunter2@example.com/v.yaml", "example.com/a//v.yaml?sig=hunter2"])
def test_no_output_has_a_credential_from_a_url(tmp_path, url):
    with_values(tmp_path, url)
    (tmp_path / "limits.yaml").write_text(TYPO + f"      {json.dumps(url)}: 1\n")
    for arguments in OUTPUTS:
        text = printed(tmp_path, ".", "absent/" + url, *arguments)
        assert "redacted" in text and "hunter2" not in text, arguments


def test_the_host_of_a_url_is_shown(tmp_path):
    with_values(tmp_path, "https://me:hunter2@example.com:8443/v.yaml")
    assert "'https://<redacted>@example.com:8443/<redacted>'" in printed(tmp_path, ".")


@pytest.mark.parametrize("variables", [
    "  - name: S3_SECRET\n    value: hunter2\n",
    "  - value: hunter2\n    name: AZURE_STORAGE_KEY\n  - {name: A, value: b}\n",
    "  - name: DB_PASS\n    # mine\n    value: |\n      hunter2\n      hunter2\n",
    "  - {name: S3_ACCESS_KEY, value: hunter2}\n",
    "  - {name: S3_ACCESS_KEY,\n     value: hunter2}\n",
    '  - {\n      "name": "storage.s3.access_key",\n      "value": "hunter2"\n    }\n',
    "  # - name: S3_ACCESS_KEY\n  #   value: hunter2\n",
    "  - S3_ACCESS_KEY=hunter2\n", "    S3_ACCESS_KEY: hunter2\n"])
def test_a_diff_hides_the_value_of_a_variable_that_is_named_like_a_credential(tmp_path, variables):
    for text in (f"tempo:\n  extraEnv:\n{variables}  retention: 30d\n", f"tempo:\n  retention: 30d\n  extraEnv:\n{variables}"):
        (tmp_path / "tempo-values.yaml").write_text(text)
        diff = printed(tmp_path, ".", "--fix", "--diff")
        assert "+  retention: 720h" in diff and "hunter2" not in diff


def test_a_diff_shows_the_values_of_other_variables(tmp_path):
    (tmp_path / "tempo-values.yaml").write_text(
        "tempo:\n  extraEnv:\n  - name: S3_KEY\n    value: a\n  - name: GOGC\n    value: kept\n  retention: 30d\n")
    assert "     value: kept\n" in printed(tmp_path, ".", "--fix", "--diff")
