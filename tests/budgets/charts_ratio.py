#!/usr/bin/env python3
"""`check` of a directory of rendered charts, 40 KB each, against a bare libyaml pass over them: charts_ratio.py PROGRAM PURE_PATH

Counted in instructions. What more files cost more is compared, so the program's start cancels out.
"""
import pathlib
import sys
import tempfile

from counting import instructions

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from recordings import CHARTS, lines  # noqa: E402

MOST = 3.0
SIZE = 40_000
FEW, MANY = 6, 18


def write(directory, count):
    """The charts in turn, until a file is large enough; each in a namespace of its own."""
    renders = [chart["yaml"] for chart in lines(CHARTS)]
    for number in range(count):
        text = ""
        while len(text) < SIZE:
            text += renders[(number + len(text)) % len(renders)]
        (directory / f"{number}.yaml").write_text(text.replace("namespace: default", f"namespace: team-{number}"))


def main():
    program, pure_path = sys.argv[1:]
    ours, libyaml = [], []
    for count in (FEW, MANY):
        with tempfile.TemporaryDirectory() as name:
            directory = pathlib.Path(name)
            write(directory, count)
            ours.append(instructions(program, "check", "--jobs", "1", directory))
            together = directory / "all"
            together.write_text("".join(file.read_text() for file in sorted(directory.glob("*.yaml"))))
            libyaml.append(instructions(pure_path, "libyaml", together, "1"))
    ratio = (ours[1] - ours[0]) / (libyaml[1] - libyaml[0])
    print(f"{(ours[1] - ours[0]) // (MANY - FEW):,} instructions a chart, {ratio:.2f} of libyaml's; at most {MOST:g}")
    if ratio > MOST:
        sys.exit("Find what came in: valgrind --tool=callgrind, then callgrind_annotate.")


if __name__ == "__main__":
    main()
