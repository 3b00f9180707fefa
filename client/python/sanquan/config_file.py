"""Reads the TOML files that people edit, and names the mistakes that an editor does not show."""

import codecs
import re
import tomllib
from pathlib import Path

from .base_error import SanquanError, require
from .codec import Json

_LOOKALIKES = {
    "a no-break space": "[\u00a0\u2007\u202f]",
    "a full-width space": "\u3000",
    "an invisible character": "[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u00ad\u2000-\u200f\u2028-\u202e\u2060-\u2069\ufeff]",
    "a curly quotation mark": "[\u2018-\u201f]",
    "a full-width character": "[\u3010\u3011\uff01-\uff5e]",
}
_STRING_OR_COMMENT = r""""(?:[^"\\\x00-\x08\x0b-\x1f]|\\.)*"|'[^']*'|#[^\x00-\x08\x0b-\x1f]*"""
_LONE_RETURN = "\r(?!\n)"


def parse_config(file: Path, content: bytes, *, is_for_serve: bool = False) -> Json:
    """Raises BAD_PROFILE. Old line ends and comments in another encoding do no harm here, but `sanquan serve` refuses them."""
    require(not content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) and b"\0" not in content[:2],
            "BAD_PROFILE", f"{file} is in UTF-16; save it as UTF-8")
    text = content.decode("utf-8-sig", "surrogateescape")
    require(not (is_for_serve and re.search(_LONE_RETURN, text)), "BAD_PROFILE",
            f"{file} ends lines with a carriage return alone; save it with LF or CR LF")
    lines = re.split("\r\n?|\n", text)
    for number, line in enumerate(lines, 1):
        checked = line if is_for_serve else _without_comment(line)
        require(not re.search("[\udc80-\udcff]", checked), "BAD_PROFILE",
                f"line {number} of {file} is not UTF-8, and may be GBK; save the file as UTF-8")
    try:
        return tomllib.loads("\n".join(lines))
    except (ValueError, RecursionError) as error:
        raise SanquanError("BAD_PROFILE", _hidden_cause(file, lines, str(error)) or f"{file} is malformed: {error}") from error


def _without_comment(line: str) -> str:
    return re.sub(_STRING_OR_COMMENT, lambda part: "" if part[0].startswith("#") else part[0], line)


def _hidden_cause(file: Path, lines: list[str], complaint: str) -> str:
    place = re.search(r"at line ([0-9]+), column [0-9]+\)$", complaint)
    number = int(place[1]) if place else len(lines)
    syntax = re.sub(_STRING_OR_COMMENT, "", lines[number - 1])
    for name, pattern in _LOOKALIKES.items():
        if found := re.search(pattern, syntax):
            return f"line {number} of {file} has {name} (U+{ord(found[0]):04X}); type that part again in plain ASCII"
    return ""
