"""`check --upgrade` lists the ways in which the upgrade loses traces, before all else."""

import pytest
from changed_installations import KAFKA, LOSS, Tempo, about_losses, bare_files, compose_project, kept, report_of, s3, values_of
from repositories import flux, text, write
from support.program import run

STORE = {"storage": {"trace": s3()}} | KAFKA


def release(values, version="2.26.2"):
    return {"release.yaml": flux(version, values=STORE | values)}


def plan(root, files, *arguments):
    write(root, files)
    return run("check", ".", "--upgrade", "3.0", *arguments, cwd=root)


USUAL = release(values_of(Tempo()))
ANCHORED = USUAL | {"release.yaml": text(USUAL["release.yaml"]).replace("compaction:\n", "compaction: &shared\n")}
OWN_CONFIG = release({"config": bare_files(Tempo())["tempo.yaml"]})
LOSSES = {
    "the usual key": (USUAL, "60d to 2d"),
    "below an anchor": (ANCHORED, "60d to 2d"),
    "a flag": (release(values_of(Tempo(retention=None, flag="1440h"))), "60d to 2d"),
    "global_overrides": (release({"global_overrides": {"defaults": {"compaction": kept("1440h")}}}, "1.28.2"), "60d to 2d"),
    "a tempo.yaml of one's own": (OWN_CONFIG, "60d to 14d"),
    "Compose": (compose_project(Tempo()), "60d to 14d"),
    "the bundled MinIO": (release({"minio": {"enabled": True}}), "MinIO would be dropped; its volume would be deleted"),
}


@pytest.mark.parametrize(("files", "words"), LOSSES.values(), ids=LOSSES)
def test_the_plan_has_the_loss(tmp_path, files, words):
    done = plan(tmp_path, files, "--format", "json", "--fail-on", "loss")
    [(code, message)] = about_losses(report_of(done)["losses"])
    assert (done.returncode, code) == (1, LOSS) and words in message


@pytest.mark.parametrize(
    "files",
    [
        release({}),
        release(values_of(Tempo(retention="48h"))),
        release({"minio": {"enabled": False}}),
        release(values_of(Tempo(retention=None, defaults=kept("1440h"), tenants={"maps": kept("2400h")}))),
    ],
    ids=["no retention", "that of the new chart", "a store outside the release", "in the overrides"],
)
def test_an_upgrade_that_loses_nothing_passes(tmp_path, files):
    done = plan(tmp_path, files, "--fail-on", "loss")
    assert done.returncode == 0 and b"From Tempo 2.10 to 3.0" in done.stdout and b"Lost traces" not in done.stdout


@pytest.mark.parametrize(("form", "heading"), [("text", "Lost traces:"), ("markdown", "## Lost traces")])
def test_losses_come_first_and_fail(tmp_path, form, heading):
    done = plan(tmp_path, USUAL, "--format", form)
    lines = [line for line in done.stdout.decode().splitlines() if line]
    assert done.returncode == 1 and lines[1] == heading and "60d to 2d" in lines[2]


def test_the_plan_starts_from_the_tempo_of_the_chart(tmp_path):
    assert report_of(plan(tmp_path, OWN_CONFIG, "--format", "json"))["from"] == "2.10"
