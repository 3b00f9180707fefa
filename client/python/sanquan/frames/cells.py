"""Gives a column of text its type. A conversion that would lose or guess anything raises ValueError. Needs pandas."""

from contextlib import suppress

import pandas

from ..codec import Json
from ..trade.file_layout import MISSING_MARKS

_TRUE, _FALSE = ["true", "True", "TRUE", "1"], ["false", "False", "FALSE", "0"]
_GROUPED = r"[-+]?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?"
_CODE = r"[-+]?(?:0\d.*|\d{16,})|.*_.*"


def _numbers(cells: pandas.Series, field: Json, is_signed: bool) -> pandas.Series:
    if not field.get("bareNumber", True):
        cells = cells.str.replace(r"^[^-\d]+|\D+$", "", regex=True)
    if field.get("groupChar") or field.get("decimalChar"):
        cells = cells.str.replace(field.get("groupChar", ""), "").str.replace(field.get("decimalChar") or ".", ".")
    elif is_signed:
        cells = cells.str.replace(",", "" if cells[cells.str.contains(",")].str.fullmatch(_GROUPED).all() else ".")
    if not is_signed and cells.str.fullmatch(_CODE).any():
        raise ValueError
    if field["type"] != "number" and cells.str.fullmatch(r"[-+]?\d+").all():
        return cells.astype(object).astype("int64").astype("Int64")
    return cells.astype(object).astype("float64")


def _times(cells: pandas.Series, pattern: str) -> pandas.Series:
    if "%" not in pattern:
        pattern = "ISO8601"  # which refuses 03/04/2027, whose month nobody knows
        if cells.str.contains("年", regex=False).any():
            cells = cells.str.replace("[年月]", "-", regex=True).str.replace("日", "")
    with suppress(ValueError):
        if (times := pandas.to_datetime(cells, format=pattern)).dtype != object:  # pandas 2 gives objects for mixed offsets
            return times
    if not cells.str.contains(r":\d\d.*(?:Z|[-+]\d\d:?\d\d)$").all():
        raise ValueError
    return pandas.to_datetime(cells, format=pattern, utc=True)  # the offset changes with summer time


def _truths(cells: pandas.Series, field: Json) -> pandas.Series:
    truths = cells.isin(field.get("trueValues", _TRUE))
    if not (truths | cells.isin(field.get("falseValues", _FALSE))).all():
        raise ValueError
    return truths.astype("boolean")


def typed_cells(column: pandas.Series, field: Json, is_signed: bool) -> pandas.Series:
    """A column of the type "any" is tried as numbers. Each distinct value is converted once."""
    places, distinct = column.factorize()
    cells = pandas.Series(distinct).astype(str).str.strip()
    cells = cells[~cells.isin(MISSING_MARKS)]
    if field["type"] == "boolean":
        values = _truths(cells, field)
    elif field["type"] in ("date", "datetime"):
        values = _times(cells, field.get("format", ""))
    else:
        values = _numbers(cells, field, is_signed and field["type"] != "any")
    return pandas.Series(values.reindex(range(len(distinct))).array.take(places, allow_fill=True), index=column.index)
