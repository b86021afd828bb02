# Alerts for Prometheus, to be loaded as a rule file (with the Prometheus operator: the `spec` of a
# PrometheusRule). The apiserver_ metrics come from the API server, the others from tempo-admission.
groups:
- name: tempo-admission
  rules:
  # A replica of 0.2.0 has only the gauge of the leaf.
  - alert: TempoAdmissionCertificateExpiresSoon
    expr: |
      min by (namespace) (
        tempo_admission_certificate_chain_not_after_timestamp_seconds or tempo_admission_certificate_not_after_timestamp_seconds
      ) - time() < 14 * 86400
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The serving certificate of tempo-admission, or its CA, expires in {{ $value | humanizeDuration }}.
      runbook: docs/alerts.md#tempoadmissioncertificateexpiressoon
  - alert: TempoAdmissionCertificateExpired
    expr: |
      min by (namespace) (
        tempo_admission_certificate_chain_not_after_timestamp_seconds or tempo_admission_certificate_not_after_timestamp_seconds
      ) <= time()
    labels: {severity: critical}
    annotations:
      summary: The serving certificate or its CA has expired, so calls fail as failurePolicy says.
      runbook: docs/alerts.md#tempoadmissioncertificateexpired
  - alert: TempoAdmissionDown
    expr: absent(tempo_admission_build_info)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: No replica of tempo-admission is scraped.
      runbook: docs/alerts.md#tempoadmissiondown
  # The API server has no series before the first failure, and increase() ignores the first value of a series. So a new
  # series counts in full, but only if Prometheus was already scraping: after its own start every series looks new.
  - alert: TempoAdmissionFailedOpen
    expr: |
      sum by (name) (
        (
          apiserver_admission_webhook_fail_open_count{name=~".+[.]tempo-admission[.]io"}
          unless apiserver_admission_webhook_fail_open_count offset 10m
          and on (instance) up offset 10m == 1
        )
        or increase(apiserver_admission_webhook_fail_open_count{name=~".+[.]tempo-admission[.]io"}[10m])
      ) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The API server let objects pass that {{ $labels.name }} did not see.
      runbook: docs/alerts.md#tempoadmissionfailedopen
  - alert: TempoAdmissionFailedClosed
    expr: |
      sum by (name) (
        (
          apiserver_admission_webhook_rejection_count{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}
          unless apiserver_admission_webhook_rejection_count offset 10m
          and on (instance) up offset 10m == 1
        )
        or increase(
          apiserver_admission_webhook_rejection_count{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}[10m])
      ) > 0
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: The API server refused objects because {{ $labels.name }} did not answer.
      runbook: docs/alerts.md#tempoadmissionfailedclosed
  - alert: TempoAdmissionReloadFailed
    expr: min by (what) (tempo_admission_last_reload_successful) == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: A replica found a {{ $labels.what }} that it cannot use, and keeps the last good one.
      runbook: docs/alerts.md#tempoadmissionreloadfailed
  - alert: TempoAdmissionReplicasDiffer
    expr: count by (namespace, what) (count by (namespace, what, hash) (tempo_admission_config_info)) > 1
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: Replicas of tempo-admission use {{ $value }} versions of the {{ $labels.what }}.
      runbook: docs/alerts.md#tempoadmissionreplicasdiffer
  - alert: TempoAdmissionSuppressionsExpired
    expr: max by (namespace) (tempo_admission_suppressions_expired) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: 'Expired suppressions in the policy: {{ $value }}. Their findings count again.'
      runbook: docs/alerts.md#tempoadmissionsuppressionsexpired
  - alert: TempoAdmissionRulesNotSent
    expr: max(tempo_admission_rules_beyond_webhooks) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ $value }} rules of the policy judge objects that no registered webhook sends.'
      runbook: docs/alerts.md#tempoadmissionrulesnotsent
  - alert: TempoAdmissionNotRegistered
    expr: min by (namespace) (tempo_admission_scan_webhook_registered) == 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: A webhook configuration of tempo-admission is missing, so writes pass unchecked.
      runbook: docs/alerts.md#tempoadmissionnotregistered
  - alert: TempoAdmissionOverloaded
    expr: sum(rate(tempo_admission_http_errors_total{status=~"413|503"}[10m])) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: tempo-admission rejected requests because of their size or their number.
      runbook: docs/alerts.md#tempoadmissionoverloaded
  - alert: TempoAdmissionSlow
    expr: |
      histogram_quantile(0.99, sum by (name, le) (
        rate(apiserver_admission_webhook_admission_duration_seconds_bucket{name=~".+[.]tempo-admission[.]io"}[10m]))) > 1
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: One of 100 calls of {{ $labels.name }} takes {{ $value | humanizeDuration }}; the API server gives up after timeoutSeconds.
      runbook: docs/alerts.md#tempoadmissionslow
  - alert: TempoAdmissionInternalErrors
    expr: sum(rate(tempo_admission_internal_errors_total[10m])) > 0
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: tempo-admission answered 500 because of a bug in it.
      runbook: docs/alerts.md#tempoadmissioninternalerrors
  # Without `for`: Tempo may delete the traces within minutes. change/not-known has no alert, because the webhook often sees
  # only one of the two files that decide a retention.
  - alert: TempoAdmissionTracesLost
    expr: sum by (namespace) (increase(tempo_admission_losses_total{code="change/loses-traces", allowed="true"}[1h])) > 0
    labels: {severity: critical}
    annotations:
      summary: An update was allowed that deletes stored traces or puts them out of reach; undo it now unless it is intended.
      runbook: docs/alerts.md#tempoadmissiontraceslost
  - alert: TempoAdmissionReadsFail
    expr: sum by (namespace, result) (increase(tempo_admission_configmap_reads_total{result!~"read|absent"}[1h])) > 0
    labels: {severity: warning}
    annotations:
      summary: A review could not read a stored ConfigMap, so a write may have passed unchecked.
      runbook: docs/alerts.md#tempoadmissionreadsfail
  - alert: TempoAdmissionWritesFail
    expr: sum by (namespace, kind, result) (increase(tempo_admission_api_writes_total{result!~"written|dropped"}[1h])) > 0
    labels: {severity: warning}
    annotations:
      summary: Events, reports or annotations cannot be written, so the cluster shows less than was found.
      runbook: docs/alerts.md#tempoadmissionwritesfail
  # One alert for each code. The second gauge serves where the first is dropped, or the scanner is older than these rules.
  - alert: TempoAdmissionStoredErrors
    expr: |
      max by (object_namespace, kind, object, code) (tempo_admission_scan_finding_codes{severity="error"}) > 0
      or on (object_namespace, kind, object)
      max by (object_namespace, kind, object) (tempo_admission_scan_findings{severity="error"}) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: 'Errors in the stored {{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object }}: {{ $value }}{{ with $labels.code }} of {{ . }}{{ end }}. Tempo may not start again.'
      runbook: docs/alerts.md#tempoadmissionstorederrors
  - alert: TempoAdmissionTokenExpiry
    expr: max by (object_namespace, object, code) (tempo_admission_scan_finding_codes{code=~"declared/(expires-soon|expired)"}) > 0
    labels: {severity: warning}
    annotations:
      summary: 'Tokens of {{ $labels.object_namespace }}/{{ $labels.object }} {{ if eq $labels.code "declared/expired" }}have expired, so their clients get 401{{ else }}expire within 14 days{{ end }}.'
      runbook: docs/alerts.md#tempoadmissiontokenexpiry
  # The scanner is optional, so its absence counts only for six hours after it was last scraped.
  - alert: TempoAdmissionScanIncomplete
    expr: |
      max by (namespace) (last_over_time(tempo_admission_scan_complete[6h]))
      unless on (namespace) tempo_admission_scan_complete == 1
    for: 20m
    labels: {severity: warning}
    annotations:
      summary: Scans of stored objects fail, or the scanner is gone; the findings are out of date.
      runbook: docs/alerts.md#tempoadmissionscanincomplete
