#!/usr/bin/env python3
"""Holds what judging a file costs against a bare libyaml pass over it: libyaml_ratio.py PURE_PATH NAME

Both are counted in instructions, once memory is warm. The bounds are in of_libyaml.toml.
"""
import pathlib
import sys
import tempfile
import tomllib

from counting import instructions
from instruction_budget import workload

HERE = pathlib.Path(__file__).resolve().parent


def each(pure_path, what, path):
    few, many = 3, 9
    counted = [instructions(pure_path, what, path, count) for count in (few, many)]
    return (counted[1] - counted[0]) // (many - few)


def main():
    pure_path, name = sys.argv[1:]
    with tempfile.TemporaryDirectory() as directory:
        workload.write(directory)
        what, path = ("config", HERE / "tempo.yaml") if name == "tempo" else ("judge", f"{directory}/{name}.yaml")
        ours, libyaml = each(pure_path, what, path), each(pure_path, "libyaml", path)
    bound = tomllib.loads((HERE / "of_libyaml.toml").read_text())[name]
    print(f"{name}: {ours:,} instructions, {ours / libyaml:.2f} of libyaml's {libyaml:,}; at most {bound}")
    if ours > bound * libyaml:
        sys.exit("Find what came in: valgrind --tool=callgrind, then callgrind_annotate.")


if __name__ == "__main__":
    main()
