#!/usr/bin/env -S python3 -B
"""Compares the verdicts of `ackboard try` on generated consumers with those of an exhaustive model.

Each correct handler is reviewed, and then tried again with the contract of that review. A broken handler is tried with
the contract of its correct original, and is found if it fails at a place that the model can damage.

A handler is left out if it breaks only under a fault that docs/limits.md lists, unless its number is given.

The exit status is 0 if the trials find every broken handler, fail no correct one, and pass at least 90% of the
correct ones. The others may be inconclusive. No review may ask about an extra or missing business effect,
and each cause of a failure under a contract must fit a mutation of the handler, by recordings/bugs.json.
With --no-contract, any failure of a broken handler counts, and 95% are enough.
With --quick, only the broken handlers run, and 80% are enough. The reviews are whole trials in either case.
"""
import argparse
import collections
import json
import statistics
import sys
import threading
import time
from pathlib import Path

import trials
from generated import contracts, deployment, model, population
from servers import Site

FOUND_PERCENT, FOUND_PERCENT_WITHOUT_CONTRACT, FOUND_PERCENT_QUICKLY, PASSED_PERCENT = 100, 95, 80, 90
FINISHED = ("pass", "fail", "inconclusive")
QUEUE = "{queue}"  # stands for the queue in a stored contract, because each trial has another one


def describe(handler, violation):
    mutations = " + ".join(handler["mutations"]) or "unchanged"
    traits = [handler["source"], handler["store"], handler["design"], *handler.get("features", ()), mutations]
    return ", ".join(traits) + (f". Broken: {violation}" if violation else ". Correct")


def listed(words):
    return ", ".join(sorted(words)) or "none"


def wrong_causes(handler, report):
    """The causes that recordings/bugs.json gives to none of the handler's mutations."""
    mutations = {each.partition(":")[0] for each in handler["mutations"]}
    bugs = json.loads((Path(__file__).parent / "recordings/bugs.json").read_text()).values()
    true = {cause for bug in bugs if mutations & set(bug.get("mutations", ())) for cause in bug["causes"]}
    return sorted({each for cause in report["causes"] for each in cause["ids"]} - true - {"unknown"})


def name_of(arguments, number):
    """Each mode has other names, so that it never resumes from the results of another."""
    return (f"{arguments.seed}-{number}" + "-plain" * arguments.plain + "-no-contract" * arguments.no_contract
            + "-temporary" * arguments.temporary)


def handler_of(arguments, number):
    return (population.generate if arguments.plain else population.family_member)(arguments.seed, number)


class Judge:
    def __init__(self, series):
        self.series, self.arguments, self.script = series, series.arguments, deployment.install(series.folder)
        self.reviews, self.locks = {}, {}
        self.quick = ["--quick", "--fail-fast"] * self.arguments.quick

    def deploy(self, handler, site):
        return deployment.deploy(handler, self.script, site, self.arguments.temporary)

    def trial(self, handler, site, *options):
        """Returns the result and the JSON report. The report of an unfinished trial is empty."""
        words = [*options, "--report", "json=report.json", *self.deploy(handler, site)]
        result = {**self.series.trial(site, words), "folders": [site.folder.name]}
        if result["verdict"] not in FINISHED:
            return result, {}
        return result, json.loads((site.folder / "report.json").read_text().replace(site.name, QUEUE))

    def stored_review(self, number):
        folder = self.series.folder / (name_of(self.arguments, number) + "-review")
        stored, handler = folder / "review.json", handler_of(self.arguments, number)
        if stored.exists():
            return json.loads(stored.read_text())
        with Site(self.series, folder) as site:
            review, report = self.trial(handler, site, "--review", "trial.json")
        if "questions" in report:
            review.update(contracts.answer(handler, report))
            draft = stored.with_suffix(".part")
            draft.write_text(json.dumps(review, indent=1))
            draft.replace(stored)
        return review

    def review(self, number):
        with self.locks.setdefault(number, threading.Lock()):
            if number not in self.reviews:
                self.reviews[number] = self.stored_review(number)
            return self.reviews[number]

    def try_correct(self, handler, review, site):
        result, report = self.trial(handler, site, "--contract", json_for(site, review["contract"]))
        note = f"Questions: {listed(review['questions'])}."
        if review["refused"]:
            note += f" The review wrongly asks about business effects: {json.dumps(review['refused'])}."
        if review["accepted_business"]:
            note += f" Accepted for business data: {json.dumps(review['accepted_business'])}."
        if result["verdict"] == "fail":
            note += f" Failed at: {listed(contracts.failed_places(report))}."
        return {**result, "folders": review["folders"] + result["folders"], "questions": len(review["questions"]),
                "has_wrong_review": bool(review["refused"]), "note": note}

    def try_broken(self, handler, review, site):
        result, report = self.trial(handler, site, *self.quick, "--contract", json_for(site, review["contract"]))
        if result["verdict"] != "fail":
            return result
        note = f"Failed at: {listed(contracts.failed_places(report))}."
        if contracts.is_found(handler, report, review["refused"]):
            wrong = wrong_causes(handler, report)
            return {**result, "has_wrong_cause": bool(wrong),
                    "note": note + f" Wrong causes: {listed(wrong)}." * bool(wrong)}
        # A review goes on past the first difference.
        with Site(self.series, site.folder.with_name(site.folder.name + "-again")) as again:
            (again.folder / "trial.json").write_text(json_for(again, {"try": {"contract": review["contract"]}}))
            whole, report = self.trial(handler, again, *self.quick, "--review", "trial.json")
        if whole["verdict"] == "fail":
            note += f" The whole trial failed at: {listed(contracts.failed_places(report))}."
            if not contracts.is_found(handler, report, review["refused"]):
                whole["verdict"] = "fail elsewhere"
                note += f" Damaged: {listed(contracts.damaged_names(handler))}."
                note += f" The original also fails at: {listed(review['refused'])}." * bool(review["refused"])
        return {"verdict": whole["verdict"], "seconds": result["seconds"] + whole["seconds"],
                "folders": result["folders"] + whole["folders"], "note": note}

    def try_with_contract(self, number, handler, is_broken, site):
        review = self.review(population.original_number(number) if is_broken else number)
        if "contract" not in review:
            return {**review, "verdict": "no contract", "note": f"The review ended with: {review['verdict']}."}
        return (self.try_broken if is_broken else self.try_correct)(handler, review, site)

    def run(self, number, site):
        handler = handler_of(self.arguments, number)
        violation = model.violation(handler)
        assert handler["mutations"] or not violation, "a design is broken: " + describe(handler, violation)
        if handler["source"] == "kafka":
            trials.require_module("confluent_kafka")
        if self.arguments.no_contract:
            result = self.series.trial(site, [*self.quick, *self.deploy(handler, site)], accepts=not violation)
            if violation and result["is_asked"] and asks_about_damage(handler, site):
                result |= {"verdict": "fail", "note": "The trial only asks about the damaged place."}
        else:
            result = self.try_with_contract(number, handler, bool(violation), site)
        is_right = (result["verdict"] == ("fail" if violation else "pass")
                    and not result.get("has_wrong_review") and not result.get("has_wrong_cause"))
        return {**result, "is_right": is_right, "source": handler["source"], "is_broken": bool(violation),
                "note": f"{describe(handler, violation)}. {result.get('note', '')}".strip()}


def asks_about_damage(handler, site):
    """A business table may be named like a log, and its name then gives a question instead of a failure."""
    output = (site.folder / "output.txt").read_text(errors="replace")
    return any(f"\n  - {name}" in output for name in contracts.damaged_names(handler))


def json_for(site, value):
    return json.dumps(value).replace(QUEUE, site.name)


def verdicts(results, is_broken):
    return collections.Counter(result["verdict"] for result in results if result["is_broken"] == is_broken)


def summarize(results, found_percent):
    """Prints the figures, and returns whether they meet the target."""
    print()
    for source in (*population.ALL_SOURCES, "all"):
        own = [result for result in results if source in (result["source"], "all")]
        print(f"{source:9} broken: {dict(verdicts(own, True))}, correct: {dict(verdicts(own, False))}")
    broken, correct = verdicts(results, True), verdicts(results, False)
    print(f"Found {broken['fail']} of {broken.total()} broken handlers. "
          f"Failed {correct['fail']} and passed {correct['pass']} of {correct.total()} correct ones.")
    wrong_reviews = [result["name"] for result in results if result.get("has_wrong_review")]
    if questions := [result["questions"] for result in results if "questions" in result]:
        print(f"{len(questions)} reviews asked a median of {statistics.median(questions):g} questions, "
              f"and at most {max(questions)}. Wrong reviews: {listed(wrong_reviews)}.")
    return (100 * broken["fail"] >= found_percent * broken.total() and set(correct) <= {"pass", "inconclusive"}
            and 100 * correct["pass"] >= PASSED_PERCENT * correct.total() and not wrong_reviews
            and not any(result.get("has_wrong_cause") for result in results))


def seed(text):
    return int(time.strftime("%Y%m%d", time.gmtime()) if text == "today" else text)


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    trials.add_temporary_option(parser)
    parser.add_argument("numbers", type=int, nargs="*", help="run only these handlers, and require each right verdict")
    parser.add_argument("--seed", type=seed, default=1, help="a number, or 'today' for the date in UTC (default: 1)")
    parser.add_argument("--count", type=int, default=200, help="the number of handlers (default: 200)")
    parser.add_argument("--list", action="store_true", help="print the model's verdicts, and run no trial")
    parser.add_argument("--no-contract", action="store_true", help="review nothing, and let `try` guess from names")
    parser.add_argument("--quick", action="store_true", help="try only the broken handlers, with --quick")
    parser.add_argument("--plain", action="store_true",
                        help="use unrelated handlers with usual names, and without mail, mocks, --setup or polling")
    arguments = parser.parse_intermixed_args()
    if arguments.plain and not (arguments.no_contract or arguments.list):
        parser.error("--plain needs --no-contract")
    return arguments


def main():
    arguments = parse_arguments()
    numbers = arguments.numbers or range(arguments.count)
    print(f"To repeat these handlers, use --seed {arguments.seed}.", flush=True)
    if arguments.list:
        for number in numbers:
            handler = handler_of(arguments, number)
            violation = model.violation(handler)
            damage = f". Damaged: {listed(contracts.damaged_names(handler))}" if violation else ""
            print(name_of(arguments, number), describe(handler, violation) + damage, flush=True)
        return 0
    if not arguments.numbers:
        left_out = [number for number in numbers if model.is_beyond_limits(handler_of(arguments, number))]
        print(f"Left out, because a trial cannot inject the fault that breaks them: {listed(map(str, left_out))}.")
        numbers = [number for number in numbers if number not in left_out]
    if arguments.quick:
        numbers = [number for number in numbers if model.violation(handler_of(arguments, number))]
    # The originals go first, so that few mutants wait for a review. The slow harmless mutants follow them.
    cases = {name_of(arguments, number) + "-quick" * arguments.quick: number
             for number in sorted(numbers, key=lambda number: -number % population.FAMILY_SIZE)}
    with trials.Series(arguments) as series:
        judge = Judge(series)
        results = series.run_all(cases, lambda name, site: judge.run(cases[name], site))
    percent = FOUND_PERCENT_WITHOUT_CONTRACT if arguments.no_contract else FOUND_PERCENT
    meets_target = summarize(results, FOUND_PERCENT_QUICKLY if arguments.quick else percent)
    if not meets_target or (arguments.numbers and not all(result["is_right"] for result in results)):
        return 1
    return 0 if len(results) == len(cases) else trials.SKIPPED


if __name__ == "__main__":
    sys.exit(main())
