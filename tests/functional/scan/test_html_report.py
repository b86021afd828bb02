"""`--format html`, as a parser reads it. tests/suites has the tests in a browser."""

import json
import re
from html.parser import HTMLParser

import pytest
from audited_cluster import RULES, audited_cluster, entry, refusal_event, tempo
from fake_api_server import status
from stored_objects import as_secret
from support.program import run

MARKUP = """</td></style><img src=x onerror='alert("&amp;")'><!--"""


class Page(HTMLParser):
    """`rows[section]` has the texts of the cells of each row. A violating tenant is a row of its name, its bars and its errors."""

    def __init__(self, done):
        super().__init__()
        self.tags, self.attributes, self.rows, self.text = set(), set(), {}, ""
        self._section = self._row = None
        self.feed(done.stdout.decode())

    def handle_starttag(self, tag, attrs):
        self.tags.add(tag)
        self.attributes |= dict(attrs).keys()
        if tag == "section":
            self._section = self.rows.setdefault(dict(attrs)["id"], [])
        elif tag in ("tr", "article"):
            self._row = []
        elif tag in ("td", "th", "h4") or (tag == "li" and self._row) or ("class", "bars") in attrs:
            self._row.append("")

    def handle_endtag(self, tag):
        if tag in ("tr", "article"):
            self._section.append(self._row)
            self._row = None

    def handle_data(self, data):
        self.text += data + "\n"
        if self._row:
            self._row[-1] = f"{self._row[-1]} {data.strip()}".strip()


def scanned(api, *objects):
    api.store(*objects)
    return Page(api.scan("--policy=installed", "--format=html"))


def checked(policy, *objects):
    manifests = "\n---\n".join(map(json.dumps, objects))
    return run("check", "--format=html", "--policy", policy("extends: recommended\n" + RULES), "-", stdin=manifests)


def test_the_verdict_and_the_violators_come_first_and_each_violation_is_there_once(api):
    page = scanned(api, *audited_cluster())
    assert "May I enforce?\nNo\nNot ready in tempo-prod: edits would be refused." in page.text
    assert next(iter(page.rows)) == "violations" and "Tempo 'tempo' in tempo-prod" in page.text
    mobile, shop = page.rows["violations"]
    assert mobile[0] == "tenant mobile edits would be refused"
    assert "trace size unlimited above the cap of 10MB retention 14d cap 30d" in mobile[1]
    assert shop[1].startswith("rate per distributor 60 MB/s above the cap of 50MB") and len(shop) == 3
    assert page.text.count("tenants/unlimited") == page.text.count("mobile") == 1
    assert "prometheus.io/port=3200" in page.rows["services"][1][2]


def test_each_tenant_has_its_own_caps(api):
    assert [row[:2] for row in scanned(api, *audited_cluster()).rows["limits"][1:4]] == [
        ["billing", "20 MB/s cap 50MB"], ["search", "80 MB/s cap 100MB"], ["* (all others)", "15 MB/s cap 50MB"]]


def test_every_violator_is_on_the_page_beyond_the_cap_on_findings(api):
    page = scanned(api, *audited_cluster({f"team-{number}": entry(60) for number in range(150)}))
    assert [len(row) for row in page.rows["violations"]] == [3] * 152 and "132 more tenants" in page.text


def test_the_bars_show_only_what_is_in_force(policy):
    config_map, pods, *_ = tempo("tempo", {"shop": entry(20)})
    config = config_map["data"]["tempo.yaml"].replace("multitenancy_enabled: true", "")
    config_map["data"]["tempo.yaml"] = config.replace("overrides: {", "overrides: {defaults: {ingestion: {rate_strategy: global}}, ")
    assert [row[:2] for row in Page(checked(policy, config_map, pods)).rows["limits"]] == [
        ["tenant", "rate"], ["single-tenant", "15 MB/s cap 50MB"]]


@pytest.mark.parametrize("name", ["html", "markdown"])
@pytest.mark.parametrize(("shop", "stops"), [(entry() | {"ingeston": {}}, True), (entry(60), False)])
def test_a_tempo_that_cannot_restart_is_named_before_all_else(api, policy, name, shop, stops):
    objects = tempo("tempo", {"shop": shop})
    api.store(*objects)
    flags = ("--format", name, "--policy", policy("extends: recommended\n" + RULES))
    for done in (api.scan(*flags), run("check", *flags, "-", stdin="\n---\n".join(map(json.dumps, objects)))):
        is_first = re.search(rb"(\A\*\*|No\.\*\*\n\n- |<ul><li>)Tempo cannot restart with ConfigMap tempo/tempo", done.stdout)
        assert bool(is_first) == (b"cannot restart" in done.stdout) == stops


def test_markup_stays_text_wherever_it_comes_from(api):
    rules = RULES.replace("ask the tracing team for more", json.dumps("reason" + MARKUP))
    rules += f"commonAnnotations: {{note: {json.dumps(MARKUP)}}}\n"
    page = scanned(api, *audited_cluster({MARKUP: entry(60)}, rules), refusal_event("user" + MARKUP, MARKUP, MARKUP))
    assert not page.tags & {"img", "script", "link", "a"}
    assert page.attributes <= {"lang", "charset", "name", "content", "http-equiv", "id", "class", "scope", "style", "data-heading"}
    assert all(start + MARKUP in page.text for start in ("reason", "note=", "user", "tenant "))


def test_no_string_of_a_file_and_no_credential_is_shown(api):
    token = "glc_" + "eyJvIjoiMTIzNDU2IiwibiI6InRlbXBvIiwiayI6ImFiY2RlZiJ9"
    with_header = entry(60) | {"metrics_generator": {"remote_write_headers": {"Authorization": "unseen-value"}}}
    page = scanned(api, *audited_cluster({token: entry(60), "https://me:unseen-password@example.com": entry(60), "web": with_header}))
    assert "tenant web" in page.text and token not in page.text and "unseen" not in page.text


def test_check_shows_nothing_of_a_secret(policy):
    config_map, pods, *_ = tempo("tempo", {"unseen": entry(77)})
    config_map["data"]["tempo.yaml"] += "compactor: {compaction: {block_retention: 1848h}}\n"
    pods["spec"]["template"]["spec"]["volumes"] = [{"name": "config", "secret": {"secretName": "tempo"}}]
    page = Page(checked(policy, as_secret(config_map), pods))
    assert "tenants/above-maximum" in page.text and not re.search(r"unseen|77 ?MB|77d|1848h", page.text)


def test_check_has_the_page_without_the_parts_of_a_cluster(policy):
    done = checked(policy, *tempo("tempo", {"shop": entry(60)}))
    page = Page(done)
    assert (done.returncode, list(page.rows)) == (1, ["violations", "services", "findings", "limits"])
    (name, bars, _), = page.rows["violations"]
    assert name == "tenant shop" and "60 MB/s above the cap of 50MB" in bars


def test_a_failed_run_never_looks_clean(api):
    assert "no such webhook is registered" in scanned(api).text
    api.faults["statefulsets"] = [status(500)]
    page = scanned(api, *audited_cluster())
    assert next(iter(page.rows)) == "failures" and "The scan is incomplete." in page.text
