"""`--fix` leaves out an edit that would lose traces, says why, and copies no credential."""

import json
import textwrap

import pytest
import yaml
from changed_installations import (
    KAFKA,
    PullRequest,
    Tempo,
    bare_files,
    compose_project,
    helm_release,
    kept,
    manifests,
    s3,
    values_of,
)
from repositories import flux, text
from support.program import run

SHORT_DEFAULTS = Tempo(defaults=kept("72h"), tenants={"maps": {}})


def fix(root, files, *arguments):
    """The run, and the pull request that it makes."""
    request = PullRequest(root, files, files)
    done = run("check", "--fix", *(arguments or ["."]), cwd=root / "head")
    assert done.returncode in (0, 1), done.stderr.decode()
    return done, request


def fixed_text(root):
    return "".join(file.read_text() for file in sorted((root / "head").iterdir()))


@pytest.mark.parametrize("form", [compose_project, manifests, helm_release])
def test_a_shorter_default_is_not_copied(tmp_path, form):
    done, request = fix(tmp_path, form(SHORT_DEFAULTS), ".", "--keep-defaults")
    assert fixed_text(tmp_path).count("72h") == 1 and request.said() == []
    assert b"left to you" in done.stderr and b"traces" in done.stderr


def test_a_longer_default_is_copied(tmp_path):
    fix(tmp_path, compose_project(Tempo(defaults=kept("2400h"), tenants={"maps": {}})), ".", "--keep-defaults")
    assert yaml.safe_load((tmp_path / "head/overrides.yaml").read_text())["overrides"]["maps"]["compaction"] == kept("2400h")


def test_a_default_is_not_copied_over_a_longer_flag(tmp_path):
    files = compose_project(Tempo(retention="24h", flag="1440h", defaults=kept("72h"), tenants={"maps": {}}))
    done, _ = fix(tmp_path, files, ".", "--keep-defaults")
    assert fixed_text(tmp_path).count("72h") == 1 and b"left to you" in done.stderr


def test_a_diff_does_not_offer_the_edit(tmp_path):
    done, _ = fix(tmp_path, compose_project(SHORT_DEFAULTS), ".", "--keep-defaults", "--diff")
    assert b"72h" not in done.stdout and b"left to you" in done.stderr


def test_standard_input_does_not_get_the_edit():
    done = run("check", "-", "--fix", "--keep-defaults", stdin=manifests(SHORT_DEFAULTS)["all.yaml"])
    assert done.stdout.count(b"72h") == 1


def misspelt(retention):
    files = compose_project(Tempo(tenants={"maps": kept(retention)}))
    return files | {"overrides.yaml": files["overrides.yaml"].replace("block_retention", "block_retension")}


@pytest.mark.parametrize(("retention", "is_corrected"), [("2400h", True), ("72h", False)])
def test_a_misspelt_retention_is_corrected_only_if_it_is_longer(tmp_path, retention, is_corrected):
    fix(tmp_path, misspelt(retention))
    assert ("block_retension" not in fixed_text(tmp_path)) == is_corrected


@pytest.mark.parametrize("key", ["prefix", "multitenancy_enabled", "block_retention"])
def test_a_corrected_key_is_no_loss(tmp_path, key):
    files = compose_project(Tempo(retention="72h", storage=s3(prefix="west")))
    _, request = fix(tmp_path, files | {"tempo.yaml": files["tempo.yaml"].replace(key, key[:-2] + key[-1])})
    assert request.said() == []


def block_manifests(tempo):
    """`manifests` has its files in escaped strings, which --fix does not edit."""
    config_map, workload = yaml.safe_load_all(manifests(tempo)["all.yaml"])
    files = "".join(f"  {key}: |\n{textwrap.indent(file, '    ')}" for key, file in config_map.pop("data").items())
    return {"all.yaml": f"{text(config_map)}data:\n{files}---\n{text(workload)}"}


@pytest.mark.parametrize("form", [compose_project, block_manifests, bare_files])
def test_a_fix_for_the_next_tempo_keeps_the_retention(tmp_path, form):
    """Tempo 3.0 refuses `compactor`, and without its retention would keep traces for 14 days."""
    fix(tmp_path, form(Tempo()), ".", "--tempo-version", "3.0")
    [name] = [name for name in ("tempo.yaml", "all.yaml") if (tmp_path / "head" / name).exists()]
    config = next(yaml.safe_load_all((tmp_path / "head" / name).read_text()))
    config = yaml.safe_load(config["data"]["tempo.yaml"]) if "data" in config else config
    assert "compactor" not in config and config["backend_worker"]["compaction"] == kept("1440h")


def old_values(retention):
    """Values for the chart 2.x, which 3.x ignores: it keeps traces for 48 hours."""
    return {"release.yaml": "# as agreed\n" + text(flux("3.3.0", values=values_of(Tempo(retention=retention)) | KAFKA))}


def retention_of_all(root):
    report = json.loads(run("tenants", ".", "--tenant", "*", "--format", "json", cwd=root / "head").stdout)
    return report["installations"][0]["tenants"][0]["fields"]["compaction.block_retention"]["value"]


def test_a_longer_retention_is_moved_to_where_the_chart_reads_it(tmp_path):
    fix(tmp_path, old_values("1440h"))
    assert retention_of_all(tmp_path) == "1440h0m0s" and "# as agreed" in fixed_text(tmp_path)


@pytest.mark.parametrize("retention", ["12h", "0s"])
def test_a_shorter_retention_is_not_moved(tmp_path, retention):
    done, _ = fix(tmp_path, old_values(retention))
    assert retention_of_all(tmp_path) == "48h0m0s" and b"traces" in done.stderr


def test_a_shorter_retention_is_not_moved_in_values_without_a_release(tmp_path):
    values = values_of(Tempo(retention="12h")) | KAFKA
    done, _ = fix(tmp_path, {"values.yaml": values}, "--values", "values.yaml", "--chart", "tempo-distributed@3.3.0")
    assert yaml.safe_load(fixed_text(tmp_path)) == values and b"traces" in done.stderr


@pytest.mark.parametrize("header", ["Authorization", "X-Api-Key"])
def test_no_credential_is_copied(tmp_path, header):
    files = compose_project(Tempo(tenants={"maps": {}}))
    config = yaml.safe_load(files["tempo.yaml"])
    config["overrides"]["defaults"]["metrics_generator"] = {"max_active_series": 7654, "remote_write_headers": {header: "not-a-real-one"}}
    done, _ = fix(tmp_path, files | {"tempo.yaml": config}, ".", "--keep-defaults")
    assert (fixed_text(tmp_path).count("not-a-real-one"), fixed_text(tmp_path).count("7654")) == (1, 2)
    assert b"credential" in done.stderr and b"not-a-real-one" not in done.stdout + done.stderr
