#!/usr/bin/python3 -B
"""Runs whole trials on the consumers in known/cases.py, and checks each verdict."""
import argparse
import re
import shutil
import sys
from pathlib import Path

import trials
from known.cases import CASES
from servers import program

CONSUMERS = Path(__file__).resolve().parent / "known"
MODULE_OF_OPTION = {"--kafka": "confluent_kafka", "--database": "psycopg2", "--task": "celery",
                    "credits.mysql": "pymysql", "wallets.py": "redis", "stream": "redis"}
PROGRAM_OF_WORD = {"--queue": "rabbitmq-server", "unawaited.handler": "node"}


def deploy(name, site):
    """Returns the arguments of `ackboard try`."""
    words = CASES[name].words
    for word in MODULE_OF_OPTION.keys() & words:
        trials.require_module(MODULE_OF_OPTION[word])
    for word in PROGRAM_OF_WORD.keys() & words:
        program(PROGRAM_OF_WORD[word])
    shutil.copytree(CONSUMERS, site.folder, dirs_exist_ok=True)
    redis = site.redis() if "--proxy" in words else ""

    def filled(word):
        create = {".sql": site.database, ".mysql": site.mysql}.get(Path(word).suffix)
        return create((CONSUMERS / word).read_text()) if create else word.replace("$REDIS", redis)

    return ["--env", "BUG=" + name.partition(":")[2], *map(filled, words)]


def mistakes_in(case, verdict, output):
    if verdict not in case.verdicts:
        return [f"Expected: {' or '.join(case.verdicts)}."]
    text = " ".join(output.partition("\nNot tested:")[0].split())
    return ([f"The output lacks '{each}'." for each in case.says if not re.search(each, text)]
            + [f"The output has '{each}'." for each in case.never_says if re.search(each, text)])


def run_case(series, name, site):
    case, words, mistakes = CASES[name], deploy(name, site), []
    if series.arguments.quick and case.is_quick and "--fault" not in words:
        # Another fault may fail first, so only the verdict is checked.
        case, words = case._replace(says=(), never_says=()), ["--quick", *words]
    for _ in range(case.trials):
        result = series.trial(site, ["--verbose", *words])
        mistakes += mistakes_in(case, result["verdict"], (site.folder / "output.txt").read_text())
    return {**result, "is_right": not mistakes, "note": " ".join(mistakes)}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    parser.add_argument("patterns", nargs="*", default=["*"], help="cases, such as inbox:stock_twice or 'lock*'")
    parser.add_argument("--quick", action="store_true", help="use --quick, unless a case needs a whole trial")
    arguments = parser.parse_intermixed_args()
    names = trials.matching(CASES, arguments.patterns, parser)
    with trials.Series(arguments) as series:
        results = series.run_all(names, lambda name, site: run_case(series, name, site))
    wrong = [result["name"] for result in results if not result["is_right"]]
    print(f"{len(results) - len(wrong)} of {len(results)} right.", *["Wrong:", *wrong] if wrong else [])
    return 1 if wrong else 0 if len(results) == len(names) else trials.SKIPPED


if __name__ == "__main__":
    sys.exit(main())
