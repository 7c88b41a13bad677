#!/usr/bin/env -S python3 -B
"""Runs whole trials on the consumers in known/cases.py, and checks each verdict.

Each runs as an ordinary user, in a folder with old files that must stay as they are.
"""
import argparse
import contextlib
import re
import shutil
import sys
from pathlib import Path

import trials
from known import arrival_cases, bug_cases, cases, cause_cases, design_cases, follow_on_cases, queue_cases, timer_cases
from known.cases import REDIS
from lived_in import LivedIn
from servers import NotInstalled, program

CASES = (cases.CASES | arrival_cases.CASES | cause_cases.CASES | design_cases.CASES | follow_on_cases.CASES
         | queue_cases.CASES | timer_cases.CASES | bug_cases.CASES)
CONSUMERS = Path(__file__).resolve().parent / "known"
MODULE_OF_OPTION = {"--kafka": "confluent_kafka", "--database": "psycopg2", "--task": "celery",
                    "credits.mysql": "pymysql", "wallets.py": "redis", "stream": "redis", "store": "redis",
                    "celery": "celery", "defer": "celery", "rabbitmq": "pika",
                    "own_queues.py": "redis", "designs.py": "redis", "two_bugs.py": "redis",
                    "redis_scripts.py": "redis", "apscheduler": "apscheduler"}
PROGRAM_OF_WORD = {"--queue": "rabbitmq-server", "unawaited.handler": "node", "interval.cjs": "node"}
PACKAGES, PACKAGE_OF_WORD = CONSUMERS.parent / "guests/sdk/node_modules", {"last_attempt.cjs": "bullmq"}


def install(words, folder):
    for word in MODULE_OF_OPTION.keys() & words:
        trials.require_module(MODULE_OF_OPTION[word])
    for word in PROGRAM_OF_WORD.keys() & words:
        program(PROGRAM_OF_WORD[word])
    shutil.copytree(CONSUMERS, folder, dirs_exist_ok=True)
    for word in words:
        if word.startswith("guests/"):
            (folder / word).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(CONSUMERS.parent / word, folder / word)
    for word in PACKAGE_OF_WORD.keys() & words:
        if not (PACKAGES / PACKAGE_OF_WORD[word]).exists():
            raise NotInstalled(PACKAGE_OF_WORD[word])
        shutil.copytree(PACKAGES, folder / "node_modules", symlinks=True,
                        ignore=shutil.ignore_patterns("@aws*", "@smithy", "*.ts", "*.map"))


def deploy(name, site, folder=None, is_temporary=False):
    """Puts the consumer into the folder, or that of the site. Returns the arguments of `ackboard try`."""
    words = CASES[name].words
    install(words, folder or site.folder)
    redis = site.redis() if REDIS in words and not is_temporary else "$REDIS_PORT"
    arguments = ["--env", "BUG=" + name.partition(":")[2]]
    for word in words:
        if arguments[-1] == "--database" and word.endswith(".mysql"):
            arguments.append(site.mysql((CONSUMERS / word).read_text()))
        elif arguments[-1] == "--database" and word.endswith(".sql"):
            schema = (CONSUMERS / word).read_text()
            arguments += ["temporary", "--migrate", word] if is_temporary else [site.database(schema)]
        else:
            arguments.append("redis=temporary" if word == REDIS and is_temporary else word.replace("$REDIS", redis))
    return arguments


def mistakes_in(case, verdict, output):
    if verdict not in case.verdicts:
        return [f"Expected: {' or '.join(case.verdicts)}."]
    text, _, untested = (" ".join(part.split()) for part in output.partition("\nNot tested:"))
    return ([f"The output lacks '{each}'." for each in case.says if not re.search(each, text)]
            + [f"'Not tested' lacks '{each}'." for each in case.leaves_out if each not in untested]
            + [f"The output has '{each}'." for each in case.never_says if re.search(each, text)])


def run_case(series, name, site):
    case, mistakes, arguments = CASES[name], [], series.arguments
    with contextlib.nullcontext() if arguments.bare else LivedIn(arguments.ackboard) as place:
        words = deploy(name, site, place and place.folder, arguments.temporary)
        if arguments.quick and case.is_quick and case.fails_fast and "--fault" not in words:
            # Another fault may fail first, so only the verdict is checked.
            case, words = case._replace(says=(), never_says=()), ["--quick", "--fail-fast", *words]
        for _ in range(case.trials):
            result = series.trial(site, ["--verbose", *words], place=place, accepts="pass" in case.verdicts,
                                  fails_fast=case.fails_fast)
            mistakes += mistakes_in(case, result["verdict"], (site.folder / "output.txt").read_text())
        mistakes += place.damage() if place else []
    return {**result, "is_right": not mistakes, "note": " ".join(mistakes)}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    parser.add_argument("patterns", nargs="*", default=["*"], help="cases, such as inbox:stock_twice or 'lock*'")
    parser.add_argument("--quick", action="store_true", help="use --quick, unless a case needs a whole trial")
    trials.add_temporary_option(parser)
    parser.add_argument("--bare", action="store_true", help="run as yourself, with your variables, in a new folder")
    arguments = parser.parse_intermixed_args()
    names = trials.matching(CASES, arguments.patterns, parser)
    with trials.Series(arguments) as series:
        results = series.run_all(names, lambda name, site: run_case(series, name, site))
    wrong = [result["name"] for result in results if not result["is_right"]]
    print(f"{len(results) - len(wrong)} of {len(results)} right.", *["Wrong:", *wrong] if wrong else [])
    return 1 if wrong else 0 if len(results) == len(names) else trials.SKIPPED


if __name__ == "__main__":
    sys.exit(main())
