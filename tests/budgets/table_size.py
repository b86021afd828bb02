#!/usr/bin/env python3
"""Holds what the tables of Tempo's fields add to the program: table_size.py OBJECT...

Counts the bytes of the object file that are loaded, and of the relocations that the dynamic linker applies before
main(): pages with those are copied, and take memory in each process.
"""
import re
import subprocess
import sys

SOURCE = "schema/tempo_fields.cpp"
MOST_BYTES = 288 * 1024  # 258 KB in December 2026, with three versions


def sections(path):
    """Yields name, size and flags of each."""
    listed = subprocess.run(["readelf", "--section-headers", "--wide", path], capture_output=True, text=True, check=True)
    for line in listed.stdout.splitlines():
        found = re.match(r"\s*\[\s*\d+\]\s+(\S+)\s+\S+\s+\S+\s+\S+\s+([0-9a-f]+)\s+\S+\s+([A-Za-z]*)", line)
        if found:
            yield found[1], int(found[2], 16), found[3]


def main():
    path, = (path for path in sys.argv[1:] if path.endswith((f"{SOURCE}.o", f"{SOURCE}.obj")))
    counted = list(sections(path))
    loaded = sum(size for _, size, flags in counted if "A" in flags)
    relocations = sum(size for name, size, _ in counted if name.startswith(".rela.data"))
    print(f"{SOURCE}: {loaded:,} bytes and {relocations:,} of relocations; at most {MOST_BYTES:,} together")
    if not 0 < loaded + relocations <= MOST_BYTES:
        sys.exit("Is a default that nobody needs in the table? See scripts/config_schema.py.")


if __name__ == "__main__":
    main()
