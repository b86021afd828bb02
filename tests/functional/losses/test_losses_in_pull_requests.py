"""`check --base` and `tenants --base` report the changes that lose traces, and no others."""

import re
from dataclasses import replace

import pytest
from changed_installations import (
    LOSS,
    NOT_KNOWN,
    PullRequest,
    Tempo,
    below,
    blocks_of,
    codes,
    compose_project,
    config_map_of,
    helm_release,
    kept,
    manifests,
    release_of,
    s3,
    update,
    values_of,
)
from repositories import an_object, flux, overlay, text

PLAIN = Tempo()
SHORT = Tempo(retention="120h")
OWN = Tempo(tenants={"maps": kept("2400h")})
LOCAL = {"backend": "local", "local": {"path": "/data/blocks"}, "wal": {"path": "/data/wal"}}
SHORTENED = "the default retention would fall from 60d to 5d; traces older than 5d would be deleted"


def shorter(who, before, after, cause="the retention of {} would fall"):
    return f"{cause.format(who)} from {before} to {after}; traces older than {after} would be deleted"


RETENTIONS = {
    "its own value": (OWN, Tempo(tenants={"maps": kept("96h")}), shorter("tenant 'maps'", "100d", "4d")),
    "its own 0 is that of the process": (OWN, Tempo(tenants={"maps": kept("0s")}), shorter("tenant 'maps'", "100d", "60d")),
    "a block goes": (OWN, PLAIN, shorter("tenant 'maps'", "100d", "60d", "removing {} would cut its retention")),
    "a block comes, and inherits nothing": (
        Tempo(defaults=kept("2400h")),
        Tempo(defaults=kept("2400h"), tenants={"maps": {}}),
        "tenant 'maps' would keep traces for 60d, less than the default of 100d",
    ),
    "the wildcard comes": (PLAIN, Tempo(tenants={"*": kept("120h")}), shorter("tenants without overrides", "60d", "5d")),
    "the defaults": (PLAIN, Tempo(defaults=kept("120h")), SHORTENED),
    "the process": (PLAIN, SHORT, SHORTENED),
    "a flag": (PLAIN, Tempo(flag="120h"), SHORTENED),
    "compaction is enabled again": (
        Tempo(tenants={"maps": {"compaction_disabled": True}}),
        Tempo(tenants={"maps": {"compaction_disabled": False}}),
        shorter("tenant 'maps'", "unlimited", "60d"),
    ),
    "the 0 of the process": (PLAIN, Tempo(retention="0s"),
                             "the default retention would fall from 60d to 0; all traces would be deleted"),
    "many tenants with one cause": (
        Tempo(tenants={name: kept("2400h") for name in "abcde"}),
        Tempo(tenants={name: kept("96h") for name in "abcde"}),
        shorter("tenants 'a', 'b', 'c' and 2 more", "100d", "4d"),
    ),
}


@pytest.mark.parametrize(("before", "after", "message"), RETENTIONS.values(), ids=RETENTIONS)
def test_the_message_says_who_loses_what(tmp_path, before, after, message):
    assert PullRequest(tmp_path, helm_release(before), helm_release(after)).said() == [(LOSS, message)]


def stored(storage):
    return compose_project(Tempo(storage=storage))


def single_binary(persistence, **keys):
    return {"release.yaml": flux("2.2.4", chart="tempo", values={"persistence": {"enabled": persistence}}, **keys)}


def with_volumes(*volumes, path="/data/blocks"):
    files = stored(LOCAL | {"local": {"path": path}})
    files["compose.yaml"]["services"]["traces"]["volumes"] += volumes
    return files


def with_minio(enabled):
    return {"release.yaml": flux("2.26.2", values=values_of(PLAIN) | {"minio": {"enabled": enabled}})}


def stack(retention):
    spec = {"storage": {"secret": {"name": "bucket", "type": "gcs"}}, "retention": {"global": {"traces": retention}}}
    return {"stack.yaml": an_object("tempo.grafana.com/v1alpha1", "TempoStack", namespace="observe", spec=spec)}


def with_secret_key(tempo):
    source = {"kind": "Secret", "name": "store", "valuesKey": "id", "targetPath": "storage.trace.s3.access_key"}
    return {"release.yaml": release_of(tempo, valuesFrom=[source])}


def with_chart(version):
    return {"release.yaml": flux(version, values=values_of(PLAIN) | {"ingest": {"kafka": {"address": "broker:9092"}}})}


def expanding(retention, **keys):
    return compose_project(Tempo(retention=retention), "-config.expand-env=true", **keys)


def with_dotenv(value):
    return expanding("${KEEP}", environment={"KEEP": "${KEEP}"}) | {".env": f"KEEP={value}\n"}


def only_overrides(tempo):
    return {"overrides.yaml": {"overrides": blocks_of(tempo)}}


CHANGES = {
    "backend": (stored(s3()), stored({"backend": "gcs", "gcs": {"bucket_name": "spans"}}), LOSS, "storage would move.*backend"),
    "bucket": (helm_release(PLAIN), helm_release(Tempo(storage=s3("spans-2"))), LOSS, "storage would move.*bucket"),
    "prefix": (stored(s3()), stored(s3(prefix="west")), LOSS, "storage would move.*prefix"),
    "path": (with_volumes("kept:/data"), with_volumes("kept:/data", path="/data/traces"), LOSS, "storage would move.*path"),
    "endpoint": (stored(s3()), stored(s3(endpoint="other.example.org")), NOT_KNOWN, "endpoint"),
    "volume": (single_binary(True), single_binary(False), LOSS, "volume .* would be dropped"),
    "a volume of Compose": (with_volumes("traces:/data"), with_volumes(), LOSS, "volume .* would be dropped"),
    "a claim of another release": (single_binary(True), single_binary(True, name="spans"), NOT_KNOWN, "volume"),
    "a claim in another namespace": (
        single_binary(True, namespace="a"),
        single_binary(True, namespace="b"),
        f"{LOSS}|{NOT_KNOWN}",
        "volume",
    ),
    "bundled store": (with_minio(True), with_minio(False), LOSS, "MinIO would be dropped"),
    "multitenancy off": (manifests(PLAIN), manifests(Tempo(multitenancy=False)), LOSS, "switched off"),
    "multitenancy on": (manifests(Tempo(multitenancy=False)), manifests(PLAIN), LOSS, "switched on.*single-tenant"),
    "a key that the new chart does not read": (with_chart("2.26.2"), with_chart("3.3.0"), LOSS, "60d to 2d"),
    "TempoStack": (stack("1440h"), stack("120h"), LOSS, "60d to 5d"),
    "beside an unknown value": (with_secret_key(PLAIN), with_secret_key(SHORT), LOSS, "60d to 5d"),
    "the default of a variable": (expanding("${KEEP:-1440h}"), expanding("${KEEP:-120h}"), NOT_KNOWN, "KEEP"),
    "a variable in .env": (with_dotenv("1440h"), with_dotenv("120h"), NOT_KNOWN, "KEEP"),
    "a variable without a value": (expanding("1440h"), expanding("${KEEP}", environment=["KEEP"]), NOT_KNOWN, "KEEP"),
    "a tenant's 0 without tempo.yaml": (
        only_overrides(OWN),
        only_overrides(Tempo(tenants={"maps": kept("0s")})),
        NOT_KNOWN,
        "'maps' would change from 100d.*tempo.yaml",
    ),
}


@pytest.mark.parametrize(("before", "after", "code", "words"), CHANGES.values(), ids=CHANGES)
def test_a_change_that_loses_traces_or_may(tmp_path, before, after, code, words):
    [(found, message)] = PullRequest(tmp_path, before, after).said()
    assert re.fullmatch(code, found) and re.search(words, message), (found, message)


HARMLESS = {
    "a longer retention": (helm_release(SHORT), helm_release(PLAIN)),
    "another spelling": (helm_release(PLAIN), helm_release(Tempo(retention="86400m"))),
    "compaction is disabled": (helm_release(OWN), helm_release(Tempo(tenants={"maps": kept("1h") | {"compaction_disabled": True}}))),
    "the same bucket is tuned": (stored(s3()), stored(s3(hedge_requests_at="400ms"))),
    "a bucket from another namespace": (helm_release(PLAIN), helm_release(Tempo(namespace="other"))),
    "a volume comes": (single_binary(False), single_binary(True)),
    "a longer TempoStack": (stack("120h"), stack("1440h")),
    "beside an unknown value": (with_secret_key(PLAIN), with_secret_key(Tempo(search_bytes=9000))),
    "the same variable": (with_dotenv("120h"), with_dotenv("120h") | {".env": "OTHER=1\nKEEP=120h\n"}),
    "a new installation": (below("a", helm_release(PLAIN)),
                           below("a", helm_release(PLAIN)) | helm_release(replace(SHORT, namespace="b", storage=s3("own")))),
}


@pytest.mark.parametrize(("before", "after"), HARMLESS.values(), ids=HARMLESS)
def test_a_change_that_loses_nothing_gets_neither_code(tmp_path, before, after):
    assert PullRequest(tmp_path, before, after).said() == []


TRIAL = Tempo(retention="24h", namespace="trial", storage=s3("trial"))


def moved_file(tempo, is_head):
    return {"trial.yaml": release_of(TRIAL), "apps/live/traces.yaml" if is_head else "live.yaml": release_of(tempo)}


def renamed_folder(tempo, is_head):
    return below("trial", compose_project(TRIAL)) | below("europe" if is_head else "live", compose_project(tempo))


def renamed_parent(tempo, is_head):
    both = below("trial", helm_release(replace(TRIAL, namespace=tempo.namespace))) | below("live", helm_release(tempo))
    return below("clusters" if is_head else "sites", both)


def first_patch(tempo, is_head):
    patch = [{"op": "replace", "path": "/spec/values/compactor/config/compaction/block_retention", "value": tempo.retention}]
    keys = {"patches": [{"target": {"kind": "HelmRelease"}, "patch": text(patch)}]} if is_head else {}
    return overlay("live", helm_release(PLAIN), namespace="live", **keys) | below("trial", helm_release(TRIAL))


def one_name_twice(tempo, _is_head):
    releases = [
        {"name": "traces", "namespace": name, "chart": "grafana/tempo-distributed", "version": "2.26.2", "values": [f"{name}.yaml"]}
        for name in ("trial", "live")
    ]
    return {"helmfile.yaml": {"releases": releases}, "trial.yaml": values_of(TRIAL), "live.yaml": values_of(tempo)}


@pytest.mark.parametrize("layout", [moved_file, renamed_folder, renamed_parent, first_patch, one_name_twice])
@pytest.mark.parametrize(("after", "expected"), [(SHORT, [(LOSS, SHORTENED)]), (Tempo(retention="2000h"), [])], ids=["shorter", "longer"])
def test_an_installation_is_compared_with_itself(tmp_path, layout, after, expected):
    assert PullRequest(tmp_path, layout(PLAIN, False), layout(after, True)).said() == expected


@pytest.mark.parametrize("rest", [{"ci.yaml": "steps: []\n"}, below("trial", helm_release(TRIAL))], ids=["the only one", "one of two"])
def test_an_installation_that_is_gone_is_reported(tmp_path, rest):
    [(code, message)] = PullRequest(tmp_path, rest | below("live", helm_release(PLAIN)), rest | {"README.md": "Moved.\n"}).said()
    assert code == NOT_KNOWN and "gone" in message


def test_installations_that_cannot_be_paired_are_reported(tmp_path):
    def sites(names, retention):
        return {
            name: content
            for site in names
            for name, content in below(site, compose_project(Tempo(retention=retention, storage=s3(site)))).items()
        }

    assert codes(PullRequest(tmp_path, sites("ab", "1440h"), sites("cd", "120h")).said()) == [NOT_KNOWN] * 2


def test_another_installation_does_not_take_the_place_of_one_that_is_gone(tmp_path):
    """Whether or not the two are paired, the traces in the first bucket must not go unmentioned."""
    assert PullRequest(tmp_path, below("live", helm_release(PLAIN)), below("trial", helm_release(replace(TRIAL, retention="2000h")))).said()


@pytest.mark.parametrize("pattern", ["sites/*/release.yaml", "**/release.yaml", "sites/l*"])
def test_a_pattern_is_looked_up_in_the_base(tmp_path, pattern):
    trial = below("sites/trial", helm_release(TRIAL))
    request = PullRequest(tmp_path, trial | below("sites/live", helm_release(PLAIN)), trial | below("sites/live", helm_release(SHORT)))
    assert request.said(pattern) == [(LOSS, SHORTENED)]
    assert {change["installation"].split(":")[0] for change in request.report("tenants", pattern)["changes"]} == {"sites/live/release.yaml"}


def test_each_of_many_installations_has_its_own_loss(tmp_path):
    """bench/repository.py measures the time."""

    def sites(days):
        return {
            f"{'deep/' * 10}{number}/{name}": content
            for number in range(40)
            for name, content in compose_project(Tempo(retention=f"{24 * (days + number)}h", storage=s3(f"s{number}"))).items()
        }

    losses = PullRequest(tmp_path, sites(100), sites(10)).report("tenants")["losses"]
    assert {loss["installation"].split("/")[10]: loss["message"] for loss in losses} == {
        str(number): shorter("default", f"{100 + number}d", f"{10 + number}d", "the {} retention would fall") for number in range(40)
    }


@pytest.mark.parametrize("form", ["text", "markdown"])
def test_tenants_shows_losses_first(tmp_path, form):
    before, after = Tempo(tenants={"ads": {}, "maps": kept("2400h")}), Tempo(tenants={"ads": {}, "maps": kept("96h")}, search_bytes=9000)
    lines = (
        PullRequest(tmp_path, helm_release(before), helm_release(after)).run("tenants", ".", "--format", form).stdout.decode().splitlines()
    )
    assert shorter("tenant 'maps'", "100d", "4d") in lines[0] and any("ads" in line for line in lines[1:])


def test_an_error_in_staging_does_not_excuse_one_in_production(tmp_path):
    """Both mount one tempo.yaml, whose `compactor` Tempo 3.0 refuses."""

    def sites(**tags):
        files = compose_project(PLAIN)
        service = files.pop("compose.yaml")["services"]["traces"]
        service["volumes"] = ["." + volume for volume in service["volumes"]]
        return files | {
            f"{site}/compose.yaml": {"services": {"traces": service | {"image": f"grafana/tempo:{tag}"}}} for site, tag in tags.items()
        }

    before = sites(staging="3.0.3", production="2.10.8")
    assert PullRequest(tmp_path / "same", before, before).run("check").returncode == 0
    findings = PullRequest(tmp_path / "raised", before, sites(staging="3.0.3", production="3.0.3")).findings()
    assert [found["path"] for found in findings if found["severity"] == "error" and found["code"] != LOSS] == ["compactor"]


def test_a_loss_in_staging_does_not_excuse_one_in_production(tmp_path):
    staging = below("staging", helm_release(SHORT))
    request = PullRequest(tmp_path, staging | below("production", helm_release(PLAIN)), staging | below("production", helm_release(SHORT)))
    assert [found["file"] for found in request.findings() if found["code"] == LOSS] == ["production/release.yaml"]


@pytest.mark.parametrize("form", [manifests, helm_release])
@pytest.mark.parametrize(
    ("after", "is_allowed"), [(Tempo(tenants={"maps": kept("3000h")}), False), (replace(OWN, search_bytes=9000), True)]
)
def test_the_rules_on_changes_apply_as_in_the_webhook(tmp_path, policy, form, after, is_allowed):
    flags = ["--policy", policy("extends: default\ntenants:\n- {name: overrides, changes: {immutable: [compaction.block_retention]}}\n")]
    response = update(config_map_of(OWN, "overrides.yaml"), config_map_of(after, "overrides.yaml"), *flags)
    errors = [found for found in PullRequest(tmp_path, form(OWN), form(after)).findings(".", *flags) if found["severity"] == "error"]
    assert response["allowed"] == is_allowed and len(errors) == (0 if is_allowed else 1)
    assert all(found["message"] in response["status"]["message"] for found in errors)


@pytest.mark.parametrize(
    ("before", "after", "advice"),
    [
        (PLAIN, Tempo(flag="120h"), "set the flag -compactor.compaction.compaction.block-retention to 1440h"),
        (OWN, PLAIN, "keep the tenant's overrides, with its limits, and set 'compaction.block_retention' to 2400h"),
        (PLAIN, Tempo(tenants={"*": kept("120h")}), "set 'compaction.block_retention' to 1440h in the overrides of '*'"),
    ],
    ids=["a flag wins over the file", "a block without limits takes no spans", "the wildcard"],
)
def test_the_hint_names_what_keeps_the_traces(tmp_path, before, after, advice):
    [found] = [one for one in PullRequest(tmp_path, compose_project(before), compose_project(after)).findings() if one["code"] == LOSS]
    assert advice in found["hint"]


def retention_in_config(value):
    return {"compactor": {"compaction": kept(value)}}


def values_with(values):
    return {"release.yaml": flux("2.26.2", values=values)}


def resource(kind, **spec):
    return {"resource.yaml": an_object("tempo.grafana.com/v1alpha1", kind, namespace="observe", spec=spec)}


# Each makes the files from a retention. The second item is the key that a hint names once that is gone.
WAYS_TO_SET_A_RETENTION = {
    "the chart's key": (
        lambda value: values_with({"compactor": {"config": {"compaction": kept(value)}}} if value else {}),
        "compactor.config.compaction.block_retention",
    ),
    "structuredConfig": (
        lambda value: values_with({"tempo": {"structuredConfig": retention_in_config(value)}} if value else {}),
        "compactor.config.compaction.block_retention",
    ),
    "a TempoStack": (
        lambda value: resource("TempoStack", retention={"global": {"traces": value}} if value else {}),
        "spec.retention.global.traces",
    ),
    "a TempoMonolithic": (
        lambda value: resource("TempoMonolithic", extraConfig={"tempo": retention_in_config(value)} if value else {}),
        "spec.extraConfig.tempo.compactor.compaction.block_retention",
    ),
}


@pytest.mark.parametrize("files_with", [way for way, _ in WAYS_TO_SET_A_RETENTION.values()], ids=WAYS_TO_SET_A_RETENTION)
def test_a_written_retention_is_corrected_where_it_stands(tmp_path, files_with):
    [found] = [one for one in PullRequest(tmp_path, files_with("1440h"), files_with("120h")).findings() if one["code"] == LOSS]
    [written] = (tmp_path / "head").iterdir()
    assert "120h" in written.read_text().splitlines()[found["fileLine"] - 1]
    hint = found["hint"].replace(" (spec.retention.global.traces, unless extraConfig has one)", "")
    assert hint.startswith("to keep them, change this retention to 1440h;")


@pytest.mark.parametrize(("files_with", "key"), WAYS_TO_SET_A_RETENTION.values(), ids=WAYS_TO_SET_A_RETENTION)
def test_the_hint_for_a_removed_retention_names_a_key_of_the_users_file(tmp_path, files_with, key):
    [found] = [one for one in PullRequest(tmp_path, files_with("1440h"), files_with(None)).findings() if one["code"] == LOSS]
    assert found["hint"].startswith(f"to keep them, set '{key}' to 1440h in the ") and found["fileLine"] is None
