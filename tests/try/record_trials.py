#!/usr/bin/env -S python3 -B
"""Records trials for tests/try/recordings, each as a shard, and lets ackboard_try_tests convert the shards.

A known consumer is recorded without a contract, in the shortest of a few trials that gives its right verdict.
"""
import argparse
import json
import shutil
import subprocess
import sys
from pathlib import Path

import known_trials
import trials
from generated import deployment, model, population
from known_trials import CASES
from servers import Site

RECORDINGS = Path(__file__).resolve().parent / "recordings"
SEED, FAMILIES, MEMBERS = 1, range(10), range(4)
NAMES = [*(f"generated/{family}-{member}" for member in MEMBERS for family in FAMILIES),
         *(f"mutants/{number}" for number in range(2000)),
         *("known/" + name for name in CASES)]


def record_shard(series, site, words, fails_fast=True):
    """Returns the trial's result with the verdict of its shard, and the shard's file if the trial finished."""
    result = series.trial(site, ["--shard", "1/1", *words], fails_fast=fails_fast)
    lines = (site.folder / "output.txt").read_text().splitlines(keepends=True)
    start = next((index for index, line in enumerate(lines) if line.startswith("ackboard try shard ")), None)
    if start is None:
        return {**result, "verdict": "no shard"}, None
    shard = site.folder / "trial.shard"
    shard.write_text("".join(lines[start:start + 3]))
    with open(site.folder / "output.txt", "w") as output:
        merge = subprocess.run([series.arguments.ackboard, "merge", "--verbose", shard], stdout=output, stderr=output)
    return {**result, "verdict": trials.verdict_of(merge.returncode)}, shard


def keep(shard, name):
    path = RECORDINGS / (name + ".shard")
    path.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(shard, path)


def contract_of(handler):
    """The trial goes on past every difference in a store, but it must still wait for missing business rows."""
    accepted = {"*": ["extra", "different", "declined", "unread", "once"], "message:*": ["extra", "declined"]}
    accepted |= {table["name"]: ["missing"] for role, table in handler["tables"].items()
                 if role not in model.BUSINESS_TABLES}
    return json.dumps({"accept": accepted})


def record_generated(series, script, name, site):
    family, member = map(int, name.split("-"))
    handler = population.family_member(SEED, family * population.FAMILY_SIZE + member)
    result, shard = record_shard(series, site,
                                 ["--contract", contract_of(handler), *deployment.deploy(handler, script, site)])
    if shard:
        keep(shard, f"generated/{family}-{handler['source']}-{handler['store']}/"
             + (f"broken-{member}" if member else "correct"))
    return {**result, "is_right": bool(shard), "note": " + ".join(handler["mutations"])}


def record_mutant(series, script, number, site):
    handler = population.generate(SEED, number)
    words = ["--quick", *deployment.deploy(handler, script, site, series.arguments.temporary)]
    result, shard = record_shard(series, site, words, fails_fast=False)
    if result["verdict"] == "fail":
        keep(shard, f"mutants/{number}")
    return {**result, "is_right": result["verdict"] == "fail", "note": " + ".join(handler["mutations"])}


def ways_to_record(case):
    """The options of each attempt, the cheapest first."""
    if "--quick" in case.words or "--fault" in case.words:
        return [[]]
    jobs = [[]] if "--jobs" in case.words else [["--jobs", "1"], []]
    return [["--quick", *each] for each in jobs if case.is_quick] + jobs


def record_known(series, name, site):
    case, seconds, folders = CASES[name], 0, []
    for number, options in enumerate(ways_to_record(case), 1):
        with Site(series, site.folder / str(number)) as attempt:
            words = [*options, *known_trials.deploy(name, attempt, is_temporary=series.arguments.temporary)]
            for _ in range(case.trials):
                result, shard = record_shard(series, attempt, words, case.fails_fast)
                seconds += result["seconds"]
        folders.append(str(attempt.folder))
        # Only a bug that the trial has missed can show in a longer one.
        if result["verdict"] in case.verdicts or "fail" not in case.verdicts:
            break
    is_right = result["verdict"] in case.verdicts
    if is_right:
        family, _, variant = name.partition(":")
        keep(shard, f"known/{family}/{variant or 'plain'}")
    mistakes = known_trials.mistakes_in(case, result["verdict"], (attempt.folder / "output.txt").read_text())
    return {"verdict": result["verdict"], "seconds": seconds, "is_right": is_right, "folders": folders,
            "note": " ".join([*options, *mistakes])}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    trials.add_temporary_option(parser)
    parser.add_argument("patterns", nargs="+", help="recordings, such as known/inbox:stock_twice or 'generated/*'")
    parser.add_argument("--keep-shards", action="store_true", help="do not convert them")
    arguments = parser.parse_intermixed_args()
    names = trials.matching(NAMES, arguments.patterns, parser)
    with trials.Series(arguments) as series:
        script = deployment.install(series.folder)

        def record(name, site):
            kind, _, name = name.partition("/")
            if kind == "mutants":
                return record_mutant(series, script, int(name), site)
            return record_known(series, name, site) if kind == "known" else record_generated(series, script, name, site)

        results = series.run_all(names, record)
    if not arguments.keep_shards:
        subprocess.run([arguments.ackboard.with_name("ackboard_try_tests"), "[convert]"], check=True)
    return 0 if len(results) == len(names) and all(result["is_right"] for result in results) else 1


if __name__ == "__main__":
    sys.exit(main())
