"""What a person types is what is signed, and the screen says what happened. Each step compares a screen with the JSON."""

import json
import shlex
import tomllib

from cli_cases import FIRST_ASSET, Examples
from network import Network, expect


def screen(network, line, *wanted, without=(), stdin=None):
    done = network.cli(*shlex.split(line), stdin=stdin, check=False)
    text = done.stderr + done.stdout
    expect(f"{line}\nshows {wanted} and none of {without}:\n{text}",
           all(one in text for one in wanted) and not any(one in text for one in without))
    return done.stdout


def money(network):
    issue = "org issue-money --as settlement-bank --to data-exchange --reference"
    screen(network, f"{issue} a --money '5,000.00 CNY'", "CNY 5,000.00 (five thousand yuan)", "balance = CNY 5,000.00")
    screen(network, f"{issue} b --money 5:CNY --lang zh", "人民币伍分", "余额 = CNY 5,000.05")
    for doubtful in ("'125 CNY'", "12,500:CNY", "1.250:CNY", "1.00:QQQ"):
        screen(network, f"{issue} c --money {doubtful}", "BAD_AMOUNT")


def without_genesis(network):
    """The decimals then come from a node's genesis, or for a voucher from ISO 4217."""
    voucher = network.directory / "balance.voucher"
    network.cli("prove", "state", "balance/X-DATA-EXCHANGE/CNY", "--as", "data-exchange", "-o", str(voucher))
    profile = tomllib.loads((network.root / "client.toml").read_text(encoding="utf-8"))
    shown = network.cli("verify", str(voucher), "--genesis-digest", profile["chain_id"], profile=False).stdout
    expect(f"a stranger reads the amount: {shown}", "CNY 5,000.0" in shown)
    genesis = network.root / profile["genesis"]
    moved = genesis.rename(network.directory / "moved")
    screen(network, "org balance data-exchange --as data-exchange", "CNY 5,000.05")
    moved.rename(genesis)


def partly_refused(network):
    operations = json.dumps([{"issue_money": {"to": "X-DATA-EXCHANGE", "reference": reference,
                                              "money": {"currency": "CNY", "amount": "500"}}} for reference in "za"])
    for mode, done, told in (("ATOMIC", False, "[0] not done"), ("INDEPENDENT", True, "1 done, 1 refused")):
        answer = json.loads(screen(network, f"--json submit --file - --as settlement-bank --mode {mode}", stdin=operations))
        expect(f"{mode}: {answer}", [one["done"] for one in answer["receipt"]["results"]] == [done, False]
               and (answer["operations_done"], answer["operations_refused"], answer["receipt"]["done"]) == (done, 1, False))
        screen(network, f"explain {answer['id']} --as settlement-bank", told, without=[] if done else ["balance"])
        screen(network, f"explain {answer['id']} --lang zh", "发送方已使用过该编号", without=["transaction", "sealed"])


def grant(network):
    file = network.directory / "grant.tx"
    line = (f"right grant --asset {FIRST_ASSET} --holder platform-company --right 经营管理权 --action LIST --from 2090-01-01 "
            f"--until 2090-01-31 --as sector-authority --out {file}")
    screen(network, line, "without --price-min", f"Air quality 2024 ({FIRST_ASSET})", "2090-01-01 00:00:00 +08:00",
           "2090-01-31 23:59:59 +08:00")
    screen(network, f"{line} --price-min 1.00:CNY --constraint payAmount:eq:5.00:CNY --constraint dateTime:lteq:2090-01-15",
           "payment per use is CNY 5.00", without=["warning"])
    screen(network, f"cosign {file} --json", '["500"]', '["2090-01-15T23:59:59.999+08:00"]')
    screen(network, f"cosign {file} --zone UTC --lang zh", "有效期至: 2090-01-31 15:59:59 +00:00", "权利: 经营管理权")
    screen(network, f"submit {file}", "right.grant", without=["CONSTRAINT_MALFORMED"])


def freeze_again(network):
    subject = f"--subject asset/{FIRST_ASSET} --reason leak"
    freeze = f"govern freeze {subject} --until +30m --evidence"
    screen(network, f"{freeze} {'1' * 64} --as secrecy-authority", "OK")
    screen(network, f"govern lift-freeze {subject} --as secrecy-authority", "warning: once you lift")
    screen(network, f"{freeze} {'2' * 64} --as secrecy-authority", "wait until", "needs both", without=["different from"])
    screen(network, f"{freeze} {'1' * 64} --as secrecy-authority", "wait until", "different from")


def notation(bin_dir):
    """Money, dates and names go in as people write them and come back as people read them."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        registered = Examples(network).run("asset", "register", **{"S01": "tourism", "530000": "云南"})
        expect(f"sector and region are found by name: {registered}", registered["subject"] == FIRST_ASSET)
        money(network)
        without_genesis(network)
        partly_refused(network)
        grant(network)
        freeze_again(network)
        screen(network, "explain review-missing", "secrecy authority", "sanquan asset review")


CASES = [notation]
