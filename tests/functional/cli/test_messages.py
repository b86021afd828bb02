"""A message speaks of what the user wrote, and leads to a step that works."""

import pytest
from repositories import config_map, write
from reviews import GOOD_TENANT, service
from support.program import run

VALUES = "multitenancyEnabled: true\nper_tenant_" + GOOD_TENANT
NAMED = {"values.yaml": "# tempo-admission/chart: tempo-distributed@2.26.2\n" + VALUES}
TEAMS = {"teams.yaml": "tenantsByName: {search: {expiration: soon}}\n"}
FROM_GIT = {"app.yaml": {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "traces"}, "spec": {"source": {
    "repoURL": "https://git.example.com/charts.git", "path": "charts/tempo", "targetRevision": "main",
    "helm": {"valuesObject": {"tempo": {"retention": "48h"}, "ingester": {"replicas": 2}}}}}}}


@pytest.mark.parametrize(("files", "command", "said", "not_said"), [
    ({"tempo-values.yaml": VALUES}, "check", "chart: tempo-distributed@VERSION", "tempo@"),
    (FROM_GIT, "check", "chart: tempo@VERSION", "tempo-distributed"),
    ({"a.yaml": service()}, "check --mode=audit a.yaml", "3 warnings", "missing-annotation"),
    (NAMED, "check --format=markdown", "1 Tempo installation: ", "denied"),
    (NAMED, "check values.yaml", "(chart)", "(label)"),
    (NAMED, "tenants --tenant team-q", "did you mean 'team-a'", "error"),
    (NAMED, "tenants --format=csv", "markdown", "sarif"),
    (NAMED, "check --base main", "git worktree add", "internal"),
    (NAMED, "tenants --base main", "git worktree add", "internal"),
    (TEAMS, "check", "tenantsByName.search.expiration", "no Tempo installation"),
    (TEAMS, "check teams.yaml", "the declaration of tempo-tenants", "tokens[0]"),
    ({"a.yaml": service()}, "review --phase=mutate a.yaml", "tempo-admission check a.yaml", "would answer"),
    ({"a.yaml": config_map({"caps.yml": GOOD_TENANT})}, "check a.yaml", "1 not judged", "nothing in it"),
    ({"a.yaml": config_map({"a": "b"}), "b.yaml": service()}, "check a.yaml b.yaml", "a.yaml: nothing in it", "b.yaml: nothing"),
])
def test_a_message(tmp_path, files, command, said, not_said):
    write(tmp_path, files)
    done = run(*command.split(), cwd=tmp_path)
    printed = (done.stdout + done.stderr).decode()
    assert said in printed and not_said not in printed, printed
