""".tempo-admission.yaml: where it is found, what wins over it, what it cannot do, and how a change of it is treated."""

import json
import os
import xml.etree.ElementTree as ElementTree

import jsonschema
import pytest
import yaml
from support.program import run

NAME = ".tempo-admission.yaml"
USED = f"using the settings of {NAME}"
GOOD = "overrides:\n  shop:\n    ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}\n"
BAD = GOOD.replace("rate_limit_bytes", "rate_limit_byte")
FLAT = "overrides:\n  shop: {ingestion_rate_limit_bytes: 15000000, ingestion_burst_size_bytes: 20000000}\n"
LONG, SHORT = (f"{GOOD}    compaction: {{block_retention: {hours}h}}\n" for hours in (600, 120))
POLICY = ("apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
          "tenants:\n- name: overrides\n  limits: [{path: ingestion.rate_limit_bytes, max: 1000}]\n")
FILE = "envs/prod/overrides.yaml"


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if text is not None:
            (folder / name).write_bytes(text if isinstance(text, bytes) else text.encode())
    return folder


def repository(folder, settings, overrides=BAD, more=None):
    return write(folder, {".git/HEAD": "ref: refs/heads/main\n", NAME: settings, FILE: overrides, **(more or {})})


def said(*arguments, **options):
    done = run(*arguments, **options)
    return done.returncode, (done.stdout + done.stderr).decode()


@pytest.fixture
def repo(tmp_path):
    return tmp_path / "re[p]o"  # a name that is also a pattern


@pytest.mark.parametrize(("directory", "paths", "name"), [
    (".", ["."], NAME), (".", ["envs/prod/"], NAME), ("envs", ["."], f"../{NAME}"), (".", [FILE], NAME),
    (".", [FILE, "other/overrides.yaml"], NAME), (".", ["envs/**/*.yaml"], NAME), ("envs", ["-"], f"../{NAME}"),
    ("..", ["re[p]o"], f"re[p]o/{NAME}")])
def test_it_is_found_at_the_top_of_the_search_or_above(repo, directory, paths, name):
    repository(repo, "fail-on: never", more={"other/overrides.yaml": GOOD})
    code, text = said("check", *paths, cwd=repo / directory, stdin=BAD)
    assert code == 0 and text.startswith(f"using the settings of {name}\n") and "rate_limit_byte" in text, text


@pytest.mark.parametrize("git", [".git/HEAD", ".git", "no-git"])
def test_it_is_not_looked_for_above_the_repository_or_outside_git(tmp_path, git):
    write(tmp_path, {NAME: "fail-on: never", f"inner/{git}": "", "inner/overrides.yaml": BAD})
    assert said("check", "inner", cwd=tmp_path)[0] == 1
    write(tmp_path, {f"inner/{NAME}": "fail-on: never"})
    assert said("check", "inner", cwd=tmp_path)[0] == 0


def test_the_nearest_is_used_and_one_that_is_passed_over_is_named(repo):
    repository(repo, "fail-on: error", more={f"envs/{NAME}": "fail-on: never", "other/overrides.yaml": GOOD})
    assert said("check", FILE, cwd=repo)[0] == 0
    code, text = said("check", FILE, "other", cwd=repo)
    assert code == 1 and f"envs/{NAME} is not used" in text, text


def test_the_other_ending_is_not_passed_over_in_silence(repo):
    repository(repo, None, more={".tempo-admission.yml": "fail-on: never"})
    assert f"rename it to {NAME}" in said("check", ".", cwd=repo)[1]


@pytest.mark.parametrize("command", [
    *(["check", "--format", name] for name in ("text", "markdown", "code-quality")), ["check", "--endpoints"],
    ["check", "--upgrade", "3.0"], ["check", "--fix", "--diff"], ["tenants"], ["tenants", "--format", "markdown"]], ids=" ".join)
def test_the_report_says_that_it_is_used(repo, command):
    assert said(*command, ".", cwd=repository(repo, "", GOOD))[1].count(USED) == 1


@pytest.mark.parametrize("command", [["check"], ["check", "--upgrade", "3.0"], ["tenants"], ["tenants", "--base", "../base"]], ids=" ".join)
def test_json_gets_one_more_field(repo, command):
    repository(repo.parent / "base", "", GOOD)
    repository(repo, "", GOOD)
    used, ignored = (json.loads(run(*command, ".", "--format=json", *more, cwd=repo).stdout) for more in ([], ["--no-settings"]))
    assert used.pop("settings") == {"file": NAME, "changes": []} and used == ignored


def test_sarif_and_junit_name_it(tmp_path):
    repository(tmp_path / "<a&b>", "")
    sarif, junit = (run("check", "<a&b>", "--format", name, cwd=tmp_path).stdout for name in ("sarif", "junit"))
    assert json.loads(sarif)["properties"]["settings"]["file"] == f"<a&b>/{NAME}"
    assert f"<a&b>/{NAME}" in ElementTree.fromstring(junit).findtext("testsuite[@name='settings']/system-out")


@pytest.mark.parametrize(("settings", "overrides", "code", "flag", "value"), [
    ("policy: rules/p.yaml", GOOD, 1, "policy", "preset:default"), ("exclude: [envs/prod]", BAD, 0, "exclude", "nothing"),
    ("fail-on: never", BAD, 0, "fail-on", "error"), ("tempo-version: 3.0", FLAT, 1, "tempo-version", "2.10")])
def test_each_key_works_from_any_directory_and_flags_and_variables_win(repo, settings, overrides, code, flag, value):
    repository(repo, settings, overrides, {"rules/p.yaml": POLICY})
    variable = "TEMPO_ADMISSION_" + flag.upper().replace("-", "_")

    def exit_code(*more, env=None):
        return said("check", "prod", *more, cwd=repo / "envs", env=env)[0]

    assert exit_code() == exit_code(env={variable: ""}) == code
    assert exit_code(f"--{flag}", value) == exit_code(env={variable: value}) == exit_code("--no-settings") == 1 - code


@pytest.mark.parametrize(("pattern", "code"), [
    ("prod", 0), ("prod/", 0), ("'*.yaml'", 0), ("./envs", 0), ("envs/*/overrides.yaml", 0), ("'**/prod'", 0),
    ("./prod", 1), ("prod/overrides.yaml", 1), ("re?p?o", 1)])
@pytest.mark.parametrize(("directory", "path"), [(".", "."), ("envs", "."), ("envs/prod", "overrides.yaml")])
def test_an_exclude_means_the_same_from_every_directory(repo, pattern, code, directory, path):
    repository(repo, f"exclude: {pattern}")
    assert said("check", path, cwd=repo / directory)[0] == code


def test_the_version_is_where_an_upgrade_starts(repo):
    repository(repo, "tempo-version: 2.10", GOOD)
    assert json.loads(run("check", ".", "--upgrade=3.0", "--format=json", cwd=repo).stdout)["from"] == "2.10"
    write(repo, {NAME: "tempo-version: 2.8"})
    assert json.loads(run("check", ".", "--upgrade=3.0", "--format=json", cwd=repo).stdout)["from"] == "2.8"
    write(repo, {NAME: "tempo-version: 3.0"})
    code, text = said("check", ".", "--upgrade=3.0", cwd=repo)
    assert code == 2 and f"(3.0 in {NAME})" in text


def test_what_applies_is_shown(repo):
    repository(repo, "{fail-on: 'warning, loss', tempo-version: 2.10}")
    shown = run("check", ".", "--show-settings", cwd=repo).stdout
    assert shown == b"policy: preset:default\nfail-on: error,outage,warning,loss\ntempo-version: 2.10\n"


VALID = ["", "---\n# nothing\n", "exclude:\nfail-on: []\n", "policy: preset:default\nexclude: [a, b/c]\nfail-on: [warning, loss]\n",
         "fail-on: warning, not-judged\ntempo-version: 2.10\n", "tempo-version: '3.0'\nexclude: a\n"]
WRONG_SHAPES = {
    "\nfail_on: never": "2:1: unknown key 'fail_on' (did you mean 'fail-on'?)",
    "fail-on: [error, warnings]": "1:18: unknown word 'warnings' in 'fail-on' (did you mean 'warning'?)",
    "policy: [a]": "1:9: 'policy' must be a string", "exclude: [{a: b}]": "1:11: 'exclude' must be a string or a list",
    "- a": "1:1: expected a mapping", "exclude: ['']": "1:11: a value of 'exclude' must have 1 to",
    f"exclude: [{'a,' * 257}]": "1:10: 'exclude' has more than 256 items",
    **{f"{key}: true": f"1:1: unknown key '{key}'" for key in ("render", "fix", "base", "values-dir", "kubeconfig")}}
WRONG = WRONG_SHAPES | {
    "fail-on: [never, loss]": "1:18: 'never' cannot be combined", "tempo-version: new": "1:16: 'new' is not a valid Tempo version",
    "policy: preset:defualt":
        "1:9: unknown preset 'defualt'; known presets: default, recommended, scrape-gossip-ring; did you mean 'default'?",
    "exclude: a\nexclude: b": "2:1: ", "exclude: a\n---\nexclude: b": "3:1: a second",
    "exclude: ../a": "1:10: a pattern must stay below", "exclude: /a": "1:10: a pattern must stay below",
    "exclude: '!a'": "1:10: a pattern cannot be negated", "exclude: *.json": "1:", "#" * 65537: " larger than 65536 bytes"}


@pytest.mark.parametrize("command", ["check", "tenants"])
@pytest.mark.parametrize("settings", WRONG, ids=lambda text: text[:30])
def test_a_mistake_is_an_error_with_its_place(repo, command, settings):
    code, text = said(command, ".", cwd=repository(repo, settings, GOOD))
    assert code == 2 and f"{NAME}:{WRONG[settings]}" in text, text


def test_the_schema_agrees_with_the_program(repo):
    schema = json.loads(run("schema", "settings").stdout)
    jsonschema.Draft7Validator.check_schema(schema)
    for settings in [*VALID, *WRONG_SHAPES]:
        is_valid = jsonschema.Draft7Validator(schema).is_valid(yaml.safe_load(settings))
        assert is_valid == (said("check", ".", cwd=repository(repo, settings, GOOD))[0] != 2) == (settings in VALID), settings


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_it_may_be_saved_on_windows(repo, encoding):
    code, text = said("check", ".", cwd=repository(repo, "# ours\r\nfail-on: never\r\n".encode(encoding)))
    assert code == 0 and "1 error" in text


@pytest.mark.parametrize("policy", [
    "../outside/p.yaml", "ABSOLUTE", "link.yaml", "linked/p.yaml", ".git/p.yaml", "pipe", "'-'", "gone.yaml"])
def test_the_policy_cannot_be_outside_the_repository(repo, policy):
    outside = write(repo.parent / "outside", {"p.yaml": "private-word: 1\n"})
    repository(repo, "policy: " + policy.replace("ABSOLUTE", str(outside / "p.yaml")), more={".git/p.yaml": "private-word: 1\n"})
    (repo / "link.yaml").symlink_to(outside / "p.yaml")
    (repo / "linked").symlink_to(outside)
    os.mkfifo(repo / "pipe")
    code, text = said("check", ".", cwd=repo, stdin="private-word: 1\n")
    assert code == 2 and f"{NAME}:1:9: " in text and "not a file in the repository" in text and "private-word" not in text, text


@pytest.mark.parametrize(("target", "code"), [("../outside.yaml", 2), (".git/config", 2), ("gone", 2), ("inside.yaml", 0)])
def test_the_file_may_be_a_link_only_within_the_repository(repo, target, code):
    repository(repo, None, more={"../outside.yaml": "private-word: 1", ".git/config": "private-word: 1", "inside.yaml": "fail-on: never"})
    (repo / NAME).symlink_to(target)
    done = said("check", ".", cwd=repo)
    assert done[0] == code and "private-word" not in done[1], done


@pytest.mark.parametrize("flag", ["--base", "--settings-base"])
@pytest.mark.parametrize(("directory", "path", "base"), [(".", ".", "../base"), (".", "envs", "../base"), ("envs", ".", "../../base/envs")])
@pytest.mark.parametrize(("before", "after", "code", "change"), [
    ("", "fail-on: never", 1, "edits"), ("", "exclude: prod", 1, "edits"), (None, "{fail-on: never, exclude: prod}", 1, "adds"),
    ("fail-on: never", None, 0, "removes"), ("exclude: envs/prod", "", 0, "edits"), ("fail-on: never", "fail-on: never", 0, None)])
def test_the_base_decides_what_fails_and_what_is_skipped(repo, flag, directory, path, base, before, after, code, change):
    repository(repo.parent / "base", before, GOOD)
    done = said("check", path, flag, base, cwd=repository(repo, after) / directory)
    assert done[0] == code and (f"this change {change} " in done[1] if change else "this change" not in done[1]), done


@pytest.mark.parametrize("path", ["envs", "-"])
def test_settings_that_did_not_change_are_those_of_a_base_without_the_path(repo, path):
    write(repo.parent / "base", {".git": "", NAME: "fail-on: never"})
    code, text = said("check", path, "--settings-base", "../base", cwd=repository(repo, "fail-on: never"), stdin=BAD)
    assert code == 0 and "1 error" in text and "this change" not in text, text


def test_outside_git_the_base_is_searched_no_further_than_the_files(tmp_path):
    for side in ("base", "today"):
        write(tmp_path / side, {NAME: "fail-on: never", FILE: GOOD})
    code, text = said("check", "envs", "--base", "../base", cwd=tmp_path / "today")
    assert code == 0 and "old findings left out" in text and NAME not in text


def test_a_base_inside_the_repository_does_not_get_todays_settings(repo):
    repository(repo, "fail-on: never", more={f"old/{FILE}": GOOD})
    assert said("check", ".", "--base", "old", cwd=repo)[0] == 1


def test_a_change_cannot_hide_the_settings_of_the_base_behind_nearer_ones(repo):
    repository(repo.parent / "base", "fail-on: error", GOOD)
    repository(repo, "fail-on: error", more={f"envs/{NAME}": "fail-on: never"})
    code, text = said("check", "envs", "--base", "../base", cwd=repo)
    assert code == 1 and f"replaces {NAME} with envs/{NAME}" in text, text


@pytest.mark.parametrize("command", ["check", "tenants"])
def test_the_base_makes_a_loss_fail(repo, command):
    repository(repo.parent / "base", "fail-on: loss", LONG)
    code, text = said(command, ".", "--base", "../base", cwd=repository(repo, None, SHORT))
    assert code == 1 and f"this change removes {NAME}" in text, text
    assert said(command, ".", cwd=repo.parent / "base")[0] == 0


def test_an_edit_of_the_policy_is_reported(repo):
    repository(repo.parent / "base", "policy: p.yaml", GOOD, {"p.yaml": POLICY})
    repository(repo, "policy: p.yaml", GOOD, {"p.yaml": POLICY.replace("1000", "90000000")})
    report = json.loads(run("check", ".", "--base=../base", "--format=json", cwd=repo).stdout)
    assert report["settings"]["changes"] == ["this change edits the policy p.yaml; the new policy is used"]


def test_what_a_new_version_refuses_is_a_new_finding(repo):
    repository(repo.parent / "base", "tempo-version: 2.10", FLAT)
    assert said("check", ".", "--base=../base", cwd=repository(repo, "tempo-version: 3.0", FLAT))[0] == 1


def test_a_change_can_correct_the_settings_of_its_base(repo):
    repository(repo.parent / "base", "failon: never", GOOD)
    code, text = said("check", ".", "--base=../base", cwd=repository(repo, "fail-on: never", GOOD))
    assert code == 0 and "the settings of the base are not valid" in text, text


@pytest.mark.parametrize("command", [["man"], ["completion", "bash"], ["completion", "fish"]], ids=" ".join)
def test_the_flags_are_offered(command):
    text = said(*command)[1].replace("\\-", "-")
    assert all(flag in text for flag in ("no-settings", "show-settings", "settings-base"))
