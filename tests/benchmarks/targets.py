#!/usr/bin/env python3
"""Prints the table of speed targets in docs/performance.md. Each time is the least of several alternating runs."""
import argparse
import collections
import json
import os
import pathlib
import re
import subprocess
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
Usage = collections.namedtuple("Usage", "cpu wall megabytes")


def payments(command, jobs):
    return [command, ROOT / "scenarios/idempotent-consumer.json", "--variant", "id-check",
            "--set", f"board.users.jobs={jobs}", "--set", "goals.completion_time=< 1 d"]


def searching(options, threads=1):
    return ["search", options.design, "--threads", str(threads)]


def measure(command):
    start = time.perf_counter()
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit("This command failed: " + " ".join(map(str, command)))
    return Usage(usage.ru_utime + usage.ru_stime, time.perf_counter() - start, usage.ru_maxrss / 1024)


def least(options, *commands):
    rounds = [[measure(command) for command in commands] for _ in range(options.repeat)]
    return [Usage(*map(min, zip(*runs))) for runs in zip(*rounds)]


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True)


def instructions(options):
    log = output("valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null", options.program,
                 *payments("run", 50_000)).stderr
    return f"{int(re.search('Collected : ([0-9]+)', log)[1]) / 50_000:,.0f} instructions per payment"


def memory(options):
    [run] = least(options, [options.program, *payments("run", 1_000_000)])
    return f"{run.megabytes:.0f} MB, {run.cpu:.2f} s"


def mm1(options):
    """The rate in docs/performance.md can be compared with cimba 3.0.0, which this script does not build.

    To do that, write the same queue with cimba's plain events (cmb_event_schedule), build it with -O3 -flto and
    without assertions, and take the best of 7 alternating runs. On that page's machine, cimba has 34 million events/s.
    A sequential generator would give us 71 million, but each added fault would then shift all later random numbers.
    """
    if not options.benchmarks.exists():
        return "not measured: run ./dev build --preset bench"
    runs = json.loads(output(options.benchmarks, "--benchmark_filter=^mm1_events", "--benchmark_format=json",
                             f"--benchmark_repetitions={options.repeat}").stdout)["benchmarks"]
    return f"{max(run['items_per_second'] for run in runs) / 1e6:.0f} million events/s"


def search(options):
    variants = json.loads(output(options.program, *searching(options), "--format", "json").stdout)["variants"]
    schedules = sum(stage["schedules"] for each in variants
                    for stage in [*each["depths"], each["timings"], each["timed_pairs"]])
    programs = filter(None, (options.program, options.against))
    new, *old = least(options, *([program, *searching(options)] for program in programs))
    ratio = f", {old[0].cpu / new.cpu:.2f} times the old build" if old else ""
    return f"{schedules / new.cpu:,.0f} schedules/s, {new.cpu:.2f} s{ratio}"


def threads(options):
    one, two = least(options, [options.program, *searching(options)], [options.program, *searching(options, 2)])
    return f"{one.wall / two.wall:.2f} times as fast"


def wasm(options):
    if not options.wasm.exists():
        return "not measured: run ./dev build --preset node"
    native, node = least(options, [options.program, *searching(options)], ["node", options.wasm, *searching(options)])
    return f"{node.wall / native.wall:.2f} times as long"


def trace(options):
    run, traced = least(options, *([options.program, *payments(command, 10_000)] for command in ("run", "trace")))
    return f"{traced.cpu / run.cpu:.1f} times `run`"


ROWS = [(instructions, "`run`, 50,000 payments", "4,500"),
        (memory, "`run`, a million payments", "64 MB"),
        (mm1, "M/M/1 queue", ""),
        (search, "Search, one thread", ""),
        (threads, "Search, two threads", "1.8"),
        (wasm, "Search, WebAssembly under Node", "1.6"),
        (trace, "`trace`, 10,000 payments", "10")]


def main():
    names = [row.__name__ for row, _, _ in ROWS]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=names, default=names, help="the rows to measure")
    parser.add_argument("--program", default=ROOT / "build/release/ackboard")
    parser.add_argument("--against", metavar="OLD_PROGRAM", help="compare the search with another build")
    parser.add_argument("--design", default=ROOT / "scenarios/designs/rabbitmq-postgres-card.json",
                        help="the file to search; an old build may need its own version")
    parser.add_argument("--benchmarks", type=pathlib.Path, default=ROOT / "build/bench/ackboard_benchmarks")
    parser.add_argument("--wasm", type=pathlib.Path, default=ROOT / "build/node/npm/ackboard.cjs")
    parser.add_argument("--repeat", type=int, default=5)
    options = parser.parse_args()
    print("| Work | Result | Target |\n| --- | --- | --- |")
    for row, work, target in ROWS:
        if row.__name__ in options.only:
            print(f"| {work} | {row(options)} | {target} |", flush=True)


if __name__ == "__main__":
    main()
