#!/usr/bin/env python3
"""Prints how long users wait for a verdict, beside another build. See docs/performance.md."""
import argparse
import collections
import json
import os
import pathlib
import statistics
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
CHECKOUT = ROOT / "tests/data/findings/outcomes/checkout.json"
FRONT_PAGE_LINKS = [(ROOT / f"scenarios/{name}.json", "every-delivery")
                    for name in ("idempotent-consumer", "mini-board")]
STATUS = {"pass": 0, "fail": 1, "inconclusive": 3}
Usage = collections.namedtuple("Usage", "seconds megabytes")


def measure(command, outcome):
    """Returns the processor time and peak memory of a command that must have that outcome."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    if os.waitstatus_to_exitcode(status) != STATUS[outcome]:
        sys.exit("This command has another result: " + " ".join(map(str, command)))
    return Usage(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def compare(options, words, outcome):
    new, old = (measure([program, *words], outcome) for program in (options.program, options.other))
    return (f"{new.seconds:.1f} s, {new.megabytes:.0f} MB, other {old.seconds:.1f} s, "
            f"ratio {new.seconds / old.seconds:.2f}")


def counterexample(options):
    words = ["search", CHECKOUT, "--variant", "no-refund", "--threads", "1"]
    print(f"search, checkout without refund: {compare(options, words, 'fail')}")


def advice(options):
    file = ROOT / "tests/data/findings/model/lambda-kafka.json"
    print(f"run, with its advice: {compare(options, ['run', file, '--set', 'until=1min'], 'fail')}")


def templates(options):
    for file in sorted(ROOT.glob("scenarios/designs/*.json")):
        if subprocess.run([options.other, "check", file], capture_output=True).returncode == 0:
            print(f"search, {file.stem}: {compare(options, ['search', file, '--threads', '1'], 'pass')}")


def loop(options):
    def growth(program):
        short, long = (measure([program, "run", HERE / "kafka-timeout-loop.json", "--set", f"until={hours}h"], "fail")
                       for hours in (3, 12))
        return f"{short.seconds:.2f} s and {long.seconds:.2f} s, factor {long.seconds / short.seconds:.1f}"
    print(f"run, 3 h and 12 h of a timeout loop: {growth(options.program)}, other {growth(options.other)} (target 4)")


def playground(options):
    if not (options.site / "playground-engine.wasm").exists():
        print("playground: not measured; run ./dev web --build")
        return
    ratios = []
    for file, variant in FRONT_PAGE_LINKS + [(path, "") for path in sorted(ROOT.glob("scenarios/designs/*.json"))]:
        web = json.loads(subprocess.check_output(["node", HERE / "playground.mjs", options.site, file, variant]))
        native = measure([options.program, "search", file, "--faults", "1", "--threads", "1",
                          *(["--variant", web["variant"]] if web["variant"] else [])], web["outcome"])
        ratios.append(web["seconds"] / native.seconds)
        print(f"  {file.stem}: {web['seconds']:.2f} s, native {native.seconds:.2f} s, ratio {ratios[-1]:.1f}")
    print(f"playground, single faults: median ratio {statistics.median(ratios):.1f}, "
          f"highest {max(ratios):.1f} (target 3)")


def trials(options):
    subprocess.run(["python3", HERE / "trials.py", options.program, options.other], check=True)


def main():
    rows = {row.__name__: row for row in (counterexample, advice, templates, loop, playground, trials)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("other", type=os.path.abspath)
    parser.add_argument("--only", nargs="+", choices=rows, default=rows, help="the rows to measure")
    parser.add_argument("--site", type=pathlib.Path, default=ROOT / "build/web/site")
    options = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    for name in options.only:
        rows[name](options)


if __name__ == "__main__":
    main()
