"""`overrides/no-rate-limit` refuses only the write that takes a tenant's rate away."""

import json

from guarded_cluster import edited
from pier_release import CLOSED, RATES, runtime, update
from pier_release import pier as pier
from rollouts import workload
from support.program import run

NO_RATE = {"compaction": {"block_retention": "9000h"}}


def test_only_a_rate_that_the_write_takes_away_is_refused(pier):
    many = {f"t{i}": NO_RATE for i in range(300)}
    for old, new, passes in [({}, {"web": NO_RATE}, False), ({"web": RATES}, {"web": NO_RATE}, False), ({}, {"*": NO_RATE}, False),
                             (many, many | {"web": NO_RATE}, False), ({"web": RATES}, {"web": CLOSED}, True),
                             ({}, {"defaults": NO_RATE}, True),
                             ({"web": RATES}, {"web": RATES, "*": CLOSED}, True), ({"web": {}}, {"web": NO_RATE, "api": RATES}, True)]:
        answer = update(pier, runtime(**old), runtime(**new))
        assert answer.is_allowed == passes and (passes or "rate_limit_bytes" in answer.refusal), (new, answer)


def test_a_restored_tenant_without_a_rate_gets_a_warning(pier):
    answer = pier.write(runtime(web=NO_RATE))
    assert answer.is_allowed and "no-rate-limit" in str(answer.warnings)


def test_a_rate_is_not_lost_through_a_hashed_config_map(pier):
    pier.store(runtime(web=RATES), edited(runtime(web=NO_RATE), "pier-runtime", "next"))
    answer = update(pier, *(workload(mounts={"conf": "pier-config", "runtime-config": name}) for name in ("pier-runtime", "next")))
    assert "no-rate-limit" in answer.refusal and "web" not in answer.refusal


def test_a_lost_rate_is_an_error_only_with_a_base(tmp_path):
    for name, block in (("base", RATES), ("head", NO_RATE)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "tenants.yaml").write_text(json.dumps(runtime(web=block)))
    alone, compared = (run("check", "head", "--fail-on", "error", *more, cwd=tmp_path) for more in ([], ["--base", "base"]))
    assert (alone.returncode, compared.returncode) == (0, 1)
