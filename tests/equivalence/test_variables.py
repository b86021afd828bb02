"""Both builds give the same answers, records and log lines for drawn updates of overrides files with variables and escapes."""
# The helpers of the functional tests have no annotations.
# mypy: allow-untyped-calls

import random
from pathlib import Path
from typing import Any

import pytest
from guarded_cluster import GuardedCluster
from support.draws import draws
from support.program import make_certificates
from support.sequences.releases import Values, config_of, runtime_of

UPDATES = draws(100, 800)
CAP = "extends: default\ntenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 15MB}]}]\n"
RULES = {
    "either-reading": CAP,
    "recommended": "extends: recommended\n",
    "expanded": "extends: recommended\ntempo: {expandEnv: true}\n",
    "small-budget": CAP + "textLimits: {steps: 600}\n",
}
# The token is assembled here, so that secret scanners do not report this file.
TOKEN = "glc" + "_AbCdEfGh12345678IjKlMnOp"
ODD_VALUES = ["${VALUE}", "${OTHER:-24h}", "'${QUOTED}'", "$$5", "$BARE", "${OPEN", "${A:1:-9}", "${}", "a\\\\b", '"\\u0024{X}"', "~",
              "[$A, '${B}']", "{$KEY: 1}", "yes", "30MB", "'<<'", TOKEN, f"Bearer {TOKEN}", "password:hunter2", "https://a:b@host/${P}"]
ODD_KEYS = ["${KEY}", "$$key", "a\\\\b", "a\\b", "1", "'<<'", "tenant-0", "ingestion", "max_traces_per_user", TOKEN]
ODD_ENTRIES = ["  anchored: &base {ingestion: {rate_limit_bytes: '${RATE}'}}\n  alias: *base\n",
               "  merged: {<<: {compaction: {block_retention: '${KEEP}'}}}\n", "  flat: {ingestion_rate_limit_bytes: '${RATE}'}\n",
               "  whole: ${TENANT}\n", "  a$$b: {}\n  a$b: {}\n", "  '*': {compaction: {block_retention: '${ALL}'}}\n",
               # Findings are redacted twice, so only a third repetition shows if a repeated text escapes redaction.
               "".join(f"  {name}:\n    password:hunter2: 1\n" for name in ("first", "second", "third"))]
FIELDS = {
    "ingestion": {"rate_limit_bytes": ["15000000", "16000000", "${RATE}"], "burst_size_bytes": ["20000000"]},
    "compaction": {"block_retention": ["240h", "336h", "${RETENTION}"]},
    "metrics_generator": {"processors": ["[span-metrics]", "['${PROCESSOR}']"], "remote_write_headers": ["{X-Key: '${KEY}'}"]},
}


def draw_tenant(draw: random.Random, number: int, oddness: float) -> str:
    """`oddness` is the probability of an odd value. An odd key is rarer, because it makes the whole file take the general path."""
    def key(usual: str) -> str:
        return draw.choice(ODD_KEYS) if draw.random() < oddness / 8 else usual

    def value(usual: list[str]) -> str:
        return draw.choice([*ODD_VALUES, f"${{OWN_{number}}}"] if draw.random() < oddness else usual)

    text = f"  {key(f'tenant-{number}')}:\n"
    for section in draw.sample(list(FIELDS), draw.randint(1, len(FIELDS))):
        if draw.random() < oddness / 4:
            text += f"    {key(section)}: {draw.choice(ODD_VALUES)}\n"
        else:
            text += f"    {key(section)}:\n" + "".join(f"      {key(name)}: {value(usual)}\n" for name, usual in FIELDS[section].items())
    return text


def draw_update(draw: random.Random) -> tuple[str, str]:
    """Returns the stored file and the new one, in which one limit is raised, and often an entry is redrawn, added or removed."""
    oddness = draw.choice([0, 0.02, 0.05, 0.3])
    stored = [draw_tenant(draw, number, oddness) for number in range(draw.choice([1, 2, 3, 5, 8, 8, 20, 80]))]
    if draw.random() < 0.2:
        stored.append(draw.choice(ODD_ENTRIES))
    written = [stored[0].replace("20000000", "21000000"), *stored[1:]]
    if draw.random() < 0.6:
        number = draw.randint(0, len(written))
        written[number:number + 1] = [draw_tenant(draw, number, draw.choice([0, 0.3]))] if draw.random() < 0.9 else []
    if draw.random() < 0.15:
        written.append(draw.choice(ODD_ENTRIES))
    line_break = draw.choice(["\n"] * 8 + ["\r\n", "\r"])
    before, after = ("".join(["overrides:\n", *entries]).replace("\n", line_break) for entries in (stored, written))
    return before, after


def runtime_with(text: str) -> dict[str, Any]:
    runtime: dict[str, Any] = runtime_of(Values())
    return runtime | {"data": {"overrides.yaml": text}}


@pytest.mark.parametrize("name", RULES)
def test_drawn_updates_get_the_same_answers(tmp_path: Path, name: str) -> None:
    """The plugins compare each answer, and the logs at the end."""
    draw = random.Random(name)
    allowed = 0
    with GuardedCluster(make_certificates(tmp_path / "certs"), tmp_path, RULES[name], reads_config_maps=name == "recommended") as cluster:
        for _ in range(UPDATES):
            stored, written = draw_update(draw)
            cluster.store(config_of(Values()), runtime_with(stored))
            allowed += cluster.write(runtime_with(written)).is_allowed
    print(f"{allowed} of {UPDATES} updates were allowed")
    assert 0 < allowed < UPDATES
