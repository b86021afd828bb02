"""A search reads a hidden file that an installation names, unless it is excluded, Git's own or outside the repository.

It lists a Tempo in a hidden folder that nothing names.
"""

import pytest
from chart_releases import found_in
from repositories import CONFIG, TYPO, Report, compose, config_map, deployment, service, umbrella, write

BROKEN = CONFIG + "querier:\n  no_such_field: 1\n"


@pytest.mark.parametrize("item", [".parts/a.yaml", {"path": [".parts/a.yaml"]}])
def test_compose_includes_a_file_in_a_hidden_directory(tmp_path, item):
    service = {"image": "grafana/tempo:2.10.8", "command": ["-config.file=/a.yaml"], "volumes": ["./b.yaml:/a.yaml"]}
    found = found_in(tmp_path, {"compose.yaml": {"include": [item]}, ".parts/a.yaml": {"services": {"spans": service}},
                                ".parts/b.yaml": CONFIG + "servr: {}\n"})
    assert [one["code"] for one in found] == ["config/unknown-field"]


@pytest.mark.parametrize(
    "files",
    [
        {"compose.yaml": compose(a=service(volumes=["./.conf:/conf"])), ".conf/main.yaml": BROKEN},
        {
            "compose.yaml": compose(a={"build": ".image"}),
            ".image/.main.yaml": BROKEN,
            ".image/Dockerfile": 'FROM grafana/tempo:2.9.0\nCOPY .main.yaml /m.yaml\nCMD ["-config.file=/m.yaml"]\n',
        },
        {"up.sh": "helm install a grafana/tempo-distributed --version 1.61.3 -f .helm/v.yaml\n", ".helm/v.yaml": TYPO},
        {"up.sh": "helm install a ./.helm\n", ".helm/Chart.yaml": umbrella(), ".helm/values.yaml": {"spans": TYPO}},
        {
            "kustomization.yaml": {"resources": ["d.yaml", ".more"]},
            "d.yaml": deployment(),
            ".more/kustomization.yaml": {"resources": ["c.yaml"]},
            ".more/c.yaml": config_map({"main.yaml": BROKEN}),
        },
    ],
)
def test_a_hidden_file_that_is_named_is_judged(tmp_path, files):
    [error] = Report(tmp_path, files).errors
    assert error.startswith(".") and error.endswith("unknown-field")


@pytest.mark.parametrize(
    "source, flags", [(".git", []), (".a/.git", []), (".link", []), (".a/link", []), ("../.out", []), (".a", ["--exclude", ".a"])]
)
def test_a_reference_does_not_lead_everywhere(tmp_path, source, flags):
    root = tmp_path / "repo"
    write(root, {f"{directory}/main.yaml": BROKEN for directory in (".git", ".a", ".a/.git", "../.out")})
    for link in (".link", ".a/link"):
        (root / link).symlink_to(tmp_path / ".out")
    report = Report(root, {"compose.yaml": compose(a=service(volumes=[f"./{source}:/conf"]))}, ".", *flags)
    assert (report.errors, report.complete) == ([], [False])


def tempo_in(folder):
    return {"other.yaml": "a: 1\n", f"{folder}/compose.yaml": compose(hush=service()), f"{folder}/main.yaml": BROKEN}


@pytest.mark.parametrize("folder", [".deploy", "shop/.K8s-local/tracing/west"])
def test_a_tempo_in_a_hidden_folder_is_listed_until_that_folder_is_given(tmp_path, folder):
    report = Report(tmp_path, tempo_in(folder))
    assert (report.code, report.errors, [gap["file"] for gap in report.gaps]) == (1, [], [f"{folder}/compose.yaml"])
    assert "hush" not in str(report.gaps)
    given = Report(tmp_path, {}, ".", folder)
    assert (len(given.errors), given.gaps) == (1, [])
    assert Report(tmp_path, {}, ".", "--exclude", folder).gaps == []


@pytest.mark.parametrize("folder", [".git", ".deploy/.git", ".venv", ".helm-cache", ".infra/.terraform", ".infra/node_modules", "../out"])
def test_neither_git_nor_a_cache_nor_a_link_is_entered(tmp_path, folder):
    root = tmp_path / "repo"
    write(root, {".ops/notes.txt": ""} | tempo_in(folder))
    for link in (".docker", ".ops/link"):
        (root / link).symlink_to(tmp_path / "out")
    assert Report(root, {}).gaps == []
