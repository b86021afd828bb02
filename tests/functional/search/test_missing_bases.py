"""An overlay that is checked without its base says so, with paths that work, and only if it may be Tempo's."""

import shlex

import pytest
from repositories import BAD, CONFIG, Report, config_map, container, deployment, flux, helm_charts, overlay, text, write
from support.program import run as run_program

GIT = {".git/HEAD": "ref: refs/heads/main\n"}
TEMPO = overlay("prod", {"release.yaml": flux(values=BAD)})
WEB = overlay("prod", {"web.yaml": deployment({"name": "web", "image": "nginx", "args": ["--traces=tempo:4317"]})})
OVERLAYS = {
    "a release": TEMPO,
    "a workload": overlay("prod", {"all.yaml": text(deployment(container()), config_map({"main.yaml": CONFIG + "typo: 1\n"}))}),
    "a chart": overlay("prod", {}) | {"base/kustomization.yaml": helm_charts(valuesInline=BAD)},
    "a file": TEMPO | {"prod/kustomization.yaml": {"resources": ["../base/release.yaml"]}},
    "bases": TEMPO | {"prod/kustomization.yaml": {"bases": ["../base/"]}},
    "two levels": TEMPO | {"eu west/kustomization.yml": {"resources": ["../base"]},
                           "prod/kustomization.yaml": {"resources": ["../eu west"]}},
}


@pytest.mark.parametrize("git", [GIT, {}], ids=["git", "no git"])
@pytest.mark.parametrize(("start", "path"), [(".", "prod"), (".", "./prod/"), (".", "prod/kustomization.yaml"), ("prod", ".")])
@pytest.mark.parametrize("files", OVERLAYS.values(), ids=OVERLAYS)
def test_the_paths_that_it_names_lead_to_the_error(tmp_path, files, start, path, git):
    write(tmp_path, files | git)
    report = Report(tmp_path / start, {}, path)
    [gap] = report.gaps
    assert (report.installations, report.code) == ([], 1)
    assert run_program("check", path, cwd=tmp_path / start).returncode == 0
    whole = Report(tmp_path / start, {}, *shlex.split(gap["reason"].partition(": ")[2]))
    if git or start == ".":
        assert (len(whole.errors), whole.gaps) == (1, [])
    else:
        assert whole.errors or whole.gaps, "without a repository, it names one level at a time"


def test_tenants_says_it_too(tmp_path):
    write(tmp_path, TEMPO)
    assert "give all of these: base prod\n" in run_program("tenants", "prod", cwd=tmp_path).stderr.decode()


QUIET = {
    "another program": (WEB, ["prod"]),
    "the whole repository": (TEMPO, ["."]),
    "an excluded base": (TEMPO, ["prod", "--exclude", "base"]),
    "a remote base": ({"prod/kustomization.yaml": {"resources": ["https://example.com/a//b", "example.com/c"]}}, ["prod"]),
    "a cycle": (WEB | {"base/kustomization.yaml": {"resources": ["../prod", "."]}}, ["prod"]),
}


@pytest.mark.parametrize(("files", "arguments"), QUIET.values(), ids=QUIET)
def test_nothing_is_listed_for(tmp_path, files, arguments):
    assert Report(tmp_path, files, *arguments).gaps == []


def test_it_follows_no_link_and_stays_in_the_repository(tmp_path):
    write(tmp_path, TEMPO)
    root = tmp_path / "repository"
    write(root, GIT | {"real/kustomization.yaml": helm_charts(), "prod/kustomization.yaml": {"resources": ["../../base", "../link"]}})
    (root / "link").symlink_to("real")
    assert Report(root, {}, "prod").gaps == []
