"""`sanquan bench` does the work that it reports: tiny runs, checked by their counts and the exchange's fees. No speed is judged."""

import json

from network import Network, expect

SALES = {"transactions", "operations", "both_signed_transactions", "both_signed_operations"}


def bench(bin_dir):
    """The default phases, whole licence trades and a market pass under the policy's requirements."""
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
        found, rates = run("--phases", "market,singles", "--parties", "6", "--seconds", "1", "--connections", "8")
        licences, sales = found["market_licences"], found["market_sales"]
        expect(f"a market trades for its time: {found}", rates == {"market_trades", "transactions"} and sales == (licences + sales) // 5
               and min(found[f"{rate}_per_second_seconds"] for rate in rates) >= 1)
        expect(f"the regulator reads a row for every step: {found}", found["market_journal_rows"] == 4 * licences + sales)
        balances = json.loads(network.cli("get", "/v1/balances/X-DATA-EXCHANGE", "--as", "data-exchange").stdout)["balances"]
        expect(f"the exchange got a fee for each licence: {balances}", balances == {"CNY": str(20 * (10 + licences))})
        refused = network.cli("bench", "--phases", "licenses", check=False)
        expect(f"a wrong phase is refused with the choices: {refused.stderr}", refused.returncode and "both-signed" in refused.stderr)


def bench_many_parties(bin_dir):
    """Some pairs of parties then have no asset, and a strict network refuses a mandate that names none."""
    with Network(bin_dir, validators=1, kind="demo", flags=("--policy", "yunnan", "--strict")) as network:
        network.start()
        found = json.loads(network.cli("--json", "bench", "--phases", "licences", "--transactions", "40",
                                       "--parties", "600", "--assets", "256").stdout)
        expect(f"every licence settles: {found}", found["trades_settled"] == found["trades_submitted"] == 10)


CASES = [bench, bench_many_parties]
