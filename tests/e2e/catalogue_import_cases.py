"""Catalogues reach the ledger once, under the right owners, and stay current. Small files are imported again and again."""

import csv
import hashlib
import json

from network import Network, expect

AUTHORITY = "informatisation-authority"


def dataset(identifier, title, publisher="Lakeside", parent=None, **more):
    above = {"subOrganizationOf": {"name": parent}} if parent else {}
    return {"identifier": identifier, "title": title, "accessLevel": "public", "publisher": {"name": publisher, **above}} | more


class Steward:
    """Every catalogue is written to the same data.json, so its name tells nothing."""

    def __init__(self, network):
        self.network = network
        self.file = network.directory / "data.json"
        self.report = network.directory / "report.jsonl"

    def run(self, datasets, *flags, code=0, sender=AUTHORITY, command=("import", "catalogue", "--sector", "S04"), **counts):
        if datasets is not None:
            self.file.write_text(json.dumps({"dataset": datasets}))
        done = self.network.cli("--json", *command, str(self.file), "--as", sender, "--report", str(self.report), *flags, check=False)
        self.answer, self.said = json.loads(done.stdout or "{}"), done.stdout + done.stderr
        expect(f"{flags}: exit {code} and {counts}, not exit {done.returncode}\n{self.said}",
               done.returncode == code and all(self.answer.get(name) == count for name, count in counts.items()))
        return [json.loads(line) for line in self.report.read_text().splitlines()]

    def show(self, row):
        return json.loads(self.network.cli("--json", "asset", "show", row["asset"], "--as", AUTHORITY).stdout)

    def send(self, *operations, sender=AUTHORITY):
        self.network.cli("submit", "-", "--as", sender, stdin=json.dumps({"operations": operations}))


def registration(entry, catalogue, owner):
    """As release 0.1 registered a record: its digest depends on the order of keys, and its licence is lost."""
    digest = hashlib.sha256(json.dumps(entry, separators=(",", ":")).encode()).hexdigest()
    return {"register_asset": {
        "dataset": {"identifier": entry["identifier"], "catalogue": catalogue, "title": {"en": entry["title"]}, "description": digest,
                    "publisher": entry["publisher"]["name"], "media_type": "application/octet-stream", "access": "PUBLIC"},
        "owners": [{"organisation": owner, "basis_points": 10000}], "sector": "S04", "region": "530000", "level": "GENERAL",
        "source_class": "PUBLIC_DATA"}}


def released_owner(steward, name):
    owner = "X-U" + hashlib.sha256(name.lower().encode()).hexdigest()[:24].upper()
    steward.send({"register_organisation": {"id": owner, "name": {"en": name}, "kind": "GOVERNMENT_BODY", "region": "530000",
                                            "source": "data.json"}})
    return owner


def updates(steward):
    first = [dataset("1", "Ferris"), dataset("2", "Wells"), dataset("3", "Piers"), dataset("4", "Buoys")]
    second = [dataset("1", "Ferries"), dataset("2", "Wells", accessLevel="non-public"), first[3], dataset("5", "Locks")]
    steward.run(first, command=("import", "catalogue"), code=3, refused=4, organisations_registered=0)
    rows = steward.run(first, assets_registered=4, organisations_registered=1)
    steward.run([dict(reversed(entry.items())) for entry in reversed(first)], command=("catalogue", "check"), same=4)
    steward.run(second, command=("catalogue", "check"), code=3, new=1, changed=2, gone=1, same=1)
    expect(steward.said, steward.answer["changes"][0]["fields"] == [{"field": "title.en", "from": "Ferris", "to": "Ferries"}])
    steward.run(second, "--partial", assets_registered=1, organisations_registered=0, revised=0, gone=0)
    steward.run(second, "--update", revised=2, marked_gone=1, same=2)
    expect("the assets follow", steward.show(rows[1])["asset"]["access"] == "NON_PUBLIC" and steward.show(rows[2])["gone"])
    steward.send({"revise_dataset": {"asset": rows[0]["asset"], "dataset": {"access": "NON_PUBLIC"}, "reason": "closed"}})
    steward.run(second, "--update", same=4, gone=0)
    steward.run([*second, first[2]], "--update", revised=1, new=0)
    broken = [*second, {"identifier": "3", "title": "Piers"}, dataset("6", "Dams")]
    steward.run(broken, "--update", "--strict", code=2, left_out=1, assets_registered=0)
    steward.run(broken, "--update", left_out=1, gone=0, assets_registered=1)
    steward.run(broken[4:5], code=2, left_out=1)


def owners(steward):
    east, = steward.run([dataset("1", "Schools", "School Office", "East")], assets_registered=1)
    west, = steward.run([dataset("1", "Schools", "School Office", "West")], assets_registered=1)
    north, _ = steward.run([dataset("1", "学校", "教育局"), dataset("2", "教师", "教育局")], assets_registered=2)
    steward.run([dataset("1", "校车", "教育局"), dataset("2", "食堂", "教育局")], "--update", code=2)
    south, _ = steward.run(None, "--catalogue", "south", assets_registered=2)
    expect("namesakes stay apart", len({row["owner_id"] for row in (east, west, north, south)}) == 4)
    expect("no class is guessed", steward.show(east)["asset"]["source_class"] == "SOURCE_CLASS_UNSPECIFIED")

    table = steward.network.directory / "owners.csv"
    steward.run([dataset("r", "Rates", "Settlement bank", "Finance")], "--suggest-owners", str(table), assets_registered=0)
    row, = csv.DictReader(table.read_text(encoding="utf-8-sig").splitlines())
    expect(f"a name only suggests: {row}", (row["organisation"], row["suggested"]) == ("", "X-SETTLEMENT-BANK"))
    steward.run(None, sender="settlement-bank", code=3, refused=1)
    table.write_text(f"{row['publisher']},{row['suggested']}\n")
    own, = steward.run(None, "--owners", str(table), sender="settlement-bank", assets_registered=1)
    expect("the member owns it", steward.show(own)["asset"]["owners"][0]["organisation"] == "X-SETTLEMENT-BANK")

    taken = dataset("t", "Tolls")
    steward.send(registration(taken, "roads", "X-SETTLEMENT-BANK"), sender="settlement-bank")
    steward.run([taken], "--catalogue", "roads", assets_registered=1)


def released_import(steward):
    """Two towns shared the name data.json, which swallowed the second town's dataset 1."""
    hill, dale = dataset("1", "Paths", "Hill"), dataset("2", "Farms", "Dale", license="Town terms")
    for entry in (hill, dale):
        steward.send(registration(entry, "data.json", released_owner(steward, entry["publisher"]["name"])))
    rows = steward.run([dataset("1", "Barns", "Dale"), dale], "--update", assets_registered=1, same=1, gone=0, organisations_registered=0)
    steward.run(None, "--update", "--refresh", revised=1, same=1, gone=0)
    expect("the licence is back", steward.show(rows[1])["dataset"]["dataset"]["license"] == "Town terms")
    steward.run(None, "--catalogue", "dale", same=2, gone=0)
    steward.run([hill], same=1, gone=0)


def merged_owner(steward):
    """Release 0.1 gave two offices one owner. The import names the right ones, and stops warning once the assets have moved."""
    entries = [dataset(town, "Parks", "Park Office", town) for town in ("North", "South")]
    owner = released_owner(steward, "Park Office")
    steward.send(*(registration(entry, "data.json", owner) for entry in entries))
    rows = steward.run(entries, "--update", "--refresh", revised=2, organisations_registered=2)
    steward.send(*({"separate_asset": {"asset": row["asset"], "owner": row["publisher_id"], "evidence": "ab" * 32, "reason": "merged"}}
                   for row in rows))
    steward.run(entries[::-1], "--update", same=2, organisations_registered=0, warnings={})


def refused_revision(steward):
    row, = steward.run([dataset("m", "Meters")], assets_registered=1)
    steward.send({"object_to_asset": {"asset": row["asset"], "reason": "ours", "evidence": "ab" * 32}}, sender="settlement-bank")
    row, = steward.run([dataset("m", "Gauges", accessLevel="non-public")], "--update", code=3, refused=1, revised=0)
    expect(f"access narrows all the same: {row}", row["status"] == "refused" and steward.show(row)["asset"]["access"] == "NON_PUBLIC")


def closed_stays_closed(steward):
    row, = steward.run([dataset("v", "Valves")], assets_registered=1)
    steward.run([dataset("v", "Valves", accessLevel="non-public")], "--update", revised=1)
    for _ in range(2):
        steward.run([dataset("v", "Valves", accessLevel="")], "--update", "--access", "public")
        expect("a default reopens nothing", steward.show(row)["asset"]["access"] == "NON_PUBLIC")
    steward.run([dataset("v", "Valves")], "--update", revised=1)
    expect("the file reopens what it closed", steward.show(row)["asset"]["access"] == "PUBLIC")
    steward.run([dataset("u", "Pumps", accessLevel="")], assets_registered=1)
    expect("the flag is named", "--access public" in steward.said)
    steward.run(None, "--update", "--access", "public", revised=1)


def protections_by_hand(steward):
    row, = steward.run([dataset("c", "Clinics")], assets_registered=1)
    steward.send({"revise_dataset": {"asset": row["asset"], "dataset": {"access": "NON_PUBLIC"}, "source_class": "PERSONAL_DATA",
                                     "reason": "names patients"}})
    steward.run([dataset("c", "Clinics", modified="2026-02-01")], "--update", "--source-class", "PUBLIC_DATA", revised=1)
    asset = steward.show(row)["asset"]
    expect("a new date undoes neither", (asset["access"], asset["source_class"]) == ("NON_PUBLIC", "PERSONAL_DATA"))
    steward.run(None, "--update", "--refresh", revised=1)


def stated_access(steward):
    mixed = [{"accessRestriction": {"restrictionStatus": status}} for status in ("unrestricted", "restricted")]
    for text, levels in (("名称,共享类型\n甲,无条件共享\n", ["RESTRICTED_PUBLIC"]),
                         ("名称,共享类型,是否向社会开放\n甲,无条件共享,否\n乙,无条件共享,是\n", ["NON_PUBLIC", "PUBLIC"]),
                         (json.dumps({"dataset": [dataset("1", "Pay", accessLevel=None, distribution=mixed)]}), ["NON_PUBLIC"])):
        read = steward.network.cli("--json", "catalogue", "read", "-", "--publisher", "Port", "--access", "public", stdin=text).stdout
        expect(f"{text} is {levels}", [json.loads(line)["dataset"]["access"] for line in read.splitlines()] == levels)


def renumbered_rows(steward):
    def run(titles, *flags, **counts):
        steward.file.write_text("id,title,publisher\n" + "".join(f"{n},{title},Farm\n" for n, title in enumerate(titles.split(), 1)))
        steward.run(None, "--catalogue", "farm", *flags, **counts)

    run("Oats Rye Hops", assets_registered=3)
    run("Oats Hops", "--update", code=3, revised=0, marked_gone=0)
    run("Oats Rye Flax Hops", code=3, assets_registered=0)
    run("Oats Spelt Hops Flax", "--update", revised=1, assets_registered=1)
    run("Spelt Oats Hops Flax", "--update", "--refresh", revised=2)


def damaged_identifiers(steward):
    def run(name, rows, *flags, **counts):
        steward.file.write_text("id,title,publisher\n" + "".join(f"{row},{name}\n" for row in rows.split()))
        steward.run(None, "--update", *flags, **counts)

    whole = "530100202600000123,Buses 3-1,Parks 007,Wells 640100202600000456,Trams 1.10,Dams 750100202600000789,Piers 4-2,Locks"
    damaged = "5.301E+17,Buses 3月1日,Parks 7,Wells 640100202600000000,Trams 1.1,Dams 7.5E+17,Piers 2-Apr,Locks"
    for name, first, second in (("Forth", whole, damaged), ("Back", damaged, whole)):
        run(name, first, assets_registered=7)
        expect(steward.said, ("(A2)" in steward.said) == (first == damaged))
        run(name, second, new=0, gone=0)
        renamed = second.replace("Buses", "Coaches")
        run(name, renamed, code=3, assets_registered=0, marked_gone=0)
        expect(steward.said, "(A2)" in steward.said and "format the column as text" in steward.said)
        run(name, renamed, "--refresh", new=0, gone=0, revised=1)
    run("Alike", "530100202600000123,Buses 530100202600000124,Taxis 3-1,Parks", assets_registered=3)
    run("Alike", "5.301E+17,Buses 5.301E+17,Taxis 3-1,Parks", "--refresh", code=3, marked_gone=0)
    run("Alike", "530100202600000123,Buses 530100202600000125,Bikes 1-3,Ponds 3-1-2,Lawns", assets_registered=3, marked_gone=2)
    run("Merged", "5.301E+17,Buses 5.301E+17,Taxis", assets_registered=1, left_out=1)
    run("Merged", "5.301E+17,Taxis 5.301E+17,Buses", "--catalogue", steward.answer["catalogue"], code=3, revised=0)
    run("Merged", "530100202600000124,Taxis 530100202600000123,Buses", assets_registered=1, gone=0)


def totals_and_dittos(steward):
    """An earlier release took the total for a dataset, and the marks for publishers."""
    rows = [("学校", "教育局"), ("幼儿园", "同上"), ("托儿所", "〃"), ("合计", "3")]
    before = steward.run([dataset(f"{publisher}/{title}", title, publisher) for title, publisher in rows], "--catalogue", "marks")
    steward.file.write_text("名称,提供单位\n" + "".join(f"{title},{publisher}\n" for title, publisher in rows))
    after = steward.run(None, "--catalogue", "marks", "--update", "--strict", new=0, revised=3, marked_gone=1)
    expect("the assets stay", [row["asset"] for row in after] == [row["asset"] for row in before])
    expect(steward.said, "not datasets: 5" in steward.said and "B3, B4" in steward.said)
    steward.run(None, "--catalogue", "marks", "--update", same=3, gone=0)


def row_for_each_file(steward):
    """An earlier release made an asset of each address, and took a placeholder for the name of a parent."""
    def write(*rows):
        steward.file.write_text("title,publisher,parent,download\n" + "".join(f"{title},Harbour,-,{link}\n" for title, link in rows))

    old, new = ([(title, f"https://harbour.example/{title}.{end}") for end in ("csv", "xml")] for title in ("Berths", "Cranes"))
    steward.run([dataset(f"-/Harbour/{title}#{hashlib.sha256(link.encode()).hexdigest()[:12]}", title, "Harbour", "-")
                 for title, link in old], assets_registered=2)
    write(*old, *new)
    steward.run(None, "--update", assets_registered=1, gone=0, left_out=0, organisations_registered=0)
    write(*reversed(old + new))
    steward.run(None, "--update", new=0, gone=0)


def moved_portal(steward):
    for address, new in (("http://www.bay.example/data.json", 1), ("https://bay.example/data.json", 0)):
        steward.file.write_text(json.dumps({"@id": address, "dataset": [dataset("q", "Quays")]}))
        steward.run(None, assets_registered=new, organisations_registered=new)
    steward.run(None, "--catalogue", "bya", "--dry-run", new=1)
    expect("a second registration is announced", "http://www.bay.example/data.json" in steward.said)


def released_dry_run(steward):
    rows = steward.run([dataset("z", "Zoos"), {"identifier": "y"}], "--dry-run")
    expect("the report tells usable records apart", [row["registered"] for row in rows] == [True, False])


def own_export(steward):
    for form in ("dcat", "dcat-us"):
        text = steward.network.cli("export", "catalogue", "--format", form).stdout
        steward.file.write_text(text)
        steward.run(None, "--update", new=0, changed=0, gone=0, same=text.count('"sanquan:seal"'))
        steward.file.write_text(text.replace("Buoys", "Beacons"))
        steward.run(None, new=0, changed=1, gone=0)


def import_catalogue(bin_dir):
    """Only differences are sent, namesakes stay apart, and earlier imports and exports are recognised."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        for part in (updates, owners, released_import, merged_owner, refused_revision, closed_stays_closed, protections_by_hand,
                     stated_access, renumbered_rows, damaged_identifiers, totals_and_dittos, row_for_each_file, moved_portal,
                     released_dry_run, own_export):
            part(Steward(network))
    with Network(bin_dir, validators=1, kind="demo", flags=("--rules", "1")) as network:
        network.start()
        steward = Steward(network)
        steward.run([dataset("1", "می\u200cرود", description="Text"), dataset("2", "Wells")], assets_registered=2)
        steward.run(None, "--update", same=2)
        steward.run([dataset("1", "Ferries"), dataset("2", "Wells")], "--update", code=3, changed=1, revised=0)
        for town in ("East", "West"):
            steward.run([dataset("1", "Schools", "School Office", town)], assets_registered=1, organisations_registered=1)


CASES = [import_catalogue]
