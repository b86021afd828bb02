"""Each kubectl command in the report of a scan reaches the cluster that was scanned."""

import json
import re
import shlex

import pytest
from stored_objects import GOOD, manifest, querier, workload
from support.environment import PYTHON_SHEBANG
from support.program import run

STALE = querier("stale")
STALE["metadata"]["annotations"] = {"prometheus.io/scrape": "true", "prometheus.io/port": "3100", "prometheus.io/path": "/metrics"}
CONFIG = "overrides: {per_tenant_override_config: /conf/overrides.yaml}\n"
OBJECTS = [querier(), STALE, workload({"configMap": {"name": "traces"}}),
           manifest("ConfigMap", "traces", {}, data={"tempo.yaml": CONFIG, "overrides.yaml": GOOD})]
# Stands in for kubectl: its current context is "lab", and its proxy lists OBJECTS.
KUBECTL = f"""{PYTHON_SHEBANG}
import http.server, json, socketserver, sys
flags = dict(word.split("=", 1) for word in sys.argv if "=" in word)
if "view" in sys.argv:
    sys.exit(print((flags["--context"] or "lab") + "\\nhttps://lab.example", end=""))
class Lists(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        items = [one for one in {OBJECTS!r} if "/" + one["kind"].lower() + "s" in self.path]
        body = json.dumps(dict(kind="List", metadata=dict(), items=items)).encode()
        self.wfile.write(b"HTTP/1.1 200 OK\\r\\nConnection: close\\r\\nContent-Length: %d\\r\\n\\r\\n%s" % (len(body), body))
server = socketserver.UnixStreamServer(flags["-u"], Lists)
print("Starting to serve", flush=True)
server.serve_forever()
"""


@pytest.mark.parametrize("given, named", [
    ([], ["--context=lab"]),
    (["--context", "eu west"], ["--context=eu west"]),
    (["--kubeconfig", "Ann's clusters"], ["--kubeconfig=Ann's clusters", "--context=lab"])])
@pytest.mark.parametrize("form", ["text", "json"])
def test_each_command_names_the_context_and_the_kubeconfig(tmp_path, monkeypatch, form, given, named):
    (tmp_path / "kubectl").write_text(KUBECTL)
    (tmp_path / "kubectl").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    report = run("scan", "--format", form, *given).stdout.decode()
    if form == "json":
        report = "\n".join(found["hint"] for result in json.loads(report)["results"] for found in result["findings"])
    commands = [shlex.split(line) for line in re.findall(r"(?:kubectl|tempo-admission scan --policy installed --annotate) .*", report)]
    assert {"patch" if form == "json" else "--annotate", "label", "annotate"} <= {word for command in commands for word in command}
    assert all((command[1:1 + len(named)] if command[0] == "kubectl" else command[-len(named):]) == named for command in commands)
