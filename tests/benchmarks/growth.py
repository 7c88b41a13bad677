#!/usr/bin/env python3
"""Prints the processor time of commands on large inputs, beside an older release. See docs/performance.md."""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile

from large_inputs import shop, stack, two_producers
from verdicts import CHECKOUT, ROOT, measure

MILLION = ["run", ROOT / "scenarios/idempotent-consumer.json", "--variant", "id-check",
           "--set", "board.users.jobs=1000000"]


def write(name, content):
    path = pathlib.Path(name)
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(content))
    return name


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def report(work, pair, target, repeat):
    """`pair` has two commands with their outcomes. Each time is the least of `repeat` alternating runs."""
    rounds = [[measure(*each) for each in pair] for _ in range(repeat)]
    own, other = (min(runs) for runs in zip(*rounds))
    print(f"{work}: {own.seconds:.2f} s, {own.megabytes:.0f} MiB, against {other.seconds:.2f} s, "
          f"{other.megabytes:.0f} MiB, ratio {own.seconds / other.seconds:.2f} (target {target})")


def beside_older(options, work, words, outcome, target, repeat=1):
    report(work, [([program, *words], outcome) for program in (options.program, options.older)], target, repeat)


def payments(options):
    beside_older(options, "run, a million payments", [*MILLION, "--set", "goals.completion_time=< 1 d"], "pass",
                 "0.7, 64 MiB", repeat=5)
    beside_older(options, "run, two producers and dead letters", ["run", write("two.json", two_producers())], "pass",
                 "0.8, half the memory", repeat=5)
    beside_older(options, "run, a missed time goal", MILLION, "fail", 0.5, repeat=2)


def checkout(options):
    for command, variant in (("search", "correct"), ("fix", "no-refund")):
        beside_older(options, f"{command}, checkout", [command, CHECKOUT, "--variant", variant, "--threads", "1"],
                     "pass", 0.7)


def wide_board():
    return [write("wide.json", shop(services=8, subscribers=24)), "--variant", "v0"]


def wide(options):
    beside_older(options, "search, 81 parts", ["search", *wide_board(), "--threads", "1"], "pass", 0.35)


def page(options):
    beside_older(options, "page, 81 parts", ["page", *wide_board(), "--single", "page.html"], "pass", 0.1)


def folder(options):
    for number in range(10):
        write(f"designs/s{number}.json", shop(jobs=200 + number, keyed=False))
    beside_older(options, "run, a failing folder", ["run", "designs"], "fail", 0.15)
    runs = [options.program, "run", "designs", "--format", "json"]
    pathlib.Path("known.json").write_text(output(*runs))
    known = [options.program, "run", "designs", "--baseline", "known.json", "--fail-on", "regression", "--quiet"]
    report("run, that folder under its baseline, against its JSON", [(known, "pass"), (runs, "fail")], 1, repeat=5)


def imports(options):
    checks = []
    for queues in (1200, 120):
        command = [options.program, "import", write(f"stack{queues}.json", stack(queues))]
        output(*command, "--out", f"made{queues}")
        checks.append(([*command, "--check", f"made{queues}"], "pass"))
    report("import --check, 1,200 queues against 120", checks, 15, repeat=3)


def codes(options):
    level = json.loads(output(options.program, "levels", "show", "23", "--solution", "--format", "json"))
    code = output(options.program, "levels", "code", "--level", "23", write("answer.json", level["solution"]))
    lists = []
    for count in (30, 3):
        pathlib.Path(f"class{count}.txt").write_text(code * count)
        lists.append(([options.program, "levels", "check", "--codes", f"class{count}.txt"], "pass"))
    report("levels check, 30 equal codes against 3", lists, 1.5, repeat=3)


def main():
    rows = {row.__name__: row for row in (payments, checkout, folder, imports, codes, page, wide)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("older", type=os.path.abspath)
    parser.add_argument("--only", nargs="+", choices=rows, default=rows, help="the rows to measure")
    options = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    with tempfile.TemporaryDirectory() as inputs:
        os.chdir(inputs)
        for name in options.only:
            rows[name](options)


if __name__ == "__main__":
    main()
