"""The demo: the whole life of a data asset on four validators and an audit node, through the public interfaces alone."""

import argparse
import contextlib
import csv
import fcntl
import os
import pathlib
import secrets
import shutil
import signal
import subprocess
import sys
import time

from . import chapters, keep, language, last_screen, loads, outline, progress, real_data, services, summary, yunnan
from .language import say
from .network import CommandFailed, Network

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))

FAILURES = (CommandFailed, AssertionError, TimeoutError, LookupError, ValueError, OSError, subprocess.SubprocessError)

TRANSCRIPT = "transcript.txt"


def arguments():
    parser = argparse.ArgumentParser(prog="demo")
    parser.add_argument("--build", required=True, help="build directory with bin/sanquan and bin/sanquan-node")
    parser.add_argument("--out", default=os.path.join(ROOT, "build", "demo"),
                        help="folder for the network and the results (default: build/demo)")
    parser.add_argument("--data", type=pathlib.Path, help="folder with the real input (default: an invented market)")
    parser.add_argument("--lang", choices=language.LANGUAGES, help="language of the screen (default: as for sanquan)")
    parser.add_argument("--started-in", type=pathlib.Path, default=".", help="the user's folder, whose profile may name a language")
    for flag, about in (("fresh", "1: delete earlier runs first"), ("keep", "1: leave the network and the sellers' services running"),
                        ("stop", "1: only stop a network that was left running"),
                        ("verbose", "1: print the whole transcript"), ("full", "1: the large loads of loads.py"),
                        ("short", "1: the small loads, even with --full")):
        parser.add_argument(f"--{flag}", type=int, choices=(0, 1), default=0, help=about)
    return parser.parse_args()


def only_one(out):
    """A lock that lives as long as this process; None when another demo plays in the folder."""
    lock = open(os.path.join(out, "lock"), "w")
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        lock.close()
        return None
    return lock


def put_aside(network, out):
    """The ledger and the results of the run before are kept beside the new ones, until the next run."""
    network.stop()
    if os.path.exists(network.directory):
        previous = os.path.join(out, "previous")
        shutil.rmtree(previous, ignore_errors=True)
        os.makedirs(previous)
        for name in ("network", "files", "proofs", "summary.json", TRANSCRIPT):
            if os.path.exists(os.path.join(out, name)):
                os.rename(os.path.join(out, name), os.path.join(previous, name))
        progress.SCREEN.print(say(f"The previous run's network is stopped; its files are in {shown(previous)}.",
                                  f"上次演示的网络已停止，其文件保存在 {shown(previous)}。"))


def forget(network, out):
    """Nothing of earlier runs is left but the lock that this one holds."""
    network.stop()
    for name in os.listdir(out):
        path = os.path.join(out, name)
        if os.path.isdir(path):
            shutil.rmtree(path)
        elif name != "lock":
            os.unlink(path)


def shown(path):
    relative = os.path.relpath(path)
    return path if relative.startswith("..") else relative


ENDING = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def ignore_signals():
    for number in ENDING:
        signal.signal(number, signal.SIG_IGN)


def interrupted(number, _frame):
    """Ends the story once; a second Ctrl-C cannot interrupt the cleaning up that follows."""
    ignore_signals()
    raise KeyboardInterrupt(number)


def networks_of(binaries, out):
    """The market's network, a production chain, and the network of the crash test and the speed test."""
    return [Network(binaries, os.path.join(out, name)) for name in ("network", "production", "load")]


def clean_up(stage, told):
    """Ends every process that this run started."""
    ignore_signals()
    if told:
        with contextlib.suppress(OSError):  # whoever read along may be gone: `./demo | tee log`
            progress.SCREEN.print(say("\nStopping the network ...", "\n正在停止网络……"))
    stage.backstage.end(stage.networks)
    for network in stage.networks:
        network.stop()


def told_of_interrupt(interrupt):
    """Says so; the exit code of a process that the signal ended."""
    progress.SCREEN.print(say("\nInterrupted.", "\n演示已中断。"))
    return 128 + (interrupt.args[0] if interrupt.args else signal.SIGINT)


def told_of_failure(problem, stage):
    progress.SCREEN.print(f"\n{progress.paint('31', say('The demo stopped', '演示因故障中止'))}: {type(problem).__name__}: {problem}")
    out = shown(stage.out)
    progress.SCREEN.print(say(f"The transcript is in {out}/{TRANSCRIPT}, and the nodes' logs are in {out}/*/nodes/*/node.log.",
                              f"完整记录见 {out}/{TRANSCRIPT}，节点日志见 {out}/*/nodes/*/node.log。"))
    return 1


def tell_story(stage, figures):
    """Answers the exit code."""
    started = time.monotonic()
    try:
        summary.show_origin(stage.market)
        outline.play(stage, figures)
        figures["wall_seconds"] = round(time.monotonic() - started, 1)
        summary.check(figures, stage.market, stage.loads)
        return 0
    except FAILURES as problem:
        return told_of_failure(problem, stage)


def play(options, stage):
    """Plays the story; answers (exit code, figures)."""
    figures = {"market": stage.market.kind}
    running = finished = False
    try:
        code = tell_story(stage, figures)
        if options.keep and stage.has_market:
            progress.SCREEN.print(say("\nStarting the market and its portal. They run until ./demo stop.",
                                      "\n正在启动市场及其门户；用完后请以 ./demo stop 停止。"))
            stage.portal = keep.reopen_market(stage)
            running = True
        finished = code == 0
        return code, figures
    except KeyboardInterrupt as interrupt:
        return told_of_interrupt(interrupt), figures
    except FAILURES as problem:
        return told_of_failure(problem, stage), figures
    finally:
        if not running:
            clean_up(stage, told=not finished)


def main():
    options = arguments()
    language.current = language.choose(options.lang, os.environ, options.started_in)
    out = os.path.abspath(options.out)
    binaries = os.path.abspath(os.path.join(options.build, "bin"))
    networks = networks_of(binaries, out)
    network = networks[0]
    if options.stop:
        nodes, others = sum(len(one.leftovers()) for one in networks), len(services.running(network.directory))
        for one in networks:
            one.stop()
        print(say(f"{nodes} nodes and {others} services stopped.", f"已停止 {nodes} 个节点和 {others} 项服务。") if nodes or others
              else say("No demo nodes were running.", "没有正在运行的演示节点。"))
        return 0
    try:
        market = real_data.read_market(options.data, secrets.token_bytes(32)) if options.data else yunnan.make_market()
    except (OSError, ValueError, csv.Error) as problem:
        print(say(f"demo: {problem}.\nSee scripts/demo/README.md for the input, or run ./demo without --data.",
                  f"demo：{problem}。\n所需文件见 scripts/demo/README.md；也可以不加 --data 运行 ./demo。"), file=sys.stderr)
        return 2
    os.makedirs(out, exist_ok=True)
    lock = only_one(out)
    if lock is None:
        print(say(f"Another demo is running in {shown(out)}. Wait for it, or stop it with Ctrl-C.",
                  f"{shown(out)} 中已有演示在运行。请等它结束，或按 Ctrl-C 将其中断。"), file=sys.stderr)
        return 1
    for number in ENDING:
        signal.signal(number, interrupted)
    try:
        for other in networks[1:]:
            other.stop()  # of a run that was killed
        (forget if options.fresh else put_aside)(network, out)
    except KeyboardInterrupt as interrupt:
        return told_of_interrupt(interrupt)
    progress.SCREEN.verbose = bool(options.verbose)
    progress.SCREEN.transcript = open(os.path.join(out, TRANSCRIPT), "w", encoding="utf-8", errors="backslashreplace")
    # Hundreds of commands each open a key. These keys guard play money under random passphrases, which need no stretching.
    os.environ.setdefault("SANQUAN_TEST_KEYS", "1")
    stage = chapters.Stage(ROOT, out, networks, market, loads.LARGE if options.full and not options.short else loads.SMALL)
    code, figures = play(options, stage)
    if code == 0:
        summary.write(os.path.join(out, "summary.json"), figures)
        sanquan = shown(os.path.join(binaries, "sanquan"))
        summary.show(figures, stage, shown(out), sanquan, bool(options.keep))
        last_screen.show(stage.views, market.label, f"{shown(out)}/{TRANSCRIPT}")
        last_screen.show_next(stage, shown(out), sanquan, options)
    if stage.portal:
        progress.SCREEN.print(say(f"Open the console at {stage.portal}", f"打开控制台：{stage.portal}"))
    return code


if __name__ == "__main__":
    sys.exit(main())
