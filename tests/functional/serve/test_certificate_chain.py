"""The server knows when the API server will stop trusting its certificate."""

import subprocess
import time

import pytest
from support.program import ROOT, wait_until

LEAF, CHAIN = (f"tempo_admission_certificate_{part}not_after_timestamp_seconds" for part in ("", "chain_"))
DAY = 86400
CA_CONFIG = ("[ca]\ndefault_ca=own\n[own]\ndatabase=index\nrand_serial=yes\nnew_certs_dir=.\ndefault_md=sha256\nunique_subject=no\n"
             "policy=any\n[any]\ncommonName=supplied\n[authority]\nbasicConstraints=CA:TRUE\n[leaf]\nsubjectAltName=IP:127.0.0.1\n")


@pytest.fixture
def issue(tmp_path):
    """Returns a certificate as PEM. A name keeps its key, and the leaf is called `tls`."""
    def openssl(words):
        subprocess.run(["openssl", *words.split()], cwd=tmp_path, check=True, capture_output=True)

    def certificate(name, days, issuer=None):
        if not (tmp_path / f"{name}.key").exists():
            openssl(f"req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={name} -keyout {name}.key -out {name}.csr")
        signer = f"-cert {issuer}.crt -keyfile {issuer}.key" if issuer else f"-selfsign -keyfile {name}.key"
        end = time.strftime("%Y%m%d%H%M%SZ", time.gmtime(time.time() + days * DAY))
        openssl(f"ca -batch -notext -config ca.cnf {signer} -in {name}.csr -out {name}.crt -startdate 20200101000000Z -enddate {end} "
                f"-extensions {'leaf' if name == 'tls' else 'authority'}")
        return (tmp_path / f"{name}.crt").read_text()

    (tmp_path / "ca.cnf").write_text(CA_CONFIG)
    (tmp_path / "index").touch()
    return certificate


def days_left(server):
    return [round((server.metric(gauge) - time.time()) / DAY) for gauge in (LEAF, CHAIN)]


@pytest.mark.parametrize(("bundle", "intermediate_days", "expected"), [
    ([("root", 9)], 500, 9), ([("root", 900)], 20, 20), ([("root", 2_000_000)], 500, 100), ([("former", 3), ("root", 900)], 500, 100),
    ([("root", 3), ("root", 50)], 500, 50), ([("root", 50), ("root", 3)], 500, 50)])
def test_the_gauge_has_the_earliest_end_of_the_chain_that_lasts_longest(serve, issue, tmp_path, bundle, intermediate_days, expected):
    (tmp_path / "ca.crt").write_text("".join(issue(*authority) for authority in bundle))
    intermediate = issue("intermediate", intermediate_days, "root")
    (tmp_path / "tls.crt").write_text(issue("tls", 100, "intermediate") + intermediate)
    assert days_left(serve("--ca-cert", tmp_path / "ca.crt", certs=tmp_path)) == [100, expected]
    assert days_left(serve(certs=tmp_path)) == [100, min(100, intermediate_days)]


@pytest.mark.parametrize(("ca_days", "leaf_days", "advice", "readiness"), [(-1, 100, "replace the CA", 200), (100, -1, "renew it", 503)])
def test_an_expiry_is_logged_once_and_readiness_follows_the_leaf(serve, issue, tmp_path, ca_days, leaf_days, advice, readiness):
    issue("ca", ca_days)
    issue("tls", leaf_days, "ca")
    server = serve("--ca-cert", tmp_path / "ca.crt", "--poll-interval=10ms", certs=tmp_path)
    wait_until(lambda: server.lines("certificate has expired"), "the expiry is logged")
    assert server.get("/readyz").status == readiness and server.terminate() == 0
    line, = server.lines("certificate has expired")
    assert line["level"] == "error" and advice in line["detail"]


def test_make_certs_issues_nothing_that_outlives_its_ca(serve, issue, tmp_path):
    def make_certs(*arguments):
        return subprocess.run([ROOT / "certs/make-certs.sh", *arguments], text=True, capture_output=True, check=False)

    made = tmp_path / "made"
    assert "because its CA ends" in make_certs("issue", made, "--ca-days", "40").stderr
    assert days_left(serve(certs=made))[0] in (39, 40)
    (made / "ca.crt").write_text(issue("ca", -1))
    before = (made / "tls.crt").read_text()
    done = make_certs("renew", made)
    assert done.returncode == 1 and "has expired" in done.stderr and (made / "tls.crt").read_text() == before
