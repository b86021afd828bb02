#!/usr/bin/env python3
"""Draws docs/dashboard.svg: the Grafana dashboard's panels with what their queries returned in a test run.

usage: scripts/dashboard_picture.py     (after tests/e2e/run.sh PROGRAM -k dashboard, which writes the results)
"""

import json
import math
from itertools import pairwise
from pathlib import Path
from xml.sax.saxutils import escape

ROOT = Path(__file__).resolve().parents[1]
RESULTS = ROOT / "build" / "e2e" / "dashboard.json"
PICTURE = ROOT / "docs" / "dashboard.svg"

COLUMN, UNIT, TOP = 50, 25, 78  # pixels: a 24th of the width, a unit of height, what is above the panels
LETTER = 5.6  # the width of a letter in a legend, about
COLOURS = ["#3274d9", "#e0752d", "#37872d", "#c4162a", "#8f3bb8", "#c99a00", "#0e8f8f", "#b8407c"]
THRESHOLDS = {"green": "#37872d", "orange": "#d9730d", "red": "#c4162a"}
STYLE = """text{font:11px system-ui,sans-serif;fill:#333}.h{font-size:18px;font-weight:600}.r{font-size:13px;font-weight:600}
.t{font-weight:600}.n{font-size:30px;text-anchor:middle}.e{text-anchor:end}.s{font-size:10px;fill:#666}
.p{fill:#fff;stroke:#d5d8dc}.g{stroke:#e6e8eb}.l{fill:none;stroke-width:1.5}.a{fill-opacity:.35;stroke-width:1}"""


def text(x, y, words, kind="", **more):
    given = {"x": f"{x:g}", "y": f"{y:g}", **({"class": kind} if kind else {}), **more}
    return "<text{}>{}</text>".format("".join(f' {name}="{value}"' for name, value in given.items()), escape(words))


def number(value, unit):
    """A value as Grafana would write it, with the unit's prefix."""
    if unit == "s" and value >= 86400:
        return f"{value / 86400:.0f} days"
    steps = {"s": [(1, " s"), (1e-3, " ms"), (1e-6, " µs")], "bytes": [(2**20, " MiB"), (2**10, " KiB"), (1, " B")]}
    for size, suffix in steps.get(unit, []):
        if value >= size:
            return f"{value / size:.4g}{suffix}"
    return f"{value:.4g}" + ("/s" if unit == "reqps" else "")


def stat(panel, width, height):
    defaults = panel["fieldConfig"]["defaults"]
    value = panel["results"][0]["points"][-1][1]
    passed = [step["color"] for step in defaults["thresholds"]["steps"] if step["value"] is None or value >= step["value"]]
    return [text(width / 2, height / 2 + 20, number(value, defaults["unit"]), "n", style=f"fill:{THRESHOLDS[passed[-1]]}")]


def table(panel, width, height):
    """A line for each combination of labels and a column for each query, in the panel's order, as far as they fit."""
    names = panel["transformations"][-1]["options"]["renameByName"]
    keys, lines = [name for name in names if not name.startswith("Value #")], {}
    for series in panel["results"]:
        cells = lines.setdefault(tuple(series["labels"].get(label, "") for label in keys), {})
        cells[f"Value #{series['refId']}"] = f"{series['points'][0][1]:.0f}"
    values = [f"Value #{target['refId']}" for target in panel["targets"]]
    places = [*[12, 160, 400, 560][:len(keys)], width - 200, width - 100, width - 12]
    rows = [[names[column] for column in (*keys, *values)]]
    body = [[*labels, *(cells.get(value, "0") for value in values)] for labels, cells in sorted(lines.items())]
    for order in reversed(panel.get("options", {}).get("sortBy", [])):
        column = rows[0].index(order["displayName"])
        body.sort(key=lambda row, column=column: int(row[column]), reverse=order["desc"])
    rows += body[:(height - 48) // 19]
    return [text(x, 42 + 19 * line, cell, ("e" if column >= len(keys) else "") + (" t" if line == 0 else ""))
            for line, row in enumerate(rows) for column, (x, cell) in enumerate(zip(places, row))]


def graph(panel, width, height):
    defaults = panel["fieldConfig"]["defaults"]
    stacked = "stacking" in defaults.get("custom", {})
    shown = [series for series in panel["results"] if any(value for _, value in series["points"])]
    legend, rows = legend_of(shown, width)
    curves = stack(shown) if stacked else [series["points"] for series in shown]
    highest = round_up(max((value for points in curves for _, value in points), default=1), defaults["unit"])
    left, right, top, bottom = 52, width - 12, 32, height - 24 - 14 * rows
    scale = (left, (right - left) / panel["seconds"], bottom, (bottom - top) / highest)
    drawn = [curve(points, scale, colour(index), stacked) for index, points in enumerate(curves)]
    # The top of a stack is drawn first: the curves below it then cover what is not its own.
    return [*(line_at(highest * share, scale, right, defaults["unit"]) for share in (0, 0.5, 1)),
            *(reversed(drawn) if stacked else drawn), *(line.format(bottom=height - 14 * rows) for line in legend)]


def round_up(value, unit):
    """The next round number, so that the axis has readable values."""
    if unit == "bytes":
        return 2 ** math.ceil(math.log2(value))
    power = 10 ** math.floor(math.log10(value))
    return next(step * power for step in (1, 2, 4, 6, 8, 10) if step * power >= value)


def colour(index):
    return COLOURS[index % len(COLOURS)]


def line_at(value, scale, right, unit):
    """A line of the grid with its value."""
    left, _, bottom, per_unit = scale
    y = bottom - value * per_unit
    return f'<path class="g" d="M{left} {y:g}H{right}"/>' + text(left - 5, y + 4, number(value, unit) if value else "0", "s e")


def legend_of(series, width):
    """The legend's parts, their height relative to {bottom}, and the number of its rows."""
    parts, x, row = [], 12, 0
    for index, name in enumerate(one["name"] for one in series):
        length = 22 + LETTER * len(name)
        if x > 12 and x + length > width:
            x, row = 12, row + 1
        parts.append((x, row, name, colour(index)))
        x += length
    height = row + 1
    return [f'<g transform="translate({x:g} {{bottom}})"><path d="M0 {14 * row}h9" stroke="{ink}" stroke-width="3"/>'
            + text(13, 14 * row + 4, name, "s") + "</g>" for x, row, name, ink in parts], height


def stack(series):
    """Each series on top of those before it."""
    sums, curves = {}, []
    times = sorted({at for one in series for at, _ in one["points"]})
    for one in series:
        values = dict(one["points"])
        for at in times:
            sums[at] = sums.get(at, 0) + values.get(at, 0)
        curves.append([[at, sums[at]] for at in times])
    return curves


def curve(points, scale, ink, filled):
    left, per_second, bottom, per_unit = scale
    parts = []
    for piece in unbroken(points):
        places = [(round(left + at * per_second), round(bottom - value * per_unit)) for at, value in piece]
        path = "M" + "L".join(f"{x} {y}" for x, y in places)
        if filled:
            path += f"V{bottom}H{places[0][0]}Z"
            parts.append(f'<path d="{path}" fill="#fff"/><path class="a" d="{path}" fill="{ink}" stroke="{ink}"/>')
        else:
            parts.append(f'<path class="l" d="{path}" stroke="{ink}"/>')
    return "".join(parts)


def unbroken(points):
    """The parts of a curve between its gaps: seconds without a value."""
    pieces = [points[:1]]
    for before, point in pairwise(points):
        if point[0] - before[0] > 2:
            pieces.append([])
        pieces[-1].append(point)
    return pieces


def panel_picture(panel, seconds):
    place = panel["gridPos"]
    x, y, width, height = place["x"] * COLUMN, TOP + place["y"] * UNIT, place["w"] * COLUMN - 6, place["h"] * UNIT - 6
    if panel["type"] == "row":
        return text(x + 8, y + 16, panel["title"], "r")
    draw = {"stat": stat, "table": table, "timeseries": graph}[panel["type"]]
    content = "".join(draw({**panel, "seconds": seconds}, width, height))
    return (f'<g transform="translate({x + 3} {y})"><rect class="p" width="{width}" height="{height}" rx="3"/>'
            f'{text(10, 18, panel["title"], "t")}{content}</g>')


def picture(run):
    width = 24 * COLUMN
    height = TOP + UNIT * max(panel["gridPos"]["y"] + panel["gridPos"]["h"] for panel in run["panels"])
    about = f"A drawing of the panels, with sample traffic on Kubernetes {run['kubernetes']}. Grafana looks a little different."
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" role="img">',
        f"<title>The dashboard of tempo-admission with results of a test run</title><style>{STYLE}</style>",
        f'<rect width="{width}" height="{height}" fill="#f4f5f6"/>',
        text(10, 26, "tempo-admission", "h"), text(10, 46, about), text(10, 62, f"{run['seconds']} seconds: {run['traffic']}."),
        *(panel_picture(panel, run["seconds"]) for panel in run["panels"]), "</svg>", ""])


if __name__ == "__main__":
    PICTURE.write_text(picture(json.loads(RESULTS.read_text(encoding="utf-8"))), encoding="utf-8")
    print(f"{PICTURE.relative_to(ROOT)}: {PICTURE.stat().st_size} bytes")
