"""`--format html`, as a parser reads it. tests/suites has the tests in a browser."""

import json
import re
from html.parser import HTMLParser

import pytest
from audited_cluster import RULES, audited_cluster, entry, refusal_event, tempo
from fake_api_server import FakeApiServer, status
from stored_objects import as_secret
from support.program import run

MARKUP = """</td></style><img src=x onerror='alert("&amp;")'><!--"""


class Page(HTMLParser):
    """`rows[section]` has the texts of the cells of each row."""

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
        elif tag == "tr":
            self._row = []
        elif tag in ("td", "th"):
            self._row.append("")

    def handle_endtag(self, tag):
        if tag == "tr":
            self._section.append(self._row)
            self._row = None

    def handle_data(self, data):
        self.text += data + "\n"
        if self._row:
            self._row[-1] = f"{self._row[-1]} {data}".strip()


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        yield server


def scanned(api, *objects):
    api.store(*objects)
    return Page(api.scan("--policy=installed", "--format=html"))


def checked(policy, *objects):
    manifests = "\n---\n".join(map(json.dumps, objects))
    return run("check", "--format=html", "--policy", policy("extends: recommended\n" + RULES), "-", stdin=manifests)


def test_the_page_answers_the_three_questions(api):
    page = scanned(api, *audited_cluster())
    assert re.search(r"on\?\nYes, in audit mode\n.*blocked\?\n2 tenants\n.*change\?\nAnnotations on 4 Services\n", page.text)
    assert [(row[0], row[-1]) for row in page.rows["blocked"][1:]] == [
        ("tenant mobile", "tenants/unlimited"), ("tenant shop", "tenants/above-maximum")]
    assert "prometheus.io/port=3200" in page.rows["services"][1][2]


def test_each_tenant_has_its_own_caps_and_those_beyond_come_first(api):
    rows = scanned(api, *audited_cluster()).rows["limits"][1:6]
    assert [row[:2] for row in rows] == [
        ["mobile", "10 MB/s cap 50MB"], ["shop", "60 MB/s above the cap of 50MB"], ["billing", "20 MB/s cap 50MB"],
        ["search", "80 MB/s cap 100MB"], ["* (all others)", "15 MB/s cap 50MB"]]
    assert rows[0][4:] == ["unlimited above the cap of 10MB", "14d cap 30d"]


def test_markup_stays_text_wherever_it_comes_from(api):
    rules = RULES.replace("ask the tracing team for more", json.dumps("reason" + MARKUP))
    rules += f"commonAnnotations: {{note: {json.dumps(MARKUP)}}}\n"
    page = scanned(api, *audited_cluster({MARKUP: entry(60)}, rules), refusal_event("user" + MARKUP, MARKUP, MARKUP))
    assert not page.tags & {"img", "script", "link", "a"}
    assert page.attributes <= {"lang", "charset", "name", "content", "http-equiv", "id", "class", "scope", "style"}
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
    assert (done.returncode, list(page.rows)) == (1, ["services", "findings", "limits"])
    assert page.rows["limits"][1][:2] == ["shop", "60 MB/s above the cap of 50MB"]
    assert page.rows["findings"][1][2].startswith("tenant 'shop': ")


def test_a_failed_run_never_looks_clean(api):
    assert "no such webhook is registered" in scanned(api).text
    api.faults["statefulsets"] = [status(500)]
    page = scanned(api, *audited_cluster())
    assert next(iter(page.rows)) == "failures" and "Nobody" not in page.text
