"""A ConfigMap's review with the stored ones: its neighbour, and the original of a copy. An answer quotes nothing of them."""

import json
import re

import pytest
import yaml
from changed_installations import (
    DEFAULT,
    LOSS,
    NOT_KNOWN,
    Tempo,
    codes_in,
    config_map_of,
    kept,
    printed_suppressions,
    release_of,
    report_of,
    s3,
)
from fake_api_server import FakeApiServer, Getter, status
from repositories import text, write
from reviews import review
from stored_objects import codes
from support import objects
from support.objects import mounting, tempo_version, with_container, with_metadata
from support.program import ROOT, run

MARK = "tempo-admission.io/copy-of"
NOT_READ, BAD_COPY, FLAT_FORMAT = "configmap/not-read", "configmap/bad-copy", "overrides/legacy-format"
FLAT = "overrides:\n  maps: {ingestion_rate_limit_bytes: 4000000, ingestion_burst_size_bytes: 6000000}\n"
PROTECTED = (
    DEFAULT
    + """\
tenants:
- name: overrides
  names: [lake-runtime]
  deleteProtection: true
  changes: {immutable: [read.max_bytes_per_tag_values_query], removalAnnotation: example.org/gone}
"""
)
# Only stored objects have these. The retentions are 1111h and 47d.
SECRETS = ("hushed", "1111", "47d", "1128h", "31337")


def named(one, name, **annotations):
    return one | {"metadata": one["metadata"] | {"name": name, "annotations": annotations}}


def runtime(tenants, **keys):
    return named(config_map_of(Tempo(tenants=tenants, **keys), "overrides.yaml"), "lake-runtime")


def config(**keys):
    return named(config_map_of(Tempo(**keys), "tempo.yaml"), "lake-config")


def copy_of(one):
    name = one["metadata"]["name"]
    return named(one, f"{name}-preflight", **{MARK: name})


def flat():
    return runtime({}, version="3.0") | {"data": {"overrides.yaml": FLAT}}


def with_legacy(value):
    one = config(version="3.0")
    return one | {
        "data": {"tempo.yaml": one["data"]["tempo.yaml"].replace("overrides:\n", f"overrides:\n  enable_legacy_overrides: {value}\n", 1)}
    }


def found_in(response):
    return {count.partition("=")[0] for count in response.get("auditAnnotations", {}).get("findings", "").split(",") if count}


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path, handler=Getter) as server:
        yield server


@pytest.fixture
def ask(serve, api, policy):
    """The response of a webhook that may read the objects `stored`, unless that is None."""

    def respond(new, old=None, stored=(), rules=DEFAULT, **request):
        api.objects = {one["metadata"]["name"]: one for one in stored or ()}
        server = serve("--policy", policy(rules), *([] if stored is None else ["--read-configmaps", *api.flags]))
        operation = "DELETE" if new is None else "UPDATE" if old else "CREATE"
        response = server.post("validate", review(new, operation, old, **request)).review
        assert not [word for word in SECRETS if word in json.dumps(response)], response
        return response

    return respond


@pytest.mark.parametrize(("retention", "said"), [("1111h", [LOSS]), ("9000h", [])])
def test_the_neighbour_says_what_a_tenant_falls_back_to(ask, retention, said):
    response = ask(runtime({"maps": {}}), runtime({"maps": kept("2400h")}), [config(retention=retention)])
    assert response["allowed"] == (not said) and codes_in(response) == said


def test_the_neighbour_says_who_falls_back_to_the_process(ask):
    before, after = (config(retention=retention, defaults=kept("9000h")) for retention in ("2400h", "96h"))
    assert codes_in(ask(after, before, None)) == [NOT_KNOWN]
    assert codes_in(ask(after, before, [runtime({"hushed": kept("1111h")})])) == []
    response = ask(after, before, [runtime({"hushed": {}})])
    assert not response["allowed"] and codes_in(response) == [LOSS]


def test_the_neighbour_does_not_excuse_a_loss_that_the_object_shows(ask):
    before, after = runtime({"maps": kept("2400h"), "ads": kept("96h")}), runtime({"maps": kept("96h"), "ads": {}})
    response = ask(after, before, [config(multitenancy=False)])
    assert not response["allowed"] and "'maps' would fall from 100d to 4d" in response["status"]["message"]


def test_a_policy_that_refuses_the_unknown_still_refuses_what_the_neighbour_makes_certain(ask):
    rules = f"extends: default\nseverity: {{{LOSS}: error, {NOT_KNOWN}: error}}\n"
    assert not ask(runtime({"maps": {}}), runtime({"maps": kept("2400h")}), [config(retention="1111h")], rules)["allowed"]


def test_other_names_are_neighbours_only_if_the_policy_says_so(ask, api):
    before, after = (named(runtime({"maps": block}), "limits") for block in (kept("2400h"), {}))
    stored = [named(config(retention="1111h"), "settings")]
    assert found_in(ask(after, before, stored)) == {NOT_KNOWN} and not api.requests
    assert found_in(ask(after, before, stored, DEFAULT + "tempo: {neighbours: [{config: settings, overrides: limits}]}\n")) == {LOSS}


@pytest.mark.parametrize(
    "stored",
    [[], [config() | {"data": {"tempo.yaml": "hushed: ["}}], [config() | {"data": {"hushed": ""}}]],
    ids=["absent", "broken", "without the file"],
)
def test_a_neighbour_that_cannot_be_read_is_named_only_where_it_matters(ask, stored):
    before = runtime({"maps": kept("2400h")})
    assert found_in(ask(runtime({"maps": {}}), before, stored)) == {NOT_KNOWN, NOT_READ}
    assert found_in(ask(runtime({"maps": kept("3000h")}), before, stored)) == set()


def test_a_costly_neighbour_does_not_keep_the_object_from_being_judged(ask):
    crowd = runtime({f"hushed-{number}": {} for number in range(1500)})
    response = ask(
        config(retention="96h", defaults=kept("48h")),
        config(retention="2400h", defaults=kept("96h")),
        [crowd],
        DEFAULT + "textLimits: {steps: 400000}\n",
    )
    assert not response["allowed"] and found_in(response) == {LOSS, NOT_KNOWN, NOT_READ}


def test_flat_tenants_pass_beside_a_neighbour_that_enables_them(ask):
    assert ask(flat(), stored=[with_legacy("true")])["allowed"]
    assert not ask(flat(), stored=[with_legacy("true")], rules="extends: default\ntempo: {legacyOverrides: false}\n")["allowed"]


@pytest.mark.parametrize("old", [None, runtime({})], ids=["create", "update"])
@pytest.mark.parametrize("stored", [[], [with_legacy("false")], [with_legacy("true")]], ids=["absent", "off", "on"])
def test_a_dry_run_of_flat_tenants_says_whether_the_real_write_may_be_refused(ask, stored, old):
    tried = ask(flat(), old, stored, dryRun=True)
    assert tried["allowed"]
    assert ("real write may be refused" in str(tried["warnings"])) == (not ask(flat(), old, stored)["allowed"])


@pytest.mark.parametrize("stored", [None, []], ids=["no right", "absent"])
def test_the_refusal_of_flat_tenants_names_a_way_out_that_works(ask, stored):
    refused = ask(flat(), runtime({"maps": {}}), stored)
    assert "set 'tempo.legacyOverrides' to true" in refused["status"]["message"]
    assert (NOT_READ in found_in(refused)) == (stored == [])
    assert ask(flat(), runtime({"maps": {}}), stored, rules="extends: default\ntempo: {legacyOverrides: true}\n")["allowed"]


UPDATES = {
    "a tenant's retention": (runtime({"maps": kept("1111h")}), runtime({"maps": kept("96h")})),
    "a block goes": (runtime({"hushed": kept("1128h"), "*": kept("96h")}), runtime({"*": kept("96h")})),
    "the process's retention": (config(retention="1128h"), config(retention="96h")),
    "a variable goes": (config(retention="${hushed}"), config(retention="96h")),
    "the bucket": (config(storage=s3("hushed")), config()),
    "an immutable field": (runtime({"maps": {}}, search_bytes=31337), runtime({"maps": {}})),
    "all tenants go": (runtime({"hushed": {}, "hushed-too": {}}), runtime({})),
    "an old error": (flat(), flat()),
    "nothing wrong": (runtime({"maps": kept("1111h")}), runtime({"maps": kept("2400h")})),
}


@pytest.mark.parametrize(("before", "after"), UPDATES.values(), ids=UPDATES)
def test_a_copy_gets_the_verdict_of_the_update_that_it_stands_for(ask, policy, before, after):
    real = report_of(run("review", "--phase", "validate", "--policy", policy(PROTECTED), stdin=review(after, "UPDATE", before)))["response"]
    response = ask(copy_of(after), stored=[before], rules=PROTECTED)
    assert (response["allowed"], found_in(response) - {NOT_READ}) == (real["allowed"], found_in(real))


def test_the_refusal_of_a_copy_says_what_is_the_copys_own(ask):
    before, after = UPDATES["a tenant's retention"]
    message = ask(copy_of(after), stored=[before])["status"]["message"]
    assert "'maps' would fall to 4d" in message
    assert [(entry["tenants"], entry["newValue"]) for entry in printed_suppressions(message)] == [(["maps"], "4d")]
    typo = after | {"data": {"overrides.yaml": after["data"]["overrides.yaml"].replace("max_traces_per_user", "max_traces_per_usr")}}
    assert "Did you mean 'max_traces_per_user'" in ask(copy_of(typo), stored=[before])["status"]["message"]


def test_a_removal_that_the_original_announces_holds_for_its_copy(ask):
    before = named(runtime({"maps": {}, "hushed": {}}), "lake-runtime", **{"example.org/gone": "hushed"})
    assert ask(copy_of(runtime({"maps": {}})), stored=[before], rules=PROTECTED)["allowed"]


def test_a_copy_says_when_its_original_was_not_read_but_not_when_there_is_none(ask, api):
    copy = copy_of(runtime({"maps": {}}))
    assert found_in(ask(copy)) == set()
    assert found_in(ask(copy, stored=None)) == {NOT_READ}
    api.faults["lake-runtime"] = [status(403)]
    response = ask(copy)
    assert response["allowed"] and found_in(response) == {NOT_READ}
    assert not ask(copy_of(flat()), stored=None, rules=PROTECTED)["allowed"]


PROTECT_ALL = "extends: default\ntenants: [{name: overrides, deleteProtection: true}]\n"
REAL = runtime({"maps": {}})
MARKED = named(REAL, "lake-runtime", **{MARK: "other"})
UNMARKED = named(REAL, "lake-runtime-preflight")


def test_only_a_copy_escapes_delete_protection(ask):
    assert ask(None, copy_of(REAL), rules=PROTECT_ALL)["allowed"]
    for one in (MARKED, UNMARKED):
        assert not ask(None, one, rules=PROTECT_ALL)["allowed"]


@pytest.mark.parametrize(
    ("new", "old"),
    [(MARKED, None), (MARKED, REAL), (copy_of(REAL), UNMARKED), (UNMARKED, copy_of(REAL))],
    ids=["created under a real name", "marked later", "marked later under a copy's name", "a copy becomes real"],
)
def test_only_its_creation_under_a_copys_name_makes_a_copy(ask, new, old):
    response = ask(new, old)
    assert not response["allowed"] and found_in(response) == {BAD_COPY}


def test_a_name_with_a_rule_of_its_own_is_no_copy(ask):
    assert found_in(ask(copy_of(REAL), rules=PROTECTED.replace("lake-runtime", "lake-runtime-preflight"))) == {BAD_COPY}


def test_a_mark_that_never_made_a_copy_may_stay_or_go(ask):
    assert ask(MARKED, MARKED)["allowed"] and ask(REAL, MARKED)["allowed"]


def deployment(*flags, tenants="lake-runtime"):
    mounts = [{"name": "config", "mountPath": "/etc/tempo"}, {"name": "tenants", "mountPath": "/conf"}]
    return objects.workload(
        with_metadata(name="traces", namespace="observe", labels=None), tempo_version("3.0.3"),
        mounting({"config": "lake-config", "tenants": tenants}),
        with_container(args=["-config.file=/etc/tempo/tempo.yaml", *flags], volumeMounts=mounts))


@pytest.fixture(params=["check", "scan"])
def found(request, certs, tmp_path):
    """The codes of the findings about some objects, by both ways in."""

    def codes_of(*objects):
        for one in objects:
            one["metadata"].setdefault("labels", {})["app.kubernetes.io/instance"] = "lake"
        if request.param == "check":
            return sorted(codes(report_of(run("check", "--format", "json", "-", stdin=text(*json.loads(json.dumps(objects)))))))
        with FakeApiServer(certs, tmp_path) as cluster:
            cluster.store(*objects)
            return sorted(codes(report_of(cluster.scan("--format", "json"))))

    return codes_of


def test_copies_add_no_finding_to_those_of_their_originals(found):
    files = [config(version="3.0"), flat()]
    alone = found(*files, deployment())
    assert FLAT_FORMAT in alone and found(*files, *map(copy_of, files), deployment()) == alone


def test_a_copy_that_a_workload_mounts_is_judged(found):
    assert FLAT_FORMAT in found(config(version="3.0"), copy_of(flat()), deployment(tenants="lake-runtime-preflight"))


@pytest.mark.parametrize(("setting", "flags"), [("true", []), ("false", ["-config.enable-legacy-overrides"])], ids=["file", "flag"])
def test_flat_tenants_of_a_tempo_that_takes_them_concern_only_the_webhook(found, setting, flags):
    said = found(with_legacy(setting), flat(), deployment(*flags))
    assert FLAT_FORMAT not in said and "manifest/webhook-refuses" in said
    assert FLAT_FORMAT in found(with_legacy("false"), flat(), deployment())


def errors_of_release(tmp_path, release, *arguments):
    write(tmp_path, {"repository/release.yaml": release})
    report = report_of(run("check", "--format", "json", tmp_path / "repository", *arguments))
    return [one["code"] for result in report["results"] for one in result["findings"] if one["severity"] == "error"]


@pytest.mark.parametrize(("is_enabled", "said"), [(True, "manifest/webhook-refuses"), (False, FLAT_FORMAT)])
def test_values_enable_flat_tenants_too(tmp_path, policy, is_enabled, said):
    release = release_of(Tempo(version="3.0"))
    release["spec"]["values"]["overrides"]["enable_legacy_overrides"] = is_enabled
    release["spec"]["values"]["per_tenant_overrides"] = yaml.safe_load(FLAT)["overrides"]
    assert errors_of_release(tmp_path, release) == [said]
    assert errors_of_release(tmp_path, release, "--policy", policy("extends: default\ntempo: {legacyOverrides: true}\n")) == []


def test_the_preflight_values_add_nothing_to_the_report_of_a_release(tmp_path):
    reports = []
    for more in ({}, yaml.safe_load((ROOT / "charts/tempo-admission/preflight-values.yaml").read_text())):
        release = release_of(Tempo(version="3.0", tenants={"maps": {}}))
        release["spec"]["values"] |= more
        write(tmp_path, {"release.yaml": release})
        reports.append(re.sub(r":\d+", "", run("check", tmp_path).stdout.decode()))
    assert "1 Tempo installation" in reports[0] and reports[0] == reports[1]
