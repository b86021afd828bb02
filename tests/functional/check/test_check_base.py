"""`check --base` reports only what a change brings."""

import json
from xml.etree import ElementTree

import pytest
from repositories import flux, text
from support.program import run

RATES = "ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 1000000}"
TEMPLATE = "overrides:\n{{- range .Values.tenants }}\n  {{ . }}:\n    ingestion: {rate_limit_bytes: 1}\n{{- end }}\n"


def tenants(*faulty):
    return "overrides:\n" + "".join(f"  {name}: {{{RATES}, global: {{max_bytes_per_trac: 5}}}}\n" for name in faulty)


@pytest.fixture
def check(tmp_path):
    """check(base, files, arguments...) runs in the directory of the files."""

    def compare(base, files, *arguments):
        for tree, texts in (("main", base), ("new", files)):
            (tmp_path / tree).mkdir(exist_ok=True)
            for name, content in texts.items():
                (tmp_path / tree / name).parent.mkdir(parents=True, exist_ok=True)
                (tmp_path / tree / name).write_text(content)
        return run("check", "--base", "../main", *(arguments or ["."]), cwd=tmp_path / "new")

    return compare


def counts(done):
    summary = json.loads(done.stdout)["summary"]
    return done.returncode, summary["errors"], summary["old"]


ONE = {"a/overrides.yaml": tenants("a")}
MANY = [f"t{number}" for number in range(1100)]


@pytest.mark.parametrize(("base", "files", "expected"), [
    (ONE, {"a/overrides.yaml": "# moved\n\n" + tenants("a")}, (0, 0, 1)),
    (ONE, {"b/overrides.yaml": tenants("a")}, (0, 0, 1)),
    (ONE, {"a/overrides.yaml": tenants("b", "a")}, (1, 1, 1)),
    (ONE, {"a/overrides.yaml": tenants("b")}, (1, 1, 0)),
    (ONE, {**ONE, "0/overrides.yaml": tenants("a")}, (1, 1, 1)),
    ({}, ONE, (1, 1, 0)),
    ({"overrides.yaml": tenants(*MANY)}, {"overrides.yaml": tenants(*MANY[1:], "new")}, (1, 1, 1099)),
], ids=["moved", "renamed", "second", "another", "copied", "empty base", "beyond the cap"])
def test_only_new_findings_count(check, base, files, expected):
    assert counts(check(base, files, ".", "--format", "json")) == expected


def test_the_base_stands_for_the_current_directory_or_the_only_named_one(check, tmp_path):
    for paths in (["a"], ["./a/overrides.yaml"], [tmp_path / "new"], ["--overrides", "a/overrides.yaml"], ["**/*.yaml"]):
        assert counts(check(ONE, ONE, *paths, "--format", "json")) == (0, 0, 1), paths
    for name in ("new", "main", tmp_path / "new"):
        assert counts(run("check", name, "--base", "main", "--format", "json", cwd=tmp_path)) == (0, 0, 1), name


def test_the_base_may_stand_for_the_directory_of_the_only_file(check, tmp_path):
    check({"overrides.yaml": tenants("a")}, {"overrides.yaml": tenants("a")})
    for name in ("new/overrides.yaml", "./new/overrides.yaml", tmp_path / "new/overrides.yaml"):
        assert counts(run("check", name, "--base", "main", "--format", "json", cwd=tmp_path)) == (0, 0, 1), name


def test_a_base_inside_the_tree_is_not_checked(check, tmp_path):
    check({}, {**ONE, "old/a/overrides.yaml": tenants("a")})
    assert counts(run("check", ".", "--base", "old", "--format", "json", cwd=tmp_path / "new")) == (0, 0, 1)


def test_only_new_gaps_fail(check):
    old = {"tempo/overrides.yaml": TEMPLATE}
    assert check({}, old, ".", "--fail-on", "not-judged").returncode == 1
    assert counts(check(old, old, ".", "--fail-on", "not-judged", "--format", "json")) == (0, 0, 1)
    assert check(old, {"tempo2/overrides.yaml": TEMPLATE}, ".", "--fail-on", "not-judged").returncode == 1


def test_every_format_passes_and_counts(check):
    def report(name):
        done = check(ONE, ONE, ".", "--format", name)
        assert done.returncode == 0 and b"max_bytes_per_trac" not in done.stdout
        return done.stdout.decode()

    for name in ("text", "markdown", "junit", "code-quality"):
        assert "1 old finding left out" in report(name)
    assert ElementTree.fromstring(report("junit")).get("failures") == "0"
    assert [issue["severity"] for issue in json.loads(report("code-quality"))] == ["info"]
    sarif = json.loads(report("sarif"))["runs"][0]
    assert sarif["results"] == [] and sarif["properties"]["oldResults"] == 1


@pytest.mark.parametrize(("arguments", "message"), [
    ([".", "--base", "missing"], "--base missing: No such file or directory"),
    (["-", "--base", "."], "paths below the current one"),
    ([".", "--base", ".", "--fix"], "excludes"),
])
def test_what_cannot_be_compared_is_an_error(tmp_path, arguments, message):
    done = run("check", *arguments, cwd=tmp_path)
    assert done.returncode == 2 and message in done.stderr.decode() and done.stdout == b""


def rates(**by_tenant):
    blocks = [f"  {name}: {{ingestion: {{rate_limit_bytes: {rate}, burst_size_bytes: 9000}}}}\n" for name, rate in by_tenant.items()]
    return {"overrides.yaml": "overrides:\n" + "".join(blocks)}


@pytest.fixture
def limited(policy):
    rule = "{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 5000}]}"
    return [".", "--format", "json", "--policy", policy(f"extends: default\ntenants: [{rule}]\n")]


@pytest.mark.parametrize("old", [3, 250])
def test_the_cap_on_a_policys_errors_decides_nothing(check, limited, old):
    above = dict.fromkeys(MANY[:old], 6000)
    assert counts(check(rates(**above), rates(**above, last=6000), *limited)) == (1, 1, old)
    assert counts(check(rates(**above), rates(**above | {"t0": 4000}), *limited)) == (0, 0, old - 1)


def test_a_finding_stays_old_when_only_its_wording_changes(check):
    def release(version, **querier):
        return {"release.yaml": text(flux(version, values={"querier": querier}))}

    def ignored(before, after):
        results = json.loads(check(before, after, ".", "--format", "json").stdout)["results"]
        return [found["path"] for result in results for found in result["findings"] if found["code"] == "values/ignored-key"]

    assert ignored(release("1.61.2", replica=2), release("1.61.3", replica=2)) == []
    assert ignored(release("1.61.2", replica=2), release("1.61.3", resource=2)) == ["spec.values.querier.resource"]


@pytest.mark.parametrize(("before", "after", "new"), [(6000, 7000, 1), (6000, "0x1770", 0), ("fast", "slow", 1), ("fast", "'fast'", 0)])
def test_another_wrong_value_is_a_new_finding(check, limited, before, after, new):
    assert counts(check(rates(a=before), rates(a=after), *limited)) == (new, new, 1 - new)


@pytest.mark.parametrize("environments", [1, 2])
def test_a_warning_that_the_change_makes_an_error_is_printed_only_as_the_error(check, environments):
    def files(*entries):
        values = "# tempo-admission/chart: tempo-distributed@2.26.2\nmultitenancyEnabled: true\nper_tenant_overrides:\n"
        return {f"zone-{number}/values.yaml": values + "".join(f"  {entry}\n" for entry in entries) for number in range(environments)}

    kept = f"dock: {{{RATES}}}"
    done = check(files(kept), files(kept, "pier: {ingestion: {burst_size_bytes: 2000000}}"), ".", "--policy", "preset:recommended",
                 "--format", "json")
    report = json.loads(done.stdout)
    severities = [finding["severity"] for result in report["results"] for finding in result["findings"]
                  if finding["code"] == "overrides/no-rate-limit"]
    assert done.returncode == 1 and severities == ["error"] * environments
