"""`serve --read-configmaps`: what it asks the API server, and that no state of that server costs an answer."""

import json
import os
import signal
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from fake_api_server import TOKEN, status
from reviews import review, service
from stored_config_maps import FOR_BOTH, ONLY_FOR_2, ConfigMapServer, upgrade
from support.program import run, wait_until

READS = "tempo_admission_configmap_reads_total"
WAITING_REVIEWS = 100


@pytest.fixture
def api(certs, tmp_path):
    with ConfigMapServer(certs, tmp_path) as server:
        yield server


@pytest.fixture
def reading(serve, api):
    def start(*flags, timeout="15s"):
        return serve("--read-configmaps", *api.flags, "--configmap-timeout", timeout, *flags)
    return start


def ask(server, body=None, seconds=30):
    answer = server.post("validate", body or upgrade(), seconds=seconds)
    assert answer.status == 200, answer.bytes
    return answer.review


def assert_passes_unread(server, answer, result, why):
    assert answer["allowed"]
    assert any(why in warning for warning in answer["warnings"]), answer
    assert server.metric(READS, result=result) == server.metric(READS) == 1


def test_it_gets_the_mounted_configmap_and_counts_the_review_once(reading, api):
    server = reading()
    assert not ask(server)["allowed"]
    assert api.last_request == ("/api/v1/namespaces/tempo/configmaps/hill-config", f"Bearer {TOKEN}")
    assert server.metric(READS, result="read") == server.metric("tempo_admission_requests_total") == 1


def test_a_slow_read_gets_the_time_of_the_review(serve, api):
    server = serve("--read-configmaps", *api.flags)
    api.is_answering.clear()
    threading.Timer(1.3, api.is_answering.set).start()
    assert not ask(server)["allowed"]


def test_each_review_sees_what_is_stored_now(reading, api):
    server = reading()
    for text in (ONLY_FOR_2, FOR_BOTH, ONLY_FOR_2):
        api.texts["hill-config"] = text
        assert ask(server)["allowed"] == (text == FOR_BOTH)


@pytest.mark.parametrize(("variable", "reads"), [({}, False), ({"TEMPO_ADMISSION_READ_CONFIGMAPS": "false"}, False),
                                                 ({"TEMPO_ADMISSION_READ_CONFIGMAPS": "true"}, True)])
def test_only_the_flag_or_its_variable_turns_it_on(serve, api, variable, reads):
    server = serve(*api.flags, env=variable)
    assert ask(server)["allowed"] != reads
    assert (api.last_request is not None) == reads == server.lines("serving")[0]["readsConfigMaps"]


def test_it_does_not_start_without_its_token(certs, api):
    api.token_file.unlink()
    done = run("serve", "--tls-cert", certs / "tls.crt", "--tls-key", certs / "tls.key", "--read-configmaps", *api.flags)
    assert done.returncode == 2
    assert f"--read-configmaps: {api.token_file}: No such file" in done.stderr.decode()


def test_a_token_from_a_pipe_serves_every_read(reading, api):
    api.token_file.unlink()
    os.mkfifo(api.token_file)
    threading.Thread(target=api.token_file.write_text, args=(TOKEN,), daemon=True).start()
    server = reading()
    assert not ask(server)["allowed"]
    assert not ask(server)["allowed"]


@pytest.mark.parametrize("name", ["..", "../secrets/key", "a?watch=true", "a%2Fb", "a\r\nX: y", "A", "a" * 254])
def test_a_name_that_no_object_can_have_is_not_sent(reading, api, name):
    server = reading()
    assert ask(server, upgrade(name))["allowed"]
    assert ask(server, upgrade(namespace=name))["allowed"]
    assert api.last_request is None


@pytest.mark.parametrize(("fault", "result", "why"), [
    (status(404, {"reason": "NotFound"}), "absent", "cannot start until"),
    (status(404, b"a proxy's marker"), "failed", "request to the API server failed"),
    (status(403, {"message": "marker"}), "forbidden", "no permission"),
    (status(500, {"message": "marker"}), "failed", "request to the API server failed"),
    (status(200, b""), "failed", "request to the API server failed"),
    (status(200, b"{}" + b" " * ((8 << 20) - 1)), "too_large", "at most 8 MiB"),
], ids=["absent", "not the API server", "forbidden", "error", "empty", "too large"])
def test_a_read_that_fails_is_a_warning_and_the_next_one_works(reading, api, fault, result, why):
    server = reading()
    api.faults["hill-config"] = [fault]
    answer = ask(server)
    assert_passes_unread(server, answer, result, why)
    assert "marker" not in json.dumps(answer)
    assert not ask(server)["allowed"]


def drop_halfway(handler):
    handler.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{")
    handler.close_connection = True


@pytest.mark.parametrize("fault", [drop_halfway, status(302, Location="/marker")], ids=["dropped", "redirect"])
def test_a_read_that_ends_its_connection_is_repeated_once(reading, api, fault):
    server = reading()
    api.faults["hill-config"] = [fault] * 3
    answer = ask(server)
    assert_passes_unread(server, answer, "failed", "request to the API server failed")
    assert "marker" not in json.dumps([answer, api.last_request[0]])
    assert not ask(server)["allowed"]


def test_a_configmap_exactly_at_the_limit_is_read(reading, api):
    text = json.dumps({"kind": "ConfigMap", "apiVersion": "v1", "metadata": {"name": "hill-config", "namespace": "tempo"},
                       "data": {"tempo.yaml": ONLY_FOR_2}})
    api.faults["hill-config"] = [status(200, text.ljust(8 << 20).encode())]
    assert not ask(reading())["allowed"]


def test_an_api_server_that_is_gone_is_a_warning_and_its_address_is_only_logged(reading, api):
    server = reading()
    api.__exit__()
    answer = ask(server)
    assert_passes_unread(server, answer, "failed", "request to the API server failed")
    assert str(api.port) not in json.dumps(answer)
    assert str(api.port) in wait_until(lambda: server.lines("ConfigMap not read"), "it is logged")[0]["detail"]


@pytest.mark.parametrize(("timeout", "seconds"), [("50ms", 30), ("15s", 4)], ids=["by the flag", "by the review"])
def test_waiting_ends_in_time(reading, api, timeout, seconds):
    server = reading(timeout=timeout)
    api.is_answering.clear()
    assert_passes_unread(server, ask(server, seconds=seconds), "late", "did not answer in time")


def test_reviews_wait_for_their_turn_while_others_are_answered(reading, api):
    server, size = reading(), 20_000
    api.is_answering.clear()
    with ThreadPoolExecutor(WAITING_REVIEWS) as pool:
        asked = {pool.submit(ask, server, upgrade(uid=f"u{n}").ljust(size), seconds=30): f"u{n}" for n in range(WAITING_REVIEWS)}
        wait_until(lambda: server.metric("tempo_admission_in_flight_bytes") == WAITING_REVIEWS * size, "all reviews wait")
        assert server.post("mutate", review(service())).review["patch"]
        assert_passes_unread(server, ask(server, seconds=2), "busy", "busy")
        api.is_answering.set()
    assert all(future.result()["uid"] == uid and not future.result()["allowed"] for future, uid in asked.items())
    assert not ask(server)["allowed"]


def test_the_memory_for_reads_is_given_back(reading, api):
    server = reading()
    api.faults["hill-config"] = [status(200, {"metadata": {"name": "x" * (6 << 20)}})] * 12
    assert not any(ask(server, seconds=30)["allowed"] for _ in range(13))


def test_a_waiting_body_stays_charged(reading, api):
    server, size = reading(), 20_000
    api.is_answering.clear()
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(ask, server, upgrade().ljust(size))
        wait_until(lambda: api.last_request, "the read has begun")
        assert server.metric("tempo_admission_in_flight_bytes") == size
        api.is_answering.set()
    assert not waiting.result()["allowed"]
    assert server.metric("tempo_admission_in_flight_bytes") == 0


def test_pipelined_reviews_are_answered_in_order(reading):
    bodies = [upgrade(uid="first"), review(service(), uid="second"), upgrade(uid="third")]
    head = "POST /validate HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: {}\r\n{}\r\n"
    with reading().dial() as connection:
        connection.sendall("".join(head.format(len(body), "Connection: close\r\n" * (body is bodies[-1])) + body
                                   for body in bodies).encode())
        text = connection.makefile().read()
    assert text.index('"first"') < text.index('"second"') < text.index('"third"')


def test_a_drain_answers_a_review_that_waits(reading, api):
    server = reading("--drain-delay", "0s")
    api.is_answering.clear()
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(ask, server)
        wait_until(lambda: api.last_request, "the read has begun")
        server.signal(signal.SIGTERM)
        wait_until(lambda: server.lines("draining"), "the server drains")
        api.is_answering.set()
    assert not waiting.result()["allowed"]
    assert server.exit_code() == 0


def test_a_read_may_outlive_the_workers(reading, api):
    server = reading("--drain-delay", "0s", "--drain-timeout", "0s")
    api.is_answering.clear()
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(ask, server)
        wait_until(lambda: api.last_request, "the read has begun")
        server.signal(signal.SIGTERM)
        wait_until(lambda: server.lines("stopped"), "the workers have ended")
        api.is_answering.set()
    assert isinstance(waiting.exception(), OSError)
    assert server.exit_code() == 0
