"""What docs/provisioning.md says about a gateway with the user's own passwords or nginx lines, tried with nginx."""

import base64
import hashlib
import re
import urllib.error
import urllib.request

import pytest
from harness.documented import sections
from harness.gateway import VALUES, Gateway, with_snippets
from harness.processes import free_port
from harness.provisioning import Tenants

PAGE = sections("provisioning.md")
SNIPPETS = VALUES["gateway"]["nginxConfig"]
OLD_LOGIN = ("shop", "old-password")
OLD_LINE = "shop:{SHA}" + base64.b64encode(hashlib.sha1(b"old-password").digest()).decode() + "\n"
STATUS_SERVER = """\
server {
  listen 8081;
  auth_basic off;
  location = /nginx-status { stub_status; }
  location / { return 404; }
}
"""


@pytest.fixture
def release(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"shop": {}})
    assert release.declare().run().code == 0
    return release


def test_clients_of_a_gateway_without_passwords_can_get_their_tokens_first(release):
    passwords, token = release.secret("tempo-gateway-htpasswd"), release.login("write-shop")
    open_gateway = {"basicAuth": {"enabled": False}, "nginxConfig": {"httpSnippet": "", "serverSnippet": ""}}
    with Gateway(release.folder / "old", open_gateway) as old, Gateway(release.folder / "new") as new:
        new.mount(passwords)
        assert old.ask(token, "/v1/traces", "shop").startswith("200 shopBasic ")
        assert new.ask(token, "/v1/traces", "shop") == "200 shop"


def test_a_gateway_with_its_own_password_file_has_a_gap_that_copied_lines_do_not_close(cluster, release):
    section = PAGE["An existing Tempo"]
    header = re.search(r"`(proxy_set_header .*?)`", section)[1]
    wrong_tenant = re.search(r"such as `(.*?)`, for the tenant", section)[1]
    passwords, token = release.secret("tempo-gateway-htpasswd"), release.login("write-shop")
    old_values = with_snippets(httpSnippet="", serverSnippet=f'{header}; proxy_set_header Authorization "";')
    with Gateway(release.folder / "old", old_values) as old, Gateway(release.folder / "new") as new:
        old.mount({".htpasswd": OLD_LINE})
        new.mount(passwords)
        assert [old.ask(login, "/v1/traces") for login in (OLD_LOGIN, token)] == ["200 shop", "401"]
        assert [new.ask(login, "/v1/traces") for login in (OLD_LOGIN, token)] == ["401", "200 shop"]
        both_files = passwords[".htpasswd"] + OLD_LINE
        old.mount({".htpasswd": both_files})
        assert old.ask(token, "/v1/traces") == f"200 {wrong_tenant}"
    cluster.api.merge("Secret", release.namespace, "tempo-gateway-htpasswd", {"stringData": {".htpasswd": both_files}})
    release.run_cron_job()
    assert release.secret("tempo-gateway-htpasswd") == passwords


def test_a_status_page_needs_the_separate_server_block(release):
    port = free_port()
    values = with_snippets(httpSnippet=SNIPPETS["httpSnippet"] + STATUS_SERVER.replace("8081", f"127.0.0.1:{port}"),
                           serverSnippet=SNIPPETS["serverSnippet"] + "location = /nginx-status { auth_basic off; stub_status; }")
    token, get = release.login("read-shop"), urllib.request.build_opener(urllib.request.ProxyHandler({})).open
    with Gateway(release.folder / "nginx", values) as gateway:
        gateway.mount(release.secret("tempo-gateway-htpasswd"))
        assert [gateway.ask(login, "/nginx-status") for login in (None, token)] == ["401", "403"]
        assert [gateway.ask(login, "/api/search") for login in (None, token)] == ["401", "200 shop"]
        assert get(f"http://127.0.0.1:{port}/nginx-status").read().startswith(b"Active connections")
        for path in ("/", "/api/search", "/nginx.conf"):
            with pytest.raises(urllib.error.HTTPError, match="404"):
                get(f"http://127.0.0.1:{port}{path}")
