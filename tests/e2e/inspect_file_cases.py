"""`sanquan inspect` on files, without a ledger: counts, a Table Schema, and the evidence of a copy."""

import bz2
import contextlib
import gzip
import hashlib
import io
import json
import lzma
import random
import sqlite3
import subprocess
import tarfile
import tempfile
import zipfile
from pathlib import Path

from network import expect

ID_NUMBER = "11010519491231002X"
GUESTS = f"n,idcard\n1,{ID_NUMBER}\n".encode()
PARQUET = b"PAR1\x15\0\0\0PAR1"


def inspect_files(bin_dir):
    """A table is counted, described and compared, and no cell's value is printed."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)

        def inspect(*arguments, code=0):
            command = [Path(bin_dir).resolve() / "sanquan", "inspect", *arguments]
            done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
            expect(f"exit code {code}, and no cell: {done}", done.returncode == code and "1391234" not in done.stdout + done.stderr)
            return done.stdout

        (folder / "mine.csv").write_text("room,phone\n" + "".join(f"R{i},1391234{i:04}\n" for i in range(1200)))
        (folder / "theirs.csv").write_text("tel;place\n" + "".join(f"1391234{i:04};R{i}\n" for i in range(1249, 1099, -1)))
        expect("it counts in English", "1,200 mobile numbers" in inspect("mine.csv", "--write-schema", "schema.json"))
        expect("and in Chinese", "1,200 个手机号" in inspect("mine.csv", "--lang", "zh"))
        schema = json.loads((folder / "schema.json").read_text())
        schema["fields"][0]["description"] = "as on the door"
        (folder / "schema.json").write_text(json.dumps(schema))
        inspect("mine.csv", "--write-schema", "schema.json", code=1)
        expect("the description is kept", "as on the door" in inspect("mine.csv", "--schema", "schema.json"))
        expect("other columns are named", "room is missing" in inspect("theirs.csv", "--schema", "schema.json", code=3))
        inspect("absent.csv", code=1)

        result = json.loads(inspect("theirs.csv", "--against", "mine.csv", "--evidence", "first.json", "--json"))
        expect(f"two thirds are mine: {result}", (result["shared_rows"], result["rows"]) == (100, 150))
        for member, file in (("fingerprint", "theirs.csv"), ("against_fingerprint", "mine.csv"), ("evidence", "first.json")):
            expect(f"{member} is that of {file}", result[member] == hashlib.sha256((folder / file).read_bytes()).hexdigest())
        again = inspect("./theirs.csv", "--against", "mine.csv", "--evidence", "again.json")
        expect("an office gets the same evidence", result["evidence"] in again)


def as_zip(files: dict[str, bytes | str]) -> bytes:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def as_tar(files: dict[str, bytes]) -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


def guest_database() -> bytes:
    """SQLite stores the fields of a record without separators."""
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.execute("create table guests(room, idcard, phone, day)")
        database.execute("insert into guests values('12', ?, '13912345678', '2026-01-05')", [ID_NUMBER])
        database.commit()
        return database.serialize()


def workbook_with_leftovers() -> bytes:
    """An ID number is in a cell, a deleted cell, the footer, a comment and a pivot cache."""
    return as_zip({
        "xl/workbook.xml": '<workbook><sheets><sheet name="S" id="1"/></sheets></workbook>',
        "xl/_rels/workbook.xml.rels": '<R><Relationship Id="1" Target="s.xml"/><Relationship Type="/sharedStrings" Target="t.xml"/></R>',
        "xl/s.xml": f'<w><sheetData><row><c t="s"><v>0</v></c></row></sheetData><headerFooter><f>{ID_NUMBER}</f></headerFooter></w>',
        "xl/t.xml": f"<sst><si><t>{ID_NUMBER}</t></si><si><t>{ID_NUMBER}</t></si></sst>",
        "xl/comments1.xml": f"<comments><t>{ID_NUMBER}</t></comments>",
        "xl/pivotCache/pivotCacheRecords1.xml": f'<r><s v="{ID_NUMBER}"/></r>',
    })


def inspect_unread_bytes(bin_dir: Path) -> None:
    """What no table holds is searched too, and what cannot be searched in full is named."""
    runs = "<w:p><w:r><w:t>139123</w:t></w:r><w:r><w:t>45678</w:t></w:r></w:p>"
    files: dict[str, tuple[bytes, int, list[str]]] = {
        "long XML": (f"<id>{ID_NUMBER}</id>".encode() * 20_000, 20_000, []),
        "UTF-16": (f"<id>{ID_NUMBER}</id>".encode("utf-16"), 1, []),
        "prose": (b"Dear reader,\nplease ring me on 13912345678 today.\nThis has no table in it.\n", 1, []),
        "page": (f"<html><p>{ID_NUMBER}</p><table><tr><td>1<td>{ID_NUMBER}</table></html>".encode(), 2, []),
        "document": (as_zip({"[Content_Types].xml": "<Types/>", "word/document.xml": runs,
                             "_rels/.rels": '<R><Relationship Type="/officeDocument" Target="word/document.xml"/></R>',
                             "word/_rels/document.xml.rels": "<R/>"}), 1, []),
        "workbook": (workbook_with_leftovers(), 5, []),
        "tar.gz": (gzip.compress(as_tar({"a.csv": GUESTS, "住客.parquet": PARQUET, "empty": b""})), 1, ["住客.parquet"]),
        "tar.xz": (lzma.compress(as_tar({"a.bz2": bz2.compress(GUESTS)})), 1, []),
        "cut xz": (lzma.compress(GUESTS)[:30], 0, ["#file"]),
        "cut ZIP": (as_zip({"a.csv": GUESTS})[:-22], 1, ["#file"]),
        "four layers": (bz2.compress(bz2.compress(bz2.compress(bz2.compress(GUESTS)))), 0, ["#file"]),
        "too much": (bz2.compress(bytes(1 << 20)) * 5_000, 0, ["#file"]),
        "database": (guest_database(), 2, ["#file"]),
        "noise": (random.Random(1).randbytes(4 << 20), 0, ["#file"]),
        "a number as a name": (as_zip({f"{ID_NUMBER}.parquet": PARQUET}), 1, ["#1"]),
        "dictionary": (as_zip({"a.csv": "day,rain\n1,2\n", "b.parquet": PARQUET}), 0, ["b.parquet"]),
    }
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "file"
        command = [str(Path(bin_dir) / "sanquan"), "inspect", str(file)]
        for name, (content, identifiers, unread) in files.items():
            file.write_bytes(content)
            result = json.loads(subprocess.check_output([*command, "--json"]))
            expect(f"{name}: {result}", (result["identifiers"], result.get("unread_parts", [])) == (identifiers, unread))
        said = subprocess.check_output(command, text=True)
        expect(f"an unread part forbids 'none found': {said}", "in full: b.parquet" in said and "No identifiers" not in said)


CASES = [inspect_unread_bytes, inspect_files]
