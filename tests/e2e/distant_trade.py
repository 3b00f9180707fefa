"""Puts a buyer far from its nodes and its seller, with relays on loopback that delay and count what passes."""

import asyncio
import contextlib
import threading
import tomllib
from collections.abc import Iterator

from ports import free_ports
from trade_fixture import BUYER, Trade

CHUNK = 65536


class Relay:
    """Delays each direction by half a round trip, and a new connection by a whole one, as TCP's handshake would."""

    def __init__(self, target_port: int, round_trip_seconds: float) -> None:
        self.connections = 0
        self.round_trips = 0  # one for connecting, and one whenever the server answers what the client has said
        self.open_ends = 0
        self._target_port = target_port
        self._seconds = round_trip_seconds
        self._loop = asyncio.new_event_loop()
        self._server = self._loop.run_until_complete(asyncio.start_server(self._serve, "127.0.0.1", 0))
        self.address = f"127.0.0.1:{self._server.sockets[0].getsockname()[1]}"
        threading.Thread(target=self._loop.run_forever, daemon=True).start()

    def close(self) -> None:
        self._loop.call_soon_threadsafe(self._server.close)

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.connections += 1
        self.round_trips += 1
        await asyncio.sleep(self._seconds)
        try:
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", self._target_port)
        except OSError:
            writer.close()
            return
        self.open_ends += 2
        is_asked = False

        def deliver(chunk: bytes, receiver: asyncio.StreamWriter) -> None:
            nonlocal is_asked
            self.round_trips += is_asked and receiver is writer
            is_asked = receiver is far_writer
            receiver.write(chunk)

        def end(receiver: asyncio.StreamWriter) -> None:
            receiver.close()
            self.open_ends -= 1

        async def pump(sender: asyncio.StreamReader, receiver: asyncio.StreamWriter) -> None:
            with contextlib.suppress(OSError):
                while chunk := await sender.read(CHUNK):
                    self._loop.call_later(self._seconds / 2, deliver, chunk, receiver)
            self._loop.call_later(self._seconds / 2, end, receiver)

        await asyncio.gather(pump(reader, far_writer), pump(far_reader, writer))


@contextlib.contextmanager
def distant_buyer(trade: Trade, round_trip_seconds: float) -> Iterator[list[Relay]]:
    """Starts the seller's service, and yields the relays: the seller's, then the nodes'. The seller stays near the nodes."""
    port = free_ports(1)[0]
    relays = [Relay(port, round_trip_seconds)]
    profile = trade.home(BUYER) / "client.toml"
    near = text = profile.read_text()
    try:
        for node in tomllib.loads(near)["nodes"]:
            address = node["address"]
            relays.append(Relay(int(address.rpartition(":")[2]), round_trip_seconds))
            text = text.replace(address, relays[-1].address)
        profile.write_text(text)
        trade.serve("--listen", f"127.0.0.1:{port}", "--watch", f"127.0.0.1:{port}", "--address", relays[0].address)
        yield relays
    finally:
        profile.write_text(near)
        for relay in relays:
            relay.close()
