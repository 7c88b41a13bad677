#!/usr/bin/env python3
"""Compares the processor time of the default search in two builds, on one thread.

usage: searches.py OLD NEW

OLD only gets the small files that it can read.
Each time is the least of three runs, which alternate between the builds.
"""
import os
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
RANDOM_TRAFFIC = ["scenarios/designs/rabbitmq-postgres-card.json", "--variant", "payment-id",
                  "--set", "board.worker.replicas=3", "--set", "board.shop.arrivals=poisson 5/s",
                  "--set", 'board.bank.handling_time={"p50": "150 ms", "p99": "900 ms"}']
LARGE = ["scenarios/idempotent-consumer.json", "tests/data/findings/search/stripe-random-arrivals.json",
         "tests/data/findings/search/kafka-orders.json"]


def measure(program, arguments):
    """Returns processor seconds and peak megabytes."""
    process = subprocess.Popen([os.path.abspath(program), "search", "--threads", "1", *arguments], cwd=ROOT,
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    if os.waitstatus_to_exitcode(status) not in (0, 1):
        sys.exit(f"{program} has no result for {arguments}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def show(name, programs, arguments):
    runs = [[measure(program, arguments) for program in programs] for _ in range(3)]
    least = [min(each) for each in zip(*runs)]
    ratio = f"{least[1][0] / least[0][0]:6.2f} times" if len(least) == 2 else ""
    print(f"{name:28}", *(f"{seconds:6.2f} s {megabytes:4.0f} MB" for seconds, megabytes in least), ratio, flush=True)


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    both, new = sys.argv[1:], sys.argv[2:]
    for path in [ROOT / "cli/starter.json", *sorted(ROOT.glob("scenarios/designs/*.json"))]:
        is_readable = subprocess.run([sys.argv[1], "check", path], capture_output=True).returncode == 0
        show(path.stem, both if is_readable else new, [path])
    for jobs in (20, 2000, 20000):
        show(f"{jobs} random arrivals", both if jobs == 20 else new,
             [*RANDOM_TRAFFIC, "--set", f"board.shop.jobs={jobs}"])
    for file in LARGE:
        show(pathlib.Path(file).stem, new, [file])


if __name__ == "__main__":
    main()
