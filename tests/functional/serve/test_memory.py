"""The memory ceiling of docs/limits.md under everything at once: connections, large bodies, slow readers, hostile YAML.

A sanitizer keeps what was freed: there the traffic runs, and memory is not judged.
"""

import json
import re
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import worst_load
import yaml
from program import ROOT, is_sanitized, wait_until
from reviews import review, service
from stored_config_maps import ConfigMapServer
from worst_load import (
    COSTLY_SECONDS,
    MIB,
    POD_LIMIT_MIB,
    POD_WORKERS,
    UNFINISHED_HEADER,
    Hoard,
    costly_bodies,
    large_bodies,
    peak_mib,
    status_kib,
    status_of,
)


@pytest.fixture(autouse=True)
def many_descriptors():
    with worst_load.many_descriptors():
        yield


def stated_mib(pattern):
    return int(re.search(pattern.replace(" ", r"\s"), (ROOT / "docs" / "limits.md").read_text(encoding="utf-8"))[1])


def ceiling_mib():
    return stated_mib(r"a replica stays below \*\*(\d+) MiB")


def stated_kib(words):
    return int(re.search(rf"(\d+) KiB {words}", (ROOT / "docs" / "limits.md").read_text(encoding="utf-8"))[1])


def has_openssl_of_the_image(server):
    library = re.search(r"/\S+/libcrypto\.so\S*", Path(f"/proc/{server.process.pid}/maps").read_text())[0]
    return b"OpenSSL 3.0." in Path(library).read_bytes()


@pytest.mark.skipif(is_sanitized(), reason="a sanitizer keeps what was freed")
def test_a_worker_stays_within_its_share_whatever_it_judged_before(serve):
    server = serve()
    one_worker = server.connect(2 * COSTLY_SECONDS)
    each_after_each = [costly_bodies()[index] for index in (0, 1, 2, 1, 0, 2, 0)]
    bodies = [body for body, status in large_bodies() if status == 200] + each_after_each
    program, worker = stated_mib(r"(\d+) MiB for the program"), stated_mib(r"(\d+) MiB for each worker")
    for body in bodies:
        assert server.post("validate", body, one_worker, COSTLY_SECONDS).status == 200
        assert status_kib(server, "VmRSS") // 1024 < program + worker // 4, "most of the heap is given back"
    one_worker.close()
    share = program + max(map(len, bodies)) // MIB + worker
    print(f"peak: {peak_mib(server)} MiB of {share}")
    assert peak_mib(server) < share


@pytest.mark.skipif(is_sanitized(), reason="a sanitizer keeps what was freed")
def test_a_held_connection_stays_within_its_share(serve):
    server = serve("--header-timeout", "5m")
    hoard = Hoard(server)

    def resident_kib_after_dialling(count):
        for _ in range(count):
            hoard.dial(UNFINISHED_HEADER)
        return status_kib(server, "VmRSS")

    warm = resident_kib_after_dialling(50)
    each = (resident_kib_after_dialling(500) - warm) / 500
    for connection in hoard.held:
        connection.close()
    print(f"each connection: {each} KiB")
    share = stated_kib("for each connection") + (0 if has_openssl_of_the_image(server) else stated_kib("more for a connection"))
    assert hoard.refused == 0 and each < share


def test_the_server_takes_no_huge_pages(serve):
    assert re.search(r"THP_enabled:\s+0", status_of(serve()))


def test_the_ceiling_is_the_sum_of_its_shares_and_below_the_limit_of_the_pods():
    shares = (stated_mib(r"(\d+) MiB for the program") + 2048 * stated_kib("for each connection") // 1024
              + stated_mib(r"(\d+) MiB for the request bodies") + stated_mib(r"(\d+) MiB for the ConfigMaps")
              + POD_WORKERS * stated_mib(r"(\d+) MiB for each worker"))
    assert shares == ceiling_mib() < POD_LIMIT_MIB
    values = yaml.safe_load((ROOT / "charts/tempo-admission/values.yaml").read_text())
    assert (values["workers"], values["resources"]["limits"]["memory"]) == (POD_WORKERS, f"{POD_LIMIT_MIB}Mi")


def test_cases_032_and_033_memory_stays_below_its_ceiling(serve, certs, tmp_path):
    with ConfigMapServer(certs, tmp_path) as api:
        server = serve("--workers", POD_WORKERS, "--read-configmaps", *api.flags, *worst_load.PATIENT_FLAGS)
        with worst_load.all_connections_held(server):
            worst_load.post_large_bodies(server)
            if not is_sanitized():
                worst_load.post_costly_bodies(server, api)
                print(f"peak: {peak_mib(server)} MiB of {ceiling_mib()}")
                assert peak_mib(server) < ceiling_mib()
            assert not server.exited()
            assert server.get("/livez").status == 200
    wait_until(lambda: server.metric("tempo_admission_in_flight_bytes") == 0, "the bodies are given back")
    assert server.post("validate", review(service())).status == 200


def test_case_033_parallel_large_bodies_get_503_or_an_answer(serve):
    server = serve()
    body = review(service(), options={"x": "a" * (15 * MIB)})
    with ThreadPoolExecutor(16) as posters:
        answers = list(posters.map(lambda _: server.post("mutate", body), range(64)))
    assert {answer.status for answer in answers} <= {200, 503}
    assert any(answer.status == 200 for answer in answers)
    assert all(answer.headers["retry-after"] == "1" for answer in answers if answer.status == 503)
    assert all(json.loads(answer.bytes)["kind"] == "Status" for answer in answers if answer.status == 503)
    if not is_sanitized():
        assert peak_mib(server) < ceiling_mib()
