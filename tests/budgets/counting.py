"""Counts the instructions of a command. Cachegrind without its caches takes half the time of callgrind."""
import re
import subprocess
import sys

COUNTER = ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--demangle=no", "--cachegrind-out-file=/dev/null"]
COUNT = r"I +refs: +([\d,]+)"


def instructions(*command):
    """The command must succeed."""
    run = subprocess.run([*COUNTER, *map(str, command)], capture_output=True, text=True)
    counted = re.search(COUNT, run.stderr)
    if run.returncode != 0 or not counted:
        sys.exit(f"valgrind could not count:\n{run.stderr}")
    return int(counted[1].replace(",", ""))
