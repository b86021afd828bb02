"""Programs of Debian 13 for what those of Debian 12 cannot show. They are unpacked, and not installed."""

import fcntl
import subprocess

from harness.tools import CACHE

ROOT = CACHE / "debian-13"
PACKAGES = "openssl,openssl-provider-fips,prometheus"


def libraries():
    """Unpacks the packages if need be, and returns the folder of their libraries."""
    stamp = ROOT / f"has-{PACKAGES}"
    with ROOT.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # Several runs of pytest may ask at the same time.
        if not stamp.exists():
            subprocess.run(["rm", "-rf", ROOT], check=True)
            subprocess.run(["mmdebstrap", "--quiet", "--variant=extract", f"--include={PACKAGES}", "trixie", ROOT], check=True)
            stamp.touch()
    return next(ROOT.glob("usr/lib/*/ossl-modules")).parent


def loader():
    """Returns the start of a command that runs a program with those libraries."""
    return [str(next(libraries().glob("ld-linux*"))), "--library-path", str(libraries())]
