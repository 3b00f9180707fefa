#!/usr/bin/env python3
"""Check: every message that a member, an owner or an office can meet exists in Chinese.

English prose in the C++ sources needs its Chinese twin as the next argument, as in say(english, chinese), or a row in
client/support/messages. A row must be used, and must keep the values and options of its message.
An error's text must not go to the terminal untranslated.
"""

import pathlib
import re

from gate_lib import CPP, code_only, finish, line_of, parse_root, read, tree_files
from message_scan import CHINESE, english_messages

TABLES = "client/support/messages/"
UNTRANSLATED = TABLES + "untranslated.txt"
# No source spells out the messages of these tables.
SYSTEM, COMPOSED = TABLES + "system.tsv", TABLES + "composed.tsv"
# Where a message is made, and the table that takes it. The first folder that fits decides.
FOLDERS = {
    "commands": ("client/cli/",),
    "services": ("client/seller/", "client/portal/", "client/notices/", "client/mirror/"),
    "client": ("client/",),
    "rules": ("contracts/",),
    "ledger": ("ledger/",),
    "node": ("node/gateway/", "node/index/", "node/mempool/", "node/reports/", "node/service/", "node/verifier/"),
}
# Only a node's operator reads these, in logs and metrics.
FOR_OPERATORS = ("contracts/invariants/", "ledger/state/", "ledger/store/", "ledger/crypto/self_test.cc",
                 "node/service/metrics.cc", "client/portal/portal_log.cc", "client/seller/service_log.cc")
OPTION_LISTS = "client/cli/shell/short_help.cc"  # its texts are lists of options' names
OPTION = re.compile(r"--[a-z][a-z-]*")
PRINTED_ERROR = re.compile(r"std::c(?:err|out)\b[^;]*(?:\.context\b|\bto_string\(\S*error)[^;]*;")
TRANSLATION = re.compile(r"\b(?:message_text|error_text|translated)\(")


def row_fault(english: str, chinese: str, *, may_drop_values: bool) -> str:
    """What is wrong with a row, or nothing."""
    if not CHINESE.search(chinese) or "\t" in chinese:
        return "write the English text, one tab and the Chinese text"
    if "{}{}" in english or not re.search("[A-Za-z]", english):
        return "the English text needs words, and something between two values"
    given = set(range(english.count("{}")))
    used = {int(number or place) for place, number in enumerate(re.findall(r"\{(\d?)\}", chinese))}
    if used - given or (given - used and not may_drop_values):
        return f"the Chinese text must use the {len(given)} value(s) of the English one"
    lost = set(OPTION.findall(english)) - set(OPTION.findall(chinese))
    return f"the Chinese text lacks {', '.join(sorted(lost))}" if lost else ""


def load_rows(root: pathlib.Path, problems: list[str]) -> dict[str, str]:
    """The place of each English text in the tables."""
    places: dict[str, str] = {}
    for name in [*sorted(TABLES + path.name for path in (root / TABLES).glob("*.tsv")), UNTRANSLATED]:
        for number, line in enumerate(read(root, name).splitlines(), 1):
            if not line or line.startswith("#"):
                continue
            english, _, chinese = line.partition("\t")
            if english in places:
                problems.append(f"{name}:{number}: this row repeats {places[english]}")
            elif name != UNTRANSLATED and (fault := row_fault(english, chinese, may_drop_values=name == SYSTEM)):
                problems.append(f"{name}:{number}: {fault}")
            places[english] = f"{name}:{number}"
    return places


def main() -> None:
    root = parse_root(__doc__).root
    problems: list[str] = []
    places = load_rows(root, problems)
    seen = set()
    for name in tree_files(root, CPP):
        table = next((table for table, folders in FOLDERS.items() if name.startswith(folders)), None)
        if table is None or name.startswith((*FOR_OPERATORS, OPTION_LISTS)):
            continue
        source = read(root, name)
        for offset, message in english_messages(source):
            seen.add(message)
            if message not in places:
                problems.append(f"{name}:{line_of(source, offset)}: no Chinese; use say(english, chinese), or add to "
                                f"{TABLES}{table}.tsv (see its README): {message}")
        code = code_only(source) if table == "commands" else ""
        problems += [f"{name}:{line_of(code, match.start())}: this prints an error in English; use message_text or error_text"
                     for match in PRINTED_ERROR.finditer(code) if not TRANSLATION.search(match[0])]
    problems += [f"{place}: no source has this message; reword or remove the row: {english}"
                 for english, place in places.items() if english not in seen and not place.startswith((SYSTEM, COMPOSED))]
    finish("messages", problems, f"{len(places)} rows")


if __name__ == "__main__":
    main()
