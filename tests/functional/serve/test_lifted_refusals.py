"""If the records do not cover a Tempo, a refusal that rests on them prints the suppression that lifts it, and only it."""

import json

import pytest
import yaml
from guarded_cluster import GuardedCluster
from stored_objects import as_secret
from support.helm_releases import release_secret
from support.objects import config_map, modified, mounting, named, tempo_version, with_args, with_labels, workload
from support.program import run
from support.writes import Policy, rate

UNRECORDED = ["3.1.99", "3.99.0", "99.0.0", "main-1a2b3c4", None]
STORAGE = {"backend": "local", "local": {"path": "/var/tempo/blocks"}, "wal": {"path": "/var/tempo/wal"}}


def labelled(version):
    return with_labels({"app.kubernetes.io/version": version} if version else {})


def config(version, **blocks):
    return config_map({"tempo.yaml": yaml.safe_dump({"storage": {"trace": STORAGE}} | blocks)}, named("tempo-config"), labelled(version))


def runtime(version, entries, **beside):
    return config_map({"overrides.yaml": yaml.safe_dump({"overrides": entries} | beside)}, named("tempo-runtime"), labelled(version))


def keeping(retention):
    return {"compaction": {"block_retention": retention}}


def lift(code, path, **more):
    return {"code": code, "path": path, "reason": "this Tempo accepts it", **more}


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, "extends: default\n") as guarded:
        yield guarded


FILES = {
    "a key beside the tenants": lambda version: runtime(version, {"pier": rate(5)}, tiers={"gold": rate(9)}),
    "a key of many tenants": lambda version: runtime(version, {f"pier-{number}": rate(5, tier="gold") for number in range(1100)}),
    "a name that looks misplaced": lambda version: runtime(version, {"pier": rate(5, forwarder={"queue_size": 1})}),
    "a new type": lambda version: runtime(version, {"pier": {"ingestion": {"rate_limit_bytes": "9MB", "burst_size_bytes": 10**7}}}),
    "a name that looks misspelled": lambda version: config(version, server={"http_listen_ports": [80]}),
    "a relaxed bound": lambda version: config(version, query_frontend={"search": {"concurrent_jobs": 0}}),
    "a field in a list": lambda version: config(version, distributor={"forwarders": [{"name": "a", "backend": "otlpgrpc", "names": 1}]}),
}


@pytest.mark.parametrize("file", FILES)
def test_the_printed_suppression_lifts_the_refusal_but_never_for_a_recorded_release(cluster, file):
    refusals = [cluster.write(FILES[file](version), store=False) for version in UNRECORDED]
    assert not cluster.write(FILES[file]("3.1.2")).confirmations
    for version, refused in zip(UNRECORDED, refusals, strict=True):
        [suppression] = refused.confirmations
        cluster.confirm([suppression])
        lifted = cluster.write(FILES[file](version), store=False)
        assert lifted.is_allowed and not [warning for warning in lifted.warnings if "[tempo/version-" not in warning], version
        assert not cluster.write(FILES[file]("3.1.2")).is_allowed


@pytest.mark.parametrize("scope", [{"namespaces": ["other"]}, {"until": "2020-01-01"}, {"tenants": ["dock"]}, {"path": "tie"}])
def test_a_suppression_lifts_nothing_outside_its_scope(tmp_path, scope):
    written, suppression = runtime(None, {"pier": rate(5, tier="gold")}), lift("overrides/unknown-field", "tier")
    assert not Policy(tmp_path, {"suppressions": [suppression | {"tenants": ["pier"]}]}).refusals(written)
    assert Policy(tmp_path, {"suppressions": [suppression | scope]}).refusals(written) == {"overrides/unknown-field"}


@pytest.mark.parametrize("suppression", [{"code": "config/unknown-field", "reason": "all of them"}, lift("yaml/syntax", "server"),
                                         lift("config/duplicate-key", "server"), lift("overrides/null-tenant", "ingestion")])
def test_a_policy_cannot_lift_errors_of_yaml_or_empty_tenants_or_all_paths(policy, suppression):
    done = run("policy", "validate", policy(f"suppressions: [{json.dumps(suppression)}]\n"))
    assert done.returncode != 0 and b"cannot be turned off" in done.stdout + done.stderr


def test_such_errors_get_no_offer(cluster):
    for text in ("overrides: {pier: }", "overrides: {pier: [}", "overrides: {pier: {}, pier: {}}"):
        refused = cluster.write(config_map({"overrides.yaml": text}, labelled("3.99.0")))
        assert not refused.is_allowed and not refused.confirmations


@pytest.mark.parametrize("version", UNRECORDED)
def test_the_rest_of_a_lifted_file_is_checked(tmp_path, version):
    policy = Policy(tmp_path, {"suppressions": [lift("config/unknown-field", "server.http_listen_ports"),
                                                lift("overrides/unknown-field", "tiers"), lift("overrides/newer-field", "tiers")]})
    server = {"http_listen_ports": [80]}
    assert policy.refusals(config(version, server=server, storage={"trace": STORAGE | {"backend": "S3"}})) == {"config/unknown-value"}
    assert policy.refusals(config(version, server=server | {"log_levl": "info"})) == {"config/unknown-field"}
    stored = runtime(version, {"pier": rate(5, **keeping("720h"))}, tiers={})
    assert policy.refusals(runtime(version, {"pier": rate(5, **keeping("24h"))}, tiers={}), stored) == {"change/loses-traces"}
    assert policy.refusals(runtime(version, {"pier": keeping("720h")}, tiers={}), stored) == {"overrides/no-rate-limit"}
    assert "change/not-known" in [finding["code"] for finding in policy.result(runtime(version, {}, tiers={}), stored)["findings"]]


@pytest.mark.parametrize("limit", [{"max": "20MB"}, {"min": "1MB"}, {"allowed": [5000000]}, {"forbidden": [0]},
                                   {"max": "20MB", "placeholders": "allowed"}])
@pytest.mark.parametrize("ingestion", [{"rate_limit_bytes": "9GB", "burst_size_bytes": 10**7}, "gold"])
def test_a_lifted_value_still_breaks_its_limit(tmp_path, limit, ingestion):
    rules = {"suppressions": [lift("overrides/wrong-type", "ingestion"), lift("config/wrong-type", "overrides.defaults.ingestion")]}
    limited = rules | {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", **limit}]}],
                       "configs": [{"name": "config", "limits": [{"path": "overrides.defaults.ingestion.rate_limit_bytes", **limit}]}]}
    files = [runtime("3.1.99", {"pier": {"ingestion": ingestion}})]
    if isinstance(ingestion, dict) or "placeholders" not in limit:
        files.append(config("3.1.99", overrides={"defaults": {"ingestion": ingestion}}))
    for written in files:
        assert not Policy(tmp_path, rules).refusals(written)
        assert any(code.startswith("tenants/") for code in Policy(tmp_path, limited).refusals(written)), written


@pytest.mark.parametrize(("file", "suppression"), [
    (lambda value: config("3.1.99", backend_worker=keeping(value)), lift("config/wrong-type", "backend_worker.compaction.block_retention")),
    (lambda value: runtime("3.1.99", {"pier": rate(5, **keeping(value))}), lift("overrides/wrong-type", "compaction.block_retention"))])
def test_a_lifted_retention_needs_a_confirmation_and_breaks_a_limit(cluster, tmp_path_factory, file, suppression):
    cluster.confirm([suppression])
    assert cluster.write(file("720h")).is_allowed
    refused = cluster.write(file("1 month"))
    assert "[change/not-known]" in refused.refusal
    cluster.confirm([suppression, *refused.confirmations])
    assert not cluster.write(file("1 day")).is_allowed, "the confirmation covers no other value"
    assert cluster.write(file("1 month")).is_allowed
    assert not cluster.write(file("24h")).is_allowed
    folder = tmp_path_factory.mktemp("policy")
    assert not Policy(folder, {"suppressions": [suppression]}).passes_as_pull_request([file("1 month")], [file("720h")])
    limited = Policy(folder, {"suppressions": [suppression], "retention": [{"min": "7d", "placeholders": "allowed"}]})
    assert limited.refusals(file("1 month")) == {"tenants/placeholder"}


def filled_in(refused, path):
    """Returns the suppression whose form the refusal prints."""
    [form] = {line.strip() for line in refused.refusal.splitlines() if "{code: " in line}
    return yaml.safe_load(form.replace('"PATH"', json.dumps(path)))


HUSHED = {"server": {"log_levels": "hush"}}


def test_a_secret_gets_only_the_form(cluster):
    secret = as_secret(config("3.1.99", **HUSHED))
    refused = cluster.write(secret)
    assert not refused.is_allowed and "log_levels" not in str(refused)
    cluster.confirm(filled_in(refused, "server.log_levels"))
    assert cluster.write(secret).is_allowed


def querier(tag, *modifiers):
    return workload(named("tempo-querier"), tempo_version(tag), mounting({"conf": "tempo-config"}), *modifiers)


def restarted(one):
    return modified(one, lambda copy: copy["spec"]["template"]["metadata"].update(annotations={"restartedAt": "now"}))


@pytest.mark.parametrize(("tag", "label"), [("3.1.99", "3.1.99"), ("3.99.0", "3.99.0"), ("r250-1a2b3c4", None), ("latest", "latest")])
def test_a_workload_gets_only_the_form(cluster, tag, label):
    cluster.store(config(label, **HUSHED), querier(tag))
    refused = cluster.write(restarted(querier(tag)))
    assert not refused.is_allowed and "log_levels" not in str(refused)
    cluster.confirm(filled_in(refused, "server.log_levels"))
    assert cluster.write(restarted(querier(tag))).is_allowed
    assert not cluster.write(querier("3.1.2")).is_allowed


def test_a_flag_of_an_unknown_patch_can_be_lifted(cluster):
    cluster.store(config("3.1.99"), querier("3.1.99"))
    flagged = querier("3.1.99", with_args("-config.strict"))
    cluster.confirm(filled_in(cluster.write(flagged), "-config.strict"))
    lifted = cluster.write(flagged)
    assert lifted.is_allowed and "config.strict" not in str(lifted.warnings)


def test_a_stored_field_of_an_unknown_patch_holds_back_no_restart_and_no_other_edit(cluster):
    server = {"http_listen_backlog": 64}
    assert "[config/newer-field]" in cluster.write(config("3.1.99", server=server)).refusal
    cluster.store(config("3.1.99", server=server), querier("3.1.99"))
    assert cluster.write(restarted(querier("3.1.99"))).is_allowed
    assert cluster.write(config("3.1.99", server=server | {"log_level": "warn"})).is_allowed


def test_a_release_prints_the_suppression_too(cluster):
    def announce():
        return cluster.write(release_secret([config("3.1.99", **HUSHED), querier("3.1.99")]), phases=["validate"], store=False)

    cluster.store(config("3.1.2"))
    refused = announce()
    assert "checked as a whole" in refused.refusal
    cluster.confirm(refused.confirmations)
    assert announce().is_allowed


@pytest.mark.parametrize("version", ["3.1.2", "3.1.99", "3.99.0"])
def test_tenants_without_a_label_keep_the_version_of_their_tempo_yaml(cluster, version):
    cluster.store(config(version, overrides={"per_tenant_override_config": "/runtime/overrides.yaml"}), runtime(None, {"pier": rate(5)}))
    correct = cluster.write(runtime(None, {"pier": rate(6, metrics_generator={"span_name_sanitization": "dry_run"})}))
    assert correct.is_allowed and correct.warnings == []
    of_tempo_2 = {"processor": {"local_blocks": {"max_live_traces": 9}}}
    assert "[overrides/field-of-other-version]" in cluster.write(runtime(None, {"pier": rate(6, metrics_generator=of_tempo_2)})).refusal
