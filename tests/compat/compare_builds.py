#!/usr/bin/env python3
"""Compares two builds of the command byte for byte: output, errors, exit status and written files.

usage: compare_builds.py OLD NEW [WORD]

Use it for a change that must not alter any output. WORD selects the cases whose script contains it. The results of
OLD are kept beside it, in OLD.results. The exit status is 1 if a case differs.
"""
import difflib
import hashlib
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
REPORTS = " ".join(f"--report {name}=r.{name}" for name in "json junit markdown github csv".split())
MINI = "scenarios/mini-board.json"
BANK = "scenarios/charge-at-a-provider.json"
SWEEP = "sweep scenarios/capacity.json --vary board.sqs.lease=10s..30s:10s --seeds 3"
# A counted limit keeps the large boards quick, and gives the same result on every machine.
SEARCH = "search --faults 1 --max-schedules 1500"
MOST_JOBS_TO_FIX, MOST_JOBS_TO_SEARCH = 20, 5000


def cases_of_files():
    for path in sorted([*ROOT.glob("scenarios/**/*.json"), *ROOT.glob("levels/data/*-*.json")]):
        file = path.relative_to(ROOT)
        jobs = max(map(int, re.findall(r'"jobs": (\d+)', path.read_text())), default=0)
        yield f"a run {file} {REPORTS}; a check {file}; a explain {file}; a explain {file} --job 1 --format json"
        if jobs <= MOST_JOBS_TO_SEARCH:
            yield f"a {SEARCH} {file} {REPORTS}"
        if jobs <= MOST_JOBS_TO_FIX:
            first = re.findall(r'"variants": {\s*"([^"]+)"', path.read_text())
            yield f"a trace {file} {'--variant ' + first[0] if first else ''}"
            yield f"a fix --faults 1 {file} --out fixed.json"


def cases_of_commands():
    for command in "run check explain search fix sweep merge trace compare page import new catalog levels try".split():
        yield f"a {command} --help; a {command}; a {command} missing.json --format json"
    yield "a --help; a --version; a catalog; a catalog --schema; a catalog --format json; a catalog --format markdown"
    yield f"a run scenarios --format json; a run scenarios/designs missing.json {REPORTS}; a run scenarios --quiet"
    yield f"a run {MINI} --film --format json --seeds 3 --check-determinism; a run - --format json <{MINI}"
    yield f"a search {MINI} {REPORTS}; a search {BANK} --format json --kinds lose,slow --with-faults"
    yield f"a search {MINI} --variant every-delivery --out c.json {REPORTS}; a search {MINI} --out - --format json"
    yield f"a {SEARCH} {MINI} {BANK} missing.json {REPORTS}; a search --faults 1 --kinds lose scenarios/designs"
    yield f"a search {MINI} --faults 1 --restart-after never --report html=r.html; a fix {MINI} --format json"
    yield f"a search {MINI} --shard 1/2 >1; a search {MINI} --shard 2/2 >2; a merge 1 2 {REPORTS}; a merge 2"
    yield f"a {SWEEP} --minimize latency_p99 --report csv=r.csv --report html=r.html --report json=r.json"
    yield f"a {SWEEP} --shard 1/2 >1; a {SWEEP} --shard 2/2 >2; a merge 1 2 --format json; a merge 2"
    yield f"a sweep {MINI} --vary board.payments.prefetch=1,2 --vary seed=1,2 --report html=- --minimize dupes"
    yield f"a sweep {MINI} --vary board.payments.prefetch=1,2 --vary seed=1,2 --report html=- --report csv=r.csv"
    changes = ["goals.duplicates=any", "board.users.jobs=3", "faults=[]", "search.assume.outage=100ms",
               "board.payments.prefetch=1", "variants={}", "variants.id-check.expect=miss"]
    for command in ("run", "search --faults 1"):
        for change in changes:
            yield (f"a {command} {MINI} --report json=b; a {command} {MINI} --baseline b --set '{change}' {REPORTS};"
                   f"a {command} {MINI} --set '{change}' --report json=c;"
                   f"a {command} {MINI} --baseline c --fail-on regression --format json")
    yield f"a search {BANK} --report json=b; a search {BANK} --faults 1 --kinds lose --baseline b {REPORTS}"
    for form in ("perfetto", "mermaid --job 1"):
        yield f"a trace {MINI} --variant id-check --format {form}; a compare {MINI}"
    for path in sorted([*ROOT.glob("examples/*.yaml"), *ROOT.glob("tests/data/import/*")]):
        file = path.relative_to(ROOT)
        yield (f"a import {file} --out i; a import {file} --out j --format json; a import {file} --check i/*;"
               f"a import {file} --check {MINI} --format json")
    yield "a levels list; a levels list --format json; a levels check --level 2; a levels check --board x; a new n.json"
    for level in range(1, 28):
        yield (f"a levels show {level} --solution --format json; a levels show {level} --scenario >b.json;"
               f"a levels check --level {level} --board b.json; a levels code --level {level} b.json --format json")
    for level in (2, 5, 25):
        yield (f"a levels show {level} --solution --format json | python3 -c 'import json, sys;"
               f"print(json.dumps(json.load(sys.stdin)[\"solution\"]))' >b.json; a levels check --level {level} "
               f"--board b.json; a levels check --format json --board $(a levels code --level {level} b.json)")
    for consumer in ("naive", "mended"):
        yield (f"SHOP_DB=/dev/shm/shop$$.db a try --webhook /webhook --jobs 1 {REPORTS} --write-board b.json -- "
               f"python3 examples/webhook_{consumer}.py; rm -f /dev/shm/shop$$.db*")


def result_of(program, script):
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for shared in ("scenarios", "levels", "examples", "tests"):
            (folder / shared).symlink_to(ROOT / shared)
        done = subprocess.run(["bash", "-c", 'a() { "$A" "$@"; echo "status $?" >&2; }; ' + script], cwd=folder,
                              env={**os.environ, "A": str(program), "ACKBOARD_NO_PROGRESS": "1"},
                              stdin=subprocess.DEVNULL, capture_output=True)
        parts = {"output": done.stdout, "errors": done.stderr}
        for parent, _, files in os.walk(folder):
            for file in files:
                path = pathlib.Path(parent, file)
                parts[str(path.relative_to(folder))] = path.read_bytes()
        return {key: value.decode("latin-1") for key, value in parts.items()}


def main():
    old, new = (pathlib.Path(each).resolve() for each in sys.argv[1:3])
    kept = pathlib.Path(f"{old}.results")
    kept.mkdir(exist_ok=True)
    cases = [each for each in [*cases_of_commands(), *cases_of_files()] if "".join(sys.argv[3:]) in each]
    hash_of_old = hashlib.sha256(old.read_bytes())
    different = 0
    for script in cases:
        key = hash_of_old.copy()
        key.update(script.encode())
        stored = kept / key.hexdigest()
        if not stored.exists():
            stored.write_text(json.dumps(result_of(old, script)))
        before = json.loads(stored.read_text())
        now = before if new == old else result_of(new, script)
        different += before != now
        for part in sorted(before.keys() | now.keys()):
            if before.get(part) != now.get(part):
                lines = difflib.unified_diff(before.get(part, "").splitlines(), now.get(part, "").splitlines(), n=0)
                print(f"{script}\n  {part}:", *[line[:200] for line in lines][2:10], sep="\n    ", flush=True)
    print(f"{different} of {len(cases)} cases differ")
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main())
