"""Records what real Tempos do with the examples of outage_examples.py: it starts each one, sends a span, and fetches it.

    PYTHONPATH=tests .venv/bin/python tests/functional/outages/record_outages.py 2.10.8=PROGRAM 3.0.3=PROGRAM

Only new and changed examples are run, so delete recorded_outcomes.json to run all. The script needs root, `unshare`, `ip`, `curl`
and `openssl`. Each Tempo runs in an empty network namespace, with local storage and without usage reports.

A test requires that Tempo failed for each outage, and worked for every other warning. If Tempo fails but the warning should not be
an outage, give the reason in the example's `why_not_outage`.

The script imitates the kubelet, the Service and the directories of Grafana's image. It does not run Kafka, an object store or a
second pod, and does not apply a memory limit. Warnings about rings and metrics queries are instead tested against the Tempo runs
recorded in tests/tempo/data/config_running.jsonl.gz.
"""

import json
import re
import socket
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from imitated_pod import POD_IP, Pod, curl
from outage_examples import EXAMPLES, RECORDING, TENANT, Clients, Example

PARALLEL_PODS = 8
QUERY_ATTEMPTS = 15
TENANT_HEADER = ("--header", f"X-Scope-OrgID: {TENANT}")
CAUSE_OF_EXIT = re.compile(r"permission denied|cannot assign requested address|no such host|No such file or directory|^panic: .*|"
                           r"at least one of \w+ or \w+ must be set|expanding \$\{\w+\}", re.MULTILINE)


def protobuf_field(number: int, content: bytes) -> bytes:
    length, remaining = b"", len(content)
    while remaining > 127:
        length += bytes([remaining & 127 | 128])
        remaining >>= 7
    return bytes([number << 3 | 2]) + length + bytes([remaining]) + content


def otlp_request(trace_number: int, padding_bytes: int) -> bytes:
    span = protobuf_field(1, trace_number.to_bytes(16)) + protobuf_field(2, trace_number.to_bytes(8))
    name = protobuf_field(5, b"x" * padding_bytes) if padding_bytes else b""
    return protobuf_field(1, protobuf_field(2, protobuf_field(2, span + name)))


def jaeger_datagram(trace_number: int) -> bytes:
    """Returns the call emitBatch with one span, in Thrift's compact protocol. The number must be below 64."""
    zigzag = bytes([trace_number * 2])
    span = b"\x16" + zigzag + b"\x16\x00\x16" + zigzag + b"\x16\x00\x18\x01x\x25\x02\x16\x02\x16\x02\x00"
    return b"\x82\x81\x01\x09emitBatch\x1c\x1c\x18\x01x\x00\x19\x1c" + span + b"\x00\x00"


def send_span(clients: Clients, trace_number: int) -> bool:
    """Returns whether the sender believes that the span was accepted."""
    if clients.protocol == "udp":
        with socket.socket(type=socket.SOCK_DGRAM) as sender:
            return sender.sendto(jaeger_datagram(trace_number), (POD_IP, clients.span_port)) > 0
    address = f"{'https' if clients.spans_use_tls else 'http'}://{POD_IP}:{clients.span_port}"
    tenant = TENANT_HEADER if clients.spans_name_tenant else ()
    request = otlp_request(trace_number, clients.padding_bytes)
    if clients.protocol == "http":
        status, _ = curl(f"{address}/v1/traces", "--http1.1", "--header", "Content-Type: application/x-protobuf", *tenant, body=request)
        return status == 200
    _, response = curl(f"{address}/opentelemetry.proto.collector.trace.v1.TraceService/Export", "--http2-prior-knowledge",
                       "--header", "Content-Type: application/grpc", *tenant, body=len(request).to_bytes(5) + request)
    return b"grpc-status: 0" in response


def fetch_trace(clients: Clients, pod: Pod) -> int:
    """Returns the status of the last attempt to fetch the last trace."""
    url = f"{'https' if clients.queries_use_tls else 'http'}://{POD_IP}:{clients.query_port}/api/traces/{clients.span_count:032x}"
    for _ in range(QUERY_ATTEMPTS):
        status, _ = curl(url, *pod.client_certificate, *(TENANT_HEADER if clients.queries_name_tenant else ()))
        if status == 200:
            break
        time.sleep(1)
    return status


def outcome_of_traffic(example: Example, pod: Pod) -> str:
    clients = example.clients
    if handler := pod.failing_handler():
        return f"the {handler} fails"
    # A Service with a cluster IP forwards only the ports that it lists.
    if not {clients.span_port, clients.query_port} <= set(example.service_ports):
        return "the Service does not forward the port"
    for trace_number in range(1, clients.span_count + 1):
        if not send_span(clients, trace_number):
            return f"span {trace_number} is refused"
    time.sleep(clients.seconds_before_query)
    status = fetch_trace(clients, pod)
    return "works" if status == 200 else f"the query gets {status or 'no response'}"


def run_example(example: Example, program: Path) -> str:
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as directory:
        pod = Pod(Path(directory, "root"), program, example.workload(), example.tempo_files())
        with pod.start() as process:
            outcome = outcome_of_traffic(example, pod) if process.poll() is None else ""
            if process.poll() is not None:
                log = pod.log.read_text()
                cause = CAUSE_OF_EXIT.search(log)
                outcome = "the container exits: " + (cause[0] if cause else log[-300:])
            process.kill()
        subprocess.run(["umount", pod.root / "tempo"], check=True)
    return outcome


def record(programs: dict[str, str]) -> None:
    recorded = json.loads(RECORDING.read_text()) if RECORDING.exists() else {}

    def entry_for(name: str) -> list[str]:
        example = EXAMPLES[name]
        if recorded.get(name, [""])[0] == example.digest():
            return list(recorded[name])
        isolated = ["unshare", "--net", "--mount", sys.executable, __file__, "--run", name, programs[example.version]]
        outcome = subprocess.run(isolated, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()
        print(f"{name}: {outcome}", flush=True)
        return [example.digest(), outcome]

    with ThreadPoolExecutor(PARALLEL_PODS) as pool:
        lines = [f"{json.dumps(name)}: {json.dumps(entry)}" for name, entry in zip(EXAMPLES, pool.map(entry_for, EXAMPLES), strict=True)]
    RECORDING.write_text("{\n" + ",\n".join(lines) + "\n}\n")


if __name__ == "__main__":
    if sys.argv[1:2] == ["--run"]:
        if [name for _, name in socket.if_nameindex()] != ["lo"]:
            sys.exit("--run needs an empty network namespace")
        print(run_example(EXAMPLES[sys.argv[2]], Path(sys.argv[3])))
    else:
        record(dict(argument.split("=", 1) for argument in sys.argv[1:]))
