"""Goal: browsers reach the console and the nodes, other sites do not, and cover sheets prove only what they enclose.

Method: real programs on loopback, with a three-file console. client/console/tests covers the real pages.
"""

import base64
import contextlib
import http.client
import json
import re
import shutil
import subprocess
import tempfile
import urllib.parse
from pathlib import Path

from audited_network import audited_network
from guarantees.play import BANK, EX, Play, cny
from network import Network, expect

PAGES = {"index.html": "<!doctype html>", "verify.html": "<p>", "secret.pem": "never served"}


@contextlib.contextmanager
def installation(bin_dir):
    """A prefix with the programs and PAGES; yields its bin folder."""
    with tempfile.TemporaryDirectory(prefix="sanquan-e2e-") as prefix:
        programs, files = Path(prefix, "bin"), Path(prefix, "share/sanquan/console")
        programs.mkdir()
        files.mkdir(parents=True)
        for name in ("sanquan", "sanquan-node"):
            shutil.copy(Path(bin_dir, name), programs)
        for name, content in PAGES.items():
            (files / name).write_text(content)
        yield programs


@contextlib.contextmanager
def running_console(network, *flags):
    """Yields the port."""
    with subprocess.Popen([network.bin_dir / "sanquan", "console", "--json", "--port", "0", "--profile", network.root, *flags],
                          stdout=subprocess.PIPE) as process:
        try:
            yield urllib.parse.urlsplit(json.loads(process.stdout.readline())["url"]).port
        finally:
            process.terminate()


def ask(port, path, headers=None, method="GET", body=None, status=200):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    connection.request(method, path, body, {"Connection": "close", **(headers or {})})
    response = connection.getresponse()
    expect(f"{method} {path} {headers} answers {status}, not {response.status}", response.status == status)
    return response


def check_files_and_guards(port):
    page = ask(port, "/", {"Sec-Fetch-Site": "cross-site"})
    expect("a link from elsewhere opens the page", page.read().decode() == PAGES["index.html"])
    expect("pages have a strict policy", page.headers["Content-Security-Policy"].startswith("default-src 'self';"))
    expect("the verifier may be one file", "inline" in ask(port, "/console/verify.html").headers["Content-Security-Policy"])
    for path in ("/console/secret.pem", "/console/../console/index.html", "/elsewhere"):
        ask(port, path, status=404)
    for headers in ({"Host": "other.invalid"}, {"Host": f"localhost.invalid:{port}"}, {"Origin": "null"},
                    {"Origin": "http://127.0.0.1"}, {"Sec-Fetch-Site": "cross-site"}, {"Sec-Fetch-Site": "same-site"}):
        expect("the refusal has a code", json.load(ask(port, "/v1/status", headers, status=403))["code"] == "FORBIDDEN")
    ask(port, "/v1/status", {"Host": f"localhost:{port}", "Origin": f"http://localhost:{port}"})
    ask(port, "/v1/status", method="BREW", status=400)
    ask(port, "/v1/transactions", {"Content-Length": str(1 << 40)}, "POST", status=413)
    ask(port, f"/v1/balances/{EX}", status=401)  # the console never signs with the profile's keys


def check_forwarding(network, port):
    document = {"as": BANK, "operations": [{"issue_money": {"to": EX, "money": cny(1), "reference": "console"}}]}
    raw = bytes.fromhex(json.loads(network.cli("--json", "sign", stdin=json.dumps(document)).stdout)["raw"])
    answer = ask(port, "/v1/transactions?wait=final", {"Content-Type": "application/x-protobuf"}, "POST", raw)
    expect("a signed transaction passes", json.load(answer)["accepted"])
    expect("a node's answer cannot run as a page", "sandbox" in answer.headers["Content-Security-Policy"])
    with ask(port, "/v1/events?after=0") as events:
        expect("events arrive while the stream is open", b"event: block\n" in events)
    names = json.load(ask(port, "/console/nodes.json"))["nodes"]
    expect(f"all nodes are listed: {names}", sorted(names) == sorted(node.name for node in network.nodes))
    ask(port, "/v1/status", {"X-Sanquan-Node": "nobody"}, status=404)
    for name in names:
        ask(port, "/v1/status")
        ask(port, "/v1/status", {"X-Sanquan-Node": name})
        network.cli("network", "stop", "--dir", str(network.root), "--only", name)
        ask(port, "/v1/status", {"X-Sanquan-Node": name}, status=503)
    expect("no node is left", json.load(ask(port, "/v1/status", status=503))["code"] == "UNREACHABLE")


def console(bin_dir):
    """Installed nodes and `sanquan console` serve the console, which works as long as any pinned node answers."""
    with installation(bin_dir) as programs, audited_network(programs) as network, contextlib.ExitStack() as stack:
        port = stack.enter_context(running_console(network))
        stack.callback(network.cli, "network", "stop", "--dir", str(network.root))
        started = network.cli("network", "start", "--dir", str(network.root)).stdout
        expect(f"the address is printed: {started}", "Console: https://127.0.0.1:" in started)
        expect("nodes find the files", all(node.ask("/")[0] == 200 for node in network.nodes))
        for flags, advice in ((["--port", str(port)], "--port 0"), (["--files", str(programs)], "--target console")):
            done = network.cli("console", *flags, check=False, seconds=20)
            expect(f"{flags} names {advice}: {done.stderr}", done.returncode == 1 and advice in done.stderr)
        check_files_and_guards(port)
        profile = network.root / "client.toml"
        pinned = profile.read_text()
        profile.write_text(re.sub(r'tls_pin = "\w+"', f'tls_pin = "{"0" * 64}"', pinned))
        with running_console(network) as other:
            expect("pins are checked", json.load(ask(other, "/v1/status", status=503))["code"] == "WRONG_SERVER")
        profile.write_text(pinned)
        check_forwarding(network, port)


def cover_sheet(bin_dir):
    """A cover sheet encloses the order, names and title, keeps a hostile title as text, and fails when it is changed."""
    with Network(bin_dir, validators=1, kind="demo") as network:
        network.start()
        play = Play(network)
        owner, seller, buyer = play.member("owner"), play.member("seller"), play.member("buyer", 10_000)
        title = {"en": '</pre><script>x</script> data-voucher="AAAA"'}
        asset = play.asset(owner, dataset={**play.registration(owner)["dataset"], "title": title})
        order = play.order(buyer, play.listing(owner, asset, seller, play.operate(owner, asset, seller)))
        delivery = {"as": seller, "operations": [{"deliver": {"order": order, "delivered": "ab" * 32}}]}
        sent = network.cli("--json", "submit", "--file", "-", "--wait", "sealed", stdin=json.dumps(delivery))
        sheet = network.directory / "sale.html"
        network.cli("prove", "receipt", json.loads(sent.stdout)["id"], "--as", seller, "--html", "-o", str(sheet))
        page = sheet.read_text()
        expect("the title stays text", "<script" not in page and "&#60;script" in page)
        expect("the page sends its reader to a verifier", "verify.html" in page and "verified" not in page.lower())
        subject, *others = (json.loads(line)["fact"] for line in network.cli("--json", "verify", str(sheet)).stdout.splitlines())
        keys = {fact["key"] for fact in others}
        expect(f"the receipt comes first, then {keys}", subject["kind"] == "receipt" and keys >= {
            f"order/{order}", f"dataset/{asset}", f"organisation/{buyer}", f"organisation/{seller}"})
        last = re.findall(r'data-voucher="([^"]+)"', page)[-1]
        flipped = bytearray(base64.b64decode(last))
        flipped[len(flipped) // 2] ^= 1
        for changed in (*(page.replace(last, text) for text in (base64.b64encode(flipped).decode(), "", "=", "!" + last)),
                        "<!doctype html>VERIFIED", page * 33):
            sheet.write_text(changed)
            expect("a changed sheet is refused", network.cli("verify", str(sheet), check=False).returncode == 3)
        network.cli("prove", "state", "organisation/X-NOBODY", "--as", EX, "--html", "-o", str(sheet), "--lang", "zh")
        expect("an absence is stated in Chinese", "账本中没有此记录" in sheet.read_text())


CASES = [console, cover_sheet]
