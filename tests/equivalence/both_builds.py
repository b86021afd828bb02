#!/usr/bin/python3 -S
"""Runs a command with the programs OLD and NEW. If they print, return or write different things, it says so and exits with 99.

comparison.py sets TEST_FOLDER, in which `--fix` may write, and OUTCOMES, a file that gets a line for each comparison.
"""

import contextlib
import difflib
import os
import shutil
import subprocess
import sys

DIFFERENT = 99
ARGUMENTS = sys.argv[1:]
FOLDER = os.environ.get("TEST_FOLDER")
FIXES = "TEMPO_ADMISSION_FIX" in os.environ or any(one.startswith("--fix") for one in ARGUMENTS)
# Other commands name the build, or talk to a cluster.
IS_REPEATABLE = ARGUMENTS[:1] in (["check"], ["review"], ["tenants"], ["policy"]) and (FOLDER or not FIXES)
# A pipe that is named as a file can be read only once, and captured output would no longer go to a terminal.
USES_OWN_STREAMS = sys.stdout.isatty() or any(one.startswith("/dev/fd/") for one in ARGUMENTS)


@contextlib.contextmanager
def folder_replaced_by_copy():
    """The copy has the path of the original, because reports name their files."""
    directory, original = os.getcwd(), f"{FOLDER}.original"
    os.rename(FOLDER, original)
    try:
        subprocess.run(["/bin/cp", "-a", original, FOLDER], check=True)
        os.chdir(directory)
        yield
    finally:
        shutil.rmtree(FOLDER)
        os.rename(original, FOLDER)
        os.chdir(directory)


def files():
    for path in sorted(os.path.join(parent, name) for parent, _, names in os.walk(FOLDER) for name in names):
        yield f"file {path} with mode {os.lstat(path).st_mode:o}\n".encode()
        # The log of a running server grows by itself.
        if os.path.isfile(path) and not path.endswith((".log", ".log.old")):
            with open(path, "rb") as file:
                yield file.read()


def outcome(program, given):
    done = subprocess.run([os.environ[program], *ARGUMENTS], input=given, capture_output=True, check=False)
    return done.returncode, done.stdout, done.stderr, b"".join(files()) if FIXES else b""


def outcomes(given):
    with folder_replaced_by_copy() if FIXES else contextlib.nullcontext():
        old = outcome("OLD", given)
    return old, outcome("NEW", given)


def record(text):
    with open(os.environ.get("OUTCOMES", os.devnull), "a") as file:
        print(text, file=file)


def main():
    if USES_OWN_STREAMS or not IS_REPEATABLE:
        os.execv(os.environ["NEW"], [os.environ["NEW"], *ARGUMENTS])
    reads_input = ARGUMENTS[0] == "review" or any(one in ("-", "/dev/stdin") or one.endswith("=-") for one in ARGUMENTS)
    given = sys.stdin.buffer.read() if reads_input else b""
    old, new = outcomes(given)
    if old != new and not FIXES:  # An answer may have the time in it.
        old, new = outcomes(given)
    if old != new:
        lines = [[f"exit {code}", *b"".join(texts).decode(errors="replace").splitlines()] for code, *texts in (old, new)]
        difference = "\n".join(["the builds differ:", *difflib.unified_diff(*lines, "OLD", "NEW", lineterm="")])
        record(difference)
        print(difference, file=sys.stderr)
        return DIFFERENT
    record("equal fixes" if FIXES else "equal commands")
    sys.stdout.buffer.write(new[1])
    sys.stderr.buffer.write(new[2])
    return new[0]


sys.exit(main())
