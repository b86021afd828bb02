"""`config/unwritable-path` and `config/unkept-path` report where a Tempo of Compose cannot write or keep its data."""

import json

import pytest
from deployed_tempos import CAUSES, UNKEPT, UNWRITABLE, codes, config, project
from ways_in import check

CHOWN = {"own": {"image": "alpine", "command": "chown 10001 /v", "volumes": ["kept:/v"]}}
BACKUP = {"copy": {"image": "alpine", "volumes": ["kept:/v:ro"]}}
MOVED = {"live_store": {"wal": {"path": "/srv/l"}, "shutdown_marker_dir": "/srv/m"}, "backend_scheduler": {"local_work_path": "/srv/s"}}


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (project(mounts=["kept:/var/tempo"]), []),
        (project(mounts=["kept:/var/tempo"], user="500"), [UNWRITABLE]),
        (project(mounts=["kept:/var/tempo"], user="${UID}"), []),
        (project(mounts=["kept:/var/tempo/b", "more:/var/tempo/w"]), [UNWRITABLE] * 2),
        (project(mounts=["./b:/var/tempo/b", "./w:/var/tempo/w"], user="500"), [UNWRITABLE]),
        (project(settings=config("/srv"), mounts=["kept:/srv"]), [UNWRITABLE]),
        (project(settings=config("/srv"), mounts=["kept:/srv"], others=BACKUP), [UNWRITABLE]),
        (project(settings=config("/srv"), mounts=["kept:/srv"], others=CHOWN), []),
        (project(settings=config("/srv"), mounts=["kept:/srv"], user="0:0"), []),
        (project("2.4.2", config("/srv"), ["kept:/srv"]), []),
        (project("own/image:2.10.8", config("/srv"), ["kept:/srv"]), []),
        (project(settings=config("/tmp"), mounts=["kept:/tmp"]), []),
        (project(settings=config("/srv")), [UNWRITABLE] * 2),
        (project(settings=config("/tmp/t")), []),
        (project(settings=config("/tmp/t"), mounts=["./certs:/certs"]), []),
        (project(settings=config("/tmp/t"), mounts=["kept:/var/tempo"]), [UNKEPT] * 2),
        (project(mounts=["./kept:/tmp/tempo"]), [UNKEPT] * 2),
        (project(mounts=["./kept:/var/tempo/b"], tmpfs="/var/tempo/w"), []),
        (project("3.0.2", config("/srv"), ["./kept:/srv"], user="500:500"), [UNKEPT, UNWRITABLE]),
        (project("3.0.2", config("/srv", **MOVED), ["./kept:/srv"], user="500:500"), []),
    ],
)
def test_compose_gives_tempo_a_place_to_write(tmp_path, files, expected):
    assert codes(tmp_path, files) == expected


def test_an_upgrade_reports_the_paths_that_3_0_adds(tmp_path):
    files = project(settings=config("/srv"), mounts=["./kept:/srv"], user="500")
    assert codes(tmp_path, files) == []
    report = json.loads(check(tmp_path, files, ".", "--upgrade", "3.0").stdout)
    findings = [change for one in report["objects"] for change in one["changes"] if change["code"] in CAUSES]
    assert {(one["code"], one["path"]) for one in findings} == {(UNKEPT, "live_store.wal.path"), (UNWRITABLE, "live_store.wal.path")}
