"""`sanquan serve`: who gets bytes, who gets none, and what stops a download."""

import concurrent.futures
import contextlib
import json
import os
import shutil
import socket

from guarantees.play import IA, KA, SA, digest, later
from network import TLS, expect, pause, wait_for
from serving import Service
from stall import LARGE, Request, Stall, Ware, expect_cut, open_stall, read_until_cut


def freeze(stall: Stall, ware: Ware) -> None:
    stall.play.do(KA, "freeze", subject=f"asset/{ware.asset}", expires_ms=later(600_000), reason="r", evidence=digest("report"))


def strangers_get_nothing(stall: Stall, ware: Ware, order: str) -> None:
    good = stall.sign(ware, order=order)
    stall.refused(401, "AUTHENTICATION_REQUIRED", Request(good.target, {}))
    stall.refused(403, "ACCESS_NOT_OPEN", Request(f"/v1/files/{ware.asset}", {}))
    stall.refused(403, "ACCESS_NOT_OPEN", stall.sign(ware))
    stall.refused(403, "ACCESS_UNKNOWN", stall.sign(ware, order=order, signer=stall.owner))
    stall.network.cli("key", "new", "X-NOBODY")
    stall.refused(401, "AUTHENTICATION_FAILED", stall.sign(ware, order=order, signer="X-NOBODY"))
    stall.refused(401, "AUTHENTICATION_FAILED", stall.sign(ware, order=order, seller=stall.owner))
    stall.refused(401, "AUTHENTICATION_FAILED", Request(good.target, {**good.headers, "Range": "bytes=1-"}))
    expect("no refusal records a delivery", stall.order_record(order)["status"] == "FUNDED")


def serve_delivers(bin_dir: str) -> None:
    """A buyer gets the file and the delivery is recorded once; strangers, replays and a frozen asset get no byte."""
    with open_stall(bin_dir) as stall, stall.service() as service:
        salt = os.urandom(32)
        ware = stall.offer(LARGE, salt=salt)
        order = stall.order(ware)
        strangers_get_nothing(stall, ware, order)
        wait_for("the file is hashed", lambda: stall.get(f"/readyz?asset={ware.asset}&content={ware.fingerprint}")[0] == 200)

        requests = [stall.sign(ware, order=order, span=f"bytes={first}-{first + 9}") for first in range(4)]
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            parts = list(pool.map(lambda request: stall.send(request).read(), requests))
        expect("ranges arrive", parts == [ware.data[first:first + 10] for first in range(4)])
        record = stall.order_record(order)
        expect(f"it is delivered: {record}", (record["status"], record["delivered"]) == ("DELIVERED", ware.fingerprint))
        expect("no second delivery was tried", '"deliver"' not in stall.network.cli("--json", "refusals", "--as", "regulator").stdout)
        stall.refused(401, "REQUEST_REPLAYED", requests[0])

        clock = stall.refused(401, "REQUEST_STALE", stall.sign(ware, order=order, time=later(3_600_000)))["time_ms"]
        whole = stall.begin(ware, order=order, time=clock)
        expect("the file arrives with its salt", whole.read() == ware.data and whole.headers["X-Sanquan-Salt"] == salt.hex())
        past_end = stall.refused(416, "RANGE_INVALID", stall.sign(ware, order=order, span=f"bytes={LARGE}-"))
        expect(f"the size is told: {past_end}", past_end["size"] == str(LARGE))

        grant = stall.settle(ware, order)
        running = stall.begin(ware, grant=grant)
        freeze(stall, ware)
        arrived = expect_cut(service, running, ware, "SUBJECT_FROZEN")
        stall.refused(403, "SUBJECT_FROZEN", stall.sign(ware, grant=grant, span=f"bytes={len(arrived)}-"))

        metrics = stall.get("/metrics")[1]
        expect(f"one delivery is counted: {metrics}", "sanquan_serve_deliveries_total 1\n" in metrics)
        expect("it stops cleanly", service.stop() == 0)
        expect("no path is told", "secret-place" not in service.output() + metrics)
        service.start()
        stall.refused(401, "REQUEST_STALE", requests[0])


def counted_uses(stall: Stall, service: Service) -> None:
    ware = stall.offer(LARGE, constraints=[{"left_operand": "count", "operator": "lteq", "right_operand": ["2"]}])
    order = stall.order(ware)
    under_order = stall.begin(ware, order=order)
    grant = stall.settle(ware, order)

    def spend(reference: str) -> None:
        stall.play.do(stall.buyer, "record_use", grant=grant, action="USE", purpose="research", count="1", reference=reference)

    stall.refused(403, "ACCESS_USE_NEEDED", stall.sign(ware, grant=grant))
    stall.refused(403, "ACCESS_USE_NEEDED", stall.sign(ware, order=order, use="made up"))
    spend("first")
    interrupted = stall.begin(ware, grant=grant, use="first")
    arrived = interrupted.read(1 << 20)
    expect("a settlement does not cut the order's download", under_order.read() == ware.data)
    service.kill()
    arrived += read_until_cut(interrupted)
    service.start()
    rest = stall.begin(ware, grant=grant, use="first", span=f"bytes={len(arrived)}-").read()
    expect("resuming spends no use", arrived + rest == ware.data)
    service.kill()
    service.start()
    stall.refused(403, "USE_SPENT", stall.sign(ware, grant=grant, use="first"))
    stall.refused(403, "USE_SPENT", stall.sign(ware, order=order, use="first"))

    spend("last")
    twins = [stall.begin(ware, grant=grant, use="last")]
    twins.append(stall.send(stall.sign(ware, grant=grant, use="last")))
    expect("two at once give one file at most", [read_until_cut(twin) for twin in twins].count(ware.data) <= 1)
    stall.refused(403, "USE_COUNT_EXCEEDED", stall.sign(ware, grant=grant))


def brief_licence(stall: Stall, service: Service) -> None:
    ware = stall.offer(LARGE, licence_term_ms="10000")
    order = stall.order(ware)
    stall.begin(ware, order=order, span="bytes=0-0").read()
    grant = stall.settle(ware, order)

    service.stop()
    service.start({"LD_PRELOAD": stall.network.library("skewed_clock"), "SKEW_SECONDS": "12"})
    clock = stall.refused(401, "REQUEST_STALE", stall.sign(ware, grant=grant))["time_ms"]
    stall.refused(403, "ACCESS_ENDED", stall.sign(ware, grant=grant, time=clock))
    service.stop()
    service.start()

    expect_cut(service, stall.begin(ware, grant=grant), ware, "GRANT_EXPIRED")
    stall.refused(403, "GRANT_EXPIRED", stall.sign(ware, grant=grant))


def serve_licences(bin_dir: str) -> None:
    """Revocation and expiry cut a download; one use gives one download, also after kill -9; open data needs no order."""
    with open_stall(bin_dir) as stall, stall.service() as service:
        counted_uses(stall, service)
        brief_licence(stall, service)

        ware = stall.offer(LARGE)
        order = stall.order(ware)
        stall.begin(ware, order=order, span="bytes=0-0").read()
        grant = stall.settle(ware, order)
        running = stall.begin(ware, grant=grant)
        stall.play.do(IA, "revoke_right", grant=grant, reason="misused")
        expect_cut(service, running, ware, "GRANT_REVOKED")
        stall.refused(403, "GRANT_REVOKED", stall.sign(ware, grant=grant))

        free = stall.offer(100)
        stall.play.do([stall.owner, SA], "set_channel", asset=free.asset, channel="CHANNEL_OPEN")
        expect("open data needs no key", stall.send(Request(f"/v1/files/{free.asset}", {})).read() == free.data)


def serve_changed_files(bin_dir: str) -> None:
    """A file that is unlisted, missing or changed is not delivered, and a slip in the list does no harm."""
    with open_stall(bin_dir) as stall, stall.service() as service:
        small = stall.offer(100, listed=False)
        order = stall.order(small)
        stall.refused(404, "FILE_NOT_SERVED", stall.sign(small, order=order))
        stall.enlist(small, path=str(small.path))
        times = small.path.stat()
        small.path.write_bytes(bytes(100))
        os.utime(small.path, ns=(times.st_atime_ns, times.st_mtime_ns))
        stall.refused(409, "FILE_CHANGED", stall.sign(small, order=order))
        stall.refused(409, "FILE_CHANGED", Request(f"/readyz?asset={small.asset}&content={small.fingerprint}", {}))
        small.path.unlink()
        stall.refused(404, "FILE_NOT_SERVED", stall.sign(small, order=order))
        expect("nothing is delivered", stall.order_record(order)["status"] == "FUNDED")
        small.path.write_bytes(small.data)
        expect("the restored file is served", stall.begin(small, order=order).read() == small.data)

        empty = stall.offer(0)
        expect("so is an empty one", stall.begin(empty, order=stall.order(empty)).read() == b"")

        large = stall.offer(LARGE)
        running = stall.begin(large, order=stall.order(large))
        with open(large.path, "r+b") as file:
            file.seek(LARGE - 10)
            file.write(bytes(10))
        arrived = read_until_cut(running)
        expect("no changed byte is sent", large.data.startswith(arrived))
        expect_cut(service, running, large, "FILE_CHANGED")

        stall.append("path = secret-place\n")
        expect("the last good list stays", stall.begin(small, order=order).read() == small.data)
        expect("the operator is told", any(line["code"] == "BAD_FILE_LIST" for line in service.log("warning")))
        expect("no path is told", "secret-place" not in service.output())
        service.stop()
        done = stall.network.cli("serve", "--as", stall.seller, check=False, seconds=30)
        expect(f"a start names the line: {done.stderr}", "BAD_FILE_LIST" in done.stderr and "files.toml:" in done.stderr)


def serve_without_ledger(bin_dir: str) -> None:
    """One node may fail, but without a current ledger there is no service."""
    with open_stall(bin_dir, validators=4) as stall, stall.service() as service:
        ware = stall.offer(LARGE)
        order = stall.order(ware)
        running = stall.begin(ware, order=order)
        nodes = stall.network.validators
        pause(nodes[0].process)
        expect("another node answers", stall.begin(ware, order=order, span="bytes=0-9").read() == ware.data[:10])
        expect("a running download goes on", running.read() == ware.data)

        running = stall.begin(ware, order=order)
        nodes[0].kill()
        nodes[1].kill()
        wait_for("nodes without a quorum are no longer believed", lambda: stall.get("/readyz")[0] == 503, 90)
        expect_cut(service, running, ware, "LEDGER_UNAVAILABLE")
        stall.refused(503, "LEDGER_UNAVAILABLE", stall.sign(ware, order=order))
        for node in nodes[2:]:
            node.kill()
        problem = stall.refused(503, "LEDGER_UNAVAILABLE", stall.sign(ware, order=order))
        expect(f"no node's address is told: {problem}", "127.0.0.1" not in json.dumps(problem))
        stall.network.start(nodes)
        wait_for("the service recovers", lambda: stall.get("/readyz")[0] == 200, 60)


def malformed_requests(stall: Stall, ware: Ware) -> None:
    for target in ("/v1/files/", "/v1/files/%zz", "/v1/files/a%0Ab", "/v1/files/a?order=1&grant=2", "/v1/files/a?path=/etc"):
        stall.refused(400, "BAD_REQUEST", Request(target, {}))
    stall.refused(400, "BAD_REQUEST", stall.sign(ware, span="bytes=-5"))
    stall.refused(404, "NO_SUCH_RESOURCE", Request("/files.toml", {}))
    host, port = stall.address.split(":")
    for text, status in ((b"nonsense\r\n\r\n", b"400"), (b"GET /" + b"a" * 9000, b"400"), (b"PUT / HTTP/1.1\r\n\r\n", b"405")):
        with TLS.wrap_socket(socket.create_connection((host, int(port)), timeout=30)) as connection:
            connection.sendall(text)
            expect(f"{text[:20]!r} gets {status!r}", connection.recv(100).split()[1] == status)


def serve_limits(bin_dir: str) -> None:
    """Malformed requests, idle connections and a greedy buyer do not keep others from downloading."""
    with open_stall(bin_dir) as stall, stall.service("--downloads-per-buyer", "2") as service, contextlib.ExitStack() as idlers:
        ware = stall.offer(LARGE)
        order = stall.order(ware)
        malformed_requests(stall, ware)
        running = [stall.begin(ware, order=order) for _ in range(2)]
        stall.refused(429, "RATE_LIMITED", stall.sign(ware, order=order))

        host, port = stall.address.split(":")
        idle = [idlers.enter_context(socket.create_connection((host, int(port)), timeout=30)) for _ in range(300)]
        expect("the oldest idler is closed", idle[0].recv(1) == b"")
        other = stall.play.member("other", 10_000)
        answer = stall.begin(ware, order=stall.play.order(other, ware.listing), signer=other)
        expect("another buyer is served", answer.read() == ware.data)
        expect("a running download is not evicted", running[0].read() == ware.data)
        expect("it stops cleanly during a download", service.stop() == 0)
        expect_cut(service, running[1], ware, "UNREACHABLE")


def serve_on_a_server(bin_dir: str) -> None:
    """A prepared folder serves without an ordinary key, until its delivery key is replaced or revoked."""
    with open_stall(bin_dir) as stall:
        network, ware = stall.network, stall.offer(LARGE)
        order = stall.order(ware)

        def refused_start(profile: str, code: str) -> None:
            done = network.cli("--profile", profile, "serve", "--as", stall.seller, profile=False, check=False, seconds=30)
            expect(f"serve ends with {code}: {done.stderr}", done.returncode != 0 and code in done.stderr)

        done = network.cli("serve", "prepare", str(network.root), "--address", stall.address, "--as", stall.seller, check=False)
        expect(f"a folder with ordinary keys is refused: {done.stderr}", done.returncode == 2)
        made = network.directory / "made"
        said = network.cli("serve", "prepare", str(made), "--address", stall.address, "--as", stall.seller).stdout
        expect(f"it names the next command: {said}", f"  sanquan serve --profile {made} --as {stall.seller}\n" in said)
        server = shutil.move(made, network.directory / "server")
        names = sorted(path.name.split("-")[0] for path in server.rglob("*.pem"))
        expect(f"it holds two keys: {names}", names == ["delivery", "tls"])
        refused_start(str(network.root), "SERVICE_ELSEWHERE")

        with stall.service(profile=server) as service:
            refused_start(str(server), "ADDRESS_IN_USE")
            running = stall.begin(ware, order=order)
            expect("it delivers", stall.order_record(order)["status"] == "DELIVERED")
            network.cli("serve", "rotate", "--as", stall.seller)
            expect_cut(service, running, ware, "LEDGER_UNAVAILABLE")
            stall.refused(503, "LEDGER_UNAVAILABLE", stall.sign(ware, order=order))
            old_pin = service.tls_pin
        refused_start(str(server), "SERVICE_ELSEWHERE")

        with stall.service() as service:
            published = stall.play.get(f"/v1/services/{stall.seller}", IA)
            expect(f"both keys are new: {published}",
                   published["service"]["tls_key"] == service.tls_pin != old_pin and len(published["delivery_keys"]) == 1)
            expect("the new keys serve", stall.begin(ware, order=order).read() == ware.data)
            network.cli("serve", "revoke", "--as", stall.seller)
            stall.refused(503, "LEDGER_UNAVAILABLE", stall.sign(ware, order=order))
            published = stall.play.get(f"/v1/services/{stall.seller}", IA)
            expect(f"nothing is left: {published}", published["service"] is None and not published["delivery_keys"])


CASES = [serve_delivers, serve_licences, serve_changed_files, serve_without_ledger, serve_limits, serve_on_a_server]
