"""Draws the figures of release_bench.py as SVG: two bars for each, scaled so that the release's bar has length 1."""

import html
from statistics import median

from harness import number

WIDTH, LEFT, BARS, TOP, ROW = 760, 250, 480, 76, 62
OLD, NEW, GOAL, INK, FAINT = "#b6bec8", "#6aa5e8", "#c2410c", "#1f2328", "#59636e"


def text(x, y, words, colour=INK, size=13):
    return f'<text x="{x:.0f}" y="{y}" fill="{colour}" font-size="{size}">{html.escape(words)}</text>'


def box(x, y, width, height, colour):
    return f'<rect x="{x:.0f}" y="{y}" width="{width:.0f}" height="{height}" fill="{colour}"/>'


def row(figure, y, unit):
    ratio, low, high = median(figure.ratios), min(figure.ratios), max(figure.ratios)
    return [text(20, y + 16, figure.name),
            text(20, y + 34, "lower is better" if figure.is_delay else "higher is better", FAINT, 12),
            box(LEFT, y, unit, 18, OLD), text(LEFT + 6, y + 14, number(median(figure.old))),
            box(LEFT, y + 22, ratio * unit, 18, NEW), box(LEFT + low * unit, y + 30, (high - low) * unit, 2, INK),
            box(LEFT + figure.goal * unit - 1, y + 19, 3, 24, GOAL),
            text(LEFT + 6, y + 36, f"{number(median(figure.new))} ({ratio:.2f} ×)")]


def make_chart(release, figures):
    title = f"This build against release {release}, medians of {len(figures[0].old)} pairs of runs"
    unit = BARS / max(max(1, one.goal, *one.ratios) for one in figures)
    height = TOP + ROW * len(figures)
    parts = [f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" viewBox="0 0 {WIDTH} {height}" '
             'font-family="sans-serif" role="img">', f"<title>{title}</title>",
             box(0, 0, WIDTH, height, "#fff"), text(20, 28, title, size=16)]
    legend = ((release, 16, 12, OLD), ("this build", 16, 12, NEW), ("range", 16, 2, INK), ("goal", 3, 16, GOAL))
    for at, (name, wide, tall, colour) in enumerate(legend):
        parts += [box(LEFT + 110 * at, 52 - tall // 2, wide, tall, colour), text(LEFT + 110 * at + wide + 6, 56, name, FAINT, 12)]
    for at, figure in enumerate(figures):
        parts += row(figure, TOP + ROW * at, unit)
    return "\n".join([*parts, "</svg>\n"])
