#!/usr/bin/env python3
"""Holds the instructions of one admission against its budget: instruction_budget.py PURE_PATH REVIEW [--set]"""
import pathlib
import re
import sys
import tempfile
import tomllib

from counting import instructions

HERE = pathlib.Path(__file__).resolve().parent
BUDGETS = HERE / "instructions.toml"
README_POLICY = HERE.parent.parent / "bench" / "opa" / "values.yaml"
HEAD_ROOM = 1.10
sys.path.insert(0, str(HERE.parent.parent / "bench"))
import workload  # noqa: E402


def instructions_each(pure_path, name):
    """Of one admission once memory is warm: what more admissions cost more, start and load cancel out."""
    few, many = (1, 2) if name in (workload.CONFIG_MAP, workload.UPDATE, *workload.EDITS) else (10, 110)
    with tempfile.TemporaryDirectory() as directory:
        workload.write(directory)
        review = f"{directory}/{name}.json"
        mode, policy = ("write", [README_POLICY]) if name in workload.EDITS else ("admit", [])
        of_few, of_many = (instructions(pure_path, mode, review, count, *policy) for count in (few, many))
        return (of_many - of_few) // (many - few)


def set_budget(name, counted):
    text, changes = re.subn(rf"(?m)^{re.escape(name)} = .*$", f"{name} = {counted}", BUDGETS.read_text())
    if changes != 1:
        sys.exit(f"{BUDGETS} has no line for {name}")
    BUDGETS.write_text(text)


def main():
    pure_path, name, *options = sys.argv[1:]
    counted = instructions_each(pure_path, name)
    if options == ["--set"]:
        return set_budget(name, counted)
    budget = tomllib.loads(BUDGETS.read_text())[name]
    print(f"{name}: {counted:,} instructions, {counted / budget:.2f} of the budget of {budget:,}")
    if counted > budget * HEAD_ROOM:
        sys.exit(f"more than {HEAD_ROOM - 1:.0%} over the budget. Find what came in: valgrind --tool=callgrind {pure_path} "
                 f"admit REVIEW.json 100, then callgrind_annotate.\nIf it is worth it, raise the budget and say why in "
                 f"the commit message:\n  {sys.argv[0]} {pure_path} {name} --set")
    if counted < budget / HEAD_ROOM:
        print(f"Well done. Keep it: {sys.argv[0]} {pure_path} {name} --set")


if __name__ == "__main__":
    main()
