"""What a person sees while the demo runs: two lines a chapter, and what is under way. The details go into the transcript."""

import re
import shutil
import sys
import threading
import time
import unicodedata

from . import backstage
from .language import say

TERMINAL = sys.stdout.isatty()
PATIENCE_SECONDS = 2.0        # what lasts longer is named
PLAIN_INTERVAL_SECONDS = 10.0  # without a terminal: a line of the transcript this often
NOTES_BEFORE_FAILURE = 10
INDENT = "    "


def paint(code, text):
    return f"\033[{code}m{text}\033[0m" if TERMINAL else text


def bold(text):
    return paint("1", text)


def columns(text):
    """Columns that a terminal gives to a text: Chinese characters take two."""
    return sum(2 if unicodedata.east_asian_width(character) in "WF" else 1 for character in text)


def pad(text, width):
    return text + " " * max(0, width - columns(text))


def wrap(text, width):
    """Lines of at most `width` columns, broken at blanks, the following ones a little further in."""
    lead = " " * (len(text) - len(text.lstrip(" ")))
    first, *words = text[len(lead):].split(" ")
    lines, line = [], lead + first
    for word in words:
        if columns(line) + 1 + columns(word) > width:
            lines.append(line)
            line = lead + "  " + word
        else:
            line += " " + word
    return lines + [line]


class Screen:
    """Standard output with one line at its end that comes and goes, and the transcript. Used by several threads."""

    def __init__(self):
        self.lock = threading.Lock()
        self.drawn = False
        self.verbose = False
        self.transcript = None

    def print(self, text=""):
        self.record(text)
        self.show(text)

    def detail(self, text=""):
        """A line of the transcript, which only --verbose prints."""
        (self.print if self.verbose else self.record)(text)

    def record(self, text):
        with self.lock:
            if self.transcript:
                print(re.sub("\033\\[[0-9;]*m", "", text), file=self.transcript, flush=True)

    def show(self, text):
        with self.lock:
            self.clear()
            print(text, flush=True)

    def clear(self):
        if self.drawn:
            print("\r\033[K", end="", flush=True)
            self.drawn = False

    def draw(self, text):
        with self.lock:
            width = shutil.get_terminal_size().columns - 1
            while columns(text) > width:
                text = text[:-1]
            print("\r\033[K" + paint("2", text), end="", flush=True)
            self.drawn = True


SCREEN = Screen()


class Step:
    """One chapter: its heading at once, and its result at the end. The transcript also gets its notes and its seconds."""

    def __init__(self, number, title):
        self.heading = f"{number:>2}. {title}"
        self.activity = ""
        self.notes = []
        self.shown = None  # when the activity was last named
        self.since = self.start = time.monotonic()
        self.over = threading.Event()
        self.ticker = threading.Thread(target=self.tick, daemon=True)

    def __enter__(self):
        SCREEN.detail()
        SCREEN.print(bold(self.heading))
        self.since = self.start = time.monotonic()
        self.ticker.start()
        return self

    def doing(self, text):
        """Names what is under way from now on; the same activity may report how far it is."""
        if backstage.is_here():
            return
        if text.split(":")[0] != self.activity.split(":")[0]:
            self.since = time.monotonic()
            self.shown = None
        self.activity = text

    def line_due(self, now):
        """What to say of the activity at this moment, or nothing."""
        if now - self.since < PATIENCE_SECONDS or not self.activity:
            return None
        if not TERMINAL and self.shown is not None and now - self.shown < PLAIN_INTERVAL_SECONDS:
            return None
        self.shown = now
        seconds = now - self.since
        english = f"{INDENT}... {self.activity} ({seconds:.0f} s)"
        return say(english, f"{INDENT}……进行中（{seconds:.0f} 秒）") if TERMINAL else english

    def tick(self):
        while not self.over.wait(0.2):
            line = self.line_due(time.monotonic())
            if line:
                (SCREEN.draw if TERMINAL else SCREEN.detail)(line)

    def note(self, text):
        width = shutil.get_terminal_size().columns - len(INDENT) if TERMINAL and SCREEN.verbose else 10_000
        for line in wrap(text, width):
            self.notes.append(INDENT + line)
            SCREEN.detail(INDENT + line)

    def conclude(self, text):
        SCREEN.print(INDENT + text)

    def __exit__(self, kind, value, trace):
        self.over.set()
        self.ticker.join()
        seconds = time.monotonic() - self.start
        mark = paint("32", "done") if kind is None else paint("31", "stopped")
        SCREEN.detail(f"{INDENT}{mark} in {seconds:.1f} s")
        if isinstance(value, Exception) and not SCREEN.verbose:
            for line in self.notes[-NOTES_BEFORE_FAILURE:]:
                SCREEN.show(line)
        return False


class EarlyStep:
    """Keeps the notes of a chapter that plays before its turn."""

    def __init__(self):
        self.notes = []
        self.note = self.notes.append

    def doing(self, _text):
        """The screen belongs to the chapter whose turn it is."""


def table(rows):
    """Aligned columns in the transcript, wide characters counted as two."""
    widths = [max(columns(row[column]) for row in rows) for column in range(len(rows[0]) - 1)]
    for row in rows:
        cells = [pad(cell, width) for cell, width in zip(row, widths)] + [row[-1]]
        SCREEN.detail("  " + "  ".join(cells).rstrip())
