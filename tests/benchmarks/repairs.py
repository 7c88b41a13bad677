#!/usr/bin/env python3
"""Times `ackboard fix` on each broken variant of the templates: repairs.py PROGRAM [REPETITIONS]

Prints seconds of real time, each the least of the repetitions. The searches are of the repaired file.

repairs.py PROGRAM --against OLD_PROGRAM times `fix` on three boards with real traffic, in processor time on one thread.
It fails if one costs more than ten times the old program's search of the RabbitMQ template.
"""
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TEMPLATES = ROOT / "scenarios/designs"
LARGE_BOARDS = ("scenarios/idempotent-consumer.json", "tests/data/findings/search/stripe-random-arrivals.json",
                "tests/data/findings/search/kafka-orders.json")


def run(*arguments):
    start = time.perf_counter()
    done = subprocess.run([sys.argv[1], *arguments], capture_output=True, text=True, check=False)
    return done, time.perf_counter() - start


def broken_variants(template):
    report = json.loads(run("run", template, "--format", "json")[0].stdout)
    names = [variant["name"] for variant in report["variants"]]
    return [name for name in names if run("search", template, "--variant", name, "--faults", "1")[0].returncode == 1]


def measure(template, name):
    """The times of fix --faults 1, of fix, and of searching the repaired variant and its whole file."""
    fix = ("fix", template, "--variant", name)
    with tempfile.TemporaryDirectory() as folder:
        repaired = Path(folder, "repaired.json")
        times = [run(*fix, "--faults", "1")[1], run(*fix, "--out", repaired)[1]]
        if not repaired.exists():
            return times
        done, seconds = run("search", repaired, "--variant", name)
        if done.returncode != 0:
            sys.exit(f"The repair of {template.stem} {name} does not pass:\n{done.stdout}")
        return [*times, seconds, run("search", repaired)[1]]


def processor_time(*command):
    before = os.times()
    done = subprocess.run([*command, "--threads", "1"], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(done.stdout + done.stderr)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def large_boards_are_fast(old_program):
    unit = processor_time(old_program, "search", TEMPLATES / "rabbitmq-postgres-card.json")
    print(f"{'the old search':32}{unit:8.2f}")
    times = []
    for board in LARGE_BOARDS:
        times.append(processor_time(sys.argv[1], "fix", ROOT / board))
        print(f"{Path(board).stem:32}{times[-1]:8.2f} ({times[-1] / unit:4.1f}x)", flush=True)
    return max(times) <= 10 * unit


def main():
    if sys.argv[2:3] == ["--against"]:
        sys.exit(0 if large_boards_are_fast(sys.argv[3]) else 1)
    repetitions = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    print(f"{'':48}faults 1     fix  search variant    search file")
    for template in sorted(TEMPLATES.glob("*.json")):
        for name in broken_variants(template):
            single, fix, *searches = map(min, zip(*(measure(template, name) for _ in range(repetitions))))
            ratios = "".join(f"{each:8.2f} ({fix / each:4.1f}x)" for each in searches) or "  no repair"
            print(f"{template.stem + ' ' + name:48}{single:8.2f}{fix:8.2f}{ratios}", flush=True)


if __name__ == "__main__":
    main()
