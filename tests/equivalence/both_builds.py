#!/usr/bin/python3 -S
"""Runs a command with the programs OLD and NEW. If they print or return different things, it says so and exits with 99."""

import difflib
import os
import subprocess
import sys

DIFFERENT = 99
ARGUMENTS = sys.argv[1:]
# Other commands name the build, or change files or a cluster.
IS_REPEATABLE = ARGUMENTS[:1] in (["check"], ["review"], ["tenants"], ["policy"]) and not any(one.startswith("--fix") for one in ARGUMENTS)
# A pipe that is named as a file can be read only once, and captured output would no longer go to a terminal.
USES_OWN_STREAMS = sys.stdout.isatty() or any(one.startswith("/dev/fd/") for one in ARGUMENTS)


def outcome(program, given):
    done = subprocess.run([os.environ[program], *ARGUMENTS], input=given, capture_output=True, check=False)
    return done.returncode, done.stdout, done.stderr


def main():
    if USES_OWN_STREAMS or not IS_REPEATABLE:
        os.execv(os.environ["NEW"], [os.environ["NEW"], *ARGUMENTS])
    reads_input = ARGUMENTS[0] == "review" or any(one == "-" or one.endswith("=-") for one in ARGUMENTS)
    given = sys.stdin.buffer.read() if reads_input else b""
    old, new = outcome("OLD", given), outcome("NEW", given)
    if old != new:  # An answer may have the time in it.
        old, new = outcome("OLD", given), outcome("NEW", given)
    if old != new:
        lines = [[f"exit {code}", *(out + err).decode(errors="replace").splitlines()] for code, out, err in (old, new)]
        print("the builds differ:", *difflib.unified_diff(*lines, "OLD", "NEW", lineterm=""), sep="\n", file=sys.stderr)
        return DIFFERENT
    sys.stdout.buffer.write(new[1])
    sys.stderr.buffer.write(new[2])
    return new[0]


sys.exit(main())
