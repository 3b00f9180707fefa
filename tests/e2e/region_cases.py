"""Goal: every listed region can be named, whether genesis, the default rows or a proposal lists it.

Method: the command line, on a network with one validator.
"""

import json

from approve_cases import Offices, shows
from network import Network, expect


def joins_from_each_region(offices: Offices) -> None:
    for typed, code in (("云南", "530000"), ("五华", "530102"), ("Japan", "JP"), ("LA", "LA"), ("越南", "VN"), ("sg", "SG"),
                        ("Thailand", "TH")):
        file = offices.network.root / offices.answer("join", "siam-travel", "--region", typed)["file"]
        expect(f"{typed} is {code}", json.loads(file.read_text("utf-8"))["organisation"]["region"] == code)
    shows(offices.run("approve", str(file), "--as", "informatisation-authority"), "Thailand (TH)", "Registered")


def regions(bin_dir: str) -> None:
    """Countries and added regions work by code and by name, for companies and for places of use."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        offices = Offices(network)

        def run(line: str) -> str:
            return str(offices.answer(*line.split())["receipt"]["results"][0].get("subject"))

        for row in ("JP --title-en Japan --title-zh 日本", "530102 --title-en Wuhua --title-zh 五华区"):
            proposal = run(f"govern code-list region {row} --as leading-group-1")
            for voter in (1, 2):
                run(f"govern vote --proposal {proposal} --approve --as leading-group-{voter}")
        joins_from_each_region(offices)

        register = "org register --id X-FAR --name-en Far --kind ENTERPRISE --source test --as informatisation-authority --region"
        canada = network.cli(*register.split(), "CA", check=False)
        expect(f"CA is not taken for Cambodia: {canada}", canada.returncode != 0 and "code-lists show region" in canada.stderr)
        run(f"{register} 老挝")
        shows(offices.run("org", "show", "X-FAR"), "Laos (LA)")

        asset, = offices.register("Tides", owner="X-PLATFORM-COMPANY")
        for office in ("secrecy-authority", "sector-authority"):
            offices.run("approve", asset, "--wait", "--as", office)
        grant = run(f"right grant --asset {asset} --holder data-exchange --right USAGE --action USE --until +1d "
                    "--constraint spatial:isAnyOf:泰国,CA --as platform-company")
        for place, code in (("Thailand", 0), ("CA", 0), ("Cambodia", 3)):
            offices.run(*f"right use --grant {grant} --action USE --count 1 --spatial {place} --as data-exchange".split(), code=code)


CASES = [regions]
