#!/usr/bin/env python3
"""Writes what is generated: the families of codes in docs/findings.md, docs/commands.md, and parts of the Helm chart (chart.py).

    scripts/docs.py PROGRAM           write the files
    scripts/docs.py --check PROGRAM   fail if a file differs from what would be written
"""

import difflib
import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

import chart
from commands_page import commands_page

ROOT = Path(__file__).resolve().parents[1]
DOCS = ROOT / "docs"
MARKED = re.compile(r"(<!-- findings: table -->\n).*?(<!-- end of findings -->\n)", re.DOTALL)


def table(findings):
    rows = ["| prefix | page | codes |", "| --- | --- | --- |"]
    for prefix, count in sorted(Counter(finding["code"].split("/")[0] for finding in findings).items()):
        page = f"findings/{prefix}.md"
        title = (DOCS / page).read_text(encoding="utf-8").splitlines()[0].removeprefix("# ")
        rows.append(f"| `{prefix}/` | [{title}]({page}) | {count} |")
    return "\n".join(rows) + "\n"


def main():
    check = sys.argv[1] == "--check"
    program = sys.argv[-1]
    printed = subprocess.run([program, "check", "--explain", "all", "--format", "json"], capture_output=True, check=True)
    index = DOCS / "findings.md"
    texts = {index: MARKED.sub(lambda m: f"{m[1]}\n{table(json.loads(printed.stdout))}\n{m[2]}", index.read_text(encoding="utf-8"))}
    texts[DOCS / "commands.md"] = commands_page(program)
    texts |= chart.generated(program)
    differences = []
    for path, after in texts.items():
        before = path.read_text(encoding="utf-8") if path.exists() else ""
        name = str(path.relative_to(ROOT))
        if check:
            differences += difflib.unified_diff(before.splitlines(), after.splitlines(), name, "make docs", lineterm="", n=1)
        elif after != before:
            path.write_text(after, encoding="utf-8")
            print(name)
    if differences:
        sys.exit("\n".join([*differences, "docs: these files differ from what they are made from; run `make docs`"]))


main()
