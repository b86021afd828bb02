"""Queries and alerts on made-up series, by promtool's unit tests. There is one sample a minute, and no time passes."""

import json
import subprocess
from collections.abc import Iterable, Mapping
from pathlib import Path

from harness.tools import tool


def expect(query: str, minute: int, value: float | None) -> dict[str, object]:
    """The query's results must add up to the value. None stands for no result."""
    samples = [] if value is None else [{"labels": "{}", "value": value}]
    return {"expr": f"sum({query})", "eval_time": f"{minute}m", "exp_samples": samples}


def scenario(name: str, series: Mapping[str, str], *expected: Mapping[str, object]) -> dict[str, object]:
    return {"name": name, "interval": "1m", "promql_expr_test": expected,
            "input_series": [{"series": selector, "values": values} for selector, values in series.items()]}


def verify(folder: Path, scenarios: Iterable[Mapping[str, object]], rules: Iterable[Mapping[str, object]] = ()) -> None:
    (folder / "rules.json").write_text(json.dumps({"groups": [{"name": "rules", "rules": list(rules)}]}))
    (folder / "test.json").write_text(json.dumps({"rule_files": ["rules.json"], "tests": list(scenarios)}))
    done = subprocess.run([tool("promtool"), "test", "rules", "test.json"], cwd=folder, text=True, capture_output=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
