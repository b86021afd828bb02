"""The HTTPS client, through `scan`: whatever the server does, a list that is not complete is never reported as clean."""

import json
import os
import pty
import subprocess
import threading
import time

import pytest
from fake_api_server import TOKEN, FakeApiServer, Handler, Scanner, status
from support.program import BINARY, clean_environment, make_certificates, run

BODY = "marker-of-a-body"


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        server.store(*({"kind": "ConfigMap", "metadata": {"name": f"other-{n}"}} for n in range(250)))
        yield server


def objects_read(done):
    assert done.returncode == 0, done.stderr.decode()
    return json.loads(done.stdout)["summary"]["objects"]


def failure(done):
    assert (done.returncode, done.stdout) == (2, b"")
    assert BODY.encode() not in done.stderr and TOKEN.encode() not in done.stderr
    return done.stderr.decode()


def raw(data):
    def answer(handler):
        handler.wfile.write(data)
        handler.close_connection = True
    return answer


def endless(head, piece, pause=0.0):
    def answer(handler):
        handler.wfile.write(head)
        while True:  # until the program hangs up
            handler.wfile.write(piece)
            time.sleep(pause)
    return answer


def test_all_pages_are_read_on_one_connection(api):
    assert objects_read(api.scan("--format", "json")) == 250
    assert len(api.asked("configmaps")) == 3
    assert len({request.connection for request in api.requests}) == 1


def test_the_token_is_read_again_when_it_rotates(api):
    def rotate(handler):
        api.token_file.write_text("second")
        handler.answer(200, {"items": []})
    api.faults["deployments"] = [rotate]
    assert api.scan().returncode == 0
    assert (api.requests[0].token, api.requests[-1].token) == (f"Bearer {TOKEN}", "Bearer second")


@pytest.mark.parametrize("offered, pages", [({"continue": "from+/=100"}, 4), ({}, 5)], ids=["continues", "starts again"])
def test_a_list_survives_an_expired_token(api, offered, pages):
    bad = {"kind": "ConfigMap", "data": {"overrides.yaml": "overrides:\n  team-a:\n"},
           "metadata": {"labels": {"app.kubernetes.io/name": "tempo"}}}
    api.store(*({**bad, "metadata": {**bad["metadata"], "name": name}} for name in ("other-0", "other-249")))
    api.faults["configmaps"] = [None, status(410, {"kind": "Status", "metadata": offered})]
    report = json.loads(api.scan("--format", "json").stdout)
    assert [result["name"] for result in report["results"]] == ["other-0", "other-249"]
    assert len(api.asked("configmaps")) == pages


RECOVERS = {
    "429": [status(429, Retry_After=0)] * 2,
    "429 with a date": [status(429, Retry_After="Fri, 31 Dec 1999 23:59:59 GMT")],
    "ten times 503 with Retry-After": [status(503, Retry_After=0)] * 10,
    "a kept connection that was closed": [None, raw(b"")],
    "a new connection that was closed too": [raw(b"")] * 2,
}


@pytest.mark.parametrize("faults", RECOVERS.values(), ids=RECOVERS)
def test_a_list_recovers_from(api, faults):
    api.faults["configmaps"] = list(faults)
    assert objects_read(api.scan("--format", "json")) == 250


@pytest.mark.parametrize("answer", [
    b'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{"ite\r\n9\r\nms":[{}]}\r\n0\r\n\r\n',
    b'HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 14\r\n\r\n{"items":[{}]}',
    b'HTTP/1.0 200 OK\r\n\r\n{"items":[{}]}'], ids=["chunks", "an interim answer", "to the end of the connection"])
def test_each_framing_is_read(api, answer):
    api.faults["configmaps"] = [raw(answer)]
    assert objects_read(api.scan("--format", "json")) == 1


OK = b"HTTP/1.1 200 OK\r\n"
FAILS = {
    "401": ([status(401, BODY)], "401 Unauthorized; log in again"),
    "403": ([status(403, BODY)], "403 Forbidden; grant the verb 'list'"),
    "403 with a reason": ([status(403, {"message": 'User "bob"\x1b may not'})], '403 Forbidden: User "bob"'),
    "403 without a user": ([status(403, {"message": 'User "system:anonymous" may not'})], "no credentials were sent"),
    "503 without Retry-After": ([status(503, BODY)], "503 Service Unavailable"),
    "404": ([status(404, BODY)], "404 Not Found"),
    "500 on a later page": ([None, status(500, BODY)], "500 Internal Server Error"),
    "410 again and again": ([status(410)] * 4, "410 Gone"),
    "429 again and again": ([status(429, Retry_After=0)] * 11, "429 Too Many Requests"),
    "429 beyond the deadline": ([status(429, Retry_After=3600)], "429 Too Many Requests"),
    "a login page": ([status(200, f"<html>{BODY}</html>".encode())], "not a complete Kubernetes list"),
    "JSON that is not a list": ([status(200, {"kind": BODY})], "not a complete Kubernetes list"),
    "items that are not a list": ([status(200, {"items": BODY})], "not a complete Kubernetes list"),
    "a list that ends early": ([status(200, b'{"items":[{},{"a":')], "not a complete Kubernetes list"),
    "an item that is not JSON": ([status(200, b'{"items":[{%s}]}' % BODY.encode())], "not valid JSON"),
    "the same page again": ([status(200, {"metadata": {"continue": "a"}, "items": []})] * 2, "repeats a page"),
    "a body that ends early": ([raw(OK + b'Content-Length: 99\r\n\r\n{"items":[]}')], "no complete answer"),
    "another protocol": ([raw(BODY.encode() + b"\r\n\r\n")], "not valid HTTP"),
    "an endless header": ([endless(OK, b"A: b\r\n" * 999)], "not valid HTTP"),
    "an endless chunk header": ([endless(OK + b"Transfer-Encoding: chunked\r\n\r\n1;", b"a" * 9999)], "not valid HTTP"),
    "an endless object": ([endless(OK + b'\r\n{"items":[{"a":"', b"a" * 99999)], "larger than 10 MiB"),
    "an endless error": ([endless(b"HTTP/1.1 500 x\r\n\r\n", b"a" * 99999)], "the answer is larger than"),
}


@pytest.mark.parametrize("faults, message", FAILS.values(), ids=FAILS)
def test_a_scan_fails_on(api, faults, message):
    api.faults["configmaps"] = list(faults)
    said = failure(api.scan("--fail-on", "never"))
    assert "cannot list configmaps: " in said and message in said and "\x1b" not in said


def test_a_slow_answer_ends_at_the_deadline(api):
    api.faults["deployments"] = [endless(OK + b"\r\n", b" ", pause=0.02)]
    assert "timed out" in failure(api.scan("--timeout", "300ms"))


def test_a_timeout_on_a_kept_connection_is_named_and_not_repeated(api):
    api.faults["statefulsets"] = [lambda handler: handler.rfile.read()]  # until the program hangs up
    said = failure(api.scan("--timeout", "2s"))
    assert "no complete answer: Connection timed out; raise --timeout" in said
    assert len(api.asked("statefulsets")) == 1


@pytest.mark.parametrize("discovery, code", [
    (status(404), 0), (status(200, {"kind": "APIResourceList", "resources": [{"name": "prometheusrules"}]}), 0),
    (status(200, {"kind": "APIResourceList", "resources": [{"name": "servicemonitors"}]}), 2),
    (status(200, b"<html>"), 2), (status(403), 2)], ids=["no group", "other kinds", "defined", "a login page", "refused"])
def test_the_right_to_list_service_monitors_is_needed_unless_they_are_not_defined(api, discovery, code):
    api.faults.update(servicemonitors=[status(403)], v1=[discovery])
    done = api.scan()
    assert (done.returncode, b"--skip-service-monitors" in done.stderr) == (code, code == 2)


def test_service_monitors_can_be_skipped(api):
    assert objects_read(api.scan("--skip-service-monitors", "--format=json")) == 250
    assert api.asked("servicemonitors") == []


def test_each_namespace_is_read_once_and_must_have_objects(api):
    api.store(*({"kind": "ConfigMap", "metadata": {"name": name, "namespace": name}} for name in "abc"))
    assert objects_read(api.scan("-n", "a", "--namespace=b,a", "--format=json")) == 2
    assert objects_read(api.scan("--namespace", "", "--format=json")) == 253
    assert "no objects in the namespace 'd'" in failure(api.scan("-n", "a", "-n", "d"))


def test_a_terminal_shows_the_progress_and_is_left_clean(api):
    api.faults["deployments"] = [lambda handler: (time.sleep(0.6), handler.answer(200, {"items": []}))]
    screen, terminal = pty.openpty()
    subprocess.run([BINARY, "scan", *api.flags], stdout=subprocess.DEVNULL, stderr=terminal, env=clean_environment(), check=True)
    os.close(terminal)  # A read then fails at the end of the output, and does not wait for more.
    shown = b""
    while not shown.endswith(b"\x1b[K"):
        shown += os.read(screen, 9999)
    assert shown.startswith(b"\rread 1 object") and shown.endswith(b"\rread 250 objects; judging those of Tempo\r\x1b[K")
    assert api.scan().stderr == b""


def test_a_token_from_a_pipe_serves_every_request_of_every_scan(api, tmp_path):
    assert run("scan", *api.flags[:3], "/dev/stdin", *api.flags[4:], stdin=TOKEN).returncode == 0
    api.flags[3] = tmp_path / "pipe"
    os.mkfifo(api.flags[3])
    threading.Thread(target=api.flags[3].write_text, args=(TOKEN,), daemon=True).start()
    with Scanner(api, tmp_path / "log") as scanner:
        scanner.again()
        assert len(scanner.lines("scanned")) == 2
    assert {request.token for request in api.requests} == {f"Bearer {TOKEN}"}


def test_a_redirect_is_not_followed(api):
    api.faults["deployments"] = [status(307, BODY, Location=f"https://127.0.0.1:{api.port}/elsewhere")]
    assert "redirects are not followed" in failure(api.scan("--policy=preset:default"))
    assert len(api.asked("deployments")) == 1 and not api.asked("elsewhere")


def test_a_certificate_of_another_ca_gets_no_request(api, tmp_path):
    api.flags[-1] = make_certificates(tmp_path / "other") / "ca.crt"
    assert "certificate is not trusted" in failure(api.scan())
    assert api.requests == []


def test_a_certificate_for_another_address_gets_no_request(certs, tmp_path):
    with FakeApiServer(certs, tmp_path, address="127.0.0.2") as api:
        assert "IP address mismatch" in failure(api.scan())
        assert api.requests == []


def test_a_host_name_must_be_in_the_certificate(api):
    api.flags[1] = f"https://localhost:{api.port}"
    assert api.scan().returncode == 0
    api.flags[1] = f"https://127.1:{api.port}"  # the resolver takes this name for 127.0.0.1
    assert "hostname mismatch" in failure(api.scan())


def test_plain_http_needs_a_flag(tmp_path):
    with FakeApiServer(None, tmp_path) as api:
        assert "--allow-plain-http" in failure(api.scan())
        assert api.requests == []
        assert api.scan("--allow-plain-http").returncode == 0


@pytest.mark.parametrize("content", ["", f"{TOKEN}\nsecond: line", TOKEN * 9999], ids=["empty", "two lines", "large"])
def test_a_bad_token_file_is_named_and_not_shown(api, content):
    api.token_file.write_text(content)
    assert f"{api.token_file}: " in failure(api.scan())


def test_in_a_pod_the_environment_names_the_server(api):
    pod = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(api.port)}
    assert objects_read(run("scan", *api.flags[2:], "--format", "json", env=pod)) == 250


def test_outside_a_pod_and_without_kubectl_it_asks_for_the_url(monkeypatch, tmp_path):
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    said = failure(run("scan", env={"PATH": str(tmp_path)}))
    assert "cannot run kubectl" in said and "give --kube-url" in said


@pytest.mark.parametrize("command", ["scan", "scan --policy installed", "tenants --cluster"])
@pytest.mark.parametrize(("status", "advice"), [(401, b"log in"), (403, b" -n")])
def test_a_refused_list_names_the_way_on(certs, tmp_path, command, status, advice):
    class Refusing(Handler):
        def do_GET(self):
            self.answer(status, {})

    with FakeApiServer(certs, tmp_path, handler=Refusing) as api:
        assert run(*command.split(), *api.flags).stderr.count(advice) == 1
