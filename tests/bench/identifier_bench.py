#!/usr/bin/env python3
"""How well `sanquan inspect` finds identifiers and copies: identifier_bench.py BIN_DIR [FOLDER of real tables]...

It plants columns of invented identifiers, of which 99 % should be found. It lists every column of the real tables
that is reported, for a person to judge: at most 1 in 1,000 may be a false alarm. It then compares altered copies of
60 of those tables with their originals, and each table with its neighbour.
"""
import collections
import csv
import itertools
import json
import random
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

RANDOM = random.Random(1)


def digits(count):
    return "".join(RANDOM.choices("0123456789", k=count))


def id_number():
    county = RANDOM.choice(["110105", "310115", "440305", "500103", "532901", "650102", "810000"])
    body = f"{county}{RANDOM.randint(1935, 2020)}{RANDOM.randint(1, 12):02}{RANDOM.randint(1, 28):02}{digits(3)}"
    return body + "0123456789X"[(1 - 2 * int(body, 13)) % 11]


def mobile():
    return RANDOM.choice(["130", "139", "147", "155", "166", "173", "188", "199"]) + digits(8)


def bank_card():
    prefix, length = RANDOM.choice([("621700", 19), ("622588", 16), ("622908", 18), ("4367", 16), ("5187", 16), ("95588", 19)])
    body = prefix + digits(length - len(prefix) - 1)
    doubled = body[::-2].translate(str.maketrans("0123456789", "0246813579"))
    return body + str(-sum(map(int, doubled + body[-2::-2])) % 10)


def email():
    return RANDOM.choice(["li.na", "Wang_", "", "a+b"]) + digits(6) + RANDOM.choice(["@example.com", "@mail.example.cn"])


def grouped(gap, *cuts):
    return lambda value: gap.join(filter(None, (value[a:b] for a, b in itertools.pairwise([0, *cuts, None]))))


def full_width(value):
    return "".join(chr(ord(c) + 0xFEE0) for c in value)


COMMON_FORMS = [full_width, *(form.format for form in ["{}", "'{}", '="{}"', "\t{} ", "王某（{}）已登记", "left {}, came back."])]
KINDS = [
    (id_number, "身份证号", [str.lower, grouped(" ", 6, 14), grouped("-", 6, 10, 14), lambda v: v[:6] + v[8:17], lambda v: v[:15] + "000"]),
    (mobile, "联系电话", [grouped(" ", 3, 7), grouped("-", 3, 7), grouped(".", 3, 7),
                      *(form.format for form in ["+86{}", "+86 {}", "0086-{}", "(86) {}", "{}.0", "Tel{}", "0871-63123456/{}"])]),
    (bank_card, "卡号", [grouped(" ", 4, 8, 12, 16), grouped("-", 4, 8, 12, 16), "卡号：{}".format]),
    (email, "邮箱", [str.upper, "Li <{}>".format, "mailto:{}".format]),
]


def inspect(*arguments):
    command = [Path(sys.argv[1]) / "sanquan", "inspect", "--json", *arguments]
    return json.loads(subprocess.run(command, check=True, capture_output=True).stdout)


def save(path, rows):
    with path.open("w", newline="", encoding="utf-8") as file:
        csv.writer(file).writerows(rows)
    return path


def planted(folder):
    columns, kinds = [], []
    for make, heading, forms in KINDS:
        for form, name, filled in itertools.product(COMMON_FORMS + forms, [heading, "备注"], [200, 50, 5]):
            cells = [form(make()) if row < filled else RANDOM.choice(["", "无"]) for row in range(200)]
            columns.append([f"{name}{len(columns)}", *cells])
            kinds.append((make.__name__, filled))
    result = inspect(save(folder / "planted.csv", zip(*columns, strict=True)))
    found = 0
    for cells, (kind, filled), counted in zip(columns, kinds, result["columns"], strict=True):
        if counted.get("kinds", {}).get(kind, 0) >= 0.9 * filled:
            found += 1
        else:
            print("missed:", cells[:2], counted)
    print(f"{found} of {len(columns)} planted columns found")


def alarms(folder, files):
    columns, unread = [], 0
    for start in range(0, len(files), 50):
        with zipfile.ZipFile(folder / "real.zip", "w") as archive:
            for path in files[start:start + 50]:
                archive.write(path, f"{path.parent.name}/{path.name}")
        result = inspect(folder / "real.zip")
        columns += result["columns"]
        unread += result.get("skipped_files", 0) if result["inspected"] else len(files[start:start + 50])
    reported = [column for column in columns if column["identifiers"]]
    for column in reported:
        print(column.get("sheet"), column["name"], {kind: count for kind, count in column["kinds"].items() if count})
    print(f"{len(reported)} of {len(columns)} columns reported in {len(files)} files, of which {unread} were not read")


def copies(folder, files):
    recognised = collections.Counter()
    previous = None
    for path in RANDOM.sample(files, len(files)):
        with path.open(newline="", encoding="utf-8", errors="replace") as file:
            head, *rows = csv.reader(file)
        if len(rows) < 200 or len(head) < 4:
            continue
        RANDOM.shuffle(rows)
        changes = {"sorted": [head, *sorted(rows)], "a tenth": [head, *rows[::10]], "20 rows": [head, *rows[:20]],
                   "first column dropped": [row[1:] for row in [head, *rows]],
                   "renamed, reversed, one added": [["line", *(f"my {name}" for name in head[::-1])],
                                                    *([i, *row[::-1]] for i, row in enumerate(rows, 1))]}
        for name, table in changes.items():
            recognised[name] += inspect(save(folder / "copy.csv", table), "--against", path)["recognised"]
        if previous and (likeness := inspect(previous, "--against", path))["recognised"]:
            print("alike:", previous.name, path.name, likeness)
            recognised["another table"] += 1
        recognised["tables"] += 1
        previous = path
        if recognised["tables"] == 60:
            break
    print("recognised as copies:", dict(recognised))


def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    files = sorted(path for root in sys.argv[2:] for path in Path(root).rglob("*") if path.suffix in (".csv", ".xlsx", ".json"))
    with tempfile.TemporaryDirectory() as folder:
        planted(Path(folder))
        alarms(Path(folder), files)
        copies(Path(folder), [path for path in files if path.suffix == ".csv"])


if __name__ == "__main__":
    main()
