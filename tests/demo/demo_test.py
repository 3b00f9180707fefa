"""The demo as a user runs it. Usage: demo_test.py story|interrupt BUILD_DIR OUT_DIR

story      plays the short demo and checks summary.json on its own, without the demo's code; then tries what it names
           to try next on the network that it left running.
interrupt  sends SIGINT while the network runs, and while members buy, and again while it stops: no
           process may stay behind, also when whoever read the output is gone (`./demo | tee log`).
"""

import http.client
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
DEADLINE_SECONDS = 120
POLL_SECONDS = 0.05
LINES_MAX = 70  # of 100; the rest is for the build
SCREEN_LINES = 24

EXACT = {
    "validators": 4, "audit_nodes": 1, "state_roots_equal": True, "datasets_imported": 256,
    "market": "invented", "replay_currency": "CNY", "replay_settled": 47, "replay_refused": 3, "replay_value": "413746000",
    "editions_published": 4, "editions_received": 4, "subscription_value": "90000",
    "licence_listings": 50, "licences_bought": 9, "licence_value": "2330000",
    "calls_paid": 250, "calls_value": "50", "sealed_settled": 1, "sealed_refunded": 1,
    "voucher_verified": True, "tampered_voucher_refused": True, "kill9_lost_transactions": 0,
    "kill9_acknowledged": 300, "replay_signed_by_both": 22, "trades_not_admitted": 0, "denials_explained": 15,
    "denial_kinds": 15, "production_refusals": 2, "requirement_refused": "price-quality", "datasets_revised": 3,
}
POSITIVE = ("height", "trades_submitted", "trades_settled", "trades_denied", "denials_explained",
            "transactions_per_second", "operations_per_second", "finality_ms_p50", "finality_ms_p99", "wall_seconds",
            "frozen_download_bytes")


def command(build, out, *more):
    return [sys.executable, "-m", "scripts.demo.main", "--build", build, "--out", out, "--lang", "en", *more]


def processes_under(out):
    """Process ids of programs that were started with a file under `out`, this one and its parent excepted."""
    found = []
    for entry in pathlib.Path("/proc").iterdir():
        if entry.name.isdigit() and int(entry.name) not in (os.getpid(), os.getppid()):
            try:
                words = (entry / "cmdline").read_bytes().split(b"\0")
            except OSError:
                continue
            if any(os.fsencode(out) + b"/" in word for word in words):
                found.append(int(entry.name))
    return found


def wait_for(what, condition):
    end = time.monotonic() + DEADLINE_SECONDS
    while not condition():
        assert time.monotonic() < end, f"not within {DEADLINE_SECONDS} s: {what}"
        time.sleep(POLL_SECONDS)


def story(build, out):
    with tempfile.TemporaryFile("w+", encoding="utf-8") as told:
        done = subprocess.run(command(build, out, "--short", "1", "--fresh", "1", "--keep", "1"), cwd=ROOT, stdout=told,
                              check=False)
        told.seek(0)
        text = told.read()
    print(text)
    assert done.returncode == 0, done.returncode
    transcript = pathlib.Path(out, "transcript.txt").read_text(encoding="utf-8")
    try_next(transcript)
    assert console_answers(text) == pathlib.Path(build, "share/sanquan/console/index.html").exists()
    assert five_nodes_run(out) and not processes_under(f"{out}/load"), processes_under(out)
    market_is_clean(build, out)
    calls_and_cheat_are_on_the_ledger(build, out, transcript)
    subscription_is_on_the_ledger(build, out)
    subprocess.run(command(build, out, "--stop", "1"), cwd=ROOT, check=True)
    assert not processes_under(out), processes_under(out)
    assert not console_answers(text)
    figures = json.loads((pathlib.Path(out) / "summary.json").read_text())
    wrong = {name: figures.get(name) for name, value in EXACT.items() if figures.get(name) != value}
    assert not wrong, f"expected {EXACT}, found {wrong}"
    not_positive = [name for name in POSITIVE if not figures.get(name, 0) > 0]
    assert not not_positive, f"no figure: {not_positive}"
    assert figures["trades_submitted"] == figures["trades_settled"] + figures["trades_denied"], figures
    assert figures["trades_settled"] > figures["replay_settled"], figures
    assert figures["money_issued"] == figures["money_accounted_for"] != {}, figures
    assert set(figures["money_issued"]) == {"CNY", "JPY", "XTS"}, figures
    assert figures["money_issued"]["JPY"] == str(figures["kill9_acknowledged"]), figures
    assert all(amount.isdigit() for amount in figures["money_issued"].values()), figures
    assert figures["build"], figures
    assert len(figures["planted_trades"]) == 6, figures
    screen_is_readable(text, transcript)
    reports = transcript.partition("What happened")[2]
    for shown in ("settled for CNY 4,137,460.00", "cut flower", "compared      CNY ", "CNY 34,850.00"):  # the last is a closing balance
        assert shown in reports, (shown, reports)
    assert "debit" in reports.partition("$ sanquan statement")[2].splitlines()[1], "the statement is not a table"
    assert "CNY 120,000.00" in transcript.partition("INSUFFICIENT_FUNDS")[2], "a refusal shows fen instead of yuan"
    assert "大理州景区实时客流" in transcript.partition("Provenance of the sold asset")[2], "the ledger holds no Chinese title"


def screen_is_readable(text, transcript):
    """All chapters in few lines of one language, and then one screen with a seller's part, an owner's part and a jumped price."""
    lines = text.splitlines()
    assert len(lines) <= LINES_MAX and set(lines) <= set(transcript.splitlines()), text
    assert "An invented Yunnan market" in lines[0] and len(re.findall(r"^[ 1]\d\. ", text, re.MULTILINE)) == 19, text
    assert not [line for line in lines if "/" not in line and re.search("[一-鿿]", line)], text
    last_screen = "\n".join(lines[-SCREEN_LINES:])
    for shown in ("A member's purchase", "CNY 1,746.00 went to Baoshan", "made from “Dali", "received CNY 28,750.00",
                  "CNY 28,080.00, and then for CNY 3,369,600.00", "transcript.txt", "network buy L-"):
        assert shown in last_screen, (shown, last_screen)


def ask_regulator(build, out, *words):
    command = [f"{build}/bin/sanquan", *words, "--json", "--profile", f"{out}/network", "--as", "regulator"]
    return json.loads(subprocess.run(command, cwd=ROOT, capture_output=True, check=True).stdout)


def calls_and_cheat_are_on_the_ledger(build, out, told):
    """The first meter paid for 250 calls, and the only refund came from the buyer's own proof."""
    def rows(kind):
        return ask_regulator(build, out, "journal", "--kind", kind)["tables"][0]["rows"]

    meter = ask_regulator(build, out, "get", f"/v1/meters/{rows('meter')[0]['subject']}")["meter"]
    assert (meter["status"], meter["claimed"], meter["paid"]["amount"]) == ("METER_CLOSED", "250", "50"), meter
    [refund] = rows("refund")
    assert (refund["operation"], refund["sender"]) == ("prove_bad_chunk", refund["buyer"]), refund
    assert "rain_mm_tomorrow" in told and "CHEAT_PROVEN" in told


def subscription_is_on_the_ledger(build, out):
    """The subscription's price waits in escrow, and its series has a correction."""
    [deposit] = [one for one in ask_regulator(build, out, "get", "/v1/deposits")["deposits"] if one["subscription"]]
    assert deposit["rest"]["amount"] == "90000", deposit
    editions = ask_regulator(build, out, "get", f"/v1/assets/{deposit['asset']}/editions")["editions"]
    assert [(one["state"], one["replaces"]) for one in editions] == [("OK", 0)] * 3 + [("OK", 2)], editions


def market_is_clean(build, out):
    """The network that is left holds neither the load tests' money nor their alerts. Its shop is full, and every listing has a service."""
    def get(path):
        return ask_regulator(build, out, "get", path)

    assert [host["organisation"] for host in get("/v1/hosts")["hosts"]] == ["X-DATA-EXCHANGE"]
    assert list(get("/v1/supply")["supply"]) == ["CNY"]
    assert len(get("/v1/reports/alerts")["tables"][0]["rows"]) < 20
    listings = get("/v1/market/listings?open=true&details=true&limit=100")["listings"]
    assert len(listings) == 52 and all(listing["about"]["has_service"] for listing in listings), listings
    assert sum(listing["about"]["public"] for listing in listings) == 51, listings
    assert len(get("/v1/statements?form=sample-consent&limit=100")["statements"]) == 48


def try_next(told):
    """The commands that the demo names at its end work on the network that it left running.

    All but `./demo stop`, which would end the network of a user who played the demo before.
    """
    ending = told.partition("More to try")[2].splitlines()
    commands = [line for line in ending if "bin/sanquan " in line]
    assert len(commands) == 4 and "  ./demo stop" in ending, told
    for line in commands:
        done = subprocess.run(line, shell=True, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              check=False)
        assert done.returncode == 0 and done.stdout, (line, done.stdout)


def console_answers(told):
    """Whether the address that the demo printed is a portal."""
    address = re.search(r"Open the console .*http://(127\.0\.0\.1:\d+)/", told)
    if not address:
        return False
    connection = http.client.HTTPConnection(address[1], timeout=DEADLINE_SECONDS)
    try:
        connection.request("GET", "/console/nodes.json")
        return "portal" in json.load(connection.getresponse())
    except ConnectionError:
        return False
    finally:
        connection.close()


def five_nodes_run(out):
    return len(processes_under(f"{out}/network/nodes")) >= 5


def many_are_bought(out):
    """Whether several buyers download at once, from services that have left the demo's process group."""
    buyers = 0
    for process in processes_under(out):
        try:
            words = (pathlib.Path("/proc") / str(process) / "cmdline").read_bytes().split(b"\0")
        except OSError:
            continue
        buyers += b"buy" in words
    return buyers > 1


def interrupt(build, out):
    for moment in (five_nodes_run, many_are_bought):
        interrupt_when(moment, build, out)
    interrupt_unread(build, out)


def start_demo(build, out):
    return subprocess.Popen(command(build, out, "--short", "1", "--keep", "1"), cwd=ROOT,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def interrupt_unread(build, out):
    with start_demo(build, out) as demo:
        try:
            wait_for("five nodes", lambda: five_nodes_run(out) or demo.poll() is not None)
            demo.stdout.close()
            demo.send_signal(signal.SIGINT)
            demo.wait(timeout=DEADLINE_SECONDS)
        finally:
            demo.kill()
    assert demo.returncode != 0
    assert not processes_under(out), processes_under(out)


def interrupt_when(moment, build, out):
    demo = start_demo(build, out)
    summary = pathlib.Path(out) / "summary.json"
    try:
        wait_for(moment.__name__, lambda: moment(out) or demo.poll() is not None)
        demo.send_signal(signal.SIGINT)
        demo.send_signal(signal.SIGINT)
        text, _ = demo.communicate(timeout=DEADLINE_SECONDS)
    finally:
        if demo.poll() is None:
            demo.kill()
    assert demo.returncode == 128 + signal.SIGINT, (demo.returncode, text)
    assert "Interrupted" in text, text
    assert not processes_under(out), (processes_under(out), text)
    assert not summary.exists(), "a demo that was interrupted has no summary"


if __name__ == "__main__":
    case, build_dir, out_dir = sys.argv[1], sys.argv[2], os.path.abspath(sys.argv[3])
    try:
        {"story": story, "interrupt": interrupt}[case](build_dir, out_dir)
    finally:  # --keep leaves the market running after a failure too
        subprocess.run(command(build_dir, out_dir, "--stop", "1"), cwd=ROOT, check=False)
