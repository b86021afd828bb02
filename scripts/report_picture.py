#!/usr/bin/python3
"""Makes docs/audit-report.png: the top of the HTML report on the tests' audited cluster, as Chromium shows it.

usage: TEMPO_ADMISSION_BINARY=PROGRAM scripts/report_picture.py     (needs chromium and kubectl)
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path[:0] = [str(ROOT / "tests"), str(ROOT / "tests" / "functional")]
from audited_cluster import RULES, audited_cluster  # type: ignore[import-not-found]  # noqa: E402
from fake_api_server import FakeApiServer, admitted_by  # type: ignore[import-not-found]  # noqa: E402
from stored_objects import POLICY_HEAD  # type: ignore[import-not-found]  # noqa: E402
from support.program import Serve, make_certificates, run  # type: ignore[import-not-found]  # noqa: E402

PICTURE = ROOT / "docs" / "audit-report.png"
WIDTH, HEIGHT = 1100, 970


def write_report(folder: Path) -> Path:
    """The scan goes through a context of kubectl, because the report takes the cluster's name from that."""
    kubeconfig, page = folder / "kubeconfig", folder / "report.html"
    (folder / "policy.yaml").write_text(POLICY_HEAD + RULES)
    pod = Serve(make_certificates(folder / "certs"), folder / "log", "--policy", folder / "policy.yaml", "--mode=audit")
    with pod, FakeApiServer(None, folder) as api:
        api.on_dry_run = admitted_by(pod)
        api.store(*audited_cluster())
        kubeconfig.write_text(json.dumps({
            "clusters": [{"name": "example", "cluster": {"server": f"http://127.0.0.1:{api.port}"}}],
            "contexts": [{"name": "example", "context": {"cluster": "example"}}]}))
        done = run("scan", "--policy=installed", "--format=html", "--fail-on=never", "--kubeconfig", kubeconfig, "--context=example")
    if done.returncode != 0:
        sys.exit(done.stderr.decode())
    page.write_bytes(done.stdout)
    return page


def main() -> None:
    as_root = ["--no-sandbox"] if os.geteuid() == 0 else []  # Chromium refuses to start otherwise.
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["chromium", "--headless", *as_root, "--disable-background-networking", "--host-resolver-rules=MAP * ~NOTFOUND",
                        "--hide-scrollbars", f"--user-data-dir={folder}/profile", f"--window-size={WIDTH},{HEIGHT}",
                        f"--screenshot={PICTURE}", write_report(Path(folder)).as_uri()], check=True, capture_output=True)
    print(PICTURE.relative_to(ROOT))


if __name__ == "__main__":
    main()
