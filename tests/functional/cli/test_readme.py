"""The output that the documents show is what the program prints."""

import re

from program import ROOT, run

RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: tempo, namespace: tracing}
spec:
  chart:
    spec: {chart: tempo, version: 2.2.4, sourceRef: {kind: HelmRepository, name: grafana-community}}
  values:
    tempo:
      per_tenant_overrides:
        team-a:
          ingestion:
            rate_limit_bytes: 15MB
            burst_size_bytes: 20000000
      multitenancyEnabled: true
"""


def test_the_readme_shows_what_check_prints_for_a_repository(tmp_path):
    command, shown = re.search(r"```\n\$ tempo-admission (check \.)\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL).groups()
    (tmp_path / "prod").mkdir()
    (tmp_path / "prod" / "tempo.yaml").write_text(RELEASE)
    result = run(*command.split(), cwd=tmp_path)
    assert (result.returncode, result.stderr.decode(), result.stdout.decode()) == (1, "", shown)
