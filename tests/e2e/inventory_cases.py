"""Spreadsheets with a portal's own headings. What an earlier release made of them stays one asset for each dataset."""

import json
import shlex
from pathlib import Path

from catalogue_import_cases import Steward
from network import Network, expect

# With these options, today's program reads a portal's sheet as release dc14a9b did once its advice was followed.
AS_ADVISED = ("--columns", "identifier=,publisher=", "--publisher")


def write_portal(steward: Steward, town: str, views: int, rows: list[tuple[str, str, str]]) -> None:
    """Each edition counts other views, so none of its rows has the digest of an earlier one."""
    lines = [f"{town}{office},{town}-{identifier},{town}{title},{views},无条件开放" for identifier, office, title in rows]
    steward.file.write_text("\n".join(["数据资源提供部门,数据集ID,数据资源名称,浏览量,开放属性", *lines]))


def titles_as_identifiers(steward: Steward) -> None:
    rows = [("1", "教育局", "学校"), ("2", "教育局", "名录"), ("3", "园林局", "名录")]
    write_portal(steward, "湖城", 1, rows)
    earlier = steward.run(None, *AS_ADVISED, "湖城市", assets_registered=2, left_out=1)
    later = steward.run(None, "--update", assets_registered=1, revised=2, gone=0)
    expect(f"the assets stay: {later}", [row["asset"] for row in later[:2]] == [row["asset"] for row in earlier[:2]])
    expect(steward.said, steward.answer["columns"]["guessed"] == ["publisher", "identifier"])
    expect(steward.said, steward.answer["columns"]["unused"] == ["浏览量"])
    write_portal(steward, "湖城", 2, rows[::-1])
    again = steward.run(None, "--update", new=0, gone=0, revised=3)
    expect(f"in the next edition too: {again}", [row["asset"] for row in again[::-1]] == [row["asset"] for row in later])


def changed_since_the_advice(steward: Steward) -> None:
    rows = [("1", "水务局", "水井"), ("2", "交通局", "车站")]
    write_portal(steward, "山城", 1, rows)
    steward.run(None, *AS_ADVISED, "山城市", assets_registered=2)
    name = steward.answer["catalogue"]
    write_portal(steward, "山城", 2, rows)
    steward.run(None, "--update", code=2)
    expect(f"it asks: {steward.said}", f"--catalogue {name}" in steward.said)
    steward.run(None, "--update", "--catalogue", name, new=0, gone=0, revised=2)


def damaged_identifiers(steward: Steward) -> None:
    steward.file.write_text("编号,名称,提供单位\nD-1_x000D_,客流_x000D_,文旅局\n007,酒店,文旅局")
    steward.run(None, assets_registered=2)
    steward.file.write_text("编号,名称,提供单位\nD-1,客流,文旅局\n7,酒店,文旅局")
    steward.run(None, "--update", "--catalogue", steward.answer["catalogue"], new=0, gone=0, revised=2)


def namesakes(steward: Steward) -> None:
    def run(pages: str, **counts: int) -> dict[str, str]:
        steward.file.write_text("名称,提供单位,网址\n" + "".join(f"年报,统计局,https://a.example/{page}\n" for page in pages))
        rows = steward.run(None, "--update", "--catalogue", "reports", **counts)
        return {page: row["asset"] for page, row in zip(pages, rows, strict=False)}

    first, both = run("a", assets_registered=1), run("ba", assets_registered=1, gone=0)
    expect("each address keeps its asset", first["a"] == both["a"] and run("b", new=0, marked_gone=1)["b"] == both["b"])


def first_page(steward: Steward) -> None:
    datasets = [{"identifier": f"river-{number}", "title": "River", "publisher": "Port"} for number in range(2)]
    catalogue = {"@context": {}, "@id": "https://river.example/catalog", "@type": "Catalog", "dataset": datasets}
    steward.file.write_text(json.dumps(catalogue))
    steward.run(None, assets_registered=2)
    steward.file.write_text(json.dumps(catalogue | {"dataset": datasets[:1], "hydra:view": {"hydra:next": "?page=2"}}))
    steward.run(None, "--update", gone=0, complete=False)
    steward.run(None, "--update", "--strict", code=2, gone=0)


def advice(steward: Steward) -> None:
    def read(text: str, *flags: str) -> str:
        steward.file.write_text(text)
        return str(steward.network.cli("catalogue", "read", str(steward.file), *flags, check=False).stdout)

    unsure = "名称,谁's 的\n学校,教育局\n"
    for said in (read("名称,数源单位\n学校,教育局\n公园,\n"), read(unsure)):
        expect(f"no single publisher is advised: {said}", "1 left out" in said and "--publisher" not in said)
    ready = next(line.partition("add: ")[2] for line in said.splitlines() if "add: " in line)
    expect(f"the printed line works: {ready}", "1 usable" in read(unsure, *shlex.split(ready)))
    expect("it is advised without such a column", "--publisher NAME" in read("名称\n学校\n"))


def import_inventory(bin_dir: Path) -> None:
    """Headings are guessed and shown back, and no dataset is registered twice or wrongly marked as gone."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        for part in (titles_as_identifiers, changed_since_the_advice, damaged_identifiers, namesakes, first_page, advice):
            part(Steward(network))


CASES = [import_inventory]
