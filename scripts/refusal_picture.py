"""The picture of a refusal in the README: a command of docs/tutorial.md and what it prints, as on a terminal.

A test types that command into a real API server and compares the output, so the picture shows what really happens.
"""

import re
import textwrap
from xml.sax.saxutils import escape

COLUMNS, LETTER, LINE, MARGIN = 104, 7.8, 19, 16
BAR = 30  # pixels, the title of the window
COLOURS = {"$": "#8fd18f", "Warning": "#e5c07b", "Error": "#ef7d7d"}
STYLE = "text{font:13px ui-monospace,SFMono-Regular,Menlo,Consolas,monospace;fill:#d8dee9;white-space:pre}"


def shown(tutorial):
    """The refused command of the page, and its output."""
    command, output = re.search(r"```sh\n(sed [^\n]*)\n```\n\n```\n(.*?)```", tutorial, re.DOTALL).groups()
    return [f"$ {command}", *output.splitlines()]


def lines(paragraphs):
    """(text, colour) of each line on the screen; the colour of a paragraph is that of its first word."""
    for paragraph in paragraphs:
        colour = COLOURS.get(re.split(r"\W", paragraph)[0] or paragraph[0], "#d8dee9")
        for line in textwrap.wrap(paragraph, COLUMNS, break_on_hyphens=False):
            yield line, colour


def picture(tutorial):
    screen = list(lines(shown(tutorial)))
    width, height = round(COLUMNS * LETTER + 2 * MARGIN), BAR + len(screen) * LINE + MARGIN
    rows = [f'<text x="{MARGIN}" y="{BAR + LINE * (row + 1) - 5}" style="fill:{colour}">{escape(text)}</text>'
            for row, (text, colour) in enumerate(screen)]
    dots = [f'<circle cx="{MARGIN + 18 * i}" cy="15" r="5" fill="{fill}"/>'
            for i, fill in enumerate(("#ef7d7d", "#e5c07b", "#8fd18f"))]
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img">',
        "<title>kubectl replaces a ConfigMap that has a typo, and the webhook refuses it</title>",
        f"<style>{STYLE}</style>", f'<rect width="{width}" height="{height}" rx="8" fill="#22272e"/>', *dots, *rows,
        "</svg>", ""])
