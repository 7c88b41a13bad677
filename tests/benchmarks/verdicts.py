#!/usr/bin/env python3
"""Prints how long users wait for a verdict, beside an older release. See docs/performance.md."""
import argparse
import collections
import json
import os
import pathlib
import signal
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


def measure(command, outcome=None, until=None):
    """Returns the processor time and peak memory up to that outcome, or up to a line that starts with `until`."""
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
        is_shown = any(until and line.startswith(until) for line in process.stdout)
        if is_shown:
            os.kill(process.pid, signal.SIGKILL)  # Popen.kill() may reap the process, which loses its usage
        _, status, usage = os.wait4(process.pid, 0)
    if not is_shown and os.waitstatus_to_exitcode(status) != STATUS.get(outcome):
        sys.exit("This command has another result: " + " ".join(map(str, command)))
    return Usage(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def search_checkout(options, variant, **end):
    new, old = (measure([program, "search", CHECKOUT, "--variant", variant, "--threads", "1"], **end)
                for program in (options.program, options.older))
    return (f"{new.seconds:.1f} s, {new.megabytes:.0f} MB, older {old.seconds:.1f} s, "
            f"ratio {new.seconds / old.seconds:.2f}")


def correct(options):
    print(f"search, checkout passes: {search_checkout(options, 'correct', outcome='pass')} (target 0.25, 200 MB)")


def counterexample(options):
    result = search_checkout(options, "no-refund", until="Counterexample:")
    print(f"search, checkout without refund shows its counterexample: {result} (target 0.1)")


def loop(options):
    def growth(program):
        short, long = (measure([program, "run", HERE / "kafka-timeout-loop.json", "--set", f"until={hours}h"], "fail")
                       for hours in (3, 12))
        return f"{short.seconds:.2f} s and {long.seconds:.2f} s, factor {long.seconds / short.seconds:.1f}"
    print(f"run, 3 h and 12 h of a timeout loop: {growth(options.program)}, older {growth(options.older)} (target 4)")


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
    # Debian's Python has the client libraries of the consumers.
    subprocess.run(["/usr/bin/python3", HERE / "trials.py", options.program, options.older], check=True)


def main():
    rows = {row.__name__: row for row in (correct, counterexample, loop, playground, trials)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("older", type=os.path.abspath)
    parser.add_argument("--only", nargs="+", choices=rows, default=rows, help="the rows to measure")
    parser.add_argument("--site", type=pathlib.Path, default=ROOT / "build/web/site")
    options = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    for name in options.only:
        rows[name](options)


if __name__ == "__main__":
    main()
