# Alerts for Prometheus, to be loaded as a rule file (with the Prometheus operator: the `spec` of a
# PrometheusRule). The apiserver_ metrics come from the API server, the others from tempo-admission.
#
# An AlertmanagerConfig gets only the alerts of its own namespace, so every alert has that label. label_replace() supplies it if
# the target has none, because Prometheus 2.53 to 3.10 cannot restore an alert with a template in a label (prometheus#16883).
# If you install into another namespace, replace the quoted name in each rule. The chart does that for you.
groups:
- name: tempo-admission
  rules:
  - alert: TempoAdmissionCertificateExpiresSoon
    expr: |
      min by (namespace) (label_replace(
        tempo_admission_certificate_chain_not_after_timestamp_seconds,
        "namespace", "tempo-admission", "namespace", "")) - time() < 14 * 86400
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The serving certificate of tempo-admission, or its CA, expires in {{ $value | humanizeDuration }}.
      runbook: docs/alerts.md#tempoadmissioncertificateexpiressoon
  - alert: TempoAdmissionCertificateExpired
    expr: |
      min by (namespace) (label_replace(
        tempo_admission_certificate_chain_not_after_timestamp_seconds,
        "namespace", "tempo-admission", "namespace", "")) <= time()
    labels: {severity: critical}
    annotations:
      summary: The serving certificate or its CA has expired, so calls fail as failurePolicy says.
      runbook: docs/alerts.md#tempoadmissioncertificateexpired
  - alert: TempoAdmissionDown
    expr: absent(tempo_admission_build_info)
    for: 5m
    labels: {severity: critical, namespace: "tempo-admission"}
    annotations:
      summary: No replica of tempo-admission is scraped.
      runbook: docs/alerts.md#tempoadmissiondown
  # Kubernetes 1.38 has each counter under both names, so they are joined with `or` and never added.
  # increase() misses the first failure after a start, with which a series appears, and one during many failed scrapes. So the second
  # half finds a count that is not the last known one. A scrape without the series voids that one, because it shows a restart.
  # The last two clauses keep old failures quiet if the job is new, or if Prometheus is. A filter may have dropped the API server's gauge.
  - alert: TempoAdmissionFailedOpen
    expr: |
      sum by (name) (
        increase(apiserver_admission_webhook_fail_open_count{name=~".+[.]tempo-admission[.]io"}[10m])
        or increase(apiserver_admission_webhook_fail_open_total{name=~".+[.]tempo-admission[.]io"}[10m])
      ) > 0
      or max_over_time(sum by (name) (
        (apiserver_admission_webhook_fail_open_count{name=~".+[.]tempo-admission[.]io"}
          or apiserver_admission_webhook_fail_open_total{name=~".+[.]tempo-admission[.]io"})
        unless (apiserver_admission_webhook_fail_open_count{name=~".+[.]tempo-admission[.]io"}
          or apiserver_admission_webhook_fail_open_total{name=~".+[.]tempo-admission[.]io"}
        ) == (
          apiserver_admission_webhook_fail_open_count{name=~".+[.]tempo-admission[.]io"} offset 1m
          or apiserver_admission_webhook_fail_open_total{name=~".+[.]tempo-admission[.]io"} offset 1m
          or (last_over_time(apiserver_admission_webhook_fail_open_count{name=~".+[.]tempo-admission[.]io"}[6h] offset 1m)
            or last_over_time(apiserver_admission_webhook_fail_open_total{name=~".+[.]tempo-admission[.]io"}[6h] offset 1m))
          unless on (job, instance) (apiserver_current_inflight_requests offset 1m
            or apiserver_admission_webhook_request_total{name=~".+[.]tempo-admission[.]io"} offset 1m))
        unless on (job) (apiserver_current_inflight_requests
          unless on (job) last_over_time(apiserver_current_inflight_requests[6h] offset 5m))
        and on () (last_over_time(apiserver_current_inflight_requests[6h] offset 5m)
          or last_over_time(tempo_admission_build_info[6h] offset 5m)
          or last_over_time(apiserver_admission_webhook_request_total{name=~".+[.]tempo-admission[.]io"}[6h] offset 5m))
      )[10m:1m]) > 0
    for: 5m
    labels: {severity: warning, namespace: "tempo-admission"}
    annotations:
      summary: The API server let objects pass that {{ $labels.name }} did not see.
      runbook: docs/alerts.md#tempoadmissionfailedopen
  - alert: TempoAdmissionFailedClosed
    expr: |
      sum by (name) (
        increase(apiserver_admission_webhook_rejection_count{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}[10m])
        or increase(apiserver_admission_webhook_rejection_total{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}[10m])
      ) > 0
      or max_over_time(sum by (name) (
        (apiserver_admission_webhook_rejection_count{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}
          or apiserver_admission_webhook_rejection_total{name=~".+[.]tempo-admission[.]io", error_type!="no_error"})
        unless (apiserver_admission_webhook_rejection_count{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}
          or apiserver_admission_webhook_rejection_total{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}
        ) == (
          apiserver_admission_webhook_rejection_count{name=~".+[.]tempo-admission[.]io", error_type!="no_error"} offset 1m
          or apiserver_admission_webhook_rejection_total{name=~".+[.]tempo-admission[.]io", error_type!="no_error"} offset 1m
          or (last_over_time(apiserver_admission_webhook_rejection_count{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}[6h] offset 1m)
            or last_over_time(apiserver_admission_webhook_rejection_total{name=~".+[.]tempo-admission[.]io", error_type!="no_error"}[6h] offset 1m))
          unless on (job, instance) (apiserver_current_inflight_requests offset 1m
            or apiserver_admission_webhook_request_total{name=~".+[.]tempo-admission[.]io"} offset 1m))
        unless on (job) (apiserver_current_inflight_requests
          unless on (job) last_over_time(apiserver_current_inflight_requests[6h] offset 5m))
        and on () (last_over_time(apiserver_current_inflight_requests[6h] offset 5m)
          or last_over_time(tempo_admission_build_info[6h] offset 5m)
          or last_over_time(apiserver_admission_webhook_request_total{name=~".+[.]tempo-admission[.]io"}[6h] offset 5m))
      )[10m:1m]) > 0
    for: 5m
    labels: {severity: critical, namespace: "tempo-admission"}
    annotations:
      summary: The API server refused objects because {{ $labels.name }} did not answer.
      runbook: docs/alerts.md#tempoadmissionfailedclosed
  - alert: TempoAdmissionReloadFailed
    expr: |
      min by (namespace, what) (label_replace(
        tempo_admission_last_reload_successful,
        "namespace", "tempo-admission", "namespace", "")) == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: A replica found a {{ $labels.what }} that it cannot use, and keeps the last good one.
      runbook: docs/alerts.md#tempoadmissionreloadfailed
  - alert: TempoAdmissionReplicasDiffer
    expr: |
      count by (namespace, what) (count by (namespace, what, hash) (label_replace(
        tempo_admission_config_info,
        "namespace", "tempo-admission", "namespace", ""))) > 1
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: Replicas of tempo-admission use {{ $value }} versions of the {{ $labels.what }}.
      runbook: docs/alerts.md#tempoadmissionreplicasdiffer
  - alert: TempoAdmissionSuppressionsExpired
    expr: |
      max by (namespace) (label_replace(
        tempo_admission_suppressions_expired,
        "namespace", "tempo-admission", "namespace", "")) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: 'Expired suppressions in the policy: {{ $value }}. Their findings count again.'
      runbook: docs/alerts.md#tempoadmissionsuppressionsexpired
  - alert: TempoAdmissionRulesNotSent
    expr: |
      max by (namespace) (label_replace(
        tempo_admission_rules_beyond_webhooks,
        "namespace", "tempo-admission", "namespace", "")) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: 'Rules of the policy whose objects are not sent to the webhook: {{ $value }}.'
      runbook: docs/alerts.md#tempoadmissionrulesnotsent
  - alert: TempoAdmissionNotRegistered
    expr: |
      min by (namespace) (label_replace(
        tempo_admission_scan_webhook_registered,
        "namespace", "tempo-admission", "namespace", "")) == 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: A webhook configuration of tempo-admission is missing, so writes pass unchecked.
      runbook: docs/alerts.md#tempoadmissionnotregistered
  # Our own counters start at 0. Here and below, max_over_time() finds an event before the first scrape of a new pod, or
  # during many failed scrapes, unless Prometheus has just begun to scrape the job.
  - alert: TempoAdmissionOverloaded
    expr: |
      sum by (namespace) (label_replace(
        increase(tempo_admission_http_errors_total{status=~"413|503"}[10m]) > 0
        or (max_over_time(tempo_admission_http_errors_total{status=~"413|503"}[10m]) > 0
          unless max_over_time(tempo_admission_http_errors_total{status=~"413|503"}[10m])
            == last_over_time(tempo_admission_http_errors_total{status=~"413|503"}[6h] offset 10m)
          and on (job) last_over_time(tempo_admission_http_errors_total{status=~"413|503"}[6h] offset 15m)),
        "namespace", "tempo-admission", "namespace", ""))
    labels: {severity: warning}
    annotations:
      summary: tempo-admission refused requests because of their size or their number.
      runbook: docs/alerts.md#tempoadmissionoverloaded
  - alert: TempoAdmissionSlow
    expr: |
      histogram_quantile(0.99, sum by (name, le) (
        rate(apiserver_admission_webhook_admission_duration_seconds_bucket{name=~".+[.]tempo-admission[.]io"}[10m]))) > 1
    for: 10m
    labels: {severity: warning, namespace: "tempo-admission"}
    annotations:
      summary: One of 100 calls of {{ $labels.name }} takes {{ $value | humanizeDuration }}; the API server gives up after timeoutSeconds.
      runbook: docs/alerts.md#tempoadmissionslow
  - alert: TempoAdmissionInternalErrors
    expr: |
      sum by (namespace) (label_replace(
        increase(tempo_admission_internal_errors_total[10m]) > 0
        or (max_over_time(tempo_admission_internal_errors_total[10m]) > 0
          unless max_over_time(tempo_admission_internal_errors_total[10m])
            == last_over_time(tempo_admission_internal_errors_total[6h] offset 10m)
          and on (job) last_over_time(tempo_admission_internal_errors_total[6h] offset 15m)),
        "namespace", "tempo-admission", "namespace", ""))
    labels: {severity: critical}
    annotations:
      summary: tempo-admission answered 500 because of a bug in it.
      runbook: docs/alerts.md#tempoadmissioninternalerrors
  # Without `for`: Tempo may delete the traces within minutes. change/not-known has no alert, because the webhook often sees
  # only one of the two files that decide a retention.
  - alert: TempoAdmissionTracesLost
    expr: |
      sum by (namespace) (label_replace(
        increase(tempo_admission_losses_total{code="change/loses-traces", allowed="true"}[1h]) > 0
        or (max_over_time(tempo_admission_losses_total{code="change/loses-traces", allowed="true"}[1h]) > 0
          unless max_over_time(tempo_admission_losses_total{code="change/loses-traces", allowed="true"}[1h])
            == last_over_time(tempo_admission_losses_total{code="change/loses-traces", allowed="true"}[6h] offset 1h)
          and on (job) last_over_time(tempo_admission_losses_total{code="change/loses-traces", allowed="true"}[6h] offset 65m)),
        "namespace", "tempo-admission", "namespace", ""))
    labels: {severity: critical}
    annotations:
      summary: An update was allowed that deletes stored traces or puts them out of reach; undo it now unless it is intended.
      runbook: docs/alerts.md#tempoadmissiontraceslost
  - alert: TempoAdmissionReadsFail
    expr: |
      sum by (namespace, result) (label_replace(
        increase(tempo_admission_configmap_reads_total{result!~"read|absent"}[1h]) > 0
        or (max_over_time(tempo_admission_configmap_reads_total{result!~"read|absent"}[1h]) > 0
          unless max_over_time(tempo_admission_configmap_reads_total{result!~"read|absent"}[1h])
            == last_over_time(tempo_admission_configmap_reads_total{result!~"read|absent"}[6h] offset 1h)
          and on (job) last_over_time(tempo_admission_configmap_reads_total{result!~"read|absent"}[6h] offset 65m)),
        "namespace", "tempo-admission", "namespace", ""))
    labels: {severity: warning}
    annotations:
      summary: A review could not read a stored ConfigMap, so a write may have passed unchecked.
      runbook: docs/alerts.md#tempoadmissionreadsfail
  - alert: TempoAdmissionWritesFail
    expr: |
      sum by (namespace, kind, result) (label_replace(
        increase(tempo_admission_api_writes_total{result!~"written|dropped"}[1h]) > 0
        or (max_over_time(tempo_admission_api_writes_total{result!~"written|dropped"}[1h]) > 0
          unless max_over_time(tempo_admission_api_writes_total{result!~"written|dropped"}[1h])
            == last_over_time(tempo_admission_api_writes_total{result!~"written|dropped"}[6h] offset 1h)
          and on (job) last_over_time(tempo_admission_api_writes_total{result!~"written|dropped"}[6h] offset 65m)),
        "namespace", "tempo-admission", "namespace", ""))
    labels: {severity: warning}
    annotations:
      summary: Events, reports or annotations cannot be written, so the cluster shows less than was found.
      runbook: docs/alerts.md#tempoadmissionwritesfail
  # One alert for each code. The last gauge serves where the codes are dropped.
  - alert: TempoAdmissionStoredErrors
    expr: |
      max by (namespace, object_namespace, kind, object, code, stops_tempo) (label_replace(
        label_replace(
          tempo_admission_scan_finding_codes{severity="error"} and ignoring (severity) tempo_admission_scan_stops_tempo,
          "stops_tempo", "true", "", "")
        or on (namespace, object_namespace, kind, object, code) tempo_admission_scan_finding_codes{severity="error"} > 0
        or on (namespace, object_namespace, kind, object) tempo_admission_scan_findings{severity="error"} > 0,
        "namespace", "tempo-admission", "namespace", ""))
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: 'Errors in the stored {{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object }}: {{ $value }}{{ with $labels.code }} of {{ . }}{{ end }}.{{ if $labels.stops_tempo }} Tempo would not start again.{{ end }}'
      runbook: docs/alerts.md#tempoadmissionstorederrors
  - alert: TempoAdmissionTokenExpiry
    expr: |
      max by (namespace, object_namespace, object, code) (label_replace(
        tempo_admission_scan_finding_codes{code=~"declared/(expires-soon|expired)"},
        "namespace", "tempo-admission", "namespace", "")) > 0
    labels: {severity: warning}
    annotations:
      summary: 'Tokens of {{ $labels.object_namespace }}/{{ $labels.object }} {{ if eq $labels.code "declared/expired" }}have expired, so their clients get 401{{ else }}expire within 14 days{{ end }}.'
      runbook: docs/alerts.md#tempoadmissiontokenexpiry
  # The scanner is optional, so its absence counts only for six hours after it was last scraped.
  - alert: TempoAdmissionScanIncomplete
    expr: |
      max by (namespace) (label_replace(
        last_over_time(tempo_admission_scan_complete[6h]) unless on (namespace) tempo_admission_scan_complete == 1,
        "namespace", "tempo-admission", "namespace", ""))
    for: 20m
    labels: {severity: warning}
    annotations:
      summary: Scans of stored objects fail, or the scanner is gone; the findings are out of date.
      runbook: docs/alerts.md#tempoadmissionscanincomplete
