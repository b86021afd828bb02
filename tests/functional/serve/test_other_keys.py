"""A file of Tempo under a key that no rule checks is named wherever it can be seen."""

import json

import pytest
from guarded_cluster import GuardedCluster, edited
from support.objects import TEMPO, config_map, with_args, with_labels
from support.program import check_json
from support.without_chart import CONFIG, TENANTS, own_files, own_workload

FILES = own_files(with_labels(TEMPO), key="tempo.yaml")
USUAL = {"tempo.yaml": CONFIG.replace("teams.yml", "overrides.yaml"), "overrides.yaml": TENANTS}


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


def named_files(written):
    assert written.is_allowed
    return sum("[configmap/other-key]" in warning for warning in written.warnings)


def test_the_writer_hears_of_it_when_the_file_is_new_or_changed(cluster):
    writes = [FILES, edited(FILES, "10m", "20m"), edited(FILES, "rate_limit_bytes", "rate_limit")]
    assert [named_files(cluster.write(files)) for files in writes] == [1, 0, 1]


@pytest.mark.parametrize(("data", "count"), [
    ({"overrides.yaml": TENANTS, "main.yml": CONFIG}, 1), (USUAL | {"tempo.yaml": CONFIG, "teams.yml": TENANTS}, 1),
    (USUAL | {"before.yaml": CONFIG, "spare.yaml": TENANTS, "notes.yaml": "a: b"}, 0)])
def test_a_spare_copy_is_not_named_and_check_agrees(cluster, data, count):
    assert named_files(cluster.write(config_map(data))) == count
    with_version = config_map(data, with_labels({"app.kubernetes.io/version": "2.10.8"}))
    report = check_json("-", stdin=json.dumps(with_version))[1]
    assert report["results"][0]["tempoAccepts"] is (None if count else True)
    assert len(report["notJudged"]) >= count


def test_a_new_workload_hears_of_both_files_without_their_keys(cluster):
    cluster.store(own_files())
    created = cluster.write(own_workload(with_labels(TEMPO)))
    assert named_files(created) == 2 and "teams.yml" not in str(created.warnings)
    assert named_files(cluster.write(own_workload(with_labels(TEMPO), with_args("-log.level=warn")))) == 0


@pytest.mark.parametrize(("rule", "count"), [
    ("{name: own, names: [spans-files], key: teams.yml, format: overrides}", 0), ("{name: overrides, mode: 'off'}", 0),
    ("{name: own, names: [another], key: teams.yml, format: overrides}", 1)])
def test_only_a_decision_about_this_file_ends_the_warning(certs, tmp_path, rule, count):
    with GuardedCluster(certs, tmp_path, f"extends: recommended\ntenants: [{rule}]\n") as cluster:
        assert named_files(cluster.write(FILES)) == count
