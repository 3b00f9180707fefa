"""The language of the demo's screen, English or Chinese, chosen as the command line chooses its own."""

import contextlib
import tomllib
from collections.abc import Mapping
from pathlib import Path

LANGUAGES = ("en", "zh")

current = "en"


def choose(typed: str | None, environment: Mapping[str, str], folder: Path) -> str:
    """--lang decides, then the profile that `sanquan` would read when it is run in `folder`, then the locale."""
    if typed:
        return typed
    with contextlib.suppress(OSError, ValueError):
        profile = folder / environment.get("SANQUAN_PROFILE", ".") / "client.toml"
        if (named := tomllib.loads(profile.read_text(encoding="utf-8")).get("language")) in LANGUAGES:
            return str(named)
    locale = environment.get("LC_ALL") or environment.get("LC_MESSAGES") or environment.get("LANG") or ""
    return "zh" if locale.startswith("zh") else "en"


def say(english: str, chinese: str) -> str:
    return chinese if current == "zh" else english


def pick(text: Mapping[str, str]) -> str:
    """A text of the ledger, which may have only the other language."""
    return text.get(current) or text.get("en") or text.get("zh") or ""
