"""The manual's site, as `make site` builds it, in a real browser. Screenshots are left in build/suites/site."""

import difflib
import functools
import http.server
import itertools
import re
import shutil
import subprocess
import threading
from pathlib import Path

import cmarkgfm
import pytest
from playwright.sync_api import expect, sync_playwright
from support.program import ROOT

SOURCE_URL = "https://forge.example/team/tempo-admission/blob/main"
SITE_URL = "https://pages.example/manual/"
STAGED, SITE = ROOT / "build/site/pages", ROOT / "build/site/html"
SCREENSHOTS = ROOT / "build/suites/site"
# Returns a line for each block of the page, with its nesting and its text. Whether a list item wraps its text in <p> does not matter.
OUTLINE = """html => {
    const body = new DOMParser().parseFromString(html, 'text/html').querySelector('article');
    body.querySelectorAll('.headerlink').forEach(link => link.remove());
    const blocks = 'h1,h2,h3,h4,p,ul,ol,li,pre,blockquote,table,tr,td,th';
    const ancestry = element => element ? ancestry(element.parentElement.closest(blocks)) + '/' + element.localName : '';
    return [...body.querySelectorAll(blocks)].filter(block => !block.matches('li > p')).map(block => {
        const text = block.matches('ul,ol,table,tr') ? '' : block.textContent.replace(/\\s+/g, '');
        return ancestry(block) + ' ' + (block.getAttribute('start') ?? '') + text;
    });
}"""


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@pytest.fixture(scope="module")
def address():
    subprocess.run(["make", "site", f"SOURCE_URL={SOURCE_URL}", f"SITE_URL={SITE_URL}"], cwd=ROOT, check=True)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(QuietHandler, directory=SITE)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


@pytest.fixture(scope="module")
def browser():
    with sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path=shutil.which("chromium"),
                                         args=["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"])


@pytest.fixture
def page(browser, address):
    """Fails the test if the browser has tried to reach another host, or has missed a file."""
    problems = []
    with browser.new_context(base_url=address, viewport={"width": 1280, "height": 900}) as context:
        context.on("request", lambda request: request.url.startswith((address, "data:", "blob:")) or problems.append(request.url))
        context.on("response", lambda response: response.status < 400 or problems.append(response.url))
        yield context.new_page()
    assert problems == []


def url_of(page_path):
    path = Path(page_path)
    return f"{path.parent if path.name == 'README.md' else path.with_suffix('')}/"


def staged_pages():
    return sorted(path.relative_to(STAGED) for path in STAGED.rglob("*.md"))


def pages_found(page, address, query):
    """Returns the page of each search result, best first, in the form that url_of() has."""
    page.goto("")
    page.locator(".md-search__button").click()
    page.get_by_role("combobox").fill(query)
    results = page.locator("ol a[href*='h=']")
    expect(results.first).to_be_visible()
    return [url.removeprefix(address) for url in results.evaluate_all("links => links.map(link => link.origin + link.pathname)")]


@pytest.mark.parametrize(("query", "expected_page"), [
    ("RBAC", "SECURITY.md"), ("cert-manager", "docs/certificates.md"), ("disable webhook", "docs/emergencies.md"),
    ("sizing", "docs/production.md"), ("high availability", "docs/production.md"), ("latency", "docs/performance.md"),
    ("overrides/null-tenant", "docs/findings/overrides.md"), ("change/loses-traces", "docs/findings/change.md")])
def test_the_search_shows_the_right_page_first(page, address, query, expected_page):
    assert pages_found(page, address, query)[0] == url_of(expected_page)


@pytest.mark.parametrize(("query", "guides"), [
    ("annotation", ["docs/annotating-services.md"]),
    ("helm values", ["docs/policy.md", "docs/install.md", "charts/tempo-admission/README.md"]),
    ("exclude namespace", ["docs/install.md", "docs/ignoring.md"]),
    ("argocd", ["docs/production.md"])])
def test_the_search_ranks_the_guide_above_the_findings(page, address, query, guides):
    first_five = pages_found(page, address, query)[:5]
    page.screenshot(path=SCREENSHOTS / f"search-{query.replace(' ', '-')}.png")
    above_findings = itertools.takewhile(lambda url: not url.startswith("docs/findings/"), first_five)
    assert set(above_findings) & set(map(url_of, guides)), first_five


def test_the_page_for_a_wrong_address_stays_below_the_path_of_the_site(address):
    paths = re.findall(r'(?:href|src)="(/[^"]*)"', (SITE / "404.html").read_text())
    assert paths and [path for path in paths if not path.startswith("/manual/")] == []


def test_every_page_has_the_blocks_and_the_text_that_github_renders(page):
    differences = []
    for path in staged_pages():
        github_html = cmarkgfm.github_flavored_markdown_to_html((ROOT / path).read_text(), options=cmarkgfm.Options.CMARK_OPT_UNSAFE)
        on_github = page.evaluate(OUTLINE, f"<article>{github_html}</article>")
        on_site = page.evaluate(OUTLINE, (SITE / url_of(path) / "index.html").read_text())
        differences += difflib.unified_diff(on_github, on_site, f"{path} on GitHub", "on the site", n=0)
    assert not differences, "\n".join(line.rstrip()[:150] for line in differences)


def test_every_heading_has_the_anchor_that_github_gives_it(address):
    """The program, the charts and the alerts print links with those anchors."""
    for path in staged_pages():
        prose = re.sub(r"(?ms)^```.*?^```", "", (ROOT / path).read_text())
        anchors = {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in re.findall(r"(?m)^#+ (.*)", prose)}
        assert anchors <= set(re.findall(r' id="([^"]+)"', (SITE / url_of(path) / "index.html").read_text())), path


def test_a_link_to_a_source_file_uses_the_given_address(page):
    page.goto(url_of("docs/design.md"))
    expect(page.get_by_role("link", name="decide()").first).to_have_attribute("href", f"{SOURCE_URL}/src/policy/decide.cpp")


def test_no_page_is_wider_than_a_phone(page):
    page.set_viewport_size({"width": 400, "height": 900})
    too_wide = []
    for path in staged_pages():
        page.goto(url_of(path))
        if page.evaluate("document.documentElement.scrollWidth") > 400:
            too_wide.append(path)
    assert too_wide == []


@pytest.mark.parametrize("width", [400, 1280])
@pytest.mark.parametrize(("name", "path", "selector"), [
    ("values", "charts/tempo-admission/README.md", "#values ~ div td:last-child"),
    ("flags", "docs/commands.md", "#check ~ div td:last-child"),
    ("request-path", "README.md", "article img[src$='.svg']"),
    ("tenant-limits", "docs/how-it-works.md", "article img[src$='.svg']"),
    ("nested-list", "docs/policy-tenants.md", "article li li")])
def test_descriptions_diagrams_and_nested_lists_are_neither_squeezed_nor_cut_off(page, width, name, path, selector):
    page.set_viewport_size({"width": width, "height": 900})
    page.goto(url_of(path))
    element = page.locator(selector).first
    element.evaluate("element => scrollBy(0, element.getBoundingClientRect().top - 200)")
    page.screenshot(path=SCREENSHOTS / f"{name}-{width}.png")
    box, article = element.bounding_box(), page.locator("article").bounding_box()
    assert box["width"] >= 170 and box["x"] + box["width"] <= article["x"] + article["width"] + 1
