"""Holds the rows of client/api/reports.yaml against the tables that a node really answers.

An optional cell that the node renames would otherwise read as empty in the C++ client.
"""

import json
import pathlib
from typing import Any

from journal_cases import Reader
from network import expect
from openapi import Document

ROWS = Document((pathlib.Path(__file__).resolve().parents[2] / "client/api/reports.yaml").read_text(encoding="utf-8"))
COLUMN_TYPES = {"string": ("text", "money", "party"), "integer": ("number", "time"), "array": ("list",)}


def check_table(schema, table):
    where, rows = table["name"], table["rows"]
    expect(f"{where} has rows to check", bool(rows))
    # A cell that was added after a table's release has no column.
    types = {name: "text" for row in rows for name in row} | {column["name"]: column["type"] for column in table["columns"]}
    for name, cell in schema["properties"].items():
        expect(f"{where} has the {cell['type']} column {name}: {types}", types.get(name) in COLUMN_TYPES[cell["type"]])
        values = [row[name] for row in rows if name in row]
        expect(f"every row of {where} has {name}", name not in schema["required"] or len(values) == len(rows))
        expect(f"the words of {where}.{name} are known: {values}", "enum" not in cell or set(values) <= set(cell["enum"]))


def check_report_rows(read: Reader, target: str, who: str) -> None:
    """Checks the tables that the schemas name for the last step of the target's path."""
    check_answer_rows(target.split("?")[0].split("/")[-1], json.loads(read.ask(target, who).body))


def check_answer_rows(report: str, answer: dict[str, Any]) -> None:
    """Checks the tables that the schemas name for `report`."""
    tables = {table["name"]: table for table in answer["tables"]}
    wanted = [(schema, name) for schema in ROWS.root["components"]["schemas"].values() for name in schema["x-tables"].get(report, ())]
    expect(f"some schema describes {report}", bool(wanted))
    for schema, name in wanted:
        check_table(schema.get("allOf", [schema])[-1], tables[name])
