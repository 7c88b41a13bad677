#!/usr/bin/python3 -B
"""Records the trials in tests/try/recordings again. It needs ackboard_try_tests beside the command."""
import argparse
import json
import shutil
import subprocess
import sys
from pathlib import Path

import trials
from generated import deployment, model, population

RECORDINGS = Path(__file__).resolve().parent / "recordings"
SEED, FAMILIES, MEMBERS = 1, range(10), range(4)


def contract_of(handler):
    """The trial goes on past every difference in a store, but it must still wait for missing business rows."""
    accepted = {"*": ["extra", "different", "declined", "unread", "once"], "message:*": ["extra", "declined"]}
    accepted |= {table["name"]: ["missing"] for role, table in handler["tables"].items()
                 if role not in model.BUSINESS_TABLES}
    return json.dumps({"accept": accepted})


def record(series, script, name, site):
    family, member = map(int, name.split("-"))
    handler = population.family_member(SEED, family * population.FAMILY_SIZE + member)
    result = series.trial(site, ["--shard", "1/1", "--contract", contract_of(handler),
                                 *deployment.deploy(handler, script, site)])
    lines = (site.folder / "output.txt").read_text().splitlines(keepends=True)
    start = next((index for index, line in enumerate(lines) if line.startswith("ackboard try shard ")), None)
    if start is not None:
        folder = RECORDINGS / f"{family}-{handler['source']}-{handler['store']}"
        folder.mkdir(parents=True, exist_ok=True)
        (folder / (f"broken-{member}.shard" if member else "correct.shard")).write_text("".join(lines[start:start + 3]))
    return {**result, "is_right": start is not None, "note": " + ".join(handler["mutations"])}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    trials.add_options(parser)
    arguments = parser.parse_args()
    if not arguments.out:
        shutil.rmtree(RECORDINGS, ignore_errors=True)
    with trials.Series(arguments) as series:
        script = deployment.install(series.folder)
        results = series.run_all([f"{family}-{member}" for member in MEMBERS for family in FAMILIES],
                                 lambda name, site: record(series, script, name, site))
    subprocess.run([arguments.ackboard.with_name("ackboard_try_tests"), "[convert]"], check=True)
    return 0 if all(result["is_right"] for result in results) else 1


if __name__ == "__main__":
    sys.exit(main())
