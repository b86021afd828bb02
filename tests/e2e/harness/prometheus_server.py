"""A real Prometheus and its HTTP API."""

import json
import subprocess
import urllib.error
import urllib.request
from urllib.parse import urlencode

from harness.processes import Process, free_port, wait_until
from harness.tools import tool


def backfill(folder, series):
    """Stores {selector: {second: value}} for a server that starts in the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    lines = [f"{selector.replace(',}', '}')} {value} {at}\n" for selector, samples in series.items() for at, value in samples.items()]
    (folder / "samples").write_text("".join(lines) + "# EOF\n")
    subprocess.run([tool("promtool"), "tsdb", "create-blocks-from", "openmetrics", "samples", "data"], cwd=folder, check=True)


class PrometheusServer:
    """Entering it waits until it has scraped each of its targets. `command` starts another Prometheus than the system's."""

    def __init__(self, folder, config, command=None):
        folder.mkdir(parents=True, exist_ok=True)
        self.port, self.has_targets = free_port(), "scrape_configs" in config
        (folder / "prometheus.yaml").write_text(json.dumps(config))
        self.process = Process([
            *(command or [tool("prometheus")]), f"--config.file={folder / 'prometheus.yaml'}",
            f"--storage.tsdb.path={folder / 'data'}", f"--web.listen-address=127.0.0.1:{self.port}",
        ], folder / "prometheus.log")

    def __enter__(self):
        wait_until(self._all_up, "Prometheus to scrape every target")
        return self

    def __exit__(self, *_):
        self.process.stop()

    def query(self, expression, time=None):
        """The series of an instant query, each with `metric` and `value`."""
        return self._ask("query", query=expression, **({"time": time} if time else {}))["result"]

    def query_range(self, expression, start, end, step=1):
        """The series of a graph, each with `metric` and `values`."""
        return self._ask("query_range", query=expression, start=start, end=end, step=step)["result"]

    def sample_counts(self, expression, time):
        """Returns how many samples an instant query has read, and how many it has held at once."""
        return self._ask("query", query=expression, time=time, stats="all")["stats"]["samples"]

    def label_values(self, metric, label):
        return self._ask(f"label/{label}/values", **{"match[]": metric})

    def alerts(self):
        """{name: rule} as Prometheus last evaluated them."""
        return {rule["name"]: rule for group in self._ask("rules")["groups"] for rule in group["rules"]}

    def _all_up(self):
        try:
            targets = self._ask("targets")["activeTargets"]
        except OSError:
            return False
        return bool(targets) == self.has_targets and all(target["health"] == "up" for target in targets)

    def _ask(self, path, **parameters):
        url = f"http://127.0.0.1:{self.port}/api/v1/{path}?{urlencode(parameters)}"
        try:
            with urllib.request.urlopen(url, timeout=10) as answer:
                return json.load(answer)["data"]
        except urllib.error.HTTPError as refused:
            if refused.code == 503:  # still starting
                raise
            raise AssertionError(f"{parameters}: {refused.read().decode()}") from refused
