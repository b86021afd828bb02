"""For a seeded installation, `tenants`, a `retention` limit and the rule about losses name the same retention."""

import random
import re
from dataclasses import replace

import pytest
from changed_installations import PullRequest, Tempo, bare_files, compose_project, helm_release, kept, manifests, report_of
from support.draws import draws
from support.program import run

TENANT = "search"
DAYS = ["72h", "240h", "960h"]
BLOCKS = [{}, kept("0s"), {"compaction_disabled": True}, *map(kept, DAYS)]


def drawn_tempo(rng, form):
    tenants = {name: rng.choice(BLOCKS) for name in (TENANT, "*") if rng.random() < 0.6}
    flag = rng.choice([None, None, "480h"]) if form is not bare_files else None
    return Tempo(rng.choice([None, *DAYS]), tenants | {"other": {}}, rng.choice(BLOCKS), flag, rng.choice(["2.10", "3.0"]))


@pytest.mark.parametrize("form", [bare_files, compose_project, manifests, helm_release])
@pytest.mark.parametrize("seed", range(draws(5, 20)))
def test_all_three_agree(tmp_path, policy, form, seed):
    tempo = drawn_tempo(random.Random(f"{form.__name__} {seed}"), form)
    change = PullRequest(tmp_path, form(tempo), form(replace(tempo, tenants=tempo.tenants | {TENANT: kept("1h")})))
    flags = [".", "--tempo-version", tempo.version]

    (in_loss,) = re.findall(rf"'{TENANT}' would (?:fall from|keep traces for 1h, less than the default of) (\w+)", str(change.said(*flags)))
    table = run("tenants", *flags, "--tenant", TENANT, cwd=tmp_path / "base").stdout.decode()
    (in_table,) = re.findall(r"compaction\.block_retention +(\w+)", table)
    limit = policy(f"extends: default\nretention: [{{tenants: [{TENANT}], max: 1h30m}}]\n")
    report = report_of(run("check", *flags, "--policy", limit, "--format", "json", cwd=tmp_path / "base"))
    in_limit = set(re.findall(r"keeps? traces for (\w+)", str(report).replace("for ever", "for unlimited")))

    assert {in_table} == {in_loss} == in_limit
