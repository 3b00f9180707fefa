"""A stranger's script: fetches every table of a DCAT export with curl and with pandas, and prints their rows as JSON."""

import hashlib
import json
import subprocess
import sys

import pandas
import rdflib
from rdflib.namespace import DCAT, DCTERMS

SPDX = rdflib.Namespace("http://spdx.org/rdf/terms#")


def main() -> None:
    graph = rdflib.Graph().parse(data=sys.stdin.read(), format="json-ld")
    rows = []
    for distribution, address in graph.subject_objects(DCAT.downloadURL):
        content = subprocess.check_output(["curl", "--fail", "--silent", "--show-error", "--retry", "5", str(address)])
        checksum = graph.value(graph.value(distribution, SPDX.checksum), SPDX.checksumValue)
        assert hashlib.sha256(content).hexdigest() == str(checksum), address
        assert graph.value(distribution, DCTERMS.license), address
        rows += pandas.read_csv(str(address)).to_numpy().tolist()
    print(json.dumps(sorted(rows)))


if __name__ == "__main__":
    main()
