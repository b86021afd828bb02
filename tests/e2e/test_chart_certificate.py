"""How long the certificate that Helm makes lasts, and which upgrades renew it. Helm's clock is real, so the Secrets are aged."""

import base64
import shutil
import subprocess
from datetime import UTC, date, datetime, timedelta

import pytest
import yaml
from harness.installation import CONFIGURATIONS, NAME
from harness.objects import unique
from harness.release import CHART, Release
from harness.sources import patches_and_refuses
from harness.tools import tool

RENEW_AFTER = "tempo-admission.io/renew-after"


@pytest.fixture
def release(cluster, folder):
    release = Release(cluster, folder / unique("chart"), "--set", "mode=enforce")
    yield release
    release.stop()


def days_ago(days):
    return datetime.now(UTC).date() - timedelta(days)


def certificate(release, suffix):
    return release.secret(suffix)["data"]["tls.crt"]


def end(release, suffix):
    printed = subprocess.run(["openssl", "x509", "-noout", "-enddate", "-dateopt", "iso_8601"], check=True,
                             input=base64.b64decode(certificate(release, suffix)), capture_output=True).stdout
    return datetime.fromisoformat(printed.decode().strip().removeprefix("notAfter="))


def renewal(release, suffix):
    return date.fromisoformat(release.secret(suffix)["metadata"]["annotations"][RENEW_AFTER])


def plant(release, suffix, age, life, renew_after):
    """Replaces a Secret, the CA's first, by one that was made `age` days ago. The other two figures count from that day."""
    signed = ["-CA", "helm-ca.crt", "-CAkey", "helm-ca.key", "-addext", "basicConstraints=CA:FALSE",
              "-addext", f"subjectAltName=DNS:{NAME}.{release.namespace}.svc"] if suffix == "helm-tls" else []
    subprocess.run([tool("faketime"), "-f", f"-{age}d", "openssl", "req", "-x509", "-newkey", "ec", "-noenc",
                    "-pkeyopt", "ec_paramgen_curve:P-256", "-subj", f"/CN={suffix}", "-days", str(life),
                    "-keyout", f"{suffix}.key", "-out", f"{suffix}.crt", *signed],
                   cwd=release.folder, check=True, capture_output=True)
    files = {"tls.crt": f"{suffix}.crt", "tls.key": f"{suffix}.key", **({"ca.crt": "helm-ca.crt"} if signed else {})}
    planted = {"metadata": {"annotations": {RENEW_AFTER: str(days_ago(age - renew_after))}},
               "data": {key: base64.b64encode((release.folder / name).read_bytes()).decode() for key, name in files.items()}}
    assert release.cluster.api.merge("Secret", release.namespace, f"{NAME}-{suffix}", planted).ok


def lasts_as_long_as_its_ca(release):
    return timedelta(0) <= end(release, "helm-ca") - end(release, "helm-tls") <= timedelta(days=2)


def test_by_default_it_lasts_ten_years_as_its_ca_does_and_both_are_due_after_a_third(release):
    release.install()
    assert lasts_as_long_as_its_ca(release)
    assert end(release, "helm-tls") > datetime.now(UTC) + timedelta(days=3649)
    for suffix in ("helm-ca", "helm-tls"):
        assert days_ago(-1215) <= renewal(release, suffix) <= days_ago(-1217)


@pytest.mark.parametrize("ca_age,age", [(0, 0), (2000, 400)], ids=["new", "expired"])
def test_a_certificate_of_one_year_is_replaced_once_under_the_same_ca(cluster, release, ca_age, age):
    release.install()
    plant(release, "helm-ca", ca_age, life=3650, renew_after=3225)
    plant(release, "helm-tls", age, life=365, renew_after=305)
    authority = certificate(release, "helm-ca")
    release.upgrade()
    assert release.ca_bundles() == {certificate(release, "helm-ca")} == {authority}
    assert lasts_as_long_as_its_ca(release)
    replaced = certificate(release, "helm-tls")
    release.upgrade()
    assert certificate(release, "helm-tls") == replaced
    release.run_pods()
    assert patches_and_refuses(cluster)


@pytest.mark.parametrize("age,is_renewed", [(28, False), (30, True), (89, True), (200, True)])
def test_any_upgrade_after_a_third_of_its_life_renews_a_short_one(release, age, is_renewed):
    release.arguments += ("--set", "certificates.helm.validityDays=90")
    release.install()
    plant(release, "helm-ca", 300, life=3651, renew_after=1217)
    plant(release, "helm-tls", age, life=90, renew_after=365)  # the certificate decides, even if the annotation is later
    before = certificate(release, "helm-tls")
    release.upgrade()
    assert (certificate(release, "helm-tls") != before) == is_renewed
    assert end(release, "helm-tls") > datetime.now(UTC) + timedelta(days=60)


def test_a_change_of_the_value_takes_effect_at_once(release):
    release.install()
    bundles = release.ca_bundles()
    release.upgrade("--set", "certificates.helm.validityDays=90")
    assert timedelta(days=89) < end(release, "helm-tls") - datetime.now(UTC) <= timedelta(days=90)
    release.upgrade()
    assert lasts_as_long_as_its_ca(release) and release.ca_bundles() == bundles


def test_stored_values_without_the_newer_keys_get_their_defaults(cluster, release):
    """--reuse-values puts the values of the installed chart in the place of the new chart's values.yaml."""
    older = shutil.copytree(CHART, release.folder / "older")
    values = yaml.safe_load((older / "values.yaml").read_text())
    del values["webhookAnnotations"], values["certificates"]["helm"]
    (older / "values.yaml").write_text(yaml.safe_dump(values))
    release.helm("install", str(older))
    release.upgrade("--reuse-values")
    assert lasts_as_long_as_its_ca(release)
    for kind in CONFIGURATIONS:
        assert cluster.api.get(kind, None, NAME).annotations["admissions.enforcer/disabled"] == "true"
