"""With the admin API, a token that leaves the values is deactivated. The Job runs with the chart's service account."""

import pytest
from harness.admin_server import AdminServer, Quirks
from harness.provisioning import NAME, Run, Tenants, tokens_in_notes

RECORD = f"{NAME}-issued"
MAPS, NEWS = ["read-maps", "write-maps"], ["read-news", "write-news"]


@pytest.fixture
def server(request):
    server = AdminServer(getattr(request, "param", None))
    yield server
    server.stop()


@pytest.fixture
def release(cluster, folder, server):
    teams = {"maps": {}, "news": {"secretNamespace": cluster.create_namespace("news")}}
    release = Tenants(cluster, folder, strict=True, tenantsByName=teams)
    release.use_admin_api(server)
    return release


def working(server):
    return sorted(server.working().values())


def upgrade(release, **values):
    helm, runs = release.upgrade(**values)
    assert helm.returncode == 0, (helm.stderr, [run.output for run in runs])
    return helm.stdout


@pytest.mark.parametrize(("helm", "server"), [("helm", None), ("helm4", Quirks(lists_inactive=("tenants",), page_size=2))],
                         indirect=["server"])
def test_a_removal_ends_the_tokens_and_a_rollback_issues_new_ones(release, server, helm):
    release.helm_program, apps = helm, release.values["tenantsByName"]["news"]["secretNamespace"]
    upgrade(release)
    kept, ended = release.login("write-maps"), release.login("write-news", apps)
    notes = upgrade(release, tenantsByName={"maps": {}})
    assert (working(server), tokens_in_notes(notes)["revokes"], "WARNING" in notes) == (MAPS, set(NEWS), False)

    assert release.roll_back(1)[0].returncode == 0
    assert (working(server), release.login("write-maps")) == (sorted(MAPS + NEWS), kept)
    assert release.login("write-news", apps)[1] in server.working() and ended[1] not in server.working()


def test_the_preview_names_the_removed_tokens_and_a_killed_run_is_finished_by_the_next(release, server):
    release.declare().run()
    release.declare(tenantsByName={"maps": {}})
    assert release.plan().output.count("(not declared)") == 2 and len(working(server)) == 4

    server.after = lambda method, *_: method == "PUT" and killed.process.kill()
    killed = Run(release.command)
    assert (killed.finish().code, len(working(server))) == (-9, 3)
    assert (release.run().code, working(server)) == (0, MAPS)
    assert release.run().actions() == []


def test_a_token_whose_run_was_killed_while_creating_it_is_deactivated_on_removal(release, server):
    release.declare()
    server.after = lambda method, _path, body: method == "POST" and body.get("access_policy") == "read-news" and killed.process.kill()
    killed = Run(release.command)
    assert killed.finish().code == -9 and "read-news" in working(server)
    assert (release.declare(tenantsByName={"maps": {}}).run().code, working(server)) == (0, MAPS)


def test_without_a_record_the_declared_tokens_are_adopted_and_the_removed_ones_reported(cluster, release, server):
    upgrade(release)
    cluster.api.delete("Secret", release.namespace, RECORD)
    before, notes = server.working(), upgrade(release, tenantsByName={"maps": {}})
    assert "with status: inactive, and upgrade: read-news, write-news." in notes
    assert (server.working(), tokens_in_notes(notes)["revokes"]) == (before, set())
    upgrade(release, tenantsByName={}, tenants=[{"name": "maps"}])
    assert working(server) == NEWS


@pytest.mark.parametrize(("emptied", "error"), [
    ({"tenantsByName": {}}, "no tenant is declared"),
    ({"tenantsByName": None, "tenants": [{"name": "other"}]}, "tenantsByName has no value, which would revoke read-maps, read-news")])
def test_the_chart_refuses_values_that_would_end_every_token(release, server, emptied, error):
    upgrade(release)
    helm, runs = release.upgrade(**emptied)
    assert (helm.returncode, runs, len(working(server))) == (1, [], 4) and error in helm.stderr


def test_without_lookups_the_job_keeps_the_tokens_of_a_key_without_a_value(cluster, release, server):
    assert release.sync()[1].code == 0
    _, run = release.sync(tenantsByName=None, tenants=[{"name": "other"}])
    assert (run.code, len(working(server))) == (1, 4) and "tenantsByName has no value" in run.problems()[0]
    cluster.api.merge("ConfigMap", release.namespace, NAME, {"data": {"tenants.yaml": "tenants: []"}})
    assert (release.run().code, len(working(server))) == (1, 4)
    assert (release.sync(tenantsByName={})[1].code, working(server)) == (0, [])
