"""What `check` reports for an AdmissionReview of an update or a deletion."""

from support.writes import Policy, tenants


def test_the_record_of_a_change_is_no_patch_for_the_writer(tmp_path):
    result = Policy(tmp_path, "").result(tenants({"shop": 6}), tenants({"shop": 5}))
    assert (result["allowed"], result["patch"], result["tempoAccepts"]) == (True, [], True)


def test_a_deletion_has_no_file_for_tempo_to_load(tmp_path):
    result = Policy(tmp_path, "tenants: [{name: overrides, deleteProtection: true}]").result(None, tenants({"shop": 5}))
    assert not result["allowed"] and not result["tempoVersion"]
