"""`sanquan bench` does the work that it reports: tiny runs, checked by their counts and the exchange's fees. No speed is judged."""

import json

from network import Network, expect

SALES = {"transactions", "operations", "both_signed_transactions", "both_signed_operations"}


def bench(bin_dir):
    """The default phases and whole licence trades pass under the policy's requirements."""
    with Network(bin_dir, validators=1, kind="demo", flags=("--policy", "yunnan")) as network:
        network.start()

        def run(*flags):
            found = json.loads(network.cli("--json", "bench", "--transactions", "40", "--batches", "2", "--batch-size", "10",
                                           "--assets", "256", "--light", "2", *flags).stdout)
            return found, {key.removesuffix("_per_second") for key in found if key.endswith("_per_second")}

        found, rates = run("--phases", "licences")
        expect(f"only licences are traded: {found}", rates == {"licence_trades"} and found["trades_settled"] == 10)
        balances = json.loads(network.cli("get", "/v1/balances/X-DATA-EXCHANGE", "--as", "data-exchange").stdout)["balances"]
        expect(f"the exchange got its fee of 20 from ten settlements: {balances}", balances == {"CNY": "200"})
        found, rates = run("--scatter")
        expect(f"the default phases run: {found}", rates == SALES and "finality_ms_p99" in found)
        expect(f"every sale settles: {found}", found["trades_settled"] == found["trades_submitted"] == 4 + 40 + 20 + 20 + 20)
        refused = network.cli("bench", "--phases", "licenses", check=False)
        expect(f"a wrong phase is refused with the choices: {refused.stderr}", refused.returncode and "both-signed" in refused.stderr)


CASES = [bench]
