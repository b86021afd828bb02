"""`ownersConfirm`: what an entry of the namespace's ConfigMap covers, and how a malformed one is reported."""

import json
import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from fake_api_server import FakeApiServer
from owned_cluster import GCS, VERSION, codes_in
from owned_cluster import owned as owned
from stored_objects import report_of
from support.objects import config_map, modified, named, with_args, with_labels, with_metadata, workload
from support.sequences.releases import START, objects_of, runtime_of

CONFIRMATIONS = "tempo-admission-confirmations"


def entries_in(written):
    return re.findall(r"--from-literal=\S+?='(.*?)'", written.refusal)


def confirmations(*entries):
    return config_map({f"entry-{number:02}": entry for number, entry in enumerate(entries)}, named(CONFIRMATIONS), with_metadata(labels={}))


def in_days(days):
    return f"until={datetime.now(UTC) + timedelta(days=days):%F}"


def keeping(hours, release, *modifiers):
    labels = {"app.kubernetes.io/instance": release} if release else {}
    return workload(with_labels(labels), with_args(f"-compactor.compaction.compaction.block-retention={hours}h"), *modifiers)


@pytest.mark.parametrize("releases", [("trial", "live"), (None, None)])
def test_a_workloads_confirmation_covers_no_other_release(owned, releases):
    def cut(place):
        return owned.write(keeping(48, releases[place], named(f"tempo-{place}")))

    owned.store(config_map({"tempo.yaml": GCS}, VERSION),
                  *(keeping(720, one, named(f"tempo-{place}")) for place, one in enumerate(releases)))
    entry, = entries_in(cut(0))
    owned.store(confirmations(entry))
    assert (cut(0).is_allowed, cut(1).is_allowed) == (True, False)
    owned.store(confirmations(re.sub(r"release=\S+ ", "", entry)))  # as an earlier release has printed it
    assert cut(1).is_allowed


@pytest.fixture
def cut(owned):
    """Returns a write that needs a confirmation, and that confirmation."""
    owned.store(*objects_of(START))
    shorter = runtime_of(replace(START, tenants={"billing": 7}))
    entry, = entries_in(owned.write(shorter))
    return shorter, entry


def test_a_reason_is_accepted_and_never_repeated(owned, cut):
    shorter, entry = cut
    owned.store(confirmations(f'reason="the disk is full, see tickets?id=5" {entry}'))
    written = owned.write(shorter)
    assert written.is_allowed and "disk" not in str(written.warnings) + json.dumps(owned.server.lines())
    assert codes_in(written) == ["change/loses-traces"] and not written.says_to_restart


def test_the_refusal_counts_ignored_entries_and_quotes_none(owned, cut):
    shorter, entry = cut
    expired = re.sub(r"until=\S+", in_days(-2), entry)
    owned.store(confirmations(expired, expired.replace("billing", "other"), re.sub(r"until=\S+", in_days(40), entry),
                                f"{entry} marker=1", f"{entry} marker=2", entry.replace("7d", '"7d"'), entry.replace("7d", "1w")))
    refusal = owned.write(shorter).refusal
    assert "marker" not in refusal
    assert (f"Ignored entries of the ConfigMap {CONFIRMATIONS}: 1 expired, 1 with a date more than 31 days ahead, "
            "1 with a retention that is not like 14d or 336h, 2 with an unknown key, 1 with quotes\n") in refusal
    owned.store(confirmations(*[entry.replace("billing", "other")] * 32, entry))
    assert "1 beyond the first 32" in owned.write(shorter).refusal


def test_a_scan_names_the_malformed_entries(certs, tmp_path):
    good = "code=change/loses-traces newValue=7d until=2020-01-01"
    with FakeApiServer(certs, tmp_path) as api:
        api.store(modified(confirmations(good, good.replace("newValue", "newvalue")), with_metadata(uid="1")))
        result, = report_of(api)["results"]
    assert [one["message"] for one in result["findings"]] == ["'entry-01' is an entry with an unknown key, so it confirms nothing"]
