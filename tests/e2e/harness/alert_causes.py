"""Our alerts, and the series that raise each of them."""

import yaml

from harness.histories import FAILED_CLOSED, FAILED_OPEN, WEBHOOK
from harness.monitoring import RULES


def by_name(spec):
    return {rule["alert"].removeprefix("TempoAdmission"): rule for group in spec["groups"] for rule in group["rules"]}


ALERTS = by_name(yaml.safe_load(RULES.read_text()))
# Each alternative is a list of the series that one event raises.
EVENTS = {
    "FailedOpen": FAILED_OPEN,
    "FailedClosed": FAILED_CLOSED,
    "Overloaded": [['tempo_admission_http_errors_total{status="413"}']],
    "InternalErrors": [["tempo_admission_internal_errors_total{}"]],
    "TracesLost": [['tempo_admission_losses_total{code="change/loses-traces",allowed="true"}']],
    "ReadsFail": [['tempo_admission_configmap_reads_total{result="late"}']],
    "WritesFail": [['tempo_admission_api_writes_total{kind="report",result="throttled"}']],
}
CALLS = "apiserver_admission_webhook_admission_duration_seconds_bucket{" + WEBHOOK + ',le="%s"}'
STATES = {
    "CertificateExpiresSoon": {"tempo_admission_certificate_chain_not_after_timestamp_seconds{}": "90000"},
    "CertificateExpired": {"tempo_admission_certificate_chain_not_after_timestamp_seconds{}": "1"},
    "Down": {},
    "ReloadFailed": {'tempo_admission_last_reload_successful{what="certificate"}': "0"},
    "ReplicasDiffer": {f'tempo_admission_config_info{{what="policy",hash="{digest}"}}': "1" for digest in "ab"},
    "SuppressionsExpired": {"tempo_admission_suppressions_expired{}": "1"},
    "RulesNotSent": {"tempo_admission_rules_beyond_webhooks{}": "1"},
    "NotRegistered": {'tempo_admission_scan_webhook_registered{configuration="mutating"}': "0"},
    "Slow": {CALLS % "1": "0", CALLS % "2.5": "0+1", CALLS % "+Inf": "0+1"},
    "StoredErrors": {'tempo_admission_scan_finding_codes{object="a",severity="error",code="tenants/unlimited"}': "1"},
    "TokenExpiry": {'tempo_admission_scan_finding_codes{object="a",code="declared/expired"}': "1"},
    "ScanIncomplete": {"tempo_admission_scan_complete{}": "0"},
}
