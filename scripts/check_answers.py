#!/usr/bin/env python3
"""Check: the C++ code that moves money reads answers through the views of client/api, never by a member's name in a string.

A misspelt or missing member would count as empty there, and an empty "already paid" pays twice.
"""

import re

from gate_lib import CPP, code_only, finish, line_of, parse_root, read, tree_files

FOLDERS = ("client/trade/", "client/seller/", "client/bank/", "client/books/", "client/import/trades/",
           "client/cli/buy/", "client/cli/call/", "client/cli/sell/", "client/cli/bank/", "client/cli/books/")
# These files decide nothing from a node's answer by string. An entry that is no longer needed fails the check.
EXCEPTIONS = {
    "client/books/report_sheet.cc": "shows any table by the columns that it names",
    "client/cli/buy/offer_text.cc": "shows a listing's terms by the names of their protobuf fields",
    "client/seller/calls/success_mark.cc": "reads the seller's own service, by the member that the seller names",
    "client/seller/storage/s3_credentials.cc": "reads a store's file",
    "client/seller/storage/served_files.cc": "reads TOML",
    "client/trade/buy/data_package.cc": "reads the package and the cache that it wrote",
    "client/trade/buy/package_resource.cc": "reads Table Schemas, only to describe a file",
    "client/trade/sell/api/api_sale.cc": "reads the local note of a sale",
    "client/trade/sell/api/example_answer.cc": "reads the seller's own service, only to warn",
    "client/trade/sell/api/openapi_document.cc": "reads the seller's own OpenAPI file",
    "client/trade/sell/sale_note.cc": "reads the local note of a sale",
}
# The text has its literals blanked. A subscript that is assigned to writes, and a sheet's columns are not JSON.
BY_STRING = re.compile(r"""\b(?:member_(?:texts?|number|objects?|list|is_true)|stamp_height|if_contains|at_pointer|find_pointer)\(
                           | (?<!columns)(?<!candidates)(?:\.|->)at\(\s*""
                           | \bjson\(\)\s*\.(?:at|contains|find)\(
                           | \[""\](?!\s*=[^=]|\s*\.emplace_)""", re.VERBOSE)


def main() -> None:
    root = parse_root(__doc__).root
    names = [name for name in tree_files(root, CPP) if name.startswith(FOLDERS)]
    problems = []
    unused = set(EXCEPTIONS)
    for name in names:
        code = code_only(read(root, name))
        for match in BY_STRING.finditer(code):
            unused.discard(name)
            if name not in EXCEPTIONS:
                problems.append(f"{name}:{line_of(code, match.start())}: '{match[0]}' reads by string; use a view (client/api/README.md)")
    problems += [f"scripts/check_answers.py:1: {name} needs no exception any more; remove it" for name in unused]
    problems += [f"scripts/check_answers.py:1: {folder} has no sources; name its new place"
                 for folder in FOLDERS if not any(name.startswith(folder) for name in names)]
    finish("answers", problems, f"{len(names)} files")


if __name__ == "__main__":
    main()
