"""The screen that ends the demo: a purchase, a trace and an alert, as the ledger gives them to their readers, and the next command."""

import argparse
import os
import shlex
import shutil
from typing import Any

from . import amounts, cast, proofs
from .language import pick, say
from .market import Name
from .progress import SCREEN, TERMINAL, bold, wrap

Json = dict[str, Any]
View = list[str]  # a heading and its lines


def purchase_view(trade: Json) -> View:
    buyer, title, price = pick(trade["buyer"]["name"]), pick(trade["title"]), amounts.shown(**trade["price"])
    lines = [
        say(f"A member's purchase: {buyer}", f"会员的一次购买：{buyer}"),
        say(f"A licence to “{title}” for {price}", f"以 {price} 购得“{title}”的使用许可"),
    ]
    for payment in trade["payments"]:
        money, payee = amounts.shown(**payment["money"]), pick(payment["payee"]["name"])
        lines.append(say(f"{money:>14} went to {payee}", f"{money:>14} 付给{payee}"))
    return lines


def trace_view(trace: Json, parts: list[Json], names: dict[str, str]) -> View:
    """`parts` are the payees' rows in the table of deals. The owner has one for the product, and one for each of its sources."""
    product, [owner] = trace["asset"], trace["payees"]
    [deal] = [one for one in trace["deals"] if "income" in one]
    buyer, price = names[deal["buyer"]], amounts.shown(**deal["price"])
    own = [part for part in parts if part["deal"] == deal["id"] and part.get("payee") == owner]
    promised, received = (amounts.shown(deal["price"]["currency"], sum(int(one[name]) for one in own)) for name in ("promised", "received"))
    return [
        say(f"An owner's trace: {names[owner]}", f"所有权人的追溯：{names[owner]}"),
        f"{pick(product['title'])}  {product['code']}",
        *(say(f"├─ made from “{names[code]}”", f"├─ 来源：{names[code]}") for code in trace["sources"]),
        say(f"└─ licensed to {buyer} for {price}", f"└─ 以 {price} 许可给{buyer}"),
        say(f"   This owner was promised {promised}, and received {received}.", f"   该所有权人应得 {promised}，实得 {received}。"),
    ]


def alert_view(alert: Json, title: str) -> View:
    before, after = (amounts.shown(alert["currency"], alert[name]) for name in ("compared", "amount"))
    return [
        say(f"A regulator's alert: {title}", f"监管方的一条预警：{title}"),
        say(alert["sentence"], alert["sentence_zh"]),
        say(f"It sold for {before}, and then for {after}.", f"上次成交价为 {before}，本次为 {after}。"),
    ]


def read_views(stage: Any) -> list[View]:
    network, owner = stage.network, stage.story.owners[0]
    [purchase] = proofs.verified(network, [stage.licences.bought[0][1]["voucher"]], stage.genesis)
    parties = (owner, cast.BUYER)
    trace = network.json("trace", stage.story.product, "--as", owner)
    paths = [f"/v1/deals?asset={stage.story.product}&table=parts", *(f"/v1/organisations/{party}" for party in parties)]
    deals, *records = network.get_many(paths, owner)
    names = {party: pick(record["organisation"]["name"]) for party, record in zip(parties, records, strict=True)}
    for source in network.get_many([f"/v1/assets/{code}" for code in trace["sources"]], owner):
        names[source["code"]] = pick(source["dataset"]["dataset"]["title"])
    # `lang=zh` adds the Chinese sentence to the English one.
    [alert] = network.get("/v1/reports/alerts?rule=price-jump&limit=1&lang=zh", cast.REGULATOR)["tables"][0]["rows"]
    title = network.json("asset", "show", alert["asset"], "--as", cast.REGULATOR)["dataset"]["dataset"]["title"]
    return [purchase_view(purchase["trade"]), trace_view(trace, deals["tables"][0]["rows"], names), alert_view(alert, pick(title))]


def show(views: list[View], label: Name, transcript: str) -> None:
    """Repeats the market's label, because real publishers may stand beside invented payments."""
    for heading, *lines in views:
        SCREEN.print(f"\n{bold(heading)}")
        for line in lines:
            SCREEN.print("\n".join(wrap(f"  {line}", shutil.get_terminal_size().columns)) if TERMINAL else f"  {line}")
    SCREEN.print(f"\n{say(label.en, label.zh)}")
    SCREEN.print(say(f"The whole story is in {transcript}.", f"完整记录见 {transcript}。"))


def show_next(stage: Any, out: str, sanquan: str, options: argparse.Namespace) -> None:
    """The command repeats this run's choices, so that it meets the same market, language and programs."""
    setting = ""
    if options.keep:
        buyer, listing = stage.licences.next_purchase()
        SCREEN.print(bold(say("Next, buy a licence yourself:", "下一步：亲自购买一份许可")))
        command = [sanquan, "--profile", f"{out}/network", "buy", listing, "-o", f"{out}/files/mine.csv", "--as", buyer]
    else:
        SCREEN.print(bold(say("Next, keep the market running, and buy in its shop:", "下一步：让市场保持运行，到商城亲自购买")))
        command = ["./demo", "--keep", *(["--data", str(options.data)] if options.data else [])]
        if build := os.environ.get("SANQUAN_BUILD_DIR"):
            setting = f"SANQUAN_BUILD_DIR={shlex.quote(build)} "
    if options.lang:
        command += ["--lang", options.lang]
    SCREEN.print(f"  {setting}{shlex.join(command)}")
