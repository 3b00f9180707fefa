"""Joining, the decisions of offices, and proposals in words."""

import hashlib
import json
import os
import pathlib
import pty
import select
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from fast_clock import HOUR, fast_clock
from network import Network, expect

Json = dict[str, Any]
CREDIT_CODE = "91350100M000100Y43"
SELLER = "X-LAKE-WEATHER"


class Offices:
    """Runs commands in the network's folder, or in another one with a profile of its own."""

    def __init__(self, network: Network) -> None:
        self.network = network
        self.registered = 0

    def command(self, *arguments: str) -> list[str]:
        return [str(self.network.bin_dir.resolve() / "sanquan"), *arguments]

    def run(self, *arguments: str, answers: str = "", code: int = 0, folder: pathlib.Path | None = None) -> str:
        done = subprocess.run(self.command(*arguments), input=answers, text=True, capture_output=True, check=False,
                              cwd=folder or self.network.root, timeout=120)
        expect(f"{arguments}: exit {done.returncode}, not {code}\n{done.stdout}{done.stderr}", done.returncode == code)
        return done.stdout + done.stderr

    def answer(self, *arguments: str, code: int = 0, folder: pathlib.Path | None = None) -> Json:
        found: Json = json.loads(self.run("--json", *arguments, code=code, folder=folder))
        return found

    def admit_seller(self) -> None:
        self.run("join", "lake-weather")
        for office in ("data-exchange", "informatisation-authority"):
            self.run("approve", "lake-weather.application.json", "--as", office)

    def register(self, *titles: str, owner: str = SELLER) -> list[str]:
        operations = []
        for title in titles:
            self.registered += 1
            name = f"file-{self.registered}"
            operations.append({"register_asset": {
                "dataset": {"identifier": name, "catalogue": "lake", "title": {"en": title}, "publisher": "Lake Weather",
                            "media_type": "text/csv", "access": "PUBLIC"},
                "owners": [{"organisation": owner, "basis_points": 10000}], "sector": "S01", "region": "530000",
                "level": "GENERAL", "source_class": "ENTERPRISE_DATA", "responsible_officer": owner,
                "content": hashlib.sha256(name.encode()).hexdigest()}})
        sent = self.run("--json", "submit", "--file", "-", answers=json.dumps({"as": owner, "operations": operations}))
        return [result["subject"] for result in json.loads(sent)["receipt"]["results"]]

    def asset(self, code: str) -> Json:
        found: Json = self.answer("asset", "show", code)["asset"]
        return found

    def retitle(self, code: str) -> None:
        self.run("asset", "revise", "--asset", code, "--title-en", "Troop movements", "--reason", "r", "--as", SELLER)

    @contextmanager
    def at_terminal(self, *arguments: str) -> Iterator["Terminal"]:
        master, slave = pty.openpty()
        with subprocess.Popen(["setsid", "--ctty", "--wait", *self.command(*arguments)], stdin=slave, stdout=slave, stderr=slave,
                              cwd=self.network.root) as process:
            os.close(slave)
            try:
                yield Terminal(master)
            finally:
                os.close(master)
                process.wait(timeout=30)


class Terminal:
    def __init__(self, descriptor: int) -> None:
        self.descriptor = descriptor
        self.unread = b""

    def after(self, words: str, typed: str | None = None) -> str:
        """Waits for `words`, then types a line. Returns what came before them."""
        while words.encode() not in self.unread:
            expect(f"{words!r} appears: {self.unread!r}", select.select([self.descriptor], [], [], 30)[0])
            try:
                self.unread += os.read(self.descriptor, 4096)
            except OSError:
                expect(f"{words!r} appears before the end: {self.unread!r}", False)
        before, _, self.unread = self.unread.partition(words.encode())
        if typed is not None:
            os.write(self.descriptor, typed.encode() + b"\n")
        return before.decode()


@contextmanager
def offices_on(bin_dir: str, *flags: str, validators: int = 1) -> Iterator[Offices]:
    with Network(bin_dir, validators=validators, kind="demo", flags=flags or ("--strict", "--policy", "yunnan")) as network:
        network.start(network.validators)
        yield Offices(network)


def shows(text: str, *parts: str) -> None:
    missing = [part for part in parts if part not in text]
    expect(f"{missing} appear in\n{text}", not missing)


def join_from_afar(offices: Offices) -> pathlib.Path:
    home = offices.network.directory / "applicant"
    home.mkdir()
    first = offices.answer("join", "lake-weather", "--name", "湖区气象", "--name", "Lake Weather", "--credit-code", CREDIT_CODE,
                           "--region", "云南", "--network", str(offices.network.root / "client.toml"), folder=home)
    file = home / first["file"]
    written = file.read_text(encoding="utf-8")
    expect(f"it holds no secret: {written}", "PRIVATE" not in written and json.loads(written)["alias"] == "lake-weather")
    expect("joining again changes nothing",
           offices.answer("join", "lake-weather", folder=home) == first and file.read_text(encoding="utf-8") == written)
    expect("only its own key is there", offices.answer("key", "list", folder=home)["organisations"] == [CREDIT_CODE])
    shows(offices.run("approve", str(file), "--as", "informatisation-authority"), "湖区气象", first["key_id"], "Registered")
    shows(offices.run("approve", str(file), "--as", "data-exchange"), "Admitted", f"issue-money --to {CREDIT_CODE}")
    shows(offices.run("approve", str(file), "--as", "informatisation-authority"), "Already registered")
    shows(offices.run("approve", str(file), "--as", "data-exchange"), "Already a member")
    expect("it is a member", offices.answer("join", "lake-weather", folder=home)["member"])
    name_by_alias(offices)
    return home


def name_by_alias(offices: Offices) -> None:
    """A profile finds an alias that it lacks in the register, unless two organisations fit."""
    offices.network.agreed()
    home = offices.network.directory / "namesake"
    home.mkdir()
    offices.run("join", "lake-port", "--name", "湖区气象", "--network", str(offices.network.root / "client.toml"), folder=home)
    shows(offices.run("org", "show", "湖区气象", folder=home), CREDIT_CODE)
    offices.run("approve", str(home / "lake-port.application.json"), "--as", "informatisation-authority", answers="y\n")
    offices.network.agreed()
    shows(offices.run("org", "show", "lake-port", folder=offices.network.directory / "applicant"), "X-LAKE-PORT")
    shows(offices.run("org", "issue-money", "--to", "湖区气象", "--money", "1.00:CNY", "--reference", "namesake",
                      "--as", "settlement-bank", code=2), "several organisations", CREDIT_CODE, "X-LAKE-PORT")


def approve(bin_dir: str) -> None:
    """A company joins from a folder of its own, and three offices open its listing."""
    with offices_on(bin_dir) as offices:
        home = join_from_afar(offices)
        (home / "rain.csv").write_text("day,mm\nMonday,12\n")
        sell = ("sell", "rain.csv", "--title", "Daily rainfall", "--description", "Ten gauges", "--sector", "Tourism",
                "--price", "500.00:CNY", "--term", "90d", "--fee", "300", "--as", "lake-weather")
        code = offices.answer(*sell, folder=home)["asset"]
        listed = offices.run("approve", "--as", "sector-authority")
        shows(listed, "Daily rainfall", "Lake Weather", "Ten gauges", "general", f"sanquan approve {code}@")
        expect("listing signs nothing", not offices.asset(code)["level_reviewed"])
        shows(offices.run("approve", "--as", "sector-authority", answers="y\n"), "Approved: Daily rainfall")
        [review] = offices.answer("approve", code, "--note", "No secrets.", "--as", "secrecy-authority")["decisions"]
        kept = offices.network.root / "evidence" / f"{review['evidence']}.txt"
        signed = offices.answer("record", "show", f"review/{code}/SECRECY", "--as", "regulator")["record"]["evidence"]
        expect("the kept note is the signed one", hashlib.sha256(kept.read_bytes()).hexdigest() == signed)
        offices.answer(*sell, folder=home)
        shows(offices.run("approve", "--as", "data-exchange", answers="y\n"), "90 d", "CNY 500.00", "CNY 15.00 (3%)",
              "CNY 485.00 (97%)", "Approved")
        expect("the listing is open", offices.answer(*sell, folder=home)["on_sale"])
        shows(offices.run("approve", "--as", "data-exchange"), "No case waits")
        proposals_in_words(offices)


def proposals_in_words(offices: Offices) -> None:
    leader = ("--as", "leading-group-1")
    proposal = offices.answer("govern", "propose", "--reference", "p", "--reason", "an audit is due", "--voting-ends", "+30m",
                              "--grant-to", "lake-weather", "--grant-role", "AUDITOR", *leader)["receipt"]["results"][0]["subject"]
    words = f"proposes to give Lake Weather ({CREDIT_CODE}) the role of auditor. Reason: “an audit is due”"
    for screen in (("govern", "show"), ("govern", "show", proposal), ("waiting",), ("record", "show", "proposal/")):
        shows(offices.run(*screen, *leader), words)
        shows(offices.run(*screen, *leader, "--lang", "zh"), "提议授予湖区气象")
    table = offices.answer("waiting", *leader)["tables"][0]
    expect(f"the table keeps its columns: {table}", table["columns"][-1]["name"] == "command" and words in table["rows"][0]["about"])
    expect("so does the CSV file", "audit" not in offices.run("waiting", "--csv", *leader))
    shows(offices.run("govern", "vote", "--proposal", proposal, *leader), "a vote AGAINST", words)


def approve_every_proposal(bin_dir: str) -> None:
    """Every kind of proposal is put into words in both languages, and offices decide under rules version 2 too."""
    def usual(reference: str) -> tuple[str, ...]:
        return ("propose", "--reference", reference, "--reason", "r", "--voting-ends", "+30m")
    with offices_on(bin_dir, "--rules", "2", validators=4) as offices:
        validators, audit = [node.name for node in offices.network.validators], offices.network.audits[0].name
        offices.admit_seller()
        for node in validators:
            offices.run("node", "ready", "--name", node, "--as", node)
        kinds = {
            "set the parameter freeze.term_ms_max to 2 h (now 1 h), from block 900":
                (*usual("a"), "--parameter", "freeze.term_ms_max", "--value", "7200000", "--at-height", "900"),
            "the role of settlement bank (“late”)":
                (*usual("b"), "--revoke-from", "settlement-bank", "--revoke-role", "SETTLEMENT_BANK", "--revoke-reason", "late"),
            f"remove the node {audit}": (*usual("c"), "--remove-node", audit, "--remove-reason", "old"),
            f"the only validators from the next epoch on: {', '.join(validators)}": (*usual("d"), "--validators", *validators),
            "upgrade the ledger to rules version 3": ("upgrade", "--rules", "3"),
            "adopt the entry Hiking (hiking) of the code list label in the sector Tourism":
                ("code-list", "label", "hiking", "--sector", "Tourism", "--title-en", "Hiking"),
        }
        for proposal in kinds.values():
            offices.run("govern", *proposal, "--as", "leading-group-1")
        shows(offices.run("govern", "show", "--as", "leading-group-2"), *kinds)
        chinese = offices.run("govern", "show", "--as", "leading-group-2", "--lang", "zh")
        expect(f"each is in Chinese: {chinese}", chinese.count("提议") == len(kinds))
        [code] = offices.register("Rain")
        shows(offices.run("approve", "--as", "sector-authority", answers="y\n"), f"Approved: Rain ({code})")


def changed_cases(offices: Offices) -> None:
    first, second = offices.register("Rain", "Wind")
    with offices.at_terminal("approve", "--as", "secrecy-authority") as terminal:
        shows(terminal.after("s skip", "maybe"), "Rain", "secrecy review, valid until")
        terminal.after("not one of the answers", "y")
        terminal.after("Wind")
        offices.retitle(first)
        terminal.after("s skip", "y")
        terminal.after("CASE_CHANGED")
        terminal.after("Wind")
    expect("only the unchanged one passed", not offices.asset(first)["reviews"] and offices.asset(second)["reviews"])
    names = {case["subject"]: case["case"] for case in offices.answer("approve", "--as", "sector-authority")["cases"]}
    offices.retitle(second)
    shows(offices.run("approve", *names.values(), "--as", "sector-authority", code=3), "CASE_CHANGED")
    expect("a listed name holds for that state alone", offices.asset(first)["certificate"] and not offices.asset(second)["certificate"])
    shows(offices.run("approve", first, "--wait", "--as", "sector-authority", code=3), "CASE_NOT_WAITING")
    offices.run("approve", second, "--refuse", "--as", "sector-authority", code=2)
    report = offices.network.directory / "report.pdf"
    report.write_bytes(b"%PDF findings")
    offices.run("approve", second, "--refuse", "--reason", "not theirs", "--evidence", str(report), "--as", "sector-authority")
    kept = offices.network.root / "evidence" / (hashlib.sha256(report.read_bytes()).hexdigest() + ".pdf")
    expect("it is refused, and the report is kept", offices.asset(second)["status"] == "ASSET_REFUSED" and kept.exists())


def other_answers(offices: Offices) -> None:
    codes = offices.register("Raised", "Skipped", "Refused", "Unanswered")
    offices.run("approve", "--as", "sector-authority", answers="y\nsanquan serve\n", code=2)
    shows(offices.run("approve", "--as", "sector-authority", answers="l important\ns\nn a copy\n"), f"sanquan approve {codes[3]}@")
    states = [(asset["status"], asset["level"]) for asset in map(offices.asset, codes)]
    expect(f"each answer met its case: {states}", states == [
        ("ASSET_CERTIFIED", "IMPORTANT"), ("ASSET_PUBLIC_NOTICE", "GENERAL"),
        ("ASSET_REFUSED", "GENERAL"), ("ASSET_PUBLIC_NOTICE", "GENERAL")])
    shows(offices.run("approve", "--as", "cyber-security-authority", "--lang", "zh"), "重要数据", "安全审查")
    offices.run("approve", codes[0], "--refuse", "--reason", "state secrets", "--as", "secrecy-authority")
    expect("the review is negative", not offices.asset(codes[0])["reviews"][0]["passed"])


def refused_listing(offices: Offices) -> None:
    (offices.network.root / "fog.csv").write_text("fog\n")
    sell = ("sell", "fog.csv", "--title", "Fog", "--sector", "Tourism", "--price", "5.00:CNY", "--term", "9d", "--as", "lake-weather")
    with subprocess.Popen(offices.command("approve", "--wait", "--as", "data-exchange"), cwd=offices.network.root, text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as exchange:
        try:
            code = offices.answer(*sell)["asset"]
            for office in ("sector-authority", "secrecy-authority"):
                offices.run("approve", code, "--as", office)
            offices.answer(*sell)
            shows(exchange.communicate("n the title misleads\n", timeout=60)[0], "waiting for a case", "Refused: Fog")
        finally:
            exchange.kill()
    shows(offices.run("asset", "history", code, "--as", "lake-weather"), "the title misleads")


def false_applications(offices: Offices) -> None:
    root = offices.network.root
    other = offices.network.directory / "impostor"
    other.mkdir()
    shows(offices.run("join", "lake-weather", "--network", str(root), folder=other, code=3), "ORGANISATION_EXISTS")
    offices.run("join", "湖区轮渡", "--credit-code", CREDIT_CODE[:-1] + "4", folder=other, code=2)
    offices.run("join", "湖区轮渡", folder=other)
    rival = offices.answer("join", "湖区轮渡", "--credit-code", CREDIT_CODE.lower(), folder=other)
    offices.run("join", "Lake Ferry", "--credit-code", CREDIT_CODE)
    shows(offices.run("approve", "lake-ferry.application.json", "--as", "settlement-bank", code=3), "ROLE_REQUIRED")
    with offices.at_terminal("approve", str(other / rival["file"]), "--as", "informatisation-authority") as terminal:
        terminal.after("Register it?", "n")
        terminal.after("Nothing was signed")
    offices.run("approve", "lake-ferry.application.json", "--as", "informatisation-authority")
    shows(offices.run("approve", str(other / rival["file"]), "--as", "data-exchange", code=3), "APPLICANT_DIFFERS")
    shows(offices.run("approve", "client.toml", "--as", "data-exchange", code=2), "BAD_APPLICATION")


def long_notice(offices: Offices) -> None:
    height = offices.network.height(offices.network.validators) + 12
    proposal = offices.answer("govern", "propose", "--reference", "n", "--reason", "r", "--voting-ends", "+30m", "--parameter",
                              "asset.notice_periods", "--value", "250", "--at-height", str(height), "--as", "leading-group-1")
    for leader in ("leading-group-1", "leading-group-2"):
        offices.run("govern", "vote", "--proposal", proposal["receipt"]["results"][0]["subject"], "--approve", "--as", leader)
    while offices.network.height(offices.network.validators) < height:
        offices.network.submit(1)
    [code] = offices.register("Snow")
    shows(offices.run("approve", "--as", "sector-authority"), f"Not yet ripe: Snow ({code}) is on public notice until", "--wait")
    shows(offices.run("approve", code, "--as", "sector-authority", code=3), "NOTICE_OPEN")
    shows(offices.run("approve", code, "--refuse", "--reason", "not theirs", "--as", "sector-authority"), "Refused: Snow")


def approve_faults(bin_dir: str) -> None:
    """Changed cases, wrong answers, refusals and false applications sign nothing that the office did not mean."""
    with offices_on(bin_dir) as offices:
        offices.admit_seller()
        changed_cases(offices)
        other_answers(offices)
        refused_listing(offices)
        false_applications(offices)
        long_notice(offices)


def approve_many(bin_dir: str) -> None:
    """A thousand cases take two answers, or one command that names them, and a few transactions."""
    with offices_on(bin_dir) as offices:
        # An ordinary member may leave only 256 registrations open.
        codes = [code for part in range(4)
                 for code in offices.register(*(f"Gauge {part}.{i}" for i in range(250)), owner="X-DATA-EXCHANGE")]
        shown = offices.run("approve", "--as", "sector-authority", answers="a\ny\n")
        expect(f"all are shown and approved: {shown[-2000:]}", shown.count("fingerprint") == shown.count("Approved: ") == len(codes))
        command = offices.answer("approve", "--as", "secrecy-authority")["command"].split()
        decisions = offices.answer(*command[1:])["decisions"]
        expect("all are reviewed", sum(one["done"] for one in decisions) == len(codes))
        expect("in batches", len({one["transaction"] for one in decisions}) < 10)


def approve_extensions(bin_dir: str) -> None:
    """An office renews its statement and a role before they end."""
    with fast_clock(bin_dir, hours=0) as advance, offices_on(bin_dir) as offices:
        office = ("--as", "informatisation-authority")
        offices.admit_seller()
        offices.run("org", "grant-role", "--organisation", SELLER, "--role", "SERVICE_PROVIDER", "--provider-kind", "CLEANING",
                    "--until", "+40d", *office)
        staff = "ab" * 32
        offices.run("attest", "staff-credential", "--of", SELLER, "--evidence", staff, "--set", f"staff={staff}",
                    "--until", "+40d", *office)
        shows(offices.run("approve", *office), "No case waits")
        offices.network.validators[0].stop()
        advance(35 * 24 * HOUR)
        offices.network.start(offices.network.validators)
        offices.register("Rain")  # its block has the new time
        role = f"role/{SELLER}/service-provider/cleaning"
        shows(offices.run("waiting", *office), f"sanquan approve {role}", "sanquan approve ST-")
        shows(offices.run("approve", role, "--refuse", "--reason", "r", *office, code=2), "skip it")
        shows(offices.run("approve", role, *office), "Approved: ")
        shows(offices.run("approve", "--until", "+2000d", *office, answers="y\n"), staff, "Approved: Staff credential")
        shows(offices.run("approve", *office), "No case waits")


CASES = [approve, approve_extensions, approve_faults, approve_many, approve_every_proposal]
