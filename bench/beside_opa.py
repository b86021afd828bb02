#!/usr/bin/env python3
"""The README's policy in this webhook and in OPA: bench/beside_opa.py BUILD_DIRECTORY OPA

Both servers must first give the same verdicts. OPA decides a write in one call, and the webhook is charged for both of its phases.
BENCH_RUNS and BENCH_SECONDS are those of run.py.
"""
# The helpers of run.py have no annotations.
# mypy: allow-untyped-calls

import base64
import copy
import http.client
import json
import os
import statistics
import sys
import tempfile
from contextlib import closing
from pathlib import Path
from typing import Any

import load
import workload
from servers import Fleet, Server, make_certificate

Review = dict[str, Any]
POLICIES = Path(__file__).parent / "opa"
RUNS = int(os.environ.get("BENCH_RUNS", "5"))
SECONDS = int(os.environ.get("BENCH_SECONDS", "3"))
# The CPU of requests that are still open at the end of a run would count without them, most of all for the slower server.
CONNECTIONS = 1
OUR_PATHS, OPA_PATHS = ("/mutate", "/validate"), ("/",)


def encoded(review: Review) -> bytes:
    return json.dumps(review, separators=(",", ":")).encode()


def service(**metadata: dict[str, str]) -> Review:
    review: Review = json.loads((workload.RECORDED / "distributor.json").read_text())
    review["request"]["object"]["metadata"].update(metadata)
    return review


def edit(tenants: int, rate: int = 15_000_000, filter_regex: str = "", entry: str = workload.USUAL_TENANT) -> Review:
    last_filter = workload.FILTER.format(filter_regex) if filter_regex else ""
    review: Review = workload.update_review(workload.overrides(tenants, entry) + last_filter)
    data = review["request"]["object"]["data"]
    data["overrides.yaml"] = data["overrides.yaml"].replace("15000000", str(rate), 1)
    return review


def admitted(server: Server, path: str, review: Review) -> Review | None:
    """Returns the review with the annotations that the server adds, or None if it refuses."""
    with closing(http.client.HTTPSConnection("127.0.0.1", server.port, context=server.client)) as connection:
        connection.request("POST", path, encoded(review), {"Content-Type": "application/json"})
        response = json.load(connection.getresponse())["response"]
    if not response["allowed"]:
        return None
    review = copy.deepcopy(review)
    annotations = review["request"]["object"]["metadata"].setdefault("annotations", {})
    for step in json.loads(base64.b64decode(response.get("patch", "")) or "[]"):
        key = step["path"].removeprefix("/metadata/annotations")[1:].replace("~1", "/")
        annotations.update({key: step["value"]} if key else step["value"])
    return review


def verdict(server: Server, paths: tuple[str, ...], review: Review) -> dict[str, str] | None:
    """Returns the annotations that would be stored, without the webhook's own records, or None for a refusal."""
    for path in paths:
        if (patched := admitted(server, path, review)) is None:
            return None
        review = patched
    annotations = review["request"]["object"]["metadata"]["annotations"]
    return {key: value for key, value in annotations.items() if not key.startswith("tempo-admission.io/")}


def require_same_verdicts(ours: Server, opa: Server) -> None:
    writes = {
        "a Service": service(),
        "a Service with an owner": service(annotations={"example.com/owner": "shop"}),
        "another product's Service": service(labels={"app.kubernetes.io/name": "shop"}),
        "a rate below the cap": edit(1000),
        "a rate at the cap": edit(20, 50_000_000),
        "a rate above the cap": edit(20, 50_000_001),
    }
    for name, review in writes.items():
        our_verdict, opa_verdict = verdict(ours, OUR_PATHS, review), verdict(opa, OPA_PATHS, review)
        if our_verdict != opa_verdict:
            sys.exit(f"the verdicts on {name} differ: ours is {our_verdict}, and OPA's is {opa_verdict}")
        print(f"both {'refuse' if our_verdict is None else 'admit'} {name}")


def cpu_microseconds(server: Server, paths: tuple[str, ...], review: Review, directory: Path) -> float:
    total = 0.0
    for path in paths:
        body = directory / "body.json"
        body.write_bytes(encoded(review))
        run = load.run(server, path, CONNECTIONS, SECONDS, load.Request(body, path).script(directory), "1")
        patched = admitted(server, path, review)
        if run is None or run.errors or patched is None:
            sys.exit(f"{server.name} did not admit every request to {path}")
        total += run.cpu
        review = patched
    return total


def print_comparison(name: str, review: Review, ours: Server, opa: Server, directory: Path) -> None:
    pairs = [(cpu_microseconds(ours, OUR_PATHS, review, directory), cpu_microseconds(opa, OPA_PATHS, review, directory))
             for _ in range(RUNS)]
    ratios = [of_ours / of_opa for of_ours, of_opa in pairs]
    of_ours, of_opa = (statistics.median(column) for column in zip(*pairs, strict=True))
    print(f"{name}: CPU of ours {of_ours:,.0f} us, of OPA {of_opa:,.0f} us, "
          f"ours over OPA's {statistics.median(ratios):.2f} ({min(ratios):.2f}..{max(ratios):.2f}); "
          f"peak memory so far {ours.memory_mib('VmHWM'):.0f} and {opa.memory_mib('VmHWM'):.0f} MiB", flush=True)


def main(build: str, opa_program: str) -> None:
    with tempfile.TemporaryDirectory() as directory:
        certificate, key = make_certificate(directory)
        name, serve = Fleet(build, certificate, key).ours
        run_opa = [opa_program, "run", "--server", "--skip-version-check", "--log-level=error", "--addr=127.0.0.1:{port}",
                   "--tls-cert-file", certificate, "--tls-private-key-file", key, str(POLICIES / "policy.rego")]
        with Server(name, [*serve, "--policy", str(POLICIES / "values.yaml")]) as ours, Server("OPA", run_opa) as opa:
            ours.wait_for_answer(encoded(service()))
            opa.wait_for_answer(encoded(service()), *OPA_PATHS)
            require_same_verdicts(ours, opa)
            writes = {
                "a Service": service(),
                "the only tenant": edit(1),
                "1 of 20 tenants": edit(20),
                "1 of 1,000 tenants": edit(1000),
                "1 of 1,000 tenants, with a $": edit(1000, filter_regex="/health$"),
                "1 of 1,000 tenants, with a variable": edit(1000, filter_regex="${HEALTH_ROUTE}"),
                "1 of 1,000 tenants, each with a variable": edit(1000, entry=workload.TENANT_WITH_VARIABLE),
            }
            for title, review in writes.items():
                print_comparison(title, review, ours, opa, Path(directory))


if __name__ == "__main__":
    main(*sys.argv[1:])
