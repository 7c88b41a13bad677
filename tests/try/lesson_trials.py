#!/usr/bin/env -S python3 -B
"""Runs `ackboard try` on the code that the levels teach: the examples of their cards, and the exercises.

Each example's first comment has its trials. An example with a comment that begins with "Lacks" must lose a payment.
"""
import argparse
import fnmatch
import json
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import trials
from servers import NotInstalled, program

ROOT = Path(__file__).resolve().parents[2]
LESSONS = ROOT / "examples/lessons"
NODE_MODULES = ROOT / "tests/try/guests/sdk/node_modules"
MODULE_OF_OPTION = {"--kafka": "confluent_kafka", "--database": "psycopg", "--proxy": "redis"}
DUPLICATE, LOSS = r"charged twice", r"payment 1 never (charged|written)"
# Each exercise must fail for the reason that its level teaches.
EXERCISE_FAILURES = {"charged-once": r"ledger: new rows: 0 instead of 1.* Not done at ", "the-note-said-done": LOSS,
                     "somebody-elses-books": DUPLICATE, "which-number": r"First failure: second event",
                     "the-lost-answer": DUPLICATE, "half-done": r"never sent to /v1/transfers"}


def example_trials():
    """Returns the arguments of each trial of each example that a level's card names."""
    levels = "".join(file.read_text() for file in (ROOT / "levels/data").glob("*.json"))
    found = {}
    for path in sorted(set(re.findall(r'"example": "([^"]+)"', levels))):
        commands = re.findall(r"ackboard try (.*? -- .*?)\n", (ROOT / path).read_text(), re.DOTALL)
        assert commands, f"{path} names no trial"
        for number, command in enumerate(commands, 1):
            found[f"example:{Path(path).stem}:{number}"] = shlex.split(command)
    return found


def run_example(series, site, words):
    for option in MODULE_OF_OPTION.keys() & words:
        trials.require_module(MODULE_OF_OPTION[option])
    shutil.copytree(LESSONS, site.folder, dirs_exist_ok=True)
    if "node" in words:
        if not NODE_MODULES.exists():
            raise NotInstalled("stripe")
        (site.folder / "node_modules").symlink_to(NODE_MODULES)
    result = series.trial(site, [site.database() if word == "$DB" else word for word in words], accepts=True)
    return judged(result, site, LOSS if "# Lacks " in (LESSONS / words[-1]).read_text() else None)


def run_exercise(series, site, kind, level, language):
    subprocess.run([series.arguments.ackboard, "levels", "exercise", level, "--language", language, "--out", ".",
                    *(["--solution"] if kind == "solution" else [])], cwd=site.folder, check=True, capture_output=True)
    interpreter, _ = json.loads((site.folder / "trial.json").read_text())["try"]["command"]
    program(interpreter)
    result = series.trial(site, ["trial.json"])
    return judged(result, site, EXERCISE_FAILURES[level] if kind == "exercise" else None)


def judged(result, site, failure):
    """`failure` is a pattern for the first failure, or None if the trial must pass."""
    output = (site.folder / "output.txt").read_text()
    first = " ".join(output.partition("\nCause:")[0].split())
    is_right = result["verdict"] == ("fail" if failure else "pass") and bool(re.search(failure or "", first))
    expected = f"a failure with '{failure}'" if failure else "a pass"
    return {**result, "is_right": is_right, "note": "" if is_right else f"Expected {expected}."}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    parser.add_argument("patterns", nargs="*", default=["*"], help="such as 'example:*' or solution:half-done:node")
    arguments = parser.parse_intermixed_args()
    examples = example_trials()
    levels = sorted(file.stem.removeprefix("exercise-") for file in LESSONS.glob("exercise-*.py"))
    known = [*examples, *(f"{kind}:{level}:{language}" for kind in ("exercise", "solution") for level in levels
                          for language in ("python", "node"))]
    names = dict.fromkeys(name for pattern in arguments.patterns
                          for name in fnmatch.filter(known, pattern) or parser.error(f"no trial matches {pattern}"))
    with trials.Series(arguments) as series:
        results = series.run_all(names, lambda name, site: run_example(series, site, examples[name])
                                 if name in examples else run_exercise(series, site, *name.split(":")))
    wrong = [result["name"] for result in results if not result["is_right"]]
    print(f"{len(results) - len(wrong)} of {len(results)} right.", *["Wrong:", *wrong] if wrong else [])
    return 1 if wrong else 0 if len(results) == len(names) else trials.SKIPPED


if __name__ == "__main__":
    sys.exit(main())
