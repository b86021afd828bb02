"""Runs the examples that check.md, fixing.md, tenants.md and upgrading-tempo.md describe without showing their output."""

import json
import re
import shlex
import shutil

import pytest
from repositories import write
from support.program import ROOT
from typed_pages import Edit, Terminal, steps

CHECK_PAGE = (ROOT / "docs/check.md").read_text(encoding="utf-8")

STACK = """\
apiVersion: tempo.grafana.com/v1alpha1
kind: TempoStack
metadata: {name: prod, namespace: tracing}
spec:
  storage:
    secret: {name: tempo-s3, type: s3}
  retention:
    global: {traces: 720h}
"""
STACK_LOSS = """\
Tempo of unknown version at stack.yaml:1 (tempo-operator): 1 finding
  stack.yaml:8:22: error: the default retention would fall from 30d to 7d; traces older than 7d would be \
deleted [change/loses-traces]
       = hint: to keep them, change this retention to 720h (spec.retention.global.traces, unless extraConfig has one); or \
confirm the change in the policy's suppressions:
         - {code: change/loses-traces, namespaces: ["tracing"], path: compactor.compaction.block_retention, oldValue: "30d", \
newValue: "7d", until: "2027-01-03", reason: intended}

1 Tempo installation: 1 error, 0 warnings; 0 old findings left out
"""
LEGACY = """\
overrides:
  shop:
    ingestion_rate_limit_bytes: 15000000
    ingestion_burst_size_bytes: 20000000
    max_traces_per_user: 10000
    max_bytes_per_trace: 5000000
    max_bytes_per_tag_values_query: 1000000
    block_retention: 720h
"""
SCOPED = """\
overrides:
  shop:
    ingestion:
      rate_limit_bytes: 15000000
      burst_size_bytes: 20000000
      max_traces_per_user: 10000
    global:
      max_bytes_per_trace: 5000000
    read:
      max_bytes_per_tag_values_query: 1000000
    compaction:
      block_retention: 720h
"""
WITH_SETTINGS = """\
using the settings of .tempo-admission.yaml
Tempo 3.1.2 at fixed/helmfile.yaml:5 (helmfile, chart tempo-distributed 4.7.0): no findings

skipped: 1 hidden, 6 excluded, 1 with another extension, 1 without Tempo's settings
1 Tempo installation: 0 errors, 0 warnings
"""
PLAN = """\
From Tempo 2.10 to 3.1

Lost traces:

- helmfile.yaml:5: the retention of tenant 'billing' and of tenants without overrides would fall from 90d to 2d; traces older \
than 2d would be deleted; to keep them, set 'backendScheduler.config.provider.compaction.compaction.block_retention' to 2160h \
in the chart's values; or confirm the change in the policy's suppressions:
  - {code: change/loses-traces, namespaces: ["tracing"], path: backend_worker.compaction.block_retention, oldValue: "90d", \
newValue: "2d", until: "2027-01-03", reason: intended}

tempo.yaml (values.yaml:1)

Breaks:

- values.yaml:1:1: the chart tempo-distributed-4.7.0 needs Kafka: Tempo 3 writes spans to it, not to ingesters; run a Kafka \
broker, and set 'ingest.kafka.address'

Changes:

- values.yaml:13:1: the chart tempo-distributed-4.7.0 does not read 'compactor'; only chart versions before 3.0.0 read it
- values.yaml:16:7: the chart tempo-distributed-4.7.0 does not read 'compactor.config.compaction.block_retention': the \
retention is lost, and traces are deleted after 48h; move it to \
'backendScheduler.config.provider.compaction.compaction.block_retention'

1 error for Tempo 3.1, 11 changes, 1 way to lose traces.
"""


@pytest.fixture
def shell(tmp_path):
    """Returns a function that runs commands in a directory, and returns their exit code and their output with standard error."""
    terminal = Terminal(tmp_path)

    def run(commands, directory):
        terminal.directory = directory
        return terminal.type(commands)

    return run


@pytest.fixture
def work(tmp_path):
    (tmp_path / "work").mkdir()
    return tmp_path / "work"


def shown_file(name):
    """Returns the YAML block of check.md whose first line names this file."""
    return re.search(rf"(?ms)^```yaml\n# {re.escape(name)}\n(.*?)^```$", CHECK_PAGE)[1]


def test_the_settings_file_selects_the_policy_and_skips_directories(shell, work):
    shutil.copytree(ROOT / "examples", work, dirs_exist_ok=True)
    write(work, {"platform/policy.yaml": "policy: {retention: [{max: 90d}]}\n",
                 ".tempo-admission.yaml": "policy: platform/policy.yaml\nexclude: [./typo, ./shorter-retention, ./tempo-2]\n"
                                          "fail-on: [warning, loss]\n"})
    assert shell("tempo-admission check .", work) == (0, WITH_SETTINGS)


def test_the_settings_file_of_the_page_is_valid(shell, work):
    shutil.copytree(ROOT / "examples/fixed", work, dirs_exist_ok=True)
    shutil.copytree(ROOT / "examples/typo", work / "legacy")
    write(work, {"policy-values.yaml": "policy: {retention: [{max: 90d}]}\n", ".tempo-admission.yaml": shown_file(".tempo-admission.yaml")})
    exit_code, printed = shell("tempo-admission check .", work)
    assert exit_code == 0 and "1 Tempo installation: 0 errors, 0 warnings" in printed, printed


def test_a_shorter_retention_of_a_tempostack_is_a_loss(shell, work):
    write(work, {"before/stack.yaml": STACK, "repository/stack.yaml": STACK.replace("720h", "168h")})
    assert shell("tempo-admission check . --base ../before", work / "repository") == (1, STACK_LOSS)


def test_the_commands_for_editors_write_five_schemas(shell, work):
    commands = re.search(r"(?ms)^```sh\n(mkdir -p \.schemas\n.*?)^```$", CHECK_PAGE)[1]
    assert shell(commands, work) == (0, "")
    assert ["$schema" in json.loads(file.read_text(encoding="utf-8")) for file in (work / ".schemas").iterdir()] == [True] * 5


def test_the_compose_project_that_waits_for_tempo_has_no_findings(shell, work):
    write(work, {"compose.yaml": shown_file("compose.yaml"),
                 "tempo.yaml": "storage: {trace: {backend: local, local: {path: /var/tempo/blocks}}}\n"})
    assert shell("tempo-admission check .", work) == (
        0, "Tempo 2.10.8 at compose.yaml:2 (Compose): no findings\n\n1 Tempo installation: 0 errors, 0 warnings\n")


def test_other_programs_files_pass_but_a_directory_without_files_to_read_does_not(shell, work):
    write(work, {"notes.txt": "nothing\n"})
    assert shell("tempo-admission check .", work)[0] == 2
    write(work, {"other.yaml": "colour: blue\n"})
    exit_code, printed = shell("tempo-admission check . --fail-on not-judged", work)
    assert exit_code == 0 and "no Tempo installation found" in printed, printed


def test_legacy_overrides_are_converted(shell, work):
    write(work, {"overrides.yaml": LEGACY})
    assert shell("tempo-admission check --fix --quiet --tempo-version 3.1 overrides.yaml\ncat overrides.yaml", work) == (0, SCOPED)


def test_the_json_of_tenants_has_each_rate_in_bytes(shell):
    exit_code, printed = shell("tempo-admission tenants --values examples/fixed/values.yaml --chart tempo-distributed@4.7.0 --format json",
                               ROOT)
    [installation] = json.loads(printed)["installations"]
    rates = {tenant["name"]: tenant["fields"]["ingestion.rate_limit_bytes"]["value"] for tenant in installation["tenants"]}
    assert (exit_code, rates) == (0, {"billing": 5000000, "shop": 30000000, "*": 30000000})


def test_the_upgrade_of_the_page_ends_with_the_files_of_todays_example(shell, work):
    shutil.copytree(ROOT / "examples/tempo-2", work, dirs_exist_ok=True)
    for edit in steps((ROOT / "docs/upgrading-tempo.md").read_text(encoding="utf-8")):
        if isinstance(edit, Edit):
            edit.apply(work)
    assert shell("tempo-admission check . --fix --quiet", work)[0] == 0
    assert shell(f"diff -r . {shlex.quote(str(ROOT / 'examples/fixed'))}", work) == (0, "")


def test_the_plan_for_tempo_3_has_the_lost_retention_and_the_missing_broker(shell, work):
    shutil.copytree(ROOT / "examples/tempo-2", work, dirs_exist_ok=True)
    assert shell("tempo-admission check . --upgrade 3.1 | grep -v 'by default in Tempo 3.1'", work) == (1, PLAN)
