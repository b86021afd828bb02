"""No query of the dashboard, the alerts or the manual costs more because of unrelated targets, by Prometheus's own count of samples."""

import re

import pytest
from harness import dashboard
from harness.alert_causes import ALERTS
from harness.histories import ANSWERED_CALLS, FAILED_OPEN, IN_FLIGHT, scraped
from harness.prometheus_server import PrometheusServer, backfill
from harness.tools import REPOSITORY

END = 1_700_000_040
TIMES = range(END - 4800, END + 1, 240)
VARIABLES = dashboard.VARIABLES | {"$namespace": ".*", "$__range": "6h", "$__interval": "1m", "$__rate_interval": "10m"}
QUERIES = {
    **{f"{panel['title']} {target['refId']}": dashboard.expression(target, VARIABLES)
       for panel in dashboard.PANELS for target in panel["targets"]},
    **{alert: rule["expr"] for alert, rule in ALERTS.items()},
    **{f"{page.name} {number}": query for page in sorted(REPOSITORY.glob("docs/**/*.md"))
       for number, query in enumerate(re.findall(r"(?s)```promql\n(.*?)```", page.read_text()))},
}
OURS = ["up{}", "tempo_admission_build_info{}", 'tempo_admission_refused_writes_total{outcome="denied"}', IN_FLIGHT, ANSWERED_CALLS,
        *FAILED_OPEN[0]]
OF_ANY_TARGET = ["up{}", "scrape_samples_scraped{}", "process_start_time_seconds{}", "kubernetes_build_info{}"]
OF_ANY_WEBHOOK = ["request_total", "fail_open_count", "fail_open_total", "rejection_count", "rejection_total"]


def beside(folder, count):
    """The other targets share our job and namespace, as where annotations select them. Each is a webhook too."""
    series = [scraped(selector, "ours") for selector in OURS]
    for number in range(count):
        series += [scraped(selector, f"shop-{number}") for selector in OF_ANY_TARGET]
        series += [scraped(f'apiserver_admission_webhook_{name}{{name="{number}.example.com"}}', "ours") for name in OF_ANY_WEBHOOK]
    backfill(folder, dict.fromkeys(series, dict.fromkeys(TIMES, 1)))
    return PrometheusServer(folder, {})


@pytest.fixture(scope="module")
def sites(tmp_path_factory):
    with beside(tmp_path_factory.mktemp("small"), 10) as small, beside(tmp_path_factory.mktemp("large"), 1000) as large:
        yield small, large


@pytest.mark.parametrize("name", QUERIES)
def test_a_query_reads_as_much_beside_1000_targets_as_beside_10(sites, name):
    small, large = sites
    assert large.sample_counts(QUERIES[name], END) == small.sample_counts(QUERIES[name], END)


def test_the_count_shows_a_query_that_reads_every_target(sites):
    small, large = (site.sample_counts(QUERIES["metrics.md 0"].replace("tempo_admission_build_info", "up"), END) for site in sites)
    assert large["peakSamples"] > small["peakSamples"]
