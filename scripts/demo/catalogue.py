"""Chapter 3: the market's catalogues become registered assets, and nothing is dropped silently."""

import json
import os

from . import cast
from .network import results_of

MAPPING = "network-config/mapping"


def plan_import(network, root, out, catalogue):
    """The transactions that `sanquan import` makes of a catalogue, and its counts; its report stands beside them."""
    source = os.path.join(out, catalogue.file)
    with open(source, "wb") as file:
        file.write(catalogue.content)
    stem = os.path.join(out, f"import-{catalogue.layout}")
    plan = network.json("import", "catalogue", source, "--format", catalogue.layout,
                        "--mapping", os.path.join(root, MAPPING, catalogue.mapping), "--as", cast.INFORMATISATION,
                        "--report", f"{stem}.report.jsonl", "--out", f"{stem}.jsonl", "--dry-run")

    def with_chinese(value):
        return value | {"zh": catalogue.chinese[value["en"]]} if value.get("en") in catalogue.chinese else value

    with open(f"{stem}.jsonl") as planned:
        return [json.loads(line, object_hook=with_chinese) for line in planned], plan


def import_all(network, root, out, catalogues):
    """Imports the catalogues; answers {identifier: {"asset", "owner", "sector", "title"}} and the counts by catalogue.

    Owners are registered before the assets that they own, so one transaction follows the other.
    """
    imported, counts = {}, {}
    for catalogue in catalogues:
        transactions, plan = plan_import(network, root, out, catalogue)
        registered = 0
        outcomes = network.submit_many(transactions, connections=1, what=f"registering {catalogue.file}")
        for transaction, outcome in zip(transactions, outcomes):
            for operation, result in zip(transaction["operations"], results_of(outcome)):
                if result["code"] not in ("OK", "ORGANISATION_EXISTS"):
                    raise AssertionError(f"{catalogue.file}: {result}")
                if "register_asset" in operation and result["code"] == "OK":
                    asset = operation["register_asset"]
                    imported[asset["dataset"]["identifier"]] = {
                        "asset": result["subject"], "sector": asset["sector"], "title": asset["dataset"]["title"],
                        "owner": asset["owners"][0]["organisation"]}
                    registered += 1
        counts[catalogue.file] = {"registered": registered, **plan}
    return imported, counts
