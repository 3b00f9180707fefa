"""The market's catalogues become registered assets, and a second import sends only what has changed."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from . import cast
from .market import Catalogue
from .network import Network

MAPPING = "network-config/mapping"
# What each layout calls its list of records, and a record's identifier, title and access.
MEMBERS = {
    "dcat-us": ("dataset", "identifier", "title", "accessLevel"),
    "firstdata": ("sources", "id", "name", None),
}
DIFFERENCE = {"new": 1, "changed": 3, "gone": 1}

Json = dict[str, Any]


def run_import(network: Network, root: str, catalogue: Catalogue, source: Path, *flags: str) -> Json:
    """Answers the counts that `sanquan import catalogue` prints."""
    name, mapping = catalogue.file.split(".")[0], str(Path(root, MAPPING, catalogue.mapping))
    options = ("--catalogue", name, "--mapping", mapping, "--as", cast.INFORMATISATION)
    counts: Json = network.json("import", "catalogue", str(source), *options, *flags)
    return counts


def import_first(network: Network, root: str, out: str, catalogue: Catalogue) -> tuple[dict[str, Json], Json]:
    """Answers each dataset's line of the report by its identifier, and the counts."""
    source, report = Path(out, catalogue.file), Path(out, f"import-{catalogue.layout}.report.jsonl")
    source.write_bytes(catalogue.content)
    counts = run_import(network, root, catalogue, source, "--strict", "--report", str(report))
    lines = map(json.loads, report.read_bytes().splitlines())
    return {line["identifier"]: line for line in lines if line.get("asset")}, counts


def with_suffix(title: str | dict[str, str], chinese: str, english: str) -> str | dict[str, str]:
    if isinstance(title, str):
        return f"{title} ({english})"
    return {key: f"{text}（{chinese}）" if key == "zh" else f"{text} ({english})" for key, text in title.items()}


def make_second_edition(catalogue: Catalogue) -> str:
    """Invents the changes of DIFFERENCE among the last records, which the story does not use."""
    listed, identifier, title, access = MEMBERS[catalogue.layout]
    document = json.loads(catalogue.content)
    records = document[listed]
    records.pop()
    last = records[-1]
    added = last | {identifier: "invented-supplement", title: with_suffix(last[title], "虚构增补", "invented supplement")}
    for record in records[-DIFFERENCE["changed"] :]:
        if access and record is last:
            record[access] = "non-public"
        else:
            record[title] = with_suffix(record[title], "修订版", "revised")
    records.append(added)
    return json.dumps(document, indent=1)


def import_again(network: Network, root: str, out: str, catalogue: Catalogue) -> Json:
    """Imports the second edition, and checks that the ledger then agrees with it."""
    source, report = Path(out, f"second-{catalogue.file}"), Path(out, f"import-{catalogue.layout}-second.report.jsonl")
    source.write_text(make_second_edition(catalogue))
    reason = "second edition, invented for the demo"
    counts = run_import(network, root, catalogue, source, "--update", "--reason", reason, "--report", str(report))
    after = run_import(network, root, catalogue, source, "--dry-run")
    if any(counts[kind] != number or after[kind] for kind, number in DIFFERENCE.items()):
        raise AssertionError(f"{source.name}: {summarise(counts)}; afterwards {summarise(after)}")
    return counts


def summarise(counts: Json) -> str:
    return "{new} new, {changed} changed, {gone} gone, {same} the same".format_map(counts)


def describe_changes(counts: Json) -> Iterator[str]:
    """One line for each changed dataset, with the first of its fields that differs."""

    def ending(value: str) -> str:
        return value if len(value) <= 48 else "…" + value[-47:]

    for change in counts["changes"]:
        for field in change["fields"][:1]:
            yield f"{change['asset']} {field['field']}: {ending(field['from'])} → {ending(field['to'])}"
