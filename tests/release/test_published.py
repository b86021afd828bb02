"""The commands of .github/workflows/release.yml against a registry on loopback, and an installation from what they made.

`make release` builds the image and the packages first.
"""

import json
import os
import shutil
import subprocess
import tarfile

import jsonschema
import pytest
import yaml
from harness import release as releases
from harness.control_plane import ControlPlane
from harness.objects import BAD_OVERRIDES, tenants
from harness.processes import Process, free_port, wait_until
from harness.session import folder_of
from harness.tools import CACHE, REPOSITORY, binary, make_certs, tool

SCRIPT = REPOSITORY / "scripts" / "release.sh"
POLICY_OF_TRUST = REPOSITORY / "build" / "image" / "policy.json"


def run(*command, **options):
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=300, check=False, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout.strip()


VERSION = run(SCRIPT, "version")


@pytest.fixture(scope="module")
def folder(request):
    with folder_of(request.session, "release") as path:
        yield path


@pytest.fixture(scope="module")
def registry(folder):
    """Its address. The environment names it as the workflow does, and trusts its certificate."""
    port, keys = free_port(), folder / "certificate"
    make_certs("dev", keys)
    (folder / "registry.yaml").write_text(json.dumps({
        "version": "0.1", "storage": {"filesystem": {"rootdirectory": str(folder / "registry")}},
        "http": {"addr": f"127.0.0.1:{port}", "tls": {"certificate": str(keys / "tls.crt"), "key": str(keys / "tls.key")}}}))
    server = Process([tool("docker-registry"), "serve", folder / "registry.yaml"], folder / "registry.log")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("REGISTRY", f"localhost:{port}")
        patch.setenv("GITHUB_REPOSITORY", "Example/tempo-admission")
        patch.setenv("SSL_CERT_FILE", str(keys / "ca.crt"))
        patch.setenv("PATH", str(CACHE / "bin"), prepend=os.pathsep)
        patch.delenv("TOKEN", raising=False)
        try:
            wait_until(lambda: "listening on" in server.output(), "the registry to listen")
            yield f"localhost:{port}"
        finally:
            server.stop()


@pytest.fixture(scope="module")
def files(folder, registry):
    """The release's files, once all is pushed. This machine's image stands for both architectures."""
    made = shutil.copytree(REPOSITORY / "build" / "package", folder / "files")
    shutil.copy(REPOSITORY / "build" / "sbom.cdx.json", made / f"tempo-admission-{VERSION}.cdx.json")
    for step in (("check", f"v{VERSION}"), ("schemas", binary(), made), ("push-image", made, "amd64"), ("push-image", made, "arm64"),
                 ("push-index", made), ("charts", made), ("sums", made), ("push-charts", made)):
        run(SCRIPT, *step)
    return made


@pytest.fixture(scope="module")
def cluster(folder, registry):
    control_plane = ControlPlane(folder / "control-plane")
    try:
        control_plane.start()
        yield control_plane
    finally:
        control_plane.stop()


@pytest.fixture
def pull(registry, files, tmp_path):
    """pull(chart) -> its directory"""
    def pulled(chart):
        run("helm", "pull", f"oci://{registry}/example/charts/{chart}", "--version", VERSION, "--untar", "--untardir", tmp_path)
        return tmp_path / chart

    return pulled


def images_in(rendered):
    return {line.split("image:")[1].strip(' "') for line in rendered.splitlines() if line.strip().startswith("image:")}


def test_each_file_has_its_checksum(files):
    checked = {line.split(":")[0] for line in run("sha256sum", "--check", "SHA256SUMS", cwd=files).splitlines()}
    assert checked == {file.name for file in files.glob("tempo-*")}
    assert {name.rsplit(".", 1)[1] for name in checked} == {"deb", "gz", "json", "tgz"}


def test_the_programs_of_both_packages_find_a_typo(files, tmp_path):
    (deb,), (tarball,) = files.glob("*.deb"), files.glob("*.tar.gz")
    run("dpkg-deb", "--extract", deb, tmp_path)
    with tarfile.open(tarball) as archive:
        archive.extractall(tmp_path)
    for program in (tmp_path / "usr/bin/tempo-admission", *tmp_path.glob("tempo-admission-*/tempo-admission")):
        assert "overrides/unknown-field" in run(program, "check", REPOSITORY / "examples" / "typo", "--fail-on", "never")


def test_the_schema_for_values_finds_the_same_typo(files):
    schema = jsonschema.Draft7Validator(json.loads((files / "tempo-admission-values.schema.json").read_text()))
    typo, fixed = (yaml.safe_load((REPOSITORY / "examples" / name / "values.yaml").read_text()) for name in ("typo", "fixed"))
    assert schema.is_valid(fixed) and not schema.is_valid(typo)


def test_the_image_that_both_charts_name_can_be_pulled_and_started(pull, registry, tmp_path):
    image = f"{registry}/example/tempo-admission:{VERSION}"
    for chart, values in (("tempo-tenants", 'tenantsByName={"shop": {}},networkPolicy.enabled=true'),
                          ("tempo-admission", 'certificates.source="openshift"')):
        assert images_in(run("helm", "template", pull(chart), "--kube-version=1.34", "--set-json", values)) == {image}
    buildah = ("buildah", "--storage-driver", "vfs", "--root", tmp_path / "storage", "--runroot", tmp_path / "run")
    root = run(*buildah, "mount", run(*buildah, "from", "--quiet", "--signature-policy", POLICY_OF_TRUST, image))
    assert VERSION in run("chroot", root, "/usr/bin/tempo-admission", "version")


def test_the_pulled_chart_guards_a_cluster(pull, cluster, tmp_path, monkeypatch):
    chart = pull("tempo-admission")
    assert (chart / "preflight-values.yaml").is_file()
    monkeypatch.setattr(releases, "CHART", chart)
    webhook = releases.Release(cluster, tmp_path / "release", "--set", "mode=enforce")
    try:
        webhook.start()
        assert "denied the request" in cluster.api.create(tenants(cluster.create_namespace("tempo"), BAD_OVERRIDES)).message
    finally:
        webhook.stop()
