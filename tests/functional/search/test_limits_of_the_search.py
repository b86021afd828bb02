"""What a search cannot follow or read to its end is never taken for clean, or for absent."""

import subprocess

import pytest
from repositories import CONFIG, GOOD, OLD, TYPO, Report, config_map, deployer, deployment, flux, flux_patch, run, terraform, text
from support.program import BINARY, is_sanitized

NEWER = [{"name": "grafana/tempo", "newTag": "3.0.3"}]


def stack(levels, config):
    """Each kustomization includes the next one, and the first moves the image to Tempo 3."""
    files = {f"{level}/kustomization.yaml": {"resources": [f"../{level + 1}"]} for level in range(levels)}
    files["0/kustomization.yaml"]["images"] = NEWER
    return files | {f"{levels}/kustomization.yaml": {"resources": ["all.yaml"]},
                    f"{levels}/all.yaml": text(deployment(), config_map({"main.yaml": config}))}


def test_kustomizations_within_the_limit_are_followed(tmp_path):
    report = Report(tmp_path, stack(99, OLD))
    assert (report.code, report.complete, report.versions) == (1, [True], ["3.0.3"])


@pytest.mark.parametrize("levels", [100, 130, 250])
def test_kustomizations_beyond_the_limit_leave_a_gap_at_the_top_and_one_partial_installation(tmp_path, levels):
    report = Report(tmp_path, stack(levels, OLD))
    assert (report.code, report.complete) == (1, [False])
    assert "0/kustomization.yaml" in {gap["file"] for gap in report.gaps}


def doubling(levels):
    """Both folders of each level include both of the next, so each level doubles the inclusions."""
    files = {f"{level}{side}/kustomization.yaml": {"namePrefix": side, "resources": [f"../{level + 1}a", f"../{level + 1}b"]}
             for level in range(levels) for side in "ab"}
    files |= {f"{levels}{side}/kustomization.yaml": {"resources": ["../base"]} for side in "ab"}
    return files | {"base/kustomization.yaml": {"resources": ["all.yaml"]},
                    "base/all.yaml": text(deployment(), config_map({"main.yaml": CONFIG}))}


def test_repeated_inclusions_within_the_limit_are_followed(tmp_path):
    report = Report(tmp_path, doubling(7))
    assert report.complete and all(report.complete) and not report.gaps


@pytest.mark.parametrize("levels", [15, 30, 120])
def test_too_many_inclusions_are_reported_with_little_memory(tmp_path, levels):
    assert any("100000 kustomizations" in gap["reason"] for gap in Report(tmp_path, doubling(levels)).gaps)
    done = subprocess.run(["time", "--format=%M", BINARY, "check", "."], cwd=tmp_path, capture_output=True, check=True)
    assert is_sanitized() or int(done.stderr) < 128 * 1024


def test_a_cycle_that_comes_before_any_object_leaves_a_gap(tmp_path):
    files = stack(1, CONFIG) | {"1/kustomization.yaml": {"resources": ["../0", "all.yaml"]}}
    assert any("cycle" in gap["reason"] for gap in Report(tmp_path, files).gaps)


def test_too_long_a_chain_of_flux_kustomizations_leaves_a_gap(tmp_path):
    files = {f"{level}/next.yaml": deployer(f"./{level + 1}") for level in range(120)}
    files["120/all.yaml"] = text(deployment(), config_map({"main.yaml": CONFIG}))
    assert any("100 levels" in gap["reason"] for gap in Report(tmp_path, files).gaps)


def test_a_deep_expression_of_terraform_hides_nothing_after_it(tmp_path):
    body = f'  depends_on = {"[" * 60}{"]" * 60}\n  values = [file("limits.txt")]'
    files = {"main.tf": terraform(body), "limits.txt": "per_tenant_overrides: {a: {ingestion: {rate_limit_byte: 1}}}\n"}
    assert "limits.txt overrides/unknown-field" in Report(tmp_path, files).errors


DEEP = "lists: " + "[" * 150 + "]" * 150 + "\n"
ALIASES = "a0: &a0 [1, 1, 1, 1]\n" + "".join(f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 4)}]\n" for n in range(1, 16))


@pytest.mark.parametrize("excess", [DEEP, ALIASES], ids=["depth", "aliases"])
@pytest.mark.parametrize("values", [
    "metricsGenerator: {enabled: true}\n", "tempo:\n  retention: 14d\n", "traces:\n  jaeger: {}\n", 'tempoQuery: {"enabled": true}\n'])
def test_values_beyond_a_limit_fail_the_search(tmp_path, values, excess):
    done = run(tmp_path, {"prod/values.yaml": excess + values}, ".")
    assert done.returncode == 2 and "prod/values.yaml" in done.stderr


@pytest.mark.parametrize("excess", [DEEP, ALIASES], ids=["depth", "aliases"])
def test_the_values_of_another_program_beyond_a_limit_are_skipped(tmp_path, excess):
    assert Report(tmp_path, {"values.yaml": "traces: {endpoint: 'http://tempo:4318'}\n" + excess}).code == 0


def test_each_of_many_overlays_keeps_its_own_patch(tmp_path):
    """The search forgets parsed files between builds, and must find the patches again."""
    files = {"base/kustomization.yaml": {"resources": ["release.yaml"]}, "base/release.yaml": flux(values=GOOD)}
    for number in range(150):
        files[f"{number}/kustomization.yaml"] = {"resources": ["../base"], "patches": [{"path": "patch.yaml"}]}
        files[f"{number}/patch.yaml"] = flux_patch(values=TYPO if number % 50 == 0 else GOOD)
    report = Report(tmp_path, files)
    assert report.complete == [True] * 150
    assert sorted(report.errors) == [f"{number}/patch.yaml overrides/unknown-field" for number in (0, 100, 50)]
