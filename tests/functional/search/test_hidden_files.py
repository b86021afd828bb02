"""A search reads a hidden file that an installation names, unless it is excluded, Git's own or outside the repository."""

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
