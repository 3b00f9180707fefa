"""Goal: the demo goes on when another program has taken one of its ports. Usage: ports_test.py BIN_DIR

Method: this test listens on the ports of nodes and of a seller's service before they start.
"""

import contextlib
import pathlib
import socket
import sys
import tempfile

from scripts.demo import crash, ports, services
from scripts.demo.network import Network

NODE = SELLER = "data-exchange"

with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as held:
    network = Network(sys.argv[1], f"{folder}/network")
    held.callback(network.stop)
    configuration = [pathlib.Path(network.directory, "nodes", NODE, "node.toml")]

    def take(addresses):
        for address in addresses:
            held.enter_context(socket.create_server((ports.HOST, int(address.rpartition(":")[2]))))
        return set(addresses)

    def serve():
        return services.serve(network.sanquan, network.directory, [SELLER])[SELLER]["address"]

    network.create(4, "demo")
    taken = take(ports.listeners(configuration))
    network.start()
    first_address = serve()

    services.stop(network.directory)
    network.raw("network", "stop", "--dir", network.directory, "--only", NODE, profile=False)
    taken |= take([first_address, *ports.listeners(configuration)])
    network.start(only=NODE)
    assert taken.isdisjoint([serve(), *ports.listeners(configuration)])
    assert len(crash.wait_until_equal(network)) == 5
