"""Reads checked files into one data frame. Neighbours with the same layout are parsed together, which pays for the checks."""

import csv
import io
import logging
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from ..errors import SanquanError, require
from ..trade.file_layout import MISSING_MARKS, FileLayout, common_types

try:
    import pandas

    from .cells import typed_cells
except ImportError as error:
    raise ImportError("data frames need pandas; run `pip install pandas`") from error

_VERSION = tuple(map(int, pandas.__version__.split(".")[:2]))
if _VERSION < (2, 0):  # it would leave dates as text
    raise ImportError(f"reading a table needs pandas 2, not {pandas.__version__}; run `pip install --upgrade pandas`")

_BATCH_BYTES = 4 << 20
_LINE_END = re.compile(rb"\r\n?|\n|\Z")
_TOTAL = r"(?i)[合总總小共]\s*[计計]|total|^sum$"
# Before version 3.1, the usual parser may get a number's last digit wrong.
_EXACT = {"float_precision": "round_trip"} if _VERSION < (3, 1) else {}
_log = logging.getLogger("sanquan")


@dataclass(frozen=True)
class TableFile:
    name: str
    layout: FileLayout
    row_count: int | None  # as signed
    load: Callable[[], bytes]
    date: str = ""


@dataclass(frozen=True)
class _Part:
    files: list[TableFile]
    frame: pandas.DataFrame


class _NotNumbers(Exception):
    """A column of numbers is written in a way that the parser does not know, such as 1,200."""


def _body_of(file: TableFile) -> bytes:
    content, start = file.load(), 0
    if file.layout.format != "csv":
        return content
    if file.layout.encoding != "utf-8":
        content = content.decode(file.layout.encoding, "replace").encode()
    for _, end in zip(range(file.layout.top_lines), _LINE_END.finditer(content), strict=False):
        start = end.end()
    return content[start:].removeprefix("\ufeff".encode()) + (b"" if content.endswith(b"\n") else b"\n")


def _batches(files: Sequence[TableFile], needs_counts: bool) -> Iterator[list[tuple[TableFile, bytes]]]:
    batch: list[tuple[TableFile, bytes]] = []
    size = 0
    for file in files:
        if batch and (size >= _BATCH_BYTES or file.layout != batch[0][0].layout):
            yield batch
            batch, size = [], 0
        batch.append((file, body := _body_of(file)))
        # Without a signed count, nothing would show that an open quote has swallowed the next file.
        is_last = file.layout.format != "csv" or (file.row_count is None and (needs_counts or body.count(b'"') % 2))
        size += _BATCH_BYTES if is_last else len(body)
    yield batch


def _parse_csv(body: bytes, layout: FileLayout, numbers: dict[str, str]) -> pandas.DataFrame:
    """Columns other than `numbers` stay text. Dates repeat, so they are read faster as categories."""
    texts = {one["name"]: "category" if one["type"] == "date" else str for one in layout.fields if one["name"] not in numbers}
    missing = {one["name"]: [*(MISSING_MARKS if one["name"] in numbers else [""]), *one.get("missingValues", ())] for one in layout.fields}
    frame = pandas.read_csv(io.BytesIO(body), sep=layout.delimiter, quoting=csv.QUOTE_MINIMAL if layout.quoting else csv.QUOTE_NONE,
                            header=None, names=list(missing), dtype=texts, na_values=missing,
                            keep_default_na=False, low_memory=False, **_EXACT)
    if len(frame) and not frame.index.equals(pandas.RangeIndex(len(frame))):
        raise ValueError("a row has more cells than there are columns")
    for name in numbers.keys() & missing.keys():
        cells, is_whole = frame[name], numbers[name] == "integer"
        # With a gap among them, whole numbers have passed through floats.
        if len(cells) and cells.dtype.kind != "i" and (
                cells.dtype.kind != "f" or (is_whole and ((cells.abs() >= 2**53) | (cells % 1 > 0)).any())):
            raise _NotNumbers
        frame[name] = cells.astype("Int64" if is_whole else "float64")
    return frame


def _parse_parquet(body: bytes) -> pandas.DataFrame:
    try:
        import pyarrow.parquet
    except ImportError as error:
        raise ImportError("Parquet files need pyarrow; run `pip install pyarrow`") from error
    exact = {pyarrow.int64(): pandas.Int64Dtype(), pyarrow.int32(): pandas.Int64Dtype(), pyarrow.bool_(): pandas.BooleanDtype()}
    frame = pyarrow.parquet.ParquetFile(pyarrow.BufferReader(body)).read().to_pandas(date_as_object=False, types_mapper=exact.get)
    return frame.reset_index(drop=all(name is None or name in frame.columns for name in frame.index.names))


def _is_plain(body: bytes, layout: FileLayout) -> bool:
    """Whether it is CSV as programs write it. There, a blank row or one called Total is data, although no inspection counts it."""
    if (layout.encoding, layout.delimiter, layout.quoting, layout.header_rows) != ("utf-8", ",", True, [1]):
        return False
    unquoted = b"".join(body.split(b'"')[::2])
    return all(line.count(b",") == len(layout.fields) - 1 for line in unquoted.splitlines() if line)


def _signed_rows(frame: pandas.DataFrame, file: TableFile) -> pandas.DataFrame:
    """Leaves out blank rows, repeated headings, totals and notes, but only if exactly the signed number of rows remains."""
    filled = frame.notna().sum(axis=1)
    is_padding = (filled == 0) | (frame.astype(object) == list(frame.columns)).all(axis=1)
    is_total = frame.iloc[:, :2].apply(lambda cells: cells.astype(str).str.contains(_TOTAL, na=False)).any(axis=1)
    is_foot = (is_total | (filled <= 1))[::-1].cummin()[::-1]
    for extra in (is_padding, is_padding | is_foot, is_padding | is_foot | is_total):
        if len(frame) - extra.sum() == file.row_count:
            _log.warning("%s: blank rows, headings, totals or notes are left out, as its inspection says (%s)", file.name, extra.sum())
            return frame[~extra]
    return frame


def _warn_of_other_counts(parts: list[_Part]) -> None:
    """One warning stands for all files, because a seller may add a total every night."""
    odd = [part for part in parts if len(part.files) == 1 and part.files[0].row_count not in (None, len(part.frame))
           and part.files[0].row_count != len(part.frame.dropna(how="all"))]
    if odd:
        _log.warning("%s has %s rows, but %s were signed. All are kept, so look for totals before you add up (files like this: %s)",
                     odd[0].files[0].name, len(odd[0].frame), odd[0].files[0].row_count, len(odd))


def _parse(batch: list[tuple[TableFile, bytes]], numbers: dict[str, str]) -> Iterator[_Part]:
    files, first, body = [file for file, _ in batch], batch[0][0], b"".join(body for _, body in batch)
    try:
        frame = _parse_csv(body, first.layout, numbers) if first.layout.format == "csv" else _parse_parquet(body)
    except (ValueError, OSError) as error:
        if len(batch) == 1:
            raise SanquanError("BAD_ENCODING", f"{first.name} cannot be read ({str(error).strip()}); ask for a correction") from error
        frame = None
    if frame is not None and (first.row_count is None or len(frame) == sum(file.row_count or 0 for file in files)):
        yield _Part(files, frame)
    elif len(batch) == 1:
        yield _Part(files, frame if _is_plain(body, first.layout) else _signed_rows(frame, first))
    else:
        yield from _parse(batch[:len(batch) // 2], numbers)
        yield from _parse(batch[len(batch) // 2:], numbers)


def _convert(parts: list[_Part], name: str, kind: str) -> None:
    """Changes the column in all parts or in none."""
    try:
        typed = [(part.frame, typed_cells(part.frame[name], field | {"type": kind}, part.files[0].layout.signed))
                 for part in parts for field in part.files[0].layout.fields if field["name"] == name]
    except (ValueError, OverflowError, re.error):
        if kind != "any":
            _log.warning("the column %r stays text, because not all of its cells can be read as %s", name, kind)
        return
    dtypes = [cells.dtype for _, cells in typed if cells.notna().any()]
    for frame, cells in typed if dtypes or kind != "any" else ():
        if dtypes and cells.isna().all():  # an empty column has no zone
            cells = pandas.Series(index=cells.index, dtype=dtypes[0])
        has_zones = len({getattr(one, "tz", None) for one in dtypes}) > 1 and cells.dt.tz
        frame[name] = cells.dt.tz_convert("UTC") if has_zones else cells


def read_table(files: Sequence[TableFile], date_column: str | None = None) -> pandas.DataFrame:
    """The rows of at least one file, in order. Columns are matched by name."""
    for file in files:
        require(file.layout.format, "UNSUPPORTED", f"{file.name} is neither CSV nor Parquet; open it with a reader for its format")
    layouts = {id(file.layout): file.layout for file in files}.values()
    types = common_types(layouts)
    unsure = {one["name"] for layout in layouts for one in layout.fields if not layout.signed or one.keys() != {"name", "type"}}
    numbers = {name: kind for name, kind in types.items() if kind in ("integer", "number") and name not in unsure}
    try:
        parts = [part for batch in _batches(files, bool(date_column)) for part in _parse(batch, numbers)]
    except _NotNumbers:
        numbers = {}
        parts = [part for batch in _batches(files, bool(date_column)) for part in _parse(batch, numbers)]
    _warn_of_other_counts(parts)
    for name, kind in types.items():
        if kind != "string" and name not in numbers:
            _convert(parts, name, kind)
    for part in parts:
        for name, cells in part.frame.items() if part.files[0].layout.format == "csv" else ():
            if cells.dtype == "category":  # it was not converted
                part.frame[name] = cells.astype(str).where(cells.notna())
    if changed := next((part for part in parts if set(part.frame) != set(parts[0].frame)), None):
        _log.warning("%s has other columns than the files before it, so some cells are empty", changed.files[0].name)
    frame = pandas.concat([part.frame for part in parts], ignore_index=True)
    for name, cells in frame.items():
        if cells.dtype == "Float64" or (str(cells.dtype) in ("Int64", "boolean") and not cells.hasnans):
            frame[name] = cells.astype(cells.dtype.numpy_dtype)
    if date_column:
        require(date_column not in frame, "BAD_REQUEST", f"the table has a column {date_column!r} already; choose another `date_column`")
        counts = [file.row_count if len(part.files) > 1 else len(part.frame) for part in parts for file in part.files]
        frame.insert(0, date_column, pandas.Index([file.date for file in files]).repeat(counts))
    return frame
