#!/usr/bin/python3 -B
"""Times passing trials with default options against an older release, one trial at a time.

The target is at most 1.5 times the older time, apart from the 3 s for which the fault-free run is watched.
"""
import argparse
import resource
import statistics
import sys
from pathlib import Path

import known_trials
import trials
from servers import Site

ROOT = Path(__file__).resolve().parents[2]
WATCH_SECONDS = 3
# Each function returns the arguments of a trial. Older releases need a charge or a named effect.
CONSUMERS = {
    "webhook-sqlite": lambda site: ["--webhook", "/webhook", "--env", "SHOP_DB=shop.db",
                                    "--", "python3", f"{ROOT}/examples/webhook_mended.py"],
    "webhook-postgres": lambda site: known_trials.deploy("inbox", site),
    "webhook-redis": lambda site: known_trials.deploy("lock", site),
    "rabbitmq": lambda site: ["--queue", "payments", "--", "python3", f"{ROOT}/examples/worker_mended.py"],
    "kafka": lambda site: ["--kafka", "payments", "--", "python3", f"{ROOT}/tests/try/guests/kafka_worker.py"],
    "lambda": lambda site: known_trials.deploy("poison", site),
}


def cpu_seconds():
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def measure(series, name, ackboard):
    with Site(series, series.folder / name) as site:
        words, before = CONSUMERS[name](site), cpu_seconds()
        result = series.trial(site, words, ackboard)
        if result["verdict"] != "pass":
            sys.exit(f"{name} does not pass with {ackboard}:\n" + (site.folder / "output.txt").read_text())
        return result["seconds"], cpu_seconds() - before


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    parser.add_argument("older", type=trials.existing_path)
    parser.add_argument("--only", choices=CONSUMERS, action="append")
    parser.add_argument("--repeat", type=int, default=1, help="take the median of this many trials")
    arguments = parser.parse_args()
    with trials.Series(arguments) as series:
        for name in arguments.only or CONSUMERS:
            rounds = [measure(series, name, arguments.older) + measure(series, name, arguments.ackboard)
                      for _ in range(arguments.repeat)]
            old, old_cpu, new, new_cpu = map(statistics.median, zip(*rounds))
            print(f"{name:17} older {old:5.1f} s (CPU {old_cpu:4.1f} s), now {new:5.1f} s (CPU {new_cpu:4.1f} s), "
                  f"ratio without the watch {(new - WATCH_SECONDS) / old:.2f}", flush=True)


if __name__ == "__main__":
    main()
