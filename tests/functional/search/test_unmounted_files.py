"""Without a container, a tempo.yaml and the overrides file that it names are one installation for every command."""

import pytest
from changed_installations import Tempo, bare_files, below, config_map_of, kept, report_of
from repositories import write
from support.program import run

TEMPO = Tempo(retention="72h", defaults=kept("960h"), tenants={"search": {}})
FILES = bare_files(TEMPO)


def two_config_maps(*instances):
    files = {}
    for key, instance in zip(FILES, instances, strict=True):
        one = files[f"{key.removesuffix('.yaml')}-map.yaml"] = config_map_of(TEMPO, key)
        one["metadata"]["name"] = key
        one["metadata"]["labels"] |= {"app.kubernetes.io/instance": instance} if instance else {}
    return files


@pytest.mark.parametrize(("files", "are_paired"), [
    (FILES, True),
    ({"tempo.yaml": FILES["tempo.yaml"], "limits/overrides.yaml": FILES["overrides.yaml"]}, True),
    ({"prod/tempo.yaml": FILES["tempo.yaml"], "overrides.yaml": FILES["overrides.yaml"]}, True),
    ({"prod/tempo.yaml": FILES["tempo.yaml"], "test/overrides.yaml": FILES["overrides.yaml"]}, False),
    ({"tempo.yaml": FILES["tempo.yaml"], "tempo-overrides.yaml": FILES["overrides.yaml"]}, False),
    (FILES | below("more", {"overrides.yaml": FILES["overrides.yaml"]}), False),
    (two_config_maps("", ""), True),
    (two_config_maps("a", "a"), True),
    (two_config_maps("a", "b"), False),
])
def test_check_and_tenants_pair_the_same_files(tmp_path, policy, files, are_paired):
    write(tmp_path / "tree", files)
    flags = ["tree", "--tempo-version", "2.10", "--policy", policy("extends: default\nretention: [{min: 20d}]\n")]
    report = report_of(run("check", *flags, "--format", "json", cwd=tmp_path))
    assert ("tenant 'search' keeps traces for 3d" in str(report)) == are_paired
    assert (len(report["installations"]) == 1) == are_paired
    table = run("tenants", *flags, cwd=tmp_path).stdout.decode()
    assert any(row.startswith("  search") and " 3d" in row for row in table.splitlines()) == are_paired
