"""How to read a received file: the layout and types that were signed, matched with the file's own headings. It counts nothing."""

import codecs
import csv
import io
import itertools
import json
from collections.abc import Iterable
from contextlib import suppress
from typing import BinaryIO, NamedTuple

from .. import answers
from ..codec import Json

MISSING_MARKS = ["", "-", "--", "—", "/", "NA", "N/A", "n/a", "#N/A", "#DIV/0!", "#VALUE!", "#REF!", "#NUM!", "#NAME?", "NaN", "nan",
                 "NULL", "null", "\\N"]
_TYPES = ("integer", "number", "boolean", "date", "datetime", "string")
_RULES = {"format": str, "decimalChar": str, "groupChar": str, "bareNumber": bool, "trueValues": list, "falseValues": list,
          "missingValues": list}
_DELIMITERS = (",", ";", "|", "\t")
_OTHER_FORMATS = (b"PK\3\4", b"\x1f\x8b", b"%PDF")
_TOP_BYTES_MAX = 1 << 20
_TITLES_MAX, _HEADINGS_MAX, _COLUMNS_MAX = 100, 3, 4096


class FileLayout(NamedTuple):
    format: str  # "csv", "parquet" or nothing
    signed: bool = False  # otherwise the types are only those of other editions
    encoding: str = ""
    delimiter: str = ","
    quoting: bool = True
    header_rows: list[int] = []  # counted from 1, with blank lines
    top_lines: int = 0  # above the data
    fields: list[Json] = []  # as in Table Schema
    blank: list[str] = []  # the columns without any value


def signed_result(told: answers.FileInspections | None) -> answers.Inspection | None:
    """An office outweighs the seller only if it contradicts it, because it need not know the declared types."""
    seller, office = (told.get("seller"), told.get("office")) if told else (None, None)
    chosen = office if office and (office["contradicts"] or not seller) else seller
    return chosen["result"] if chosen else None


def common_types(layouts: Iterable[FileLayout]) -> dict[str, str]:
    """One type for each column. A code that looks like a number on some nights is text on all of them."""
    found: dict[str, set[str]] = {}
    blank: dict[str, set[str]] = {}  # pandas calls a column without values a float, whatever it holds on other nights
    for layout in layouts:
        for field in layout.fields:
            (blank if field["name"] in layout.blank else found).setdefault(field["name"], {"any"}).add(field["type"])
    widening = (["any"], ["any", "integer"], ["any", "integer", "number"], ["any", "boolean"], ["any", "date"], ["any", "date", "datetime"])
    return {name: next((one[-1] for one in widening if types.issubset(one)), "string") for name, types in (blank | found).items()}


def _encoding_of(file: BinaryIO, top: bytes) -> str:
    if top.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"
    for encoding in () if b"\0" in top or top.startswith(_OTHER_FORMATS) else ("utf-8", "gb18030"):
        file.seek(0)
        with suppress(UnicodeError):
            for _ in codecs.iterdecode(iter(lambda: file.read(_TOP_BYTES_MAX), b""), encoding):
                pass
            return encoding
    return ""


def _cell_rules(schema: str, names: list[str]) -> list[Json]:
    """SECURITY: a signer chose this text, so whatever has the wrong shape reads as absent."""
    with suppress(ValueError, TypeError, KeyError, AttributeError, RecursionError):
        whole = json.loads(schema)
        fields = {field["name"]: field for field in whole.get("fields", ())}
        return [{key: [str(one["value"] if isinstance(one, dict) else one) for one in value] if isinstance(value, list) else value
                 for key, value in (whole | fields.get(name, {})).items() if type(value) is _RULES.get(key)} for name in names]
    return [{} for _ in names]


def _names_of(headings: list[list[str]], width: int) -> list[str]:
    names: dict[str, None] = {}
    for at in range(width):
        name = "/".join(" ".join(row[at].split()) for row in headings if at < len(row) and row[at].strip())
        while not name or name in names:
            name += f"#{at + 1}"
        names[name] = None
    return list(names)


def _fields_of(headings: list[list[str]], width: int, columns: list[answers.InspectedColumn], is_signed: bool) -> list[Json]:
    names = _names_of(headings, max(width, len(columns)) if is_signed else width)
    if is_signed and len(headings) > 1 and len(columns) == width:  # the inspector knows which cells were merged
        names = _names_of([[name if one["name"].startswith("#") else one["name"] for name, one in zip(names, columns, strict=True)]], width)
    types = {column["name"]: column["type"] for column in columns if column["type"] in _TYPES}
    # A hidden name is signed as its position.
    return [{"name": name, "type": types.get(name) or types.get(f"#{at}", "any")} for at, name in enumerate(names, 1)]


def load_layout(file: BinaryIO, told: answers.FileInspections | None) -> FileLayout:
    """A file without an inspection is read like the seller's latest one that has one."""
    top = file.read(_TOP_BYTES_MAX)
    if top.startswith(b"PAR1\x15"):
        return FileLayout("parquet")
    signed, encoding = signed_result(told), _encoding_of(file, top)
    result = signed or (told["latest"]["result"] if told and "latest" in told else None)
    stated: Json = dict(result.get("layout", {})) if result else {}
    columns = [one for one in result["columns"] if one["name"] != "#notes"] if result else []
    text = top.decode(encoding, "ignore").removeprefix("\ufeff") if encoding else ""
    if not text.strip() or (text.lstrip()[0] in "<[{" and not (signed and "delimiter" in stated)):
        return FileLayout("")
    if not signed and stated.get("delimiter", "") not in text:
        stated = {}
    delimiter = stated["delimiter"] if stated.get("delimiter") in _DELIMITERS else max(_DELIMITERS, key=text.lstrip().split("\n")[0].count)
    has_names = not columns or any(not column["name"].startswith("#") for column in columns)
    titles, headings = min(stated.get("title_rows", 0), _TITLES_MAX), min(stated.get("header_rows", int(has_names)), _HEADINGS_MAX)
    quoting = stated.get("quoting", True)
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=delimiter, quoting=csv.QUOTE_MINIMAL if quoting else csv.QUOTE_NONE)
    filled = ((number, reader.line_num, row) for number, row in enumerate(reader, 1) if "".join(row).strip())
    rows: list[tuple[int, int, list[str]]] = []
    with suppress(csv.Error):  # a very long cell
        rows.extend(itertools.islice(filled, titles + headings + 1))
    above, width = rows[:titles + headings], max((len(row) for _, _, row in rows[titles:]), default=0)
    if not 0 < width <= _COLUMNS_MAX:
        return FileLayout("")
    fields = _fields_of([row for _, _, row in above[titles:]], width, columns, bool(signed))
    rules = _cell_rules(stated.get("schema", ""), [field["name"] for field in fields])
    blank = [one["name"] for one in columns if signed and one["empty"] == signed["rows"]]
    return FileLayout("csv", bool(signed), encoding, delimiter, quoting, [number for number, _, _ in above[titles:]],
                      above[-1][1] if above else 0, [field | rule for field, rule in zip(fields, rules, strict=True)], blank)
