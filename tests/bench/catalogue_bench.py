#!/usr/bin/env python3
"""Measures importing, comparing and searching an invented catalogue of about 1.4 kB per dataset on a new demo network.

With --sheet, it compares importing a spreadsheet with importing a tenth of it. The aim is at most twelve times the time.
"""

import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import time
import urllib.parse

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "e2e"))
from network import Network, expect, wait_for


def dataset(number):
    return {"identifier": f"https://data.example.org/id/{number}", "title": f"Climate readings 丽江市气候 station{number}",
            "description": f"Hourly readings of station {number}, with rain, wind and temperature. " * 12,
            "publisher": {"name": f"Office {number % 50}", "subOrganizationOf": {"name": "Example Province"}},
            "keyword": [f"topic{(number + step) % 500}" for step in range(8)], "accessLevel": "public", "modified": "2024-01-31",
            "license": "https://creativecommons.org/licenses/by/4.0/",
            "distribution": [{"downloadURL": f"https://data.example.org/{number}.csv", "mediaType": "text/csv"}]}


def measure_import(network, file, counter, count):
    began = time.monotonic()
    with subprocess.Popen([network.bin_dir / "sanquan", "--profile", network.root, "--json", "import", "catalogue", file, "--update",
                           "--sector", "S12", "--as", "informatisation-authority"], stdout=subprocess.PIPE) as process:
        answer = json.load(process.stdout)
        usage = os.wait4(process.pid, 0)[2]
    expect(f"{counter} is {count}: {answer}", answer.get(counter) == count)
    print(f"{counter} {count}: {time.monotonic() - began:.2f} s; the client used {usage.ru_utime + usage.ru_stime:.2f} s "
          f"and {usage.ru_maxrss * 1024 / 1e6:.0f} MB", flush=True)
    return time.monotonic() - began


def measure_sheet(options, rows):
    """The seconds to register a sheet with a portal's headings on a network of its own, and to compare it afterwards."""
    with Network(options.bin, validators=options.validators, kind="demo") as network:
        network.start()
        file = network.directory / "inventory.csv"
        with file.open("w") as stream:
            stream.write("序号,数据资源提供部门,数据集ID,数据资源名称,数据资源内容描述,开放属性,更新频率,最近更新日期\n")
            stream.writelines(f"{row + 1},第{row % 50}气象局,D{row},气候观测 {row},第 {row} 站的降水与气温,无条件开放,每月,2026/4/15\n"
                              for row in range(rows))
        return [measure_import(network, file, counter, rows) for counter in ("assets_registered", "same")]


def compare_sheets(options):
    small, large = (measure_sheet(options, rows) for rows in (options.datasets // 10, options.datasets))
    print(f"ten times the rows take {large[0] / small[0]:.1f} times as long to import, and {large[1] / small[1]:.1f} times to compare")


def measure_search(node, word):
    def seconds():
        began = time.monotonic()
        answer = node.get(f"/v1/assets?q={urllib.parse.quote(word)}&limit=20&facets=true")
        return answer and answer["assets"] and time.monotonic() - began

    times = [wait_for("the search answers", seconds, 120) for _ in range(21)]
    print(f"search for {word}: median {statistics.median(times) * 1000:.1f} ms")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", help="folder of the optimised programs")
    parser.add_argument("--datasets", type=int, default=20_000)
    parser.add_argument("--validators", type=int, default=4)
    parser.add_argument("--sheet", action="store_true", help="compare a sheet of --datasets rows with one of a tenth")
    options = parser.parse_args()
    if options.sheet:
        compare_sheets(options)
        return
    with Network(options.bin, validators=options.validators, kind="demo") as network:
        network.start()
        file = network.directory / "data.json"
        with file.open("w") as stream:  # streamed, because a child's peak memory starts at its parent's
            stream.write('{"dataset": [\n')
            stream.writelines((",\n" if number else "") + json.dumps(dataset(number)) for number in range(options.datasets))
            stream.write("]}")
        measure_import(network, file, "assets_registered", options.datasets)
        network.agreed()
        measure_import(network, file, "same", options.datasets)
        for word in ("climate", "丽江气候", f"station{options.datasets - 1}"):
            measure_search(network.nodes[0], word)


if __name__ == "__main__":
    main()
