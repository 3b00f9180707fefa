"""Finds the current files of a subscriber's folder, and lists them in datapackage.json (docs/reference/tables.md).

What the node has told is remembered, so a pass with nothing new sends no request from here. The caller holds the folder's lock.
"""

import asyncio
import json
import logging
import os
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from .. import answers
from ..codec import Json
from ..errors import SanquanError
from .current_editions import KnownEdition, current_editions
from .destination import file_errors, replace_file
from .edition_folder import EditionFolder
from .editions import AsyncEditions
from .file_layout import MISSING_MARKS, FileLayout, common_types, load_layout, signed_result
from .series import Edition
from .session import Session, segment

_PACKAGE_FILE = "datapackage.json"
_CACHE_FILE = ".sanquan-python.json"
_SIGNING_MS = 30_000  # an inspection may reach the ledger a little after its edition
_log = logging.getLogger("sanquan")


class CurrentFile(NamedTuple):
    edition: KnownEdition
    path: str  # within the folder
    layout: FileLayout
    row_count: int | None  # as signed


class _Described(NamedTuple):
    layout: int  # an index, because most editions share theirs
    row_count: int | None
    stamp: list[int]  # the file's size and time; empty if it must be described again


def _table_members(layout: FileLayout, types: Mapping[str, str]) -> Json:
    if layout.format != "csv":
        return {"format": layout.format} if layout.format else {}
    fields = []
    for field in layout.fields:
        kind, missing = types[field["name"]], field.get("missingValues", [])
        if kind in ("string", "any"):  # NA may be Namibia
            fields.append({"name": field["name"], "type": kind, "missingValues": ["", *filter(None, missing)]})
        else:
            fields.append(({"format": "any"} if kind.startswith("date") else {}) | field | {"type": kind}
                          | ({"missingValues": sorted({*MISSING_MARKS, *missing})} if missing else {}))
    dialect: Json = {"delimiter": layout.delimiter, "header": bool(layout.header_rows)}
    if layout.header_rows:
        dialect["headerRows"] = layout.header_rows
    elif layout.top_lines:
        dialect["commentRows"] = list(range(1, layout.top_lines + 1))
    if not layout.quoting:
        dialect["quoteChar"] = "\1"
    return {"type": "table", "format": "csv", "encoding": layout.encoding, "dialect": dialect,
            "schema": {"fields": fields, "missingValues": MISSING_MARKS}}


class DataPackage:
    """After `update`, `files` are the current files in order, and `missing` are the current editions that the user has moved away."""

    def __init__(self, session: Session, folder: EditionFolder) -> None:
        self._session, self._folder = session, folder
        self.files: list[CurrentFile] = []
        self.missing: list[KnownEdition] = []
        self._revisions, self._is_changed = -1, False
        self._editions: list[KnownEdition] = []
        self._layouts: list[FileLayout] = []
        self._described: dict[str, _Described] = {}
        with suppress(OSError, ValueError, TypeError, KeyError, AttributeError):  # a lost cache only costs requests
            cache = json.loads((folder.path / _CACHE_FILE).read_bytes())
            if (cache["format"], cache["chain"], cache["asset"]) == (1, session.client.chain.id, folder.asset):
                self._revisions, self._editions, self._layouts, self._described = (
                    cache["revisions"], [KnownEdition(*one) for one in cache["editions"]], [FileLayout(*one) for one in cache["layouts"]],
                    {file: _Described(*one) for file, one in cache["described"].items()})
        if not (folder.path / _PACKAGE_FILE).exists():  # users delete it to pick up an inspection that was signed later
            self._described.clear()

    async def update(self, series: answers.Series, seen: Mapping[int, Edition]) -> None:
        """`seen` are editions that were just read."""
        await self._learn(series, seen)
        current, left_out = current_editions(self._editions, self._folder.have, series)
        self.files, self.missing = [], []
        with file_errors():
            for edition in current:
                if file := await self._find(edition):
                    self.files.append(file)
                else:
                    self.missing.append(edition)
            self._write(left_out | {edition.number: "missing" for edition in self.missing})
        if self._is_changed:
            replace_file(self._folder.path / _CACHE_FILE, json.dumps({
                "format": 1, "chain": self._session.client.chain.id, "asset": self._folder.asset, "revisions": self._revisions,
                "editions": self._editions, "layouts": self._layouts, "described": self._described}).encode())

    async def _learn(self, series: answers.Series, seen: Mapping[int, Edition]) -> None:
        """Another program may have continued the folder, so the folder's own mark says nothing about the cache."""
        if series["revisions"] != self._revisions:
            self._revisions, self._editions = series["revisions"], []
        after = self._editions[-1].number if self._editions else 0
        if new := range(after + 1, max([series["editions"], *seen]) + 1):
            found = ([seen[number] for number in new] if all(number in seen for number in new)
                     else await AsyncEditions(self._session).list(self._folder.asset, after=after))
            self._editions += map(KnownEdition.of, found)
            self._is_changed = True

    async def _find(self, edition: KnownEdition) -> CurrentFile | None:
        for path in (edition.file, f"replaced/{edition.file}"):  # an edition counts again once its correction is withdrawn
            with suppress(FileNotFoundError):
                status = os.stat(f"{self._folder.path}/{path}")
                known, stamp = self._described.get(edition.file), [status.st_size, status.st_mtime_ns]
                if not known or known.stamp != stamp:
                    known = self._described[edition.file] = await self._describe(edition, path, stamp)
                    self._is_changed = True
                return CurrentFile(edition, path, self._layouts[known.layout], known.row_count)
        return None

    async def _describe(self, edition: KnownEdition, path: str, stamp: list[int]) -> _Described:
        told, is_recent = None, False
        try:
            answer = await self._session.get(answers.InspectionsAnswer, f"/v1/assets/{segment(self._folder.asset)}/inspections",
                                             file=edition.content)
            told = answer.get("inspections") or answer.get("inspections_v2")
            is_recent = int(answer["stamp"]["time_ms"]) < edition.recorded_ms + _SIGNING_MS
        except SanquanError as error:
            if error.status not in (403, 404):  # an older node lacks the route
                raise
        with open(self._folder.path / path, "rb") as file:
            layout, signed = await asyncio.to_thread(load_layout, file, told), signed_result(told)
        if layout not in self._layouts:
            self._layouts.append(layout)
        return _Described(self._layouts.index(layout), signed["rows"] if signed else None,
                          [] if told and is_recent and not signed else stamp)

    def _write(self, left_out: Mapping[int, str]) -> None:
        layouts = {id(file.layout): file.layout for file in self.files}
        types, asset, target = common_types(layouts.values()), self._folder.asset, self._folder.path / _PACKAGE_FILE
        members = {key: _table_members(layout, types) for key, layout in layouts.items()}
        resources = [{"name": f"edition-{one.number}", "path": path, **members[id(layout)],
                      # Frictionless miscounts the bytes of other formats.
                      **({"bytes": os.path.getsize(f"{self._folder.path}/{path}")} if layout.format == "csv" else {}),
                      "sanquan": {"edition": one.number, "original": one.original, "date": one.date, "content": one.content,
                                  "rows": one.rows, "signed": count is not None} | ({} if count is None else {"row_count": count})}
                     for one, path, layout, count in self.files]
        text = json.dumps({"name": re.sub(r"[^a-z0-9._-]", "-", asset.lower()), "resources": resources, "sanquan": {
            "format": 1, "asset": asset, "left_out": [{"edition": number, "reason": why} for number, why in sorted(left_out.items())]}})
        present = target.read_bytes() if target.exists() else b""
        if present and not re.search(rb'"sanquan"\s*:', present):
            if self._is_changed:
                _log.warning("%s is your own, so it is not updated; rename it to get the list of current files", target)
        elif present != (content := f"{text}\n".encode()):
            replace_file(target, content)
