"""Turns a data frame into a CSV file and its Table Schema. The same frame gives the same bytes, so that a repeat is recognised."""

import asyncio
import csv
import hashlib
import json
import os
import re
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Protocol

from ..errors import require
from ..trade.destination import file_errors, replace_file

# From the names of pandas' `infer_dtype` to those of Table Schema.
_TYPES = {"integer": "integer", "floating": "number", "mixed-integer-float": "number", "decimal": "number", "boolean": "boolean",
          "date": "date", "datetime": "datetime", "datetime64": "datetime", "empty": "any"}


class Frame(Protocol):
    """A pandas DataFrame."""

    def to_csv(self) -> object: ...


@dataclass(frozen=True)
class SourceFile:
    path: Path
    schema: Path | None = None  # only of a frame


def _with_index(frame: Any) -> Any:
    """A named index is data, as after `groupby`. Row numbers are not."""
    named = [name for name in frame.index.names if name is not None]
    require(len(named) == frame.index.nlevels or frame.index.dtype.kind in "iu", "BAD_REQUEST",
            "the frame's index has no name; keep it with `rename_axis`, or leave it out with `reset_index(drop=True)`")
    added = [name for name in named if name not in frame.columns]
    for name in set(named).difference(added):
        require(frame.index.to_frame()[name].equals(frame[name]), "BAD_REQUEST",
                f"the index and a column are both called {name!r}, but differ; give the index another name with `rename_axis`")
    return (frame.reset_index(added) if added else frame).reset_index(drop=True)


def encode_frame(frame: Any) -> tuple[bytes, bytes]:
    """The CSV file and its schema."""
    pandas: Any = sys.modules.get("pandas")
    require(pandas and isinstance(frame, pandas.DataFrame), "BAD_REQUEST",
            f"pass a file's path or a pandas DataFrame, not {type(frame).__module__}.{type(frame).__name__}")
    require(not frame.empty, "BAD_REQUEST", "the frame is empty; for a period without data, call `editions.no_data`")
    frame = _with_index(frame)
    names = [" ".join(str(name).split()) for name in frame.columns]
    require(frame.columns.nlevels == 1 and all(names) and len(set(names)) == len(names), "BAD_REQUEST",
            f"each column needs one name of its own, but they are {names}")
    columns, fields = {}, []
    for name, (_, cells) in zip(names, frame.items(), strict=True):
        cells = cells.astype(object) if cells.dtype == "category" else cells
        kind = _TYPES.get(pandas.api.types.infer_dtype(cells.dropna()), "string")
        require(cells.dtype != object or not any(issubclass(one, bytes | list | dict | set) for one in set(map(type, cells))),
                "BAD_REQUEST", f"CSV cannot hold the lists, objects or bytes of the column {name!r}; publish a Parquet file instead")
        # pandas would leave the time out on a night when all values fall on midnight.
        columns[name] = cells.map(lambda time: time.isoformat(), na_action="ignore") if kind == "datetime" else cells
        fields.append({"name": name, "type": kind})
    # Readers skip a line that has only spaces.
    quoting = csv.QUOTE_ALL if [field["type"] for field in fields] == ["string"] else csv.QUOTE_MINIMAL
    # With this line ending, a cell that holds either character is quoted.
    text = pandas.DataFrame(columns).to_csv(index=False, lineterminator="\r\n", quoting=quoting)
    require("\0" not in text, "BAD_REQUEST", "a cell holds the character NUL, which readers of CSV cannot take; remove it")
    return text.encode(), json.dumps({"fields": fields}, ensure_ascii=False).encode()


@asynccontextmanager
async def as_file(file: str | Path | Frame, stem: str, *, keep_in: Path | None = None) -> AsyncIterator[SourceFile]:
    """A path stays as it is. A frame becomes STEM.csv, which is removed afterwards unless it is kept below `keep_in`."""
    if isinstance(file, str | os.PathLike):
        yield SourceFile(Path(file))
        return
    content, schema = await asyncio.to_thread(encode_frame, file)
    with ExitStack() as stack:
        with file_errors():
            folder = keep_in or Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="sanquan-frame-")))
            folder /= hashlib.sha256(schema + content).hexdigest()[:16]
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        path, schema_path = folder / (re.sub(r"[^\w-]", "_", stem)[:60] + ".csv"), folder / "schema.json"
        if not path.exists():  # a service may be reading it
            replace_file(schema_path, schema)
            await asyncio.to_thread(replace_file, path, content)
        yield SourceFile(path, schema_path)
