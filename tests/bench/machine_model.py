"""Samples a validator's threads, and derives the limits of a network in which each validator has a machine of its own."""

import bisect
import contextlib
import pathlib
import time

CORES = 16
POOL = "worker"  # These threads grow in number with the cores. Every other thread counts as serial.


class Sampler:
    """The processor seconds of each thread of one node, and the node's height and disk reads, over time."""

    def __init__(self, node):
        self._node = node
        self._times = []
        self._samples = []

    def __call__(self):
        if not (status := self._node.status()):
            return
        counters = {"height": int(status["height"]), "process": self._node.cpu_seconds()}
        io = pathlib.Path(f"/proc/{self._node.process.pid}/io").read_text().split()
        counters["read"] = int(io[io.index("read_bytes:") + 1])
        for task in pathlib.Path(f"/proc/{self._node.process.pid}/task").iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # the thread has just ended
                counters[(task / "comm").read_text().strip(), task.name] = int((task / "schedstat").read_text().split()[0]) / 1e9
        self._times.append(time.time())
        self._samples.append(counters)

    def _at(self, moment):
        at = bisect.bisect(self._times, moment, 1, len(self._times) - 1)
        share = (moment - self._times[at - 1]) / (self._times[at] - self._times[at - 1])
        return {key: share * value + (1 - share) * self._samples[at - 1].get(key, 0) for key, value in self._samples[at].items()}

    def _per_second(self, found, phase):
        began, seconds = found[phase + "_began_ms"] / 1000, found[phase + "_seconds"]
        before = self._at(began)
        return {key: (value - before.get(key, 0)) / seconds for key, value in self._at(began + seconds).items()}

    def blocks_per_second(self, found, phase):
        """During one phase of the `sanquan bench` that answered `found`."""
        return self._per_second(found, phase)["height"]

    def disk_reads(self, found, phase):
        """Bytes per sale that the system's page cache did not hold."""
        return self._per_second(found, phase)["read"] / found[phase]

    def costs(self, found, phase):
        """Processor seconds per trade: the total, ended threads included, and (seconds, name) of each thread, the busiest first."""
        busy = self._per_second(found, phase)
        threads = sorted(((share / found[phase], key[0]) for key, share in busy.items() if isinstance(key, tuple) and share > 0),
                         reverse=True)
        return max(busy["process"] / found[phase], sum(seconds for seconds, _ in threads)), threads


def limits(costs, blocks_per_second, trades_per_block):
    """(trades per second, limit, its basis), the lowest first."""
    total, threads = costs
    serial = [(seconds, name) for seconds, name in threads if name != POOL][:3]
    return sorted([(CORES / total, f"all {CORES} cores", f"{total * 1e6:.1f} µs per trade"),
                   (blocks_per_second * trades_per_block, "full blocks", f"{blocks_per_second:.1f} blocks/s × {trades_per_block:,}"),
                   *((1 / seconds, f"thread `{name}`", f"{seconds * 1e6:.1f} µs per trade") for seconds, name in serial)])
