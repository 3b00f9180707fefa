"""The catalogue is searched, counted and exported, before and after revisions. rdflib judges the JSON-LD."""

import json
import subprocess
import urllib.parse

from import_cases import send_lines
from network import Network, expect, wait_for

AUTHORITY = "informatisation-authority"
LICENCE = "https://creativecommons.org/licenses/by/4.0/"
FILLERS = 520  # more than a page
DATASETS = {
    "rain": ({"title": {"en": "Rainfall"}, "license": "Ask us first", "keywords": ["气候"], "landing_page": "http://例子：80/[a"},
             {"description": {"en": "Climate of two cities, with Bogotá"}, "translations": [{"language": "no tag!", "title": "Lluvia"}]}),
    "climate": ({"title": {"zh": "云南省气候变化（ＰＭ２）", "en": "Climate trends"}, "license": LICENCE, "issued": "2024-02",
                 "temporal": "2020/2024-01-31"},
                {"publisher_path": ["City", "Bureau"],
                 "distributions": [{"download_url": "https://example.org/a b.json", "media_type": "application/json"}]}),
    "secret": ({"title": {"en": "Climate shelters"}, "access": "NON_PUBLIC", "publisher": "Hidden office"}, {}),
    **{f"n{n}": ({"title": {"en": f"Filler {n}"}, "catalogue": "fill"}, {}) for n in range(FILLERS)},
}
RDF_READER = """
import json, sys, rdflib
graph = rdflib.Graph().parse(data=sys.stdin.read(), format="json-ld")
graph.serialize(format="nt")
print(json.dumps([[str(part) for part in triple] for triple in graph]))
"""


def expect_equal(what, got, wanted):
    expect(f"{what}: got {got}, wanted {wanted}", got == wanted)


def register(network):
    operations = [{"register_asset": {
        "dataset": {"identifier": name, "catalogue": "city", "publisher": "Bureau", "media_type": "text/csv", "access": "PUBLIC",
                    **dataset},
        "details": details, "owners": [{"organisation": "X-INFORMATISATION-AUTHORITY", "basis_points": 10000}],
        "sector": "S01", "region": "530000", "level": "GENERAL", "source_class": "PUBLIC_DATA"}}
        for name, (dataset, details) in DATASETS.items()]
    for at in range(0, len(operations), 150):
        network.cli("submit", "--jsonl", "-", "--wait", "final", stdin=json.dumps({"as": AUTHORITY, "operations": operations[at:at + 150]}))


def search(network, *arguments):
    return [json.loads(line) for line in network.cli("--json", "asset", "search", *arguments).stdout.splitlines()]


def finds(network, questions):
    for question, wanted in questions.items():
        expect_equal(question, [hit["identifier"] for hit in search(network, *question.split())], wanted.split())


def counts(network, facet, *arguments):
    return {item["value"]: item["count"] for item in search(network, "--counts", *arguments)[0]["facets"][facet]}


def check_search(network, node):
    finds(network, {"气候": "climate rain", "CLIMAT": "climate rain", "化": "climate", "气候变化 trend pm2": "climate", "候气": "",
                    "city bogota": "rain", "lluvia": "rain", "filler 51": "n51", "climate filler": "", "shelters": "",
                    "--access NON_PUBLIC": "", "云南气候": "climate", "贵州气候": "",
                    "climate --as regulator": "climate secret rain", "--format application/json": "climate", "climate --sector S02": "",
                    "filler --all": " ".join(f"n{n}" for n in range(FILLERS))})
    expect_equal("strangers count", counts(network, "publisher", "climate"), {"Bureau": 2})
    expect_equal("members count", counts(network, "publisher", "climate", "--as", "regulator"), {"Bureau": 2, "Hidden office": 1})
    first = wait_for("an answer", lambda: node.get("/v1/assets?limit=1&q=" + urllib.parse.quote("气候")))
    expect_equal("the total", first["total"], 2)
    finds(network, {f"气候 --cursor {first['next_cursor']}": "rain"})
    for target in ("assets?q=%ff", "assets?q=!", "assets?q=" + "a" * 513, "assets?q=a&at=1", "assets?q=a&cursor=", "assets?gone=yes",
                   "assets?access=open", "catalogue?format=xml", "catalogue/entries?limit=5001", "catalogue/entries?cursor=x"):
        expect_equal(target, node.ask(f"/v1/{target}")[0], 400)


def check_rdf(network, codes):
    document = network.cli("export", "catalogue", "--catalogue", "city", "--as", "regulator").stdout
    # Debian's rdflib belongs to Debian's interpreter.
    read = subprocess.run(["/usr/bin/python3", "-c", RDF_READER], input=document, text=True, capture_output=True, check=False)
    expect(f"rdflib (python3-rdflib) reads the export: {read.stderr}", read.returncode == 0 and not read.stderr)
    triples = json.loads(read.stdout)
    dcat, dct = "http://www.w3.org/ns/dcat#", "http://purl.org/dc/terms/"

    def follow(*path):
        nodes = {json.loads(document)["@id"]}
        for step in (dcat + "dataset", *path):
            nodes = {value for subject, predicate, value in triples if subject in nodes and predicate == step}
        return nodes

    expect_equal("only public datasets", follow(dct + "identifier"), {codes["rain"], codes["climate"]})
    expect_equal("titles", follow(dct + "title"), {"Rainfall", "Lluvia", *DATASETS["climate"][0]["title"].values()})
    expect("a licence by address", LICENCE in follow(dct + "license"))
    expect_equal("a licence in words", follow(dct + "license", "http://www.w3.org/2000/01/rdf-schema#label"), {"Ask us first"})
    expect_equal("files", follow(dcat + "distribution", dcat + "downloadURL"), {"https://example.org/a%20b.json"})
    expect_equal("period", follow(dct + "temporal", dcat + "endDate"), {"2024-01-31"})
    parent = "http://www.w3.org/ns/org#subOrganizationOf"
    expect_equal("parent", follow(dct + "publisher", parent, "http://xmlns.com/foaf/0.1/name"), {"City"})


def check_round_trip(network, node):
    before = node.get("/v1/catalogue/entries")["entries"]
    expect_equal("public entries", len(before), FILLERS + 2)
    for form in ("dcat", "dcat-us"):
        file = str(network.directory / f"{form}.json")
        network.cli("export", "catalogue", "--format", form, "--out", file)
        summary = json.loads(network.cli("--json", "import", "catalogue", file, "--as", AUTHORITY, "--update").stdout.splitlines()[-1])
        expect_equal(form, [summary[key] for key in ("new", "changed", "gone", "same")], [0, 0, 0, len(before)])
    expect("importing changed nothing", node.get("/v1/catalogue/entries")["entries"] == before)


def check_revisions(network, node, codes):
    changes = {"climate": {"dataset": {"access": "NON_PUBLIC"}}, "rain": {"gone": True},
               "n7": {"dataset": {"title": {"en": "Rainfall again"}}}}
    send_lines(network, [(AUTHORITY, "revise_dataset", {"asset": codes[name], "reason": "test", **change})
                         for name, change in changes.items()])
    revised = {"气候": "rain", "trends --as regulator": "climate", "filler 7": "", "rainfall": "n7 rain", "--gone true": "rain"}
    finds(network, revised)
    expect_equal("a closed dataset is not counted", counts(network, "license"), {"": FILLERS, "Ask us first": 1})
    expect_equal("nor exported", node.get("/v1/catalogue?catalogue=city")["dcat:dataset"], [])
    expect_equal("nor shown", node.ask(f"/v1/catalogue/datasets/{codes['climate']}")[0], 401)
    expect("a gone dataset keeps its address", node.get(f"/v1/catalogue/datasets/{codes['rain']}")["sanquan:gone"])
    node.stop()
    network.start([node])
    finds(network, revised)


def catalogue_search(bin_dir):
    """Search, counts and export follow the ledger, and show nobody more than the list does."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        [node] = network.validators
        network.start([node])
        finds(network, {"climate": ""})
        register(network)
        codes = {entry["identifier"]: entry["code"] for entry in node.get("/v1/catalogue/entries")["entries"]}
        check_search(network, node)
        check_rdf(network, codes)
        check_round_trip(network, node)
        check_revisions(network, node, codes)


CASES = [catalogue_search]
