"""Every link in the documentation, and every link that the program, a chart or a manifest prints, leads to a file and to an anchor in it."""

import os
import re
import unittest

from rooms import ROOT

LINK = re.compile(r"\]\(([^)\s]+)\)")
PAGES = ["README.md", "CONTRIBUTING.md", "SECURITY.md", "CHANGELOG.md", "examples/README.md", "tests/README.md",
         "charts/tempo-admission/README.md", "charts/tempo-tenants/README.md",
         *(str(p.relative_to(ROOT)) for p in sorted((ROOT / "docs").rglob("*.md")))]


def without_code(markdown):
    return re.sub(r"^```.*?^```", "", markdown, flags=re.DOTALL | re.MULTILINE)


def heading_anchors(markdown):
    """As forges make them: lower case, spaces to hyphens, everything else but letters, digits, - and _ dropped."""
    headings = re.findall(r"^#+\s+(.*?)\s*$", without_code(markdown), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links_printed_today():
    """The places in the manual that the program, the charts and the manifests name. `--explain` prints docs/findings."""
    links = set()
    for folder in ("src", "include", "charts", "manifests", "templates"):
        for file in filter(os.path.isfile, (ROOT / folder).rglob("*")):
            text = re.sub(r"(?m)(^|\s)//.*", "", file.read_text(encoding="utf-8", errors="replace"))
            links.update(re.findall(r"\bdocs/[\w/-]+\.md(?:#[\w-]+)?", text))
    for page in (ROOT / "docs/findings").glob("*.md"):
        links.update(os.path.normpath(f"docs/findings/{link}") for link in LINK.findall(page.read_text(encoding="utf-8"))
                     if link.startswith("../"))
    return links


def broken_links(page, markdown):
    broken = []
    for link in LINK.findall(without_code(markdown)):
        if re.match(r"[a-z]+:", link):
            continue
        name, _, anchor = link.partition("#")
        target = (ROOT / page).parent / name if name else ROOT / page
        if not target.exists():
            broken.append(f"{page}: {link}: no such file")
        elif anchor and target.suffix == ".md" and anchor not in heading_anchors(target.read_text(encoding="utf-8")):
            broken.append(f"{page}: {link}: no such heading")
    return broken


class DocsLinks(unittest.TestCase):
    def test_no_link_is_broken(self):
        broken = [b for page in PAGES for b in broken_links(page, (ROOT / page).read_text(encoding="utf-8"))]
        self.assertFalse(broken, "\n" + "\n".join(broken))

    def test_the_readme_leads_to_every_page(self):
        reached, queue = set(), ["README.md"]
        while queue:
            page = queue.pop()
            if page in reached:
                continue
            reached.add(page)
            for link in LINK.findall(without_code((ROOT / page).read_text(encoding="utf-8"))):
                target = ((ROOT / page).parent / link.partition("#")[0]).resolve()
                if target.suffix == ".md" and target.exists() and ROOT in target.parents:
                    queue.append(str(target.relative_to(ROOT)))
        self.assertEqual(set(), set(PAGES) - reached)

    def test_every_link_that_is_printed_works(self):
        links = links_printed_today()
        self.assertIn("docs/alerts.md#tempoadmissiondown", links)
        self.assertEqual([], [b for link in sorted(links) for b in broken_links("README.md", f"[x]({link})")])


class TheCheckItself(unittest.TestCase):
    def test_a_planted_broken_link_is_found(self):
        self.assertEqual(1, len(broken_links("README.md", "[x](docs/no-such-page.md)")))

    def test_a_planted_broken_anchor_is_found(self):
        self.assertEqual(1, len(broken_links("README.md", "[x](README.md#no-such-heading)")))

    def test_an_address_is_left_alone(self):
        self.assertEqual([], broken_links("README.md", "[x](https://example.com/)"))


if __name__ == "__main__":
    unittest.main()
