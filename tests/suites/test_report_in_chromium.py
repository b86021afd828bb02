"""The HTML report in a real browser. Its screenshots and its print are left in build/suites/report."""

import re
import shutil
import subprocess

import pytest
from audited_cluster import audited_cluster, entry
from fake_api_server import FakeApiServer
from playwright.sync_api import sync_playwright
from support.program import ROOT

PICTURES = ROOT / "build" / "suites" / "report"
COLOURS_OF_TEXTS = """() => [...document.querySelectorAll('body *')].filter(element => element.innerText).map(element => {
    let below = element;
    while (getComputedStyle(below).backgroundColor == 'rgba(0, 0, 0, 0)') below = below.parentElement;
    return [getComputedStyle(element).color, getComputedStyle(below).backgroundColor];
})"""
BARS_BEYOND_MARK = """bars => bars.filter(bar =>
    bar.firstChild.getBoundingClientRect().width > parseFloat(getComputedStyle(bar, '::after').left) + 1
).map(bar => bar.parentElement.firstChild.textContent)"""


@pytest.fixture(scope="module")
def browser():
    with sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path=shutil.which("chromium"), args=["--host-resolver-rules=MAP * ~NOTFOUND"])


@pytest.fixture
def opened(browser, certs, tmp_path):
    def open_report(more_entries=None, **settings):
        with FakeApiServer(certs, tmp_path) as api:
            api.store(*audited_cluster(more_entries))
            file.write_bytes(api.scan("--policy=installed", "--format=html").stdout)
        page = browser.new_page(**settings)
        for event in ("request", "console", "dialog"):
            page.on(event, lambda _, event=event: happened.append(event))
        page.goto(file.as_uri())
        assert happened == ["request"], "only the file itself may be loaded"
        return page

    file, happened = tmp_path / "report.html", []
    return open_report


def luminance(colour):
    """As WCAG 2 defines it."""
    shares = [int(part) / 255 for part in re.findall(r"\d+", colour)]
    red, green, blue = (share / 12.92 if share <= 0.04045 else ((share + 0.055) / 1.055) ** 2.4 for share in shares)
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


@pytest.mark.parametrize(("media", "scheme", "is_dark"), [("screen", "light", False), ("screen", "dark", True), ("print", "dark", False)])
def test_every_text_stands_out_from_its_background(opened, media, scheme, is_dark):
    page = opened(color_scheme=scheme)
    page.emulate_media(media=media)
    page.screenshot(path=PICTURES / f"{media}-{scheme}.png", full_page=True)
    ratios = [(luminance(text) + 0.05) / (luminance(background) + 0.05) for text, background in page.evaluate(COLOURS_OF_TEXTS)]
    assert min(ratio if is_dark else 1 / ratio for ratio in ratios) >= 4.5


def test_only_the_bars_above_a_cap_pass_its_mark(opened):
    assert opened().locator(".capped").evaluate_all(BARS_BEYOND_MARK) == ["unlimited", "60 MB/s"]


def test_a_name_with_markup_is_text_even_without_the_pages_own_policy(opened):
    name = "<img src=missing.png onerror=alert(1)><script>alert(2)</script>"
    page = opened({name: entry(60)}, bypass_csp=True)
    assert page.locator("img, script").count() == 0 and f"tenant {name} edits would be refused" in page.locator("h4").all_inner_texts()


def test_a_long_name_does_not_widen_the_page_of_a_phone(opened):
    page = opened({"w" * 150: entry(60)}, viewport={"width": 400, "height": 800})
    page.screenshot(path=PICTURES / "phone.png", full_page=True)
    assert max(page.locator("td").evaluate_all("cells => cells.map(cell => cell.getBoundingClientRect().right)")) <= 400
    assert page.evaluate("document.documentElement.scrollWidth") == 400
    verdict = page.locator("#verdict").bounding_box()
    assert verdict["y"] + verdict["height"] < 800


def test_the_print_has_the_last_column_of_each_table(opened):
    opened().pdf(path=PICTURES / "report.pdf", format="A4")
    text = subprocess.run(["pdftotext", "-raw", PICTURES / "report.pdf", "-"], text=True, capture_output=True, check=True).stdout
    assert all(words in " ".join(text.split()) for words in ("edits would be refused", "tenants/unlimited", "09:12 UTC", "cap 30d"))


def test_of_a_thousand_tenants_those_above_a_cap_come_first(opened):
    page = opened({f"team-{number:03}": entry(70 if number % 400 == 399 else 1 + number % 50) for number in range(1000)})
    assert [name.split()[1] for name in page.locator("h4").all_text_contents()] == ["mobile", "shop", "team-399", "team-799"]
    assert page.locator("#limits tbody th").count() == 1003
    printed = subprocess.run(["pdftotext", "-", "-"], input=page.pdf(format="A4"), capture_output=True, check=True).stdout
    assert printed.count(b"\f") <= 3
