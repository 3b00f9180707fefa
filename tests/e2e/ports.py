"""Ports that no neighbouring test takes, even while their node is down."""

import contextlib
import socket

# Below the ports that `sanquan network create` picks, and below those of outgoing connections.
FIRST, END = 12_000, 20_000
_claims = contextlib.ExitStack()


def free_ports(count):
    """Consecutive TCP ports. This process claims each until it ends, by holding the UDP port of the same number."""
    for first in range(FIRST, END - count, count):
        ports = range(first, first + count)
        with contextlib.suppress(OSError), contextlib.ExitStack() as claims:
            for port in ports:
                claims.enter_context(socket.socket(type=socket.SOCK_DGRAM)).bind(("127.0.0.1", port))
                with socket.socket() as probe:
                    probe.bind(("127.0.0.1", port))
            _claims.push(claims.pop_all())
            return list(ports)
    raise OSError(f"no {count} consecutive ports are free between {FIRST} and {END}")
