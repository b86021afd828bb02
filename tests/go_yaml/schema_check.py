"""Reads recorded files as JSON from standard input: the schema that the program prints must take what Tempo loads.

Usage: go_yaml -of json | schema_check.py path/to/tempo-admission
"""

import collections
import json
import os
import subprocess
import sys

import jsonschema


def schema(program, of, version):
    done = subprocess.run([program, "schema", of, "--tempo-version", version], check=True, capture_output=True)
    loaded = json.loads(done.stdout)
    jsonschema.Draft7Validator.check_schema(loaded)
    return jsonschema.Draft7Validator(loaded)


def main():
    sys.setrecursionlimit(100_000)  # some recorded files are nested deeply
    validators, counts, differences = {}, collections.Counter(), 0
    step = 1 if os.environ.get("DRAWS") == "all" else 4  # Each file is then tried with every fourth version.
    for number, line in enumerate(sys.stdin):
        recorded = json.loads(line)
        for version, verdict in list(recorded["tempo"].items())[number % step::step]:
            key = recorded["of"], version
            if key not in validators:
                validators[key] = schema(sys.argv[1], *key)
            error = next(validators[key].iter_errors(recorded["content"]), None)
            accepted = verdict == "accept"
            counts[key, accepted, error is None] += 1
            # Tempo 2.4 loads an empty tenant, and crashes at the next scrape: the schema is right to refuse it.
            is_empty_tenant = version == "2.4" and error is not None and error.instance is None
            if accepted and error and not is_empty_tenant:
                differences += 1
                if differences <= 20:
                    print(f"--- Tempo {version} loads\n{recorded['text'][:1000]}\nthe schema: {error.message[:300]} "
                          f"at {'.'.join(map(str, error.absolute_path))}")
    for of, version in sorted(validators):
        refused = [counts[(of, version), False, valid] for valid in (False, True)]
        print(f"{of}, Tempo {version}: catches {refused[0]} of {sum(refused)} files that Tempo refuses")
    print(f"schema: {sum(counts.values())} verdicts, {differences} differences")
    return 1 if differences or not counts else 0


if __name__ == "__main__":
    sys.exit(main())
