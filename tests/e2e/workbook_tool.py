"""Opens a workbook with openpyxl, which shares no code with the product, and prints its rows as JSON.

With a second argument, it first puts that JSON value into cell A2 of the first sheet, and saves the file.
"""

import importlib
import json
import sys


def main(file: str, typed: str = "") -> None:
    book = importlib.import_module("openpyxl").load_workbook(file, data_only=True)  # a formula then has no text
    if typed:
        book.worksheets[0]["A2"] = json.loads(typed)
        book.save(file)
    sheets = {}
    for sheet in book:
        headings, *rows = sheet.values
        sheets[sheet.title] = [dict(zip(headings, row, strict=True)) for row in rows]
    json.dump(sheets, sys.stdout, default=lambda time: {"date": time.date().isoformat()})


if __name__ == "__main__":
    main(*sys.argv[1:])
