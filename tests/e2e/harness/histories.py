"""What Prometheus stores of a counter of rare events while pods start, restart and end."""

from collections.abc import Iterable
from dataclasses import dataclass

WEBHOOK = 'name="config.tempo-admission.io"'
# Kubernetes has the first name until 1.37, both in 1.38, and the second from 1.39.
SUFFIXES = [["count"], ["count", "total"], ["total"]]
FAILED_OPEN = [[f"apiserver_admission_webhook_fail_open_{end}{{{WEBHOOK}}}" for end in ends] for ends in SUFFIXES]
FAILED_CLOSED = [[f'apiserver_admission_webhook_rejection_{end}{{{WEBHOOK},error_type="calling_webhook_error"}}' for end in ends]
                 for ends in SUFFIXES]
APPEAR_WITH_THEIR_FIRST_EVENT = ("apiserver_", "tempo_admission_refus", "tempo_admission_requests_", "tempo_admission_rule_",
                                 "tempo_admission_tempo_")
LAST_MINUTE = 160
IN_FLIGHT = 'apiserver_current_inflight_requests{request_kind="mutating"}'
ANSWERED_CALLS = f'apiserver_admission_webhook_request_total{{{WEBHOOK},code="200"}}'


def in_every_scrape_beside(counter: str) -> str:
    """Returns a series that the process with this counter always has."""
    if counter.startswith("apiserver_"):
        return IN_FLIGHT
    return "tempo_admission_scan_judged_objects{}" if 'kind="report"' in counter else "tempo_admission_build_info{}"


def scraped(selector: str, instance: str, namespace: str = "guard") -> str:
    """Adds the labels of a target. Each namespace has its own job and webhook, so that histories can share a database."""
    job = namespace or "any"
    selector = selector.replace(WEBHOOK, f'name="{job}.tempo-admission.io"')
    namespace = "default" if selector.startswith("apiserver_") else namespace
    return selector.replace("{", f'{{job="{job}",instance="{instance}",' + (f'namespace="{namespace}",' if namespace else ""))


@dataclass
class History:
    """Each pod has its counts by the minute in which they begin. "down" is a failed scrape, and "gone" is no scrape."""

    events: int  # after minute 80
    pods: list[dict[int, int | str]]

    def series(self, counters: Iterable[str], namespace: str = "guard", constant: str = "") -> dict[str, str]:
        """Each good scrape also has the series `constant`, or else the usual one of its process."""
        found = {}
        for number, changes in enumerate(self.pods):
            states = [changes.get(0, "gone")]
            for minute in range(1, LAST_MINUTE + 1):
                states.append(changes.get(minute, states[-1]))
            pod = f"{namespace}-{number}"
            scrapes = " ".join("stale" if state in ("gone", "down") else "1" for state in states)
            for counter in counters:
                found[scraped(constant or in_every_scrape_beside(counter), pod, namespace)] = scrapes
                absent = ("gone", "down", 0) if counter.startswith(APPEAR_WITH_THEIR_FIRST_EVENT) else ("gone", "down")
                found[scraped(counter, pod, namespace)] = " ".join("stale" if state in absent else str(state) for state in states)
        return found


HISTORIES = {
    "the first event": History(1, [{0: 0, 91: 1}]),
    "a later event": History(1, [{0: 4, 91: 5}]),
    "an event before the first scrape of a new pod": History(1, [{0: 4, 92: "gone"}, {91: 1}]),
    "an event in the last scrape of a pod": History(1, [{0: 0, 91: 1, 92: "gone"}, {90: 0}]),
    "an event before a restart": History(1, [{0: 0, 91: 1, 93: "down", 94: 0}]),
    "an event after a restart": History(1, [{0: 1, 87: "down", 88: 0, 91: 1}]),
    "an event before the first scrape after a restart": History(1, [{0: 4, 90: "down", 91: 1}]),
    "events on both sides of a restart": History(7, [{0: 0, 82: 1, 84: 3, 87: "down", 88: 0, 91: 4}]),
    "the first event during failed scrapes": History(1, [{0: 0, 84: "down", 91: 1}]),
    "the first event during an hour of failed scrapes": History(1, [{0: 0, 20: "down", 91: 1}]),
    "a later event during an hour of failed scrapes": History(1, [{0: 4, 20: "down", 91: 5}]),
    "an event in a new pod after an hour of failed scrapes": History(1, [{0: 0, 20: "down", 90: "gone"}, {91: 1}]),
    "an hour of failed scrapes": History(0, [{0: 4, 20: "down", 91: 4}]),
    "a restart": History(0, [{0: 4, 90: "down", 91: 0}]),
    "failed scrapes": History(0, [{0: 4, 84: "down", 91: 4}]),
    "an outage of Prometheus": History(0, [{0: 4, 60: "gone", 90: 4}, {1: 2, 60: "gone", 91: 2}]),
}


def all_histories(counters: list[str], constant: str = "") -> dict[str, str]:
    """The name of each history is its job and its namespace."""
    return {selector: values for name, history in HISTORIES.items()
            for selector, values in history.series(counters, name, constant).items()}
