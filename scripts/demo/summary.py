"""The end of the demo: summary.json, and for the transcript its table, where to look, and more to try."""

import json
import os
import shlex

from . import amounts, datasets
from .language import say
from .progress import SCREEN, bold, table

# What must be so on every machine; everything else is measured.
EXACT = {
    "validators": 4, "audit_nodes": 1, "state_roots_equal": True,
    "voucher_verified": True, "tampered_voucher_refused": True, "kill9_lost_transactions": 0,
    "licence_listings": 50, "trades_not_admitted": 0, "requirement_refused": "price-quality",
    "datasets_provided": 3, "calls_paid": 250, "sealed_settled": 1, "sealed_refunded": 1, "editions_published": 4, "editions_received": 4,
}
LEAST = {"denials_explained": 10, "denial_kinds": 10, "production_refusals": 2, "kill9_acknowledged": 300}


def check(figures, market, loads):
    """An exception that names every figure that is not as it must be."""
    sized = {"licences_bought": len(datasets.BUYERS) * loads.purchases_per_buyer + 1}  # with the frozen download
    wrong = [f"{name} is {figures.get(name)!r}, not {value!r}" for name, value in (EXACT | sized | market.expected).items()
             if figures.get(name) != value]
    wrong += [f"{name} is {figures.get(name)!r}, less than {least}" for name, least in LEAST.items()
              if figures.get(name, 0) < least]
    if figures.get("money_issued") != figures.get("money_accounted_for"):
        wrong.append(f"issued {figures.get('money_issued')}, accounted for {figures.get('money_accounted_for')}")
    became = sum(figures.get(name, 0) for name in ("trades_settled", "trades_denied", "trades_not_admitted"))
    if figures.get("trades_submitted") != became:
        wrong.append("the settled, refused and unadmitted trades do not add up to those submitted")
    if wrong:
        raise AssertionError("; ".join(wrong))


def write(path, figures):
    with open(path + ".new", "w") as file:
        json.dump(figures, file, indent=2, ensure_ascii=False)
        file.write("\n")
    os.replace(path + ".new", path)


def rows(figures):
    yuan = amounts.shown("CNY", figures["money_accounted_for"]["CNY"])
    value = amounts.shown(figures["replay_currency"], figures["replay_value"])
    return [
        ("network", "网络", f"{figures['validators']} validators, {figures['audit_nodes']} audit node, "
                            f"height {figures['height']}, all state roots equal"),
        ("licences", "许可", f"{figures['licence_listings']} offers on sale; {figures['licences_bought']} bought, downloaded and checked, "
                            f"for {amounts.shown('CNY', figures['licence_value'])}"),
        ("freeze", "冻结", f"stopped a download after {figures['frozen_download_bytes']:,} bytes; it resumed when lifted"),
        ("subscription", "订阅", f"{figures['editions_received']} of {figures['editions_published']} editions arrived in the buyer's folder, "
                                "one of them a correction"),
        ("calls", "接口调用", f"{figures['calls_paid']} answered and paid once each, for {amounts.shown('CNY', figures['calls_value'])}; "
                          "a retry and a failure cost nothing"),
        ("sealed", "密封交付", f"a cheat was proven, and the contracts refunded {amounts.shown('CNY', figures['sealed_refund_value'])}"),
        ("catalogue", "目录", f"{figures['datasets_imported']:,} {figures['market']} datasets registered, "
                             f"{figures['datasets_revised']} revised by a second import"),
        ("ownership", "所有权", f"{figures['replay_settled']:,} {figures['market']} sales settled for {value}; "
                           f"{figures['replay_refused']:,} refused"),
        ("all trades", "交易", f"{figures['trades_submitted']:,} submitted (including the speed test), "
                               f"{figures['trades_settled']:,} settled, {figures['trades_denied']:,} refused"),
        ("money", "资金", f"{yuan} issued and accounted for; the other currencies balance too"),
        ("refusals", "拒绝", f"{figures['denial_kinds']} kinds explained in English and Chinese"),
        ("voucher", "凭证", f"verified offline; all {figures['tampered_copies']} changed copies refused"),
        ("kill -9", "强制终止", f"{figures['kill9_lost_transactions']} of {figures['kill9_acknowledged']} "
                            "acknowledged transactions lost"),
        ("speed", "速度", f"{figures['transactions_per_second']:.0f} transactions/s one by one, "
                          f"{figures['operations_per_second']:.0f} operations/s in batches"),
        ("finality", "确认时延", f"p50 {figures['finality_ms_p50']} ms, p99 {figures['finality_ms_p99']} ms at light load"),
        ("time", "用时", f"{figures['wall_seconds']} s"),
    ]


def show_origin(market):
    SCREEN.print(say(market.label.en, market.label.zh))
    for credit in market.credits:
        SCREEN.print(f"  {credit}")


def show_screens(screens):
    for title, command, output in screens:
        SCREEN.detail()
        SCREEN.detail(bold(title))
        for line in (f"$ sanquan {command}", *output.splitlines()):
            if line:
                SCREEN.detail(f"  {line}")


def show(figures, stage, out, sanquan, running):
    SCREEN.detail()
    SCREEN.detail(bold("What happened 结果"))
    table(rows(figures))
    show_screens(stage.screens)
    SCREEN.detail()
    SCREEN.detail(bold("Where to look 查看"))
    table([(f"{out}/summary.json", "every figure above"),
           (f"{out}/files/", "each seller's files, and each buyer's copies and vouchers"),
           (f"{out}/import-*.report.jsonl", "how each catalogue entry was imported"),
           (f"{out}/proofs/", "the voucher and the other proofs, for anyone to verify"),
           (f"{out}/network/nodes/*/node.log", "what each node did"),
           (f"{out}/network/serve-*.log", "who downloaded or called what"),
           ("docs/README.md", "a working day of a member, a regulator and an owner; calls and sealed delivery")])
    SCREEN.detail()
    SCREEN.detail(bold("More to try 更多命令"))
    SCREEN.detail(f"  {sanquan} verify {out}/{os.path.relpath(stage.files['purchase'], stage.out)} --genesis-digest {figures['genesis_digest']}")
    if running:
        SCREEN.detail(f"  {sanquan} --profile {out}/network market search solar")
        SCREEN.detail(f"  {sanquan} --profile {out}/network {shlex.join(stage.calls.call_command('Lijiang'))}")
        SCREEN.detail("  ./demo stop")
    else:
        SCREEN.detail(f"  {sanquan} explain LEVEL_CORE --lang zh")
        SCREEN.detail(f"  ./demo --keep && {sanquan} --profile {out}/network market search solar")
