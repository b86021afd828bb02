#!/usr/bin/env python3
"""Counts the conformance cases that really ran: reads test results (JUnit XML of ctest and pytest), not sources.

usage: scripts/conformance.py [--require-all] RESULTS.xml...

A case counts if a test with its number in its name (Case083, test_case_083_...) ran and passed, and none failed.
The cases are listed in tests/conformance.toml. Exit 1 for a failed case, for a number that is not listed, or with
--require-all for a case that did not run.
"""

import re
import sys
import tomllib
import xml.etree.ElementTree as ElementTree
from pathlib import Path

CASES = Path(__file__).resolve().parents[1] / "tests" / "conformance.toml"
NUMBERS = re.compile(r"[Cc]ases?_?\d{3}(?:_?(?:[Aa]nd|[Cc]ase)?_?\d{3})*(?!\d)")


def numbers_in(name):
    """Case083 -> {83}; Case083And084 and test_case_083_084_x -> {83, 84}."""
    return {int(n) for run in NUMBERS.findall(name) for n in re.findall(r"\d{3}", run)}


def outcome_of(testcase):
    if testcase.find("failure") is not None or testcase.find("error") is not None:
        return "failed"
    if testcase.find("skipped") is not None or testcase.get("status") in {"notrun", "disabled"}:
        return "skipped"
    return "passed"


def outcomes(xml_texts):
    """{case: {"passed" | "failed" | "skipped", ...}} of every numbered test in the results."""
    seen = {}
    for text in xml_texts:
        for testcase in ElementTree.fromstring(text).iter("testcase"):
            for number in numbers_in(f"{testcase.get('classname', '')}.{testcase.get('name', '')}"):
                seen.setdefault(number, set()).add(outcome_of(testcase))
    return seen


def titles_in(toml: str) -> dict[int, str]:
    """{case: title} of all topics. Raises ValueError for a number that is listed twice."""
    titles: dict[int, str] = {}
    for topic in tomllib.loads(toml).values():
        for number, title in topic.items():
            if int(number) in titles:
                raise ValueError(f"case {number} is listed twice")
            titles[int(number)] = title
    return titles


def report(seen: dict[int, set[str]], titles: dict[int, str], require_all: bool) -> tuple[list[str], bool]:
    """Lines to print, and whether all is well."""
    failed = {n for n in titles if "failed" in seen.get(n, ())}
    passed = {n for n in titles if "passed" in seen.get(n, ())} - failed
    missing = titles.keys() - passed - failed
    unknown = seen.keys() - titles.keys()
    lines = [f"conformance: {len(passed)} of {len(titles)} cases ran and passed"]
    for label, numbers in (("failed", failed), ("not run", missing)):
        lines += [f"conformance: {label}: {n} ({titles[n]})" for n in sorted(numbers)]
    lines += [f"conformance: no such case: {n}" for n in sorted(unknown)]
    return lines, not failed and not unknown and not (require_all and missing)


def main(arguments):
    require_all = "--require-all" in arguments
    paths = [Path(a) for a in arguments if a != "--require-all"]
    if not paths:
        sys.exit(__doc__)
    titles = titles_in(CASES.read_text(encoding="utf-8"))
    lines, good = report(outcomes(p.read_text(encoding="utf-8") for p in paths), titles, require_all)
    print("\n".join(lines))
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
