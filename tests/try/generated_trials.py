#!/usr/bin/python3 -B
"""Compares the verdicts of `ackboard try` on generated consumers with those of an exhaustive model.

The exit status is 0 if the trials find at least 95% of the broken handlers, fail no correct one, and pass at least
90% of the correct ones. The others may be inconclusive.
"""
import argparse
import collections
import sys

import trials
from generated import deployment, model, population

FOUND_PERCENT, PASSED_PERCENT = 95, 90


def describe(handler, violation):
    mutations = " + ".join(handler["mutations"]) or "unchanged"
    return (f"{handler['source']}, {handler['store']}, {handler['design']}, {mutations}. "
            + (f"Broken: {violation}" if violation else "Correct"))


def run_handler(series, script, handler, site):
    violation = model.violation(handler)
    assert handler["mutations"] or not violation, "a design is broken: " + describe(handler, violation)
    if handler["source"] == "kafka":
        trials.require_module("confluent_kafka")
    result = series.trial(site, deployment.deploy(handler, script, site))
    return {**result, "is_right": result["verdict"] == ("fail" if violation else "pass"), "source": handler["source"],
            "is_broken": bool(violation), "note": describe(handler, violation)}


def verdicts(results, is_broken):
    return collections.Counter(result["verdict"] for result in results if result["is_broken"] == is_broken)


def summarize(results):
    """Prints the figures, and returns whether they meet the target."""
    print()
    for source in (*population.SOURCES, "all"):
        own = [result for result in results if source in (result["source"], "all")]
        print(f"{source:9} broken: {dict(verdicts(own, True))}, correct: {dict(verdicts(own, False))}")
    broken, correct = verdicts(results, True), verdicts(results, False)
    print(f"Found {broken['fail']} of {broken.total()} broken handlers. "
          f"Failed {correct['fail']} and passed {correct['pass']} of {correct.total()} correct ones.")
    return (100 * broken["fail"] >= FOUND_PERCENT * broken.total() and set(correct) <= {"pass", "inconclusive"}
            and 100 * correct["pass"] >= PASSED_PERCENT * correct.total())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    parser.add_argument("numbers", type=int, nargs="*", help="run only these handlers, and require each right verdict")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=200, help="the number of handlers (default: 200)")
    parser.add_argument("--list", action="store_true", help="print the model's verdicts, and run no trial")
    arguments = parser.parse_intermixed_args()
    handlers = {f"{arguments.seed}-{number}": population.generate(arguments.seed, number)
                for number in arguments.numbers or range(arguments.count)}
    if arguments.list:
        for name, handler in handlers.items():
            print(name, describe(handler, model.violation(handler)), flush=True)
        return 0
    with trials.Series(arguments) as series:
        script = deployment.install(series.folder)
        results = series.run_all(handlers, lambda name, site: run_handler(series, script, handlers[name], site))
    if not summarize(results) or (arguments.numbers and not all(result["is_right"] for result in results)):
        return 1
    return 0 if len(results) == len(handlers) else trials.SKIPPED


if __name__ == "__main__":
    sys.exit(main())
