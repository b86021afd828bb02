"""The rotation in docs/provisioning.md, and what docs/recipes/test-your-policy.md describes without showing the output."""

import re

from typed_pages import DOCS, Terminal, steps, trimmed

RAISED_CAP = """\
tests.yaml:5: failed: staging is capped
  expected: denied with tenants/above-maximum
  got:      allowed
not exercised: tenants/overrides: ingestion.rate_limit_bytes above 200MB, in tempo-staging
1 passed, 1 failed, 1 not exercised
"""
PREVIEW = """\
cat > trial-values.yaml <<'EOF'
policy:
  services:
  - name: owner
    selector: {matchLabels: {app.kubernetes.io/name: tempo}}
    annotations: {example.com/owner: tracing}
  tenants:
  - name: overrides
    limits:
    - {path: ingestion.rate_limit_bytes, max: 50MB}
EOF
cat > objects.yaml <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: tempo-querier, labels: {app.kubernetes.io/name: tempo}}
spec: {ports: [{name: http-metrics, port: 3200}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo}}
data:
  overrides.yaml: |
    overrides:
      shop:
        ingestion: {rate_limit_bytes: 60000000, burst_size_bytes: 60000000,
                    max_traces_per_user: 10000}
        global: {max_bytes_per_trace: 5000000}
        read: {max_bytes_per_tag_values_query: 1000000}
EOF
tempo-admission check --policy trial-values.yaml objects.yaml
"""
PREVIEW_OUTPUT = """\
Service default/tempo-querier  objects.yaml:1  patched
  + example.com/owner: "tracing"
  + prometheus.io/path: "/metrics"
  + prometheus.io/port: "3200"
  + prometheus.io/scrape: "true"
  the webhook would add these; without it, check --fix writes them

ConfigMap default/tempo-runtime  objects.yaml:6  refused by the policy; every known Tempo loads it
  objects.yaml:13:39: error: ingestion.rate_limit_bytes is 60MB, but the policy allows at most 50MB [tenants/above-maximum]
    13 |         ingestion: {rate_limit_bytes: 60000000, burst_size_bytes: 60000000,
       |                                       ^
       = hint: write 50000000 or less
       = rule overrides (enforce), overrides.yaml shop.ingestion.rate_limit_bytes

1 file, 2 objects, 2 selected by a rule: 1 allowed (1 patched), 1 refused; 1 error, 0 warnings
"""
ANNOTATION_TEST = """\
cat > policy-tests.yaml <<'EOF'
tests:
- name: a Service gets its owner
  object:
    apiVersion: v1
    kind: Service
    metadata: {name: tempo-querier, labels: {app.kubernetes.io/name: tempo}}
  annotations: {example.com/owner: tracing}
EOF
tempo-admission policy test --policy trial-values.yaml policy-tests.yaml
"""
ANNOTATION_TEST_OUTPUT = """\
These values set no mode, so they are tested as enforcing. The chart's default is audit.
not exercised: tenants/overrides: ingestion.rate_limit_bytes above 50MB
1 passed, 0 failed, 1 not exercised
"""


def test_the_values_of_a_rotation_pass_the_check(tmp_path):
    section = (DOCS / "provisioning.md").read_text().split("### Rotating a token\n")[1]
    deadline = re.search(r"`(date .*?)`", section)[1]
    values = re.search(r"(?s)```yaml\n(.*?)```", section)[1].replace("DEADLINE", f"$({deadline})")
    commands = ("cat > tenants.yaml <<EOF\nimage: {registry: REGISTRY}\nnetworkPolicy: {enabled: true}\n"
                f"{values}EOF\ntempo-admission check tenants.yaml")
    printed = "tenants (the declaration of tempo-tenants)  tenants.yaml:4\n\n1 file: 0 errors, 0 warnings\n"
    exit_code, output = Terminal(tmp_path).type(commands)
    assert (exit_code, trimmed(output)) == (0, printed)


def test_the_recipes_tests_fail_if_the_cap_is_raised(tmp_path):
    terminal = Terminal(tmp_path)
    for step in steps((DOCS / "recipes/test-your-policy.md").read_text())[:2]:
        assert terminal.type(step.commands)[0] == 0
    assert terminal.type("sed s/20MB/200MB/ values.yaml | tempo-admission policy test --policy - tests.yaml") == (1, RAISED_CAP)


def test_a_policy_is_previewed_on_manifests_and_the_result_becomes_a_test(tmp_path):
    terminal = Terminal(tmp_path)
    assert terminal.type(PREVIEW) == (1, PREVIEW_OUTPUT)
    assert terminal.type(ANNOTATION_TEST) == (0, ANNOTATION_TEST_OUTPUT)
