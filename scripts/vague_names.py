#!/usr/bin/env python3
"""Fails if one of the given C++ files declares a variable or a parameter with a vague name. Run it at the top of the repository.

This is a query for clang-query instead of a check in .clang-tidy, because that configuration also applies to the spared files.
"""

import argparse
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tidy import Batch, batches_of, job_count, missing_stamps

CLANG_QUERY = "clang-query-19"
VAGUE_NAMES = ["one", "what", "made", "said", "told"]
QUERY = "match namedDecl(anyOf(varDecl(), bindingDecl()), hasAnyName({}))".format(", ".join(f'"{name}"' for name in VAGUE_NAMES))


def find_errors(batch: Batch) -> list[str]:
    """Returns a message for each vague name in the batch's files, or the compiler's errors if the batch does not compile."""
    with batch.compile_arguments() as arguments:
        query = subprocess.run([CLANG_QUERY, "-c", QUERY, *arguments], capture_output=True, text=True, errors="replace", check=False)
    # clang-query exits with 0 after a compile error, although it may then have missed declarations.
    if query.returncode != 0 or "error: " in query.stderr:
        return [f"cannot check the names in the batch of {batch.files[0]}:\n{query.stdout}{query.stderr}"]
    files_by_real_path = {file.resolve(): file for file in batch.files}
    # A template is reported once for each instantiation.
    declarations = dict.fromkeys(re.findall(r'(?m)^(.+):(\d+:\d+): note: "root" binds here$', query.stdout))
    return [f"{file}:{position}: error: vague variable name; name it for what it holds (not allowed: {', '.join(VAGUE_NAMES)})"
            for path, position in declarations if (file := files_by_real_path.get(Path(path).resolve()))]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--stamps", type=Path, metavar="FOLDER", required=True, help="skip a file that has passed, until it changes")
    parser.add_argument("build_dir", type=Path, help="has compile_commands.json")
    parser.add_argument("files", type=Path, nargs="+")
    options = parser.parse_args()
    stamps = missing_stamps(options.stamps, Path(__file__).read_bytes(), options.files)
    batches = batches_of(options.build_dir, list(stamps))
    with ThreadPoolExecutor(job_count()) as pool:
        for batch, errors in zip(batches, pool.map(find_errors, batches), strict=True):
            if errors:
                print(*errors, sep="\n")
            else:
                for file in batch.files:
                    stamps[file].touch()
    unchecked = set(stamps).difference(*(batch.files for batch in batches))
    for file in sorted(unchecked):
        print(f"{file}: error: cannot check its names, because it belongs to no library of the build")
    return 0 if all(stamp.exists() for stamp in stamps.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
