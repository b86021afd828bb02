"""`serve`, `scan` and `provision` with Debian 13's OpenSSL, which offers them nothing but its FIPS provider."""

import shlex
import subprocess

import pytest
from harness import debian_13
from harness.gateway import Gateway
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, tenants
from harness.processes import wait_until
from harness.provisioning import Tenants, declaration
from harness.release import GUARDED, Release
from harness.scanner import access_flags, scan
from harness.tools import binary, make_certs

OPENSSL = debian_13.ROOT / "usr/bin/openssl"
CONFIG = """config_diagnostics = 1
openssl_conf = start
.include {module}
[start]
providers = providers
alg_section = algorithms
[providers]
{fips}
base = base
[base]
activate = 1
[algorithms]
default_properties = fips=yes
"""


@pytest.fixture
def wrapped(tmp_path):
    """wrapped(program) is a script that runs it with Debian 13's libraries. The provider `base` only reads and writes keys."""
    def script_for(program, fips="fips = fips_sect"):
        config, script = tmp_path / "openssl.cnf", tmp_path / "program"
        config.write_text(CONFIG.format(module=module, fips=fips))
        command = ["env", f"OPENSSL_CONF={config}", *loader, str(program)]
        script.write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        script.chmod(0o755)
        return script

    libraries = debian_13.libraries()
    module = tmp_path / "fipsmodule.cnf"
    loader = [f"OPENSSL_MODULES={libraries}/ossl-modules", *debian_13.loader()]
    subprocess.run(["env", *loader, OPENSSL, "fipsinstall", "-pedantic", "-module", libraries / "ossl-modules/fips.so",
                    "-out", module], check=True, capture_output=True)
    return script_for


@pytest.fixture
def _only_fips(wrapped, monkeypatch):
    openssl = wrapped(OPENSSL)
    assert [subprocess.run([openssl, digest, "/dev/null"], capture_output=True, check=False).returncode
            for digest in ("sha256", "md5")] == [0, 1]
    monkeypatch.setenv("TEMPO_ADMISSION_BINARY", str(wrapped(binary())))


@pytest.mark.usefixtures("_only_fips")
def test_the_webhook_refuses_and_writes_an_event_that_a_scan_reads(cluster, folder):
    namespace = cluster.create_namespace("fips")
    with Release(cluster, folder / "fips", *GUARDED, "--set", "events.enabled=true", replicas=1) as release:
        assert cluster.api.create(tenants(namespace, GOOD_OVERRIDES)).ok
        assert "overrides/unknown-field" in cluster.api.create(tenants(namespace, BAD_OVERRIDES, "typo")).message
        flags = ["--policy=installed", "-n", namespace, *access_flags(cluster, release.folder / "token")]
        wait_until(lambda: f"{namespace}/typo" in scan(*flags).stdout, "the refusal to be in the report")


@pytest.mark.usefixtures("_only_fips")
def test_nginx_accepts_a_provisioned_token(cluster, folder):
    teams = Tenants(cluster, folder, **declaration("team-a")).declare()
    assert teams.run().code == 0
    gateway = Gateway(teams.folder / "nginx")
    try:
        gateway.mount(teams.secret("tempo-gateway-htpasswd"))
        assert gateway.ask(teams.login("write-team-a"), "/v1/traces").startswith("200")
    finally:
        gateway.stop()


@pytest.mark.parametrize(("arguments", "algorithm"), [
    (["serve", "--tls-cert=tls.crt", "--tls-key=tls.key"], "AES-GCM"),
    (["provision", "--backend=gateway", "--config-map=tenants", "--namespace=tempo", "--kube-url=https://127.0.0.1:1"], "SHA-1")])
def test_an_algorithm_that_is_missing_is_named_and_no_certificate_is_blamed(wrapped, tmp_path, arguments, algorithm):
    make_certs("dev", tmp_path)
    done = subprocess.run([wrapped(binary(), fips=""), *arguments], cwd=tmp_path, text=True, capture_output=True, timeout=30, check=False)
    assert done.returncode == 2 and algorithm in done.stderr and "tls.crt" not in done.stderr, done.stderr
