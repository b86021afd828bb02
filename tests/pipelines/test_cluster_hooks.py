"""Argo CD's and Helm's hooks of docs/ci.md: their containers' commands, run here on the files that they would mount."""

import re
from pathlib import Path

import pytest
import yaml
from workspace import BAD, BINARY, GOOD, run, snippet, snippets, write


def mount(config_map, folder):
    """As the kubelet does: each file is a symlink through a hidden directory."""
    write(folder / "..now", config_map["data"])
    (folder / "..data").symlink_to("..now")
    for name in config_map["data"]:
        (folder / name).symlink_to(f"..data/{name}")


def run_container(pod, config_maps, folder):
    """The only container of a pod, with its mounts below `folder`."""
    [container] = pod["containers"]
    volumes = {volume["name"]: volume["configMap"]["name"] for volume in pod["volumes"]}
    arguments = container["args"]
    for place in container["volumeMounts"]:
        mount(config_maps[volumes[place["name"]]], folder / place["name"])
        arguments = [text.replace(place["mountPath"], str(folder / place["name"])) for text in arguments]
    return run(BINARY, *arguments, cwd=folder)


@pytest.mark.parametrize(("overrides", "status"), [(GOOD, 0), (BAD, 1)])
def test_argo_cd_reads_the_new_overrides_before_the_sync(tmp_path, overrides, status):
    source = write(tmp_path / "source", {
        "kustomization.yaml": snippet("kustomization.yaml"), "check.yaml": snippet("check.yaml"), "overrides.yaml": overrides})
    built = run("kustomize", "build", ".", cwd=source)
    assert built.returncode == 0, built.stdout
    objects = list(yaml.safe_load_all(built.stdout))
    # Nothing else is there before the first sync.
    early = [o for o in objects if o["metadata"].get("annotations") == {"argocd.argoproj.io/hook": "PreSync"}]
    [job] = [o for o in early if o["kind"] == "Job"]
    config_maps = {o["metadata"]["name"]: o for o in early if o["kind"] == "ConfigMap"}
    assert len(objects) == 3 and len(config_maps) == 1
    done = run_container(job["spec"]["template"]["spec"], config_maps, tmp_path)
    assert done.returncode == status, done.stdout


@pytest.mark.parametrize(("overrides", "status"), [(GOOD, 0), (BAD, 1)])
def test_helm_reads_the_overrides_of_the_release(tmp_path, overrides, status):
    [pod] = yaml.safe_load(snippet("values.yaml"))["extraObjects"]
    assert pod["kind"] == "Pod" and pod["metadata"]["annotations"] == {"helm.sh/hook": "test"}
    done = run_container(pod["spec"], {"tempo-runtime": {"data": {"overrides.yaml": overrides}}}, tmp_path)
    assert done.returncode == status, done.stdout


def test_every_snippet_of_the_page_is_run():
    sources = "".join(file.read_text(encoding="utf-8") for file in Path(__file__).parent.glob("*.py"))
    named = set(re.findall(r'"([\w./-]+\.ya?ml)"', sources))
    assert snippets().keys() <= named
