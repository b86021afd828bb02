#!/usr/bin/env python3
"""Builds the manual into a site with a sidebar and search, in build/site/html. `make site` runs this.

The pages keep their paths, so their links to each other work unchanged. The sidebar follows the contents in docs/README.md.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
HOME = Path("README.md")
CONTENTS = Path("docs/README.md")
PUBLISHED = ["README.md", "SECURITY.md", "CHANGELOG.md", "CONTRIBUTING.md", "charts/*/README.md",
             "docs/**/*.md", "docs/*.png", "docs/*.svg"]
FENCED_CODE = r"^ *(?P<fence>```+).*?^ *(?P=fence)$"
LINK_OR_CODE = re.compile(FENCED_CODE + r"|\[(?P<text>(?:[^\[\]`]|`[^`]*`)*)]\((?P<target>[^)\s]+)\)|`[^`\n]*`", re.DOTALL | re.MULTILINE)
HIDDEN_FROM_SEARCH = "---\nsearch:\n  exclude: true\n---\n"
# Twenty words without width. The search splits text at U+FEFF, and counts each U+200B as a word.
INVISIBLE_WORDS = "\u200b\ufeff" * 20


def published_files() -> set[Path]:
    return {file.relative_to(ROOT) for pattern in PUBLISHED for file in ROOT.glob(pattern)}


def resolve_link(page: Path, target: str) -> Path:
    """Returns the linked file's path from the top of the repository."""
    return Path(os.path.normpath(page.parent / (target.partition("#")[0] or page.name)))


def redirect_source_links(page: Path, markdown: str, published: set[Path], source_url: str) -> str:
    """Points each link to an unpublished file at the repository. Without its address, only the link's text remains."""
    def redirect(match: re.Match[str]) -> str:
        target = match["target"]
        if not target or re.match(r"[a-z]+:", target):
            return match[0]
        file = resolve_link(page, target)
        if not (ROOT / file).exists():
            sys.exit(f"site: {page} links to {target}, which does not exist")
        if file in published:
            return match[0]
        _, separator, anchor = target.partition("#")
        return f"[{match['text']}]({source_url.rstrip('/')}/{file}{separator}{anchor})" if source_url else match["text"]

    return LINK_OR_CODE.sub(redirect, markdown)


def unescape_pipes_in_tables(markdown: str) -> str:
    """In a table, GitHub needs a backslash before a pipe in a code span. Zensical would show that backslash."""
    def unescape(row: re.Match[str]) -> str:
        return re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row[0])

    return re.sub(r"(?m)^\|.*", unescape, markdown)


def read_sections() -> dict[str, dict[Path, str]]:
    """Returns the pages and their titles under each heading of the contents. A page counts if a link to it starts a list item."""
    sections = {}
    for section in (ROOT / CONTENTS).read_text(encoding="utf-8").split("\n## ")[1:]:
        heading, _, body = section.partition("\n")
        links = re.findall(r"(?m)^(?:-|\d+\.) \[([^]]*)]\(([^)#]+\.md)\)", body)
        sections[heading] = {resolve_link(CONTENTS, target): title for title, target in links}
    return sections


def sidebar_as_toml(sections: dict[str, dict[Path, str]]) -> str:
    def entry(title: str, page: Path) -> str:
        return f"{{ {json.dumps(title)} = {json.dumps(str(page))} }}"  # These JSON strings are valid TOML.

    entries = [entry("Overview", HOME), entry("Contents", CONTENTS)]
    for heading, pages in sections.items():
        entries.append(f"{{ {json.dumps(heading)} = [{', '.join(entry(title, page) for page, title in pages.items())}] }}")
    return "nav = [\n" + ",\n".join(entries) + "]\n"


def stage(folder: Path, source_url: str, site_url: str) -> None:
    """Writes the generator's input: the pages and the configuration."""
    published, sections = published_files(), read_sections()
    in_sidebar = {HOME, CONTENTS}.union(*sections.values())
    for file in published:
        copy = folder / "pages" / file
        copy.parent.mkdir(parents=True, exist_ok=True)
        if file.suffix != ".md":
            shutil.copyfile(ROOT / file, copy)
            continue
        markdown = (ROOT / file).read_text(encoding="utf-8")
        if file not in in_sidebar:
            sys.exit(f"site: {file} would be missing from the sidebar; start a list item of {CONTENTS} with a link to it")
        markdown = unescape_pipes_in_tables(redirect_source_links(file, markdown, published, source_url))
        # A search should lead to the answer, and not to a page that only links to it.
        copy.write_text((HIDDEN_FROM_SEARCH if file == CONTENTS else "") + markdown, encoding="utf-8")
    shutil.copyfile(HERE / "manual.css", folder / "pages/manual.css")
    configuration = (HERE / "zensical.toml").read_text(encoding="utf-8").replace("nav = []\n", sidebar_as_toml(sections))
    if site_url:  # 404.html is served at any depth, so its links are absolute and need the site's path.
        configuration = configuration.replace("[project]\n", f"[project]\nsite_url = {json.dumps(site_url)}\n")
    (folder / "zensical.toml").write_text(configuration, encoding="utf-8")


def adjust_search(index_file: Path) -> None:
    """Ranks the guide above the findings, and lets a search for "argocd" find "Argo CD".

    The search has no weights for pages. It prefers a match in the title, then in the path of titles above it, then in the text,
    and among those the earliest match. A finding keeps its title, so that its code can be found, but that title starts late.
    """
    index = json.loads(index_file.read_text(encoding="utf-8"))
    for item in index["items"]:
        if item["location"].startswith("docs/findings/"):
            item["title"] = INVISIBLE_WORDS + item["title"]
            item["path"] = item["path"][:1]
        item["title"] = item["title"].replace("Argo CD", "Argo CD (ArgoCD)")
    index_file.write_text(json.dumps(index, ensure_ascii=False), encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--source-url", default="", help="the address of the repository's files, such as https://HOST/OWNER/NAME/blob/main")
    parser.add_argument("--site-url", default="", help="the address at which the site is published, such as https://OWNER.github.io/NAME/")
    options = parser.parse_args()
    folder = ROOT / "build/site"
    shutil.rmtree(folder, ignore_errors=True)
    stage(folder, options.source_url, options.site_url)
    status = subprocess.run([sys.executable, "-m", "zensical", "build", "--strict"], cwd=folder, check=False).returncode
    if status == 0:
        adjust_search(folder / "html/search.json")
    return status


if __name__ == "__main__":
    sys.exit(main())
