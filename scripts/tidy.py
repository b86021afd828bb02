#!/usr/bin/env python3
"""Runs clang-tidy on the given files, and fails if it finds anything. Run it at the top of the repository.

Most of a check's time goes into the standard library's headers, so the checks first run on batches of files. Each file then
has a run of its own, which alone decides. If its batch was clean, that run needs only the checks that a batch cannot do.
"""

import argparse
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

CLANG_TIDY = "clang-tidy-19"
# These look only at the main file, or would take a name of another file in the batch for a hidden one.
SINGLE_FILE_CHECKS = ["misc-unused-using-decls", "clang-diagnostic-shadow"]
# The build may be GCC's, whose options clang does not know. cmake/build_settings.cmake explains the others.
IGNORED_WARNINGS = ["unknown-warning-option", "unused-command-line-argument", "ignored-optimization-argument",
                    "deprecated-declarations", "sign-conversion", "missing-designated-field-initializers"]
# cmake/rooms.cmake cuts a library into the same batches, so the build has shown that their names do not clash.
SOURCES_PER_BATCH = 45
STAMP_LIFETIME_SECONDS = 30 * 86400


@dataclass
class Batch:
    """Files that are compiled with the same flags."""

    flags: list[str]
    files: list[Path]

    @contextmanager
    def compile_arguments(self) -> Iterator[list[str]]:
        """Yields the arguments with which a Clang tool reads the files as one translation unit, without compiler warnings."""
        # Outside the repository, clang-tidy would not find .clang-tidy.
        Path("build").mkdir(exist_ok=True)
        with tempfile.NamedTemporaryFile("w", dir="build", suffix=".cpp") as unit:
            unit.writelines(f'#include "{file.absolute()}"\n' for file in self.files)
            unit.flush()
            yield [unit.name, "--", *self.flags, "-w"]


def targets_in(build_dir: Path) -> list[Batch]:
    """Returns the sources of each target of CMake, in the order of the build."""
    targets: dict[tuple[str, ...], Batch] = {}
    for entry in json.loads((build_dir / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        output_at = words.index("-o")
        flags, target = words[1:output_at], words[output_at + 1].partition(".dir/")[0]
        source = Path(os.path.relpath(Path(entry["file"]).resolve()))
        targets.setdefault((target, *flags), Batch(flags, [])).files.append(source)
    return list(targets.values())


def library_of(file: Path) -> Path | None:
    """Returns the folder with the library's sources, such as src/yaml or tests/yaml.

    A file such as tests/table.hpp has none: it serves many targets, whose flags differ.
    """
    match file.parent.parts:
        case ("include", _, name, *_):
            return Path("src", name)
        case (top, name, *_):
            return Path(top, name)
    return None


def source_batches(targets: list[Batch], files: list[Path]) -> Iterator[Batch]:
    for target in targets:
        for start in range(0, len(target.files), SOURCES_PER_BATCH):
            yield Batch(target.flags, [file for file in target.files[start:start + SOURCES_PER_BATCH] if file in files])


def header_batches(targets: list[Batch], files: list[Path]) -> Iterator[Batch]:
    """Headers stay apart from sources, because the check of names overlooks a name once a macro has used it."""
    headers_by_library = defaultdict(list)
    for file in files:
        if file.suffix == ".hpp" and (library := library_of(file)):
            headers_by_library[library].append(file)
    for library, headers in headers_by_library.items():
        library_targets = [target for target in targets if any(library_of(source) == library for source in target.files)]
        if library_targets:
            yield Batch(library_targets[0].flags, headers)


def batches_of(build_dir: Path, files: list[Path]) -> list[Batch]:
    """Divides the files into batches, none of which is empty. A file that belongs to no library of the build is left out."""
    targets = targets_in(build_dir)
    return [batch for batch in (*source_batches(targets, files), *header_batches(targets, files)) if batch.files]


@dataclass
class Linter:
    build_dir: Path
    header_filter: str
    more_checks: str

    def clean_files_of(self, batch: Batch) -> list[Path]:
        """Returns all files of the batch or none. An #include may spell a path in any way, so the filter has only names."""
        names = "|".join(re.escape(file.name) for file in batch.files)
        with batch.compile_arguments() as arguments:
            done = run_clang_tidy(f"--header-filter={self.header_filter}|/({names})$",
                                  "--checks=" + ",".join(f"-{check}" for check in SINGLE_FILE_CHECKS), *arguments)
        if done.returncode == 0:
            return batch.files
        print(f"tidy: the batch of {batch.files[0]} is not clean, so its {len(batch.files)} files are checked one by one", flush=True)
        return []

    def passes(self, file: Path, checks: list[str]) -> bool:
        """Prints what it finds. The checks amend those of .clang-tidy."""
        done = run_clang_tidy(f"-p={self.build_dir}", f"--header-filter={self.header_filter}",
                              "--checks=" + ",".join([*checks, self.more_checks]), str(file))
        if done.returncode != 0:
            print(re.sub(r"(?m)^\d+ warnings? generated\.\n", "", done.stdout), end="", flush=True)
        return done.returncode == 0

    def configuration(self) -> bytes:
        """Returns all that a verdict depends on, except for the file and its headers."""
        version = re.sub(r".*Host CPU.*", "", subprocess.check_output([CLANG_TIDY, "--version"], text=True))
        settings = [Path(name).read_text() for name in (__file__, ".clang-tidy", "cmake/build_settings.cmake")]
        return json.dumps([version, self.header_filter, self.more_checks, *settings]).encode()


def run_clang_tidy(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = [CLANG_TIDY, "--quiet", *(f"--extra-arg=-Wno-{warning}" for warning in IGNORED_WARNINGS), *arguments]
    # clang-tidy walks a large heap, which is faster on huge pages.
    return subprocess.run(command, env=os.environ | {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")


def missing_stamps(folder: Path, configuration: bytes, files: list[Path]) -> dict[Path, Path]:
    """Returns the path of each stamp that is missing. Call it before the run, so that an edit during the run is not marked as clean."""
    folder.mkdir(parents=True, exist_ok=True)
    for stamp in folder.iterdir():
        if stamp.stat().st_mtime < time.time() - STAMP_LIFETIME_SECONDS:
            stamp.unlink(missing_ok=True)
    missing = {}
    for file in files:
        stamp = folder / hashlib.sha256(b"\0".join([configuration, bytes(file), file.read_bytes()])).hexdigest()
        if stamp.exists():
            stamp.touch()
        else:
            missing[file] = stamp
    return missing


def job_count() -> int:
    return int(os.environ.get("JOBS") or len(os.sched_getaffinity(0)))


def lint(linter: Linter, files: list[Path], stamps: dict[Path, Path]) -> bool:
    def passes(file: Path) -> bool:
        has_passed = linter.passes(file, ["-*", *SINGLE_FILE_CHECKS] if file in clean_in_batch else [])
        if has_passed and file in stamps:
            stamps[file].touch()
        return has_passed

    batches = [batch for batch in batches_of(linter.build_dir, files) if len(batch.files) > 1]
    with ThreadPoolExecutor(job_count()) as pool:
        clean_in_batch = {file for clean in pool.map(linter.clean_files_of, batches) for file in clean}
        verdicts = list(pool.map(passes, files))
    return all(verdicts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--header-filter", default="^$", help="report findings in these included headers too")
    parser.add_argument("--more-checks", default="", help="run these on each file, beside those of .clang-tidy")
    parser.add_argument("--stamps", type=Path, metavar="FOLDER",
                        help="skip a file that has passed, until it, the configuration or clang-tidy changes. A stamp does not cover "
                             "included headers, so give headers as files of their own, and now and then run without stamps")
    parser.add_argument("build_dir", type=Path, help="has compile_commands.json")
    parser.add_argument("files", type=Path, nargs="+")
    options = parser.parse_args()
    linter = Linter(options.build_dir, options.header_filter, options.more_checks)
    files, stamps = options.files, {}
    if options.stamps:
        stamps = missing_stamps(options.stamps, linter.configuration(), files)
        files = list(stamps)
    return 0 if lint(linter, files, stamps) else 1


if __name__ == "__main__":
    sys.exit(main())
