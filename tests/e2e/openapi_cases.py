"""A real FastAPI service is sold from its own OpenAPI document, and read by a program that knows only HTTP."""

import gzip
import json
import os
import pathlib
import pty
import re
import shlex
import socket
import subprocess
import urllib.request
from urllib.parse import quote, urljoin

from call_cases import Proxy
from call_fixture import sell_calls
from guarantees.play import digest
from network import expect, wait_for
from raw_caller import send
from serving import Service
from trade_fixture import BUYER, SELLER, Json, Trade

KEY = "key-of-the-seller"
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def start_rain_service(trade: Trade) -> str:
    """Gives its URL, and leaves its document and its key in the seller's folder."""
    with socket.create_server(("127.0.0.1", 0)) as listener, (trade.network.directory / "rain.log").open("wb") as log:
        url = f"http://127.0.0.1:{listener.getsockname()[1]}"
        trade.children.append(subprocess.Popen(["/usr/bin/python3", "-uBm", "uvicorn", "rain_service:app", "--fd", str(listener.fileno())],
                                               cwd=pathlib.Path(__file__).parent, pass_fds=[listener.fileno()], stdout=log, stderr=log))
    with DIRECT.open(f"{url}/openapi.json", timeout=120) as answer:
        (trade.home(SELLER) / "openapi.json").write_bytes(answer.read())
    (trade.home(SELLER) / "key.txt").touch(mode=0o600)
    (trade.home(SELLER) / "key.txt").write_text(f"X-Api-Key: {KEY}\n")
    return url


def seller_chooses(trade: Trade, *flags: str) -> None:
    sell = ("sell", "--api", "rain", "--sector", "Tourism", "--term", "90d", *flags)
    told = trade.run(SELLER, *sell, code=2).stderr
    expect(f"a script gets the table and the option: {told}",
           all(words in told for words in ("Daily Readings", "DELETE /internal/stations/{name}: only GET and POST", "--pick export")))
    screen, terminal = pty.openpty()
    os.write(screen, b"nothing\n3\nn\n")
    process = subprocess.Popen([trade.program, *sell, "--as", SELLER], cwd=trade.home(SELLER), stdin=terminal, stderr=terminal,
                               stdout=subprocess.DEVNULL)
    trade.children.append(process)
    os.close(terminal)
    shown = b""
    with open(screen, "rb", buffering=0) as stream:
        while b"[y/N]" not in shown:
            shown += stream.read(4096)
        process.wait(60)
    expect(f"a person is asked again, and warned before signing: {shown.decode()}",
           all(words in shown for words in (b"no route 'nothing'", b"readings = GET", b"header x-api-key", b"answers 422")))


def read_all_pages(proxy: Proxy, inner: str) -> None:
    url, days = f"{proxy.url}readings/{quote('丽江')}?unit=inch", []
    while url:
        with DIRECT.open(urllib.request.Request(url, headers={"Accept-Encoding": "gzip"}), timeout=90) as answer:
            expect(f"the headers pass, without the address: {answer.headers}",
                   answer.headers["X-Total-Count"] == "230" and inner not in str(answer.headers) and "internal" not in str(answer.headers))
            days += [(row["station"], row["day"], row["inch"]) for row in json.loads(gzip.decompress(answer.read()))]
            link = re.fullmatch('<(.*)>; rel="next"', answer.headers.get("Link", ""))
        url = urljoin(url, link[1]) if link else ""
    expect(f"every day arrives once: {days}", days == [("丽江", day, day % 7) for day in range(230)])


def parameters_are_published(trade: Trade, service: Service, sale: Json, inner: str) -> None:
    target = f"/v1/routes/{sale['asset']}?listing={sale['listing']}"
    published = send(service, "GET", target, {}).body.decode()
    page = trade.run(BUYER, "call", sale["listing"]).stdout
    expect(f"a buyer reads them: {page}", all(words in page for words in ("Rain stations", "The station's name", "mm | inch", "/大理")))
    expect(f"nothing inner is among them: {published}",
           "Fifty days" in published and not any(word in published + page for word in (inner, KEY, "internal", "rain.corp", "export")))
    examples = re.findall(r"^    sanquan (call .*) --limit", page, re.MULTILINE)
    expect(f"each route has an example: {examples}", len(examples) == 3)
    for example in examples:
        trade.run(BUYER, *shlex.split(example), "--fail")
    trade.run(BUYER, "meters", "close", sale["listing"])
    wait_for("five pages and three examples are paid", lambda: trade.balance(SELLER) == 8)
    trade.run("secrecy-authority", "govern", "freeze", "--subject", f"asset/{sale['asset']}", "--reason", "a leak",
              "--evidence", digest("report"), "--until", "+30m")
    wait_for("a freeze hides them from visitors", lambda: send(service, "GET", target, {}).status == 403)


def members_only_api(trade: Trade, service: Service, url: str) -> None:
    sale = sell_calls(trade, "closed", "--url", url, "--route", "GET /internal/stations/{name}", "--call-price", "0.01:CNY",
                      "--access", "members")
    expect("a visitor is refused", send(service, "GET", f"/v1/routes/{sale['asset']}?listing={sale['listing']}", {}).status == 403)
    routes = trade.answer(BUYER, "call", sale["listing"])["routes"]
    expect(f"a member sees the parameter of a typed route: {routes}", [route["example"] for route in routes] == ["station/NAME"])


def sell_openapi(bin_dir: str) -> None:
    """Paging, compression and path parameters work unchanged, and buyers learn the parameters but nothing inner."""
    with Trade(bin_dir) as trade:
        url = start_rain_service(trade)
        flags = ("--url", url, "--openapi", "openapi.json", "--call-price", "0.01:CNY")
        seller_chooses(trade, *flags)
        sale = sell_calls(trade, "rain", *flags, "--header-file", "key.txt", "--pick", "station,readings,forecast")
        again = trade.answer(SELLER, "sell", "--api", "rain", *flags, "--example", "station/昆明")
        expect(f"a repeated run keeps the picks: {again}", again["signed"] == [] and
               {one["route"]: one["kind"] for one in again["findings"]} == {"forecast": "untried", "readings": "works", "station": "works"})
        expect("no POST was tried", "POST" not in (trade.network.directory / "rain.log").read_text())
        service = trade.serve()
        proxy = Proxy(trade, sale["listing"], "--limit", "1.00:CNY")
        read_all_pages(proxy, url.removeprefix("http://"))
        expect("a value does not reach an unsold path", proxy.refusal("station/export") == (400, "BAD_REQUEST"))
        parameters_are_published(trade, service, sale, url.removeprefix("http://"))
        members_only_api(trade, service, url)


CASES = [sell_openapi]
