# promtool test rules prometheus-rules-test.yaml
rule_files: [prometheus-rules.yaml]
evaluation_interval: 1m
tests:
- name: a certificate for a year, whose CA is valid for ten more days
  interval: 1m
  input_series:
  - series: tempo_admission_certificate_not_after_timestamp_seconds{namespace="tempo-admission", pod="a"}
    values: 31536000x30
  - series: tempo_admission_certificate_chain_not_after_timestamp_seconds{namespace="tempo-admission", pod="a"}
    values: 864000x30
  - series: tempo_admission_build_info{pod="a"}
    values: 1x30
  alert_rule_test:
  - {eval_time: 10m, alertname: TempoAdmissionCertificateExpiresSoon, exp_alerts: []}
  - eval_time: 20m
    alertname: TempoAdmissionCertificateExpiresSoon
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission}
      exp_annotations:
        summary: The serving certificate of tempo-admission, or its CA, expires in 9d 23h 40m 0s.
        runbook: docs/alerts.md#tempoadmissioncertificateexpiressoon
  - {eval_time: 20m, alertname: TempoAdmissionCertificateExpired, exp_alerts: []}
- name: a certificate that has expired
  interval: 1m
  input_series:
  - series: tempo_admission_certificate_chain_not_after_timestamp_seconds{namespace="tempo-admission", pod="a"}
    values: 60x30
  alert_rule_test:
  - eval_time: 5m
    alertname: TempoAdmissionCertificateExpired
    exp_alerts:
    - exp_labels: {severity: critical, namespace: tempo-admission}
      exp_annotations:
        summary: The serving certificate or its CA has expired, so calls fail as failurePolicy says.
        runbook: docs/alerts.md#tempoadmissioncertificateexpired
- name: calls that failed open
  interval: 1m
  input_series:
  - series: apiserver_admission_webhook_fail_open_count{name="services.tempo-admission.io", type="admit"}
    values: 0+60x30
  - series: apiserver_admission_webhook_fail_open_count{name="another.example.com", type="admit"}
    values: 0+60x30
  alert_rule_test:
  - eval_time: 20m
    alertname: TempoAdmissionFailedOpen
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, name: services.tempo-admission.io}
      exp_annotations:
        summary: The API server let objects pass that services.tempo-admission.io did not see.
        runbook: docs/alerts.md#tempoadmissionfailedopen
- name: a first failure within one scrape
  interval: 1m
  input_series:
  - series: apiserver_current_inflight_requests{instance="a"}
    values: 1x40
  - series: apiserver_admission_webhook_fail_open_count{name="services.tempo-admission.io", type="admit", instance="a"}
    values: _x14 3x25
  alert_rule_test:
  - {eval_time: 30m, alertname: TempoAdmissionFailedOpen, exp_alerts: []}
  - eval_time: 22m
    alertname: TempoAdmissionFailedOpen
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, name: services.tempo-admission.io}
      exp_annotations:
        summary: The API server let objects pass that services.tempo-admission.io did not see.
        runbook: docs/alerts.md#tempoadmissionfailedopen
- name: an old failure, and a Prometheus that has just started
  interval: 1m
  input_series:
  - series: apiserver_current_inflight_requests{instance="a"}
    values: 1x40
  - series: apiserver_admission_webhook_fail_open_count{name="services.tempo-admission.io", type="admit", instance="a"}
    values: 3x40
  alert_rule_test:
  - {eval_time: 8m, alertname: TempoAdmissionFailedOpen, exp_alerts: []}
- name: calls that failed closed
  interval: 1m
  input_series:
  - series: apiserver_current_inflight_requests{instance="a"}
    values: 1x40
  - series: >-
      apiserver_admission_webhook_rejection_count{name="overrides.tempo-admission.io", instance="a", type="validating",
      error_type="calling_webhook_error"}
    values: _x14 1x25
  alert_rule_test:
  - {eval_time: 30m, alertname: TempoAdmissionFailedClosed, exp_alerts: []}
  - eval_time: 22m
    alertname: TempoAdmissionFailedClosed
    exp_alerts:
    - exp_labels: {severity: critical, namespace: tempo-admission, name: overrides.tempo-admission.io}
      exp_annotations:
        summary: The API server refused objects because overrides.tempo-admission.io did not answer.
        runbook: docs/alerts.md#tempoadmissionfailedclosed
- name: a refusal by policy is not a failure
  interval: 1m
  input_series:
  - series: >-
      apiserver_admission_webhook_rejection_count{name="overrides.tempo-admission.io", error_type="no_error",
      type="validating"}
    values: 0+60x30
  alert_rule_test:
  - {eval_time: 20m, alertname: TempoAdmissionFailedClosed, exp_alerts: []}
- name: a policy that needs more than is registered
  interval: 1m
  input_series:
  - series: tempo_admission_rules_beyond_webhooks{pod="a"}
    values: 0x5 2x30
  alert_rule_test:
  - {eval_time: 10m, alertname: TempoAdmissionRulesNotSent, exp_alerts: []}
  - eval_time: 20m
    alertname: TempoAdmissionRulesNotSent
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission}
      exp_annotations:
        summary: 'Rules of the policy whose objects are not sent to the webhook: 2.'
        runbook: docs/alerts.md#tempoadmissionrulesnotsent
- name: a policy that cannot be used
  interval: 1m
  input_series:
  - series: tempo_admission_last_reload_successful{what="policy", pod="a"}
    values: 0x30
  - series: tempo_admission_last_reload_successful{what="policy", pod="b"}
    values: 1x30
  alert_rule_test:
  - eval_time: 20m
    alertname: TempoAdmissionReloadFailed
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, what: policy}
      exp_annotations:
        summary: A replica found a policy that it cannot use, and keeps the last good one.
        runbook: docs/alerts.md#tempoadmissionreloadfailed
- name: nobody is scraped
  interval: 1m
  input_series: []
  alert_rule_test:
  - eval_time: 20m
    alertname: TempoAdmissionDown
    exp_alerts:
    - exp_labels: {severity: critical, namespace: tempo-admission}
      exp_annotations:
        summary: No replica of tempo-admission is scraped.
        runbook: docs/alerts.md#tempoadmissiondown
- name: a rollout that is stuck
  interval: 1m
  input_series:
  - series: tempo_admission_config_info{namespace="t", what="policy", hash="1", pod="a"}
    values: 1x60
  - series: tempo_admission_config_info{namespace="t", what="policy", hash="2", pod="b"}
    values: 1x60
  alert_rule_test:
  - {eval_time: 20m, alertname: TempoAdmissionReplicasDiffer, exp_alerts: []}
  - eval_time: 40m
    alertname: TempoAdmissionReplicasDiffer
    exp_alerts:
    - exp_labels: {severity: warning, namespace: t, what: policy}
      exp_annotations:
        summary: Replicas of tempo-admission use 2 versions of the policy.
        runbook: docs/alerts.md#tempoadmissionreplicasdiffer
- name: a suppression whose last day has passed
  interval: 1m
  input_series:
  - series: tempo_admission_suppressions_expired{namespace="t", pod="a"}
    values: 0x5 1x30
  alert_rule_test:
  - {eval_time: 10m, alertname: TempoAdmissionSuppressionsExpired, exp_alerts: []}
  - eval_time: 20m
    alertname: TempoAdmissionSuppressionsExpired
    exp_alerts:
    - exp_labels: {severity: warning, namespace: t}
      exp_annotations:
        summary: 'Expired suppressions in the policy: 1. Their findings count again.'
        runbook: docs/alerts.md#tempoadmissionsuppressionsexpired
- name: one slow call in ten
  interval: 1m
  input_series:
  - series: apiserver_admission_webhook_admission_duration_seconds_bucket{name="services.tempo-admission.io", le="1"}
    values: 0+9x40
  - series: apiserver_admission_webhook_admission_duration_seconds_bucket{name="services.tempo-admission.io", le="2.5"}
    values: 0+10x40
  - series: apiserver_admission_webhook_admission_duration_seconds_bucket{name="services.tempo-admission.io", le="+Inf"}
    values: 0+10x40
  alert_rule_test:
  - {eval_time: 5m, alertname: TempoAdmissionSlow, exp_alerts: []}
  - eval_time: 30m
    alertname: TempoAdmissionSlow
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, name: services.tempo-admission.io}
      exp_annotations:
        summary: One of 100 calls of services.tempo-admission.io takes 2.35s; the API server gives up after timeoutSeconds.
        runbook: docs/alerts.md#tempoadmissionslow
- name: requests that were too large
  interval: 1m
  input_series:
  - series: tempo_admission_http_errors_total{status="413", pod="a"}
    values: 0+1x30
  - series: tempo_admission_http_errors_total{status="404", pod="a"}
    values: 0+1x30
  alert_rule_test:
  - {eval_time: 0m, alertname: TempoAdmissionOverloaded, exp_alerts: []}
  - eval_time: 20m
    alertname: TempoAdmissionOverloaded
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission}
      exp_annotations:
        summary: tempo-admission refused requests because of their size or their number.
        runbook: docs/alerts.md#tempoadmissionoverloaded
- name: a bug in the program
  interval: 1m
  input_series:
  - series: tempo_admission_internal_errors_total{pod="a"}
    values: 0+1x30
  alert_rule_test:
  - {eval_time: 0m, alertname: TempoAdmissionInternalErrors, exp_alerts: []}
  - eval_time: 20m
    alertname: TempoAdmissionInternalErrors
    exp_alerts:
    - exp_labels: {severity: critical, namespace: tempo-admission}
      exp_annotations:
        summary: tempo-admission answered 500 because of a bug in it.
        runbook: docs/alerts.md#tempoadmissioninternalerrors
- name: a stored error that is fixed later, beside a warning
  interval: 1m
  input_series:
  - series: tempo_admission_scan_findings{object_namespace="tempo", kind="ConfigMap", object="runtime", severity="error"}
    values: 2x20 stale
  - series: tempo_admission_scan_findings{object_namespace="tempo", kind="Service", object="querier", severity="warning"}
    values: 1x30
  alert_rule_test:
  - {eval_time: 25m, alertname: TempoAdmissionStoredErrors, exp_alerts: []}
  - eval_time: 15m
    alertname: TempoAdmissionStoredErrors
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, object_namespace: tempo, kind: ConfigMap, object: runtime}
      exp_annotations:
        summary: 'Errors in the stored ConfigMap tempo/runtime: 2.'
        runbook: docs/alerts.md#tempoadmissionstorederrors
- name: an error that stops Tempo, beside a violation of the policy
  interval: 1m
  input_series:
  - series: tempo_admission_scan_findings{object_namespace="tempo", kind="ConfigMap", object="runtime", severity="error"}
    values: 3x20
  - series: tempo_admission_scan_finding_codes{object_namespace="tempo", kind="ConfigMap", object="runtime", severity="error", code="overrides/null-tenant"}
    values: 2x20
  - series: tempo_admission_scan_finding_codes{object_namespace="tempo", kind="ConfigMap", object="runtime", severity="warning", code="overrides/no-rate-limit"}
    values: 1x20
  - series: tempo_admission_scan_finding_codes{object_namespace="tempo", kind="ConfigMap", object="runtime", severity="error", code="tenants/unlimited"}
    values: 1x20
  - series: tempo_admission_scan_stops_tempo{object_namespace="tempo", kind="ConfigMap", object="runtime", code="overrides/null-tenant"}
    values: 1x20
  alert_rule_test:
  - eval_time: 15m
    alertname: TempoAdmissionStoredErrors
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, object_namespace: tempo, kind: ConfigMap, object: runtime, code: overrides/null-tenant, stops_tempo: "true"}
      exp_annotations:
        summary: 'Errors in the stored ConfigMap tempo/runtime: 2 of overrides/null-tenant. Tempo would not start again.'
        runbook: docs/alerts.md#tempoadmissionstorederrors
    - exp_labels: {severity: warning, namespace: tempo-admission, object_namespace: tempo, kind: ConfigMap, object: runtime, code: tenants/unlimited}
      exp_annotations:
        summary: 'Errors in the stored ConfigMap tempo/runtime: 1 of tenants/unlimited.'
        runbook: docs/alerts.md#tempoadmissionstorederrors
- name: a scanner that fails, one that is gone, and one that was replaced
  interval: 1m
  input_series:
  - {series: 'tempo_admission_scan_complete{namespace="fails"}', values: 1x5 0x35}
  - {series: 'tempo_admission_scan_complete{namespace="gone"}', values: 1x5 stale}
  - {series: 'tempo_admission_scan_complete{namespace="replaced", pod="a"}', values: 1x5 stale}
  - {series: 'tempo_admission_scan_complete{namespace="replaced", pod="b"}', values: _x6 0 1x35}
  alert_rule_test:
  - {eval_time: 20m, alertname: TempoAdmissionScanIncomplete, exp_alerts: []}
  - eval_time: 30m
    alertname: TempoAdmissionScanIncomplete
    exp_alerts:
    - exp_labels: {severity: warning, namespace: fails}
      exp_annotations: &incomplete
        summary: Scans of stored objects fail, or the scanner is gone; the findings are out of date.
        runbook: docs/alerts.md#tempoadmissionscanincomplete
    - exp_labels: {severity: warning, namespace: gone}
      exp_annotations: *incomplete
- name: the first update that loses traces
  interval: 1m
  input_series:
  - series: tempo_admission_losses_total{namespace="tempo-admission", pod="a", code="change/loses-traces", allowed="true"}
    values: 0x9 1x80
  - series: tempo_admission_losses_total{namespace="tempo-admission", pod="b", code="change/loses-traces", allowed="true"}
    values: 0x90
  alert_rule_test:
  - {eval_time: 9m, alertname: TempoAdmissionTracesLost, exp_alerts: []}
  - eval_time: 10m
    alertname: TempoAdmissionTracesLost
    exp_alerts:
    - exp_labels: {severity: critical, namespace: tempo-admission}
      exp_annotations:
        summary: An update was allowed that deletes stored traces or puts them out of reach; undo it now unless it is intended.
        runbook: docs/alerts.md#tempoadmissiontraceslost
  - {eval_time: 75m, alertname: TempoAdmissionTracesLost, exp_alerts: []}
- name: a ConfigMap that may not be read, and one that does not exist
  interval: 1m
  input_series:
  - {series: 'tempo_admission_configmap_reads_total{namespace="tempo-admission", result="forbidden"}', values: 0x9 1x80}
  - {series: 'tempo_admission_configmap_reads_total{namespace="tempo-admission", result="absent"}', values: 0+1x90}
  alert_rule_test:
  - {eval_time: 9m, alertname: TempoAdmissionReadsFail, exp_alerts: []}
  - eval_time: 10m
    alertname: TempoAdmissionReadsFail
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, result: forbidden}
      exp_annotations:
        summary: A review could not read a stored ConfigMap, so a write may have passed unchecked.
        runbook: docs/alerts.md#tempoadmissionreadsfail
  - {eval_time: 75m, alertname: TempoAdmissionReadsFail, exp_alerts: []}
- name: a webhook that is turned off for five minutes, and later for an hour
  interval: 1m
  input_series:
  - {series: 'tempo_admission_scan_webhook_registered{namespace="tempo-admission", configuration="mutating"}', values: 1x100}
  - series: tempo_admission_scan_webhook_registered{namespace="tempo-admission", configuration="validating"}
    values: 0x4 1x24 0x59 1x10
  alert_rule_test:
  - {eval_time: 4m, alertname: TempoAdmissionNotRegistered, exp_alerts: []}
  - {eval_time: 44m, alertname: TempoAdmissionNotRegistered, exp_alerts: []}
  - eval_time: 45m
    alertname: TempoAdmissionNotRegistered
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission}
      exp_annotations:
        summary: A webhook configuration of tempo-admission is missing, so writes pass unchecked.
        runbook: docs/alerts.md#tempoadmissionnotregistered
  - {eval_time: 91m, alertname: TempoAdmissionNotRegistered, exp_alerts: []}
- name: a token nears its expiration, expires and is extended, beside one that never expires
  interval: 1m
  input_series:
  - series: tempo_admission_scan_finding_codes{object_namespace="tracing", kind="ConfigMap", object="teams", severity="warning", code="declared/missing-expiration"}
    values: 1x40
  - series: tempo_admission_scan_finding_codes{object_namespace="tracing", kind="ConfigMap", object="teams", severity="warning", code="declared/expires-soon"}
    values: _x10 1x9 stale
  - series: tempo_admission_scan_finding_codes{object_namespace="tracing", kind="ConfigMap", object="teams", severity="warning", code="declared/expired"}
    values: _x20 1x9 stale
  alert_rule_test:
  - {eval_time: 9m, alertname: TempoAdmissionTokenExpiry, exp_alerts: []}
  - eval_time: 10m
    alertname: TempoAdmissionTokenExpiry
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, object_namespace: tracing, object: teams, code: declared/expires-soon}
      exp_annotations:
        summary: Tokens of tracing/teams expire within 14 days.
        runbook: docs/alerts.md#tempoadmissiontokenexpiry
  - eval_time: 20m
    alertname: TempoAdmissionTokenExpiry
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, object_namespace: tracing, object: teams, code: declared/expired}
      exp_annotations:
        summary: Tokens of tracing/teams have expired, so their clients get 401.
        runbook: docs/alerts.md#tempoadmissiontokenexpiry
  - {eval_time: 30m, alertname: TempoAdmissionTokenExpiry, exp_alerts: []}
- name: an Event that may not be written, and reports that are
  interval: 1m
  input_series:
  - {series: 'tempo_admission_api_writes_total{namespace="tempo-admission", kind="Event", result="forbidden"}', values: 0x9 1x80}
  - {series: 'tempo_admission_api_writes_total{namespace="tempo-admission", kind="report", result="written"}', values: 0+1x90}
  alert_rule_test:
  - {eval_time: 9m, alertname: TempoAdmissionWritesFail, exp_alerts: []}
  - eval_time: 10m
    alertname: TempoAdmissionWritesFail
    exp_alerts:
    - exp_labels: {severity: warning, namespace: tempo-admission, kind: Event, result: forbidden}
      exp_annotations:
        summary: Events, reports or annotations cannot be written, so the cluster shows less than was found.
        runbook: docs/alerts.md#tempoadmissionwritesfail
  - {eval_time: 75m, alertname: TempoAdmissionWritesFail, exp_alerts: []}
- name: losses that were refused, and changes whose effect is not known
  interval: 1m
  input_series:
  - series: tempo_admission_losses_total{namespace="tempo-admission", code="change/loses-traces", allowed="false"}
    values: 0+1x30
  - series: tempo_admission_losses_total{namespace="tempo-admission", code="change/not-known", allowed="true"}
    values: 0+1x30
  alert_rule_test:
  - {eval_time: 20m, alertname: TempoAdmissionTracesLost, exp_alerts: []}
