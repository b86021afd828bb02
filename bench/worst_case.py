#!/usr/bin/python3
"""The webhook's peak memory under the worst load of docs/limits.md, beside the pods' limit: bench/worst_case.py PROGRAM"""

import os
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests" / "functional"))
import program  # type: ignore[import-not-found]
import worst_load  # type: ignore[import-not-found]
from stored_config_maps import ConfigMapServer  # type: ignore[import-not-found]


def peak_mib(folder: Path) -> int:
    certs = program.make_certificates(folder / "certs")
    with ConfigMapServer(certs, folder) as api:
        flags = ["--workers", worst_load.POD_WORKERS, "--read-configmaps", *api.flags, *worst_load.PATIENT_FLAGS]
        with program.Serve(certs, folder / "log", *flags) as server, worst_load.all_connections_held(server):
            worst_load.post_large_bodies(server)
            worst_load.post_costly_bodies(server, api)
            return int(worst_load.peak_mib(server))


if __name__ == "__main__":
    program.BINARY = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as directory, worst_load.many_descriptors():
        mib = peak_mib(Path(directory))
    print(f"\nthe worst load: a peak of {mib} MiB, which is {mib / worst_load.POD_LIMIT_MIB:.2f} of the pods' limit")
