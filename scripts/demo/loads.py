"""How much the demo repeats. Both sizes play every chapter and check every figure; `./demo --full` takes the large one."""

from typing import NamedTuple


class Loads(NamedTuple):
    purchases_per_buyer: int
    samples: int  # `--keep` adds those of all other offers, for the shop's visitors
    crash_transactions: int
    sales: int
    batches: int
    assets: int
    latency_samples: int

    def bench_options(self) -> list[str]:
        sizes = {"transactions": self.sales, "batches": self.batches, "assets": self.assets, "light": self.latency_samples}
        return [*(f"--{name}={size}" for name, size in sizes.items()), "--batch-connections=12", "--light-rate=50"]


SMALL = Loads(purchases_per_buyer=1, samples=2, crash_transactions=300, sales=500, batches=5, assets=500, latency_samples=30)
LARGE = Loads(purchases_per_buyer=8, samples=48, crash_transactions=1500, sales=4000, batches=60, assets=3000, latency_samples=200)
