"""Draws as SVG where a validator's processor time goes: one bar for each load, divided among the threads."""

import html

from harness import number

WIDTH, LEFT, BAR, TOP, ROW = 760, 190, 550, 78, 52
INK, FAINT = "#1f2328", "#59636e"
TITLE = "A validator's processor time for one trade, by thread"
OTHERS = "others"
COLOURS = {"executor": "#f0a35e", "worker": "#6aa5e8", "committer": "#b79ce8", "index": "#7cc79a", "gateway": "#e8d06a", OTHERS: "#c5ccd4"}
NARROWEST_LABEL = 0.05  # of the bar


def text(x, y, words, colour=INK, size=13):
    return f'<text x="{x:.0f}" y="{y}" fill="{colour}" font-size="{size}">{html.escape(words)}</text>'


def box(x, y, width, height, colour):
    return f'<rect x="{x:.0f}" y="{y}" width="{width:.0f}" height="{height}" fill="{colour}"/>'


def row(name, microseconds, y):
    total = sum(microseconds.values())
    parts, x = [text(20, y + 14, name), text(20, y + 31, f"{number(total)} µs", FAINT, 12)], LEFT
    for thread, colour in COLOURS.items():
        share = microseconds[thread] / total
        parts.append(box(x, y, share * BAR, 34, colour))
        if share >= NARROWEST_LABEL:
            parts.append(text(x + 3, y + 22, f"{share:.0%}", size=12))
        x += share * BAR
    return parts


def by_name(threads):
    """Microseconds for each name of the chart, from the (seconds, name) of each thread."""
    found = dict.fromkeys(COLOURS, 0)
    for seconds, name in threads:
        found[name if name in COLOURS else OTHERS] += seconds * 1e6
    return found


def make_chart(loads):
    """`loads` has the result of by_name() for the name of each load."""
    height = TOP + ROW * len(loads)
    parts = [f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" viewBox="0 0 {WIDTH} {height}" '
             'font-family="sans-serif" role="img">', f"<title>{TITLE}</title>",
             box(0, 0, WIDTH, height, "#fff"), text(20, 28, TITLE, size=16)]
    for at, (thread, colour) in enumerate(COLOURS.items()):
        parts += [box(LEFT + 94 * at, 46, 12, 12, colour), text(LEFT + 94 * at + 17, 56, thread, FAINT, 12)]
    for at, (name, microseconds) in enumerate(loads.items()):
        parts += row(name, microseconds, TOP + ROW * at)
    return "\n".join([*parts, "</svg>\n"])
