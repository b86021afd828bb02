#!/usr/bin/env python3
"""Starts the webhook on loopback, sends it four reviews as an API server would, and prints the answers.

usage: scripts/demo.py PROGRAM [--policy FILE] [--mode MODE] [--once] [--port N] [--health-port N]
(after certs/make-certs.sh dev certs/dev)
"""

import argparse
import base64
import ctypes
import errno
import http.client
import json
import os
import shlex
import signal
import socket
import ssl
import subprocess
import sys
import textwrap
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
CERTS = ROOT / "certs" / "dev"
LOG = ROOT / "build" / "demo.log"
START_SECONDS = 10
PR_SET_PDEATHSIG = 1  # See prctl(2).

POLICY = os.path.relpath(ROOT / "scripts" / "demo-policy.yaml")
FAST_TENANT = "overrides:\n  shop:\n    ingestion: {rate_limit_bytes: 60000000, burst_size_bytes: 60000000}\n"
ABOUT_THE_GOSSIP_RING = "Port 7946 speaks memberlist, not HTTP. To scrape it anyway: make run DEMO='--policy preset:scrape-gossip-ring'"


def recorded_review(case: str) -> dict:
    """Returns a real AdmissionReview, which is kept as a golden case."""
    return json.loads((ROOT / "tests" / "golden" / case / "review.json").read_text())


def review_of_fast_tenant(namespace: str) -> dict:
    review = recorded_review("overrides-typo-and-empty-tenant")
    request = review["request"]
    request["namespace"] = request["object"]["metadata"]["namespace"] = namespace
    request["object"]["data"] = {"overrides.yaml": FAST_TENANT}
    return review


# Each has a title, the phase, the review, and a remark on the answer.
QUESTIONS = [
    ("Helm creates the distributor's Service", "mutate", recorded_review("component-gets-three-annotations"), ""),
    ("Helm creates the gossip-ring Service", "mutate", recorded_review("gossip-ring-opted-out"), ABOUT_THE_GOSSIP_RING),
    ("Somebody gives a tenant 60 MB/s", "validate", review_of_fast_tenant("tempo"), ""),
    ("The same write in the namespace staging", "validate", review_of_fast_tenant("staging"), ""),
]


class Ink:
    """Colours for a terminal that wants them."""

    def __init__(self, stream):
        on = stream.isatty() and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"
        self._codes = {"bold": "1", "dim": "2", "red": "31", "green": "32", "cyan": "36"} if on else {}

    def __getattr__(self, name):
        code = self._codes.get(name)
        return (lambda text: f"\x1b[{code}m{text}\x1b[0m") if code else (lambda text: text)


ink = Ink(sys.stdout)


def end_with_parent() -> None:
    """Runs in the server's process, and makes the kernel end it with the demo, even if the demo is killed."""
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


def is_in_use(port: int) -> bool:
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except (OSError, OverflowError) as error:
        return getattr(error, "errno", None) == errno.EADDRINUSE
    return False


def complete_log_lines() -> list[bytes]:
    """Leaves out a last line that the server is still writing."""
    return LOG.read_bytes().split(b"\n")[:-1] if LOG.exists() else []


class Webhook:
    """The server's process, and one way to ask it."""

    def __init__(self, program, port, health_port, policy_flags: list[str]):
        LOG.parent.mkdir(exist_ok=True)
        LOG.unlink(missing_ok=True)
        self.process = subprocess.Popen([
            program, "serve", *policy_flags, "--tls-cert", CERTS / "tls.crt", "--tls-key", CERTS / "tls.key",
            "--listen", f"127.0.0.1:{port}", "--health-listen", f"127.0.0.1:{health_port}",
            "--drain-delay", "0s", "--log-file", LOG],
            start_new_session=True, preexec_fn=end_with_parent)  # Ctrl-C is ours to pass on
        started = self._wait_for_start((port, health_port))
        self.port, self.health_port = started["port"], started["healthPort"]
        self.tls = ssl.create_default_context(cafile=CERTS / "ca.crt")

    def _wait_for_start(self, ports: tuple[int, int]):
        deadline = time.monotonic() + START_SECONDS
        while time.monotonic() < deadline:
            if self.process.poll() is not None:
                message = f"demo: the server did not start (exit code {self.process.returncode}), see above"
                if busy_port := next(filter(is_in_use, ports), None):
                    message += f"\nPort {busy_port} is in use. To use free ports, run: make run DEMO='--port 0 --health-port 0'"
                sys.exit(message)
            for line in complete_log_lines():
                record = json.loads(line)
                if record["message"] == "serving":
                    return record
            time.sleep(0.01)
        self.process.kill()
        sys.exit(f"demo: the server did not start within {START_SECONDS} s, see {LOG}")

    def ask(self, phase, body):
        connection = http.client.HTTPSConnection("127.0.0.1", self.port, context=self.tls, timeout=10)
        connection.request("POST", f"/{phase}?timeout=10s", body=body, headers={"Content-Type": "application/json"})
        answer = json.loads(connection.getresponse().read())
        connection.close()
        return answer["response"]

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        self.process.wait()


def show_question(number, title, phase, request):
    metadata = request["object"]["metadata"]
    print("\n" + ink.bold(f"{number}. {title}"))
    print(ink.dim(f"   POST /{phase}   {request['operation']} {request['kind']['kind']} "
                  f"{metadata['namespace']}/{metadata['name']}   by {request['userInfo']['username']}"))
    for port in request["object"].get("spec", {}).get("ports", []):
        print(ink.dim(f"   port {port['name']} {port['port']}"))
    for key, text in request["object"].get("data", {}).items():
        print(f"   {key}")
        for number_of_line, line in enumerate(text.splitlines(), 1):
            print(f"   {ink.dim(f'{number_of_line:4} |')} {line}")


def show_patch(response):
    patch = json.loads(base64.b64decode(response["patch"]))
    print("   " + ink.green("allowed, with a JSON Patch"))
    for op in patch:
        added = op["value"] if isinstance(op["value"], dict) else {op["path"]: op["value"]}
        for key, value in added.items():
            name = key.rsplit("/annotations/", 1)[-1].replace("~1", "/")
            if name != "tempo-admission.io/added":  # This is the webhook's own record of the others.
                print("   " + ink.green(f"  + {name}: \"{value}\""))


def show_denial(response):
    status = response["status"]
    print("   " + ink.red(f"refused: {status['code']} {status['reason']}"))
    for line in status["message"].splitlines():
        print(textwrap.fill(line, 110, initial_indent="   ", subsequent_indent="     ", break_on_hyphens=False))


def show_answer(response):
    recorded = response.get("auditAnnotations", {})
    if not response["allowed"]:
        show_denial(response)
    elif "patch" in response:
        show_patch(response)
    elif "would-deny" in recorded or "would-patch" in recorded:
        action = f"refuse it ({recorded['findings']})" if "would-deny" in recorded else "annotate it"
        print("   " + ink.cyan(f"allowed in {recorded['mode']} mode; enforcing would {action}"))
    else:
        print("   " + ink.green("allowed, nothing to change"))
    for warning in response.get("warnings", []) if response["allowed"] else []:  # A refusal may be repeated as a warning.
        print("   " + ink.cyan(f"Warning: {warning}"))


def show_how_to_try(webhook):
    case = "tests/golden/component-gets-three-annotations/review.json"
    print("\n" + ink.bold("Ask the server"))
    print("   curl --cacert certs/dev/ca.crt -H 'Content-Type: application/json' \\\n"
          f"     --data-binary @{case} https://127.0.0.1:{webhook.port}/mutate | jq")
    print(f"   curl http://127.0.0.1:{webhook.health_port}/metrics")
    print(f"   tail -f {LOG.relative_to(ROOT)} | jq")


def show_next_step(program, policy: str):
    print("\n" + ink.bold("Try your own manifest; docs/install.md goes on from there"))
    print("   " + shlex.join([program, "check", "--policy", policy, "YOUR-MANIFEST.yaml"]), flush=True)


def keep_serving(webhook):
    try:
        # Python does not notice a signal that arrives just before a blocking wait() until that call returns.
        # Ctrl-C inside Popen.poll() can leave the Popen's lock held, and stop() would then wait forever.
        while os.waitid(os.P_PID, webhook.process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is None:
            time.sleep(0.1)
    except KeyboardInterrupt:
        print()


def arguments():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("program")
    parser.add_argument("--policy", default=POLICY, help="a file, or preset:NAME")
    parser.add_argument("--mode", choices=("enforce", "warn", "audit", "off"))
    parser.add_argument("--once", action="store_true", help="end after the questions")
    parser.add_argument("--port", type=int, default=8443)
    parser.add_argument("--health-port", type=int, default=8080)
    return parser.parse_args()


def main():
    options = arguments()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    policy_flags = ["--policy", options.policy, *(["--mode", options.mode] if options.mode else [])]
    webhook = Webhook(options.program, options.port, options.health_port, policy_flags)
    try:
        print(ink.bold("tempo-admission") + f" serves {options.policy} on https://127.0.0.1:{webhook.port}")
        for number, (title, phase, review, remark) in enumerate(QUESTIONS, 1):
            show_question(number, title, phase, review["request"])
            show_answer(webhook.ask(phase, json.dumps(review)))
            if remark and options.policy == POLICY:
                print("   " + remark)
        show_how_to_try(webhook)
        if not options.once:
            print("\n" + ink.bold(f"Serving on https://127.0.0.1:{webhook.port}; Ctrl-C stops it."))
        show_next_step(options.program, options.policy)
        if not options.once:
            keep_serving(webhook)
    finally:
        webhook.stop()


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(128 + signal.SIGINT)
