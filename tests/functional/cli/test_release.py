"""The steps of a release that need no registry, and the order in which the workflow takes all steps."""

import json
import re
import shutil
import subprocess

import pytest
import yaml
from program import BINARY, ROOT, run

VERSION = run("version").stdout.decode().split()[1]
VERSIONED = ["charts/tempo-admission/Chart.yaml", "charts/tempo-tenants/Chart.yaml", "manifests/base/kustomization.yaml",
             "manifests/components/scan/scanner.yaml", "scripts/image.sh"]
ONLY_FOR_A_TAG = "github.event_name == 'push'"


@pytest.fixture
def checkout(tmp_path):
    for name in [*VERSIONED, "CMakeLists.txt", "scripts/release.sh"]:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)
    (tmp_path / "CHANGELOG.md").write_text(f"## [Unreleased]\n- later\n## [{VERSION}] - 2027-01-31\n- now\n## [0.0.1]\n- earlier\n")
    return tmp_path


def release(checkout, *arguments):
    return subprocess.run([checkout / "scripts/release.sh", *arguments], capture_output=True, text=True, timeout=60, check=False)


def jobs_of(workflow):
    return yaml.safe_load((ROOT / ".github/workflows" / workflow).read_text())["jobs"]


def test_the_sources_agree_with_the_tag_of_their_version(checkout):
    done = release(checkout, "check", f"v{VERSION}")
    assert (done.returncode, done.stderr) == (0, "")


def test_another_tag_is_refused(checkout):
    done = release(checkout, "check", "v99.0.0")
    assert done.returncode == 1 and "the tag is v99.0.0" in done.stderr


@pytest.mark.parametrize("name", [*VERSIONED, "CHANGELOG.md"])
def test_a_file_with_another_version_is_named(checkout, name):
    (checkout / name).write_text((checkout / name).read_text().replace(VERSION, f"{VERSION}1"))
    done = release(checkout, "check", f"v{VERSION}")
    assert done.returncode == 1 and name in done.stderr


def test_a_dry_run_needs_no_section_in_the_changelog(checkout):
    (checkout / "CHANGELOG.md").write_text("## [Unreleased]\n")
    assert release(checkout, "check", "").returncode == 0


def test_the_notes_are_the_section_of_this_version(checkout):
    assert release(checkout, "notes").stdout == f"## [{VERSION}] - 2027-01-31\n- now\n"


def test_the_schemas_are_among_the_checksums(checkout):
    assert release(checkout, "schemas", BINARY, "out").returncode == 0
    assert release(checkout, "sums", "out").returncode == 0
    names = (checkout / "out/SHA256SUMS").read_text().split()[1::2]
    assert sorted(names) == [f"tempo-admission-{kind}.schema.json" for kind in ("config", "overrides", "policy", "settings", "values")]
    assert all("$schema" in json.loads((checkout / "out" / name).read_text()) for name in names)


def test_only_a_tag_publishes_and_only_after_the_gate():
    jobs = jobs_of("release.yml")
    of_pull_request = jobs_of("ci.yml")["gate"]["with"]["stages"]
    assert jobs["gate"]["with"]["stages"] == re.sub(r'"(test|lint|e2e)"', r'"full-\1"', of_pull_request)
    assert jobs["debian-13"]["with"] == jobs_of("ci.yml")["debian-13"]["with"]

    def waits_for(job, earlier):
        needs = job.get("needs", [])
        return any(name == earlier or waits_for(jobs[name], earlier) for name in ([needs] if isinstance(needs, str) else needs))

    publishing = [(job, step) for job in jobs.values() for step in job.get("steps", [])
                  if re.search(r"push|attest|gh release", step.get("run", "") + step.get("uses", ""))]
    assert publishing
    for job, step in publishing:
        assert waits_for(job, "gate") and waits_for(job, "debian-13"), step
        assert ONLY_FOR_A_TAG in (job.get("if"), step.get("if", "").partition(" && ")[0]), step
        assert ("attest" in step.get("uses", "")) == step.get("if", "").endswith("&& !github.event.repository.private"), step
