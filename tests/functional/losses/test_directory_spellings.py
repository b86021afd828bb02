"""A trailing slash, a doubled slash or `/./` in a directory of Tempo's container changes no verdict."""

import random
from dataclasses import dataclass, replace

import pytest
import yaml
from changed_installations import PullRequest
from pier_release import pier as pier
from pier_release import update
from repositories import Report, compose, config_map, container, deployment, flux, service, text
from support import objects
from support.draws import draws

LOSS = "change/loses-traces"


@dataclass(frozen=True)
class Disk:
    """Where Tempo writes, and which volume is mounted where. Without a claim, the volume does not outlive the pod."""

    mount: str = "/srv/tempo"
    blocks: str = "/srv/tempo/blocks"
    wal: str = "/srv/tempo/wal"
    working_directory: str = "/srv/tempo"
    claim: str = "spans"


def storage_of(disk):
    return {"trace": {"backend": "local", "local": {"path": disk.blocks}, "wal": {"path": disk.wal}}}


def config_of(disk):
    receivers = {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}}}}
    return yaml.safe_dump({"distributor": {"receivers": receivers}, "storage": storage_of(disk)})


def volume_of(disk):
    return {"name": "disk"} | ({"persistentVolumeClaim": {"claimName": disk.claim}} if disk.claim else {"emptyDir": {}})


def with_disk(workload, disk):
    pod = workload["spec"]["template"]["spec"]
    (tempo,) = pod["containers"]
    pod["volumes"] = [*pod["volumes"], volume_of(disk)]
    tempo |= {"volumeMounts": [*tempo["volumeMounts"], {"name": "disk", "mountPath": disk.mount}], "workingDir": disk.working_directory}
    return workload


def as_manifests(disk):
    return {"tempo.yaml": text(with_disk(deployment(container()), disk), config_map({"main.yaml": config_of(disk)}))}


def as_compose(disk):
    tempo = service(working_dir=disk.working_directory, **({} if disk.claim else {"tmpfs": [disk.mount]}))
    tempo["volumes"] = [*tempo["volumes"], *([f"{disk.claim}:{disk.mount}"] if disk.claim else [])]
    return {"compose.yaml": compose(tempo=tempo), "main.yaml": config_of(disk)}


def as_values(disk):
    tempo = {"storage": storage_of(disk), "extraVolumeMounts": [{"name": "disk", "mountPath": disk.mount}]}
    return {"release.yaml": flux("2.2.4", chart="tempo", values={"tempo": tempo, "extraVolumes": [volume_of(disk)]})}


def respelled(draw, disk):
    def respell(directory):
        first, *rest = directory.split("/")
        return first + "".join(draw.choice(["/", "/", "//", "/./"]) + name for name in rest) + draw.choice(["", "/", "//", "/."])

    return replace(disk, **{key: respell(getattr(disk, key)) for key in ("mount", "blocks", "wal", "working_directory")})


CHANGES = [{}, {"claim": ""}, {"claim": "other"}, {"blocks": "/srv/tempo/moved"}, {"mount": "/srv/temp"}, {"mount": "/srv"},
           {"wal": "/tmp/wal"}]


@pytest.mark.parametrize("form", [as_manifests, as_compose, as_values])
def test_check_gives_every_spelling_the_same_findings(tmp_path, form):
    def verdict(name, before, after):
        """--base reports an old finding again if its line is edited, so only the losses are taken from that run."""
        compared = PullRequest(tmp_path / name, form(before), form(after)).findings()
        losses = [finding for finding in compared if finding["code"].startswith("change/")]
        return sorted((finding["code"], finding["severity"]) for finding in losses + Report(tmp_path / name / "head", {}).findings)

    draw, losses = random.Random(0), 0
    for number, change in enumerate(CHANGES):
        before, after = Disk(), Disk(**change)
        expected = verdict(str(number), before, after)
        losses += LOSS in dict(expected)
        for attempt in range(draws(4, 40)):
            spelled = respelled(draw, before), respelled(draw, after)
            assert verdict(f"{number}-{attempt}", *spelled) == expected, spelled
    assert losses == 4


def test_a_relative_path_is_on_the_volume_at_the_working_directory(tmp_path):
    before = Disk(blocks="./blocks")
    for name, change, is_loss in (("same", {"blocks": "blocks/"}, False), ("dropped", {"claim": ""}, True),
                                  ("root", {"blocks": "/blocks"}, True)):
        findings = PullRequest(tmp_path / name, as_manifests(before), as_manifests(replace(before, **change))).findings()
        assert any(finding["code"] == LOSS for finding in findings) == is_loss, name


def test_the_webhook_gives_every_spelling_the_same_answer(pier):
    def config(disk):
        return objects.config_map({"tempo.yaml": config_of(disk)}, objects.named("on-disk"))

    def workload(disk):
        return with_disk(objects.workload(objects.named("tempo-all"), objects.mounting({"conf": "on-disk"})), disk)

    draw = random.Random(0)
    for _ in range(draws(8, 80)):
        before = respelled(draw, Disk())
        pier.store(config(before))
        assert not update(pier, workload(before), workload(respelled(draw, Disk(claim="")))).is_allowed, before
        for written in (workload, config):
            harmless = update(pier, written(before), written(respelled(draw, Disk())))
            assert harmless.is_allowed and "change/" not in str(harmless.warnings), before
