#!/usr/bin/env python3
"""Checks that a program gives every pinned fingerprint: fingerprints.py [EMULATOR] PROGRAM"""
import json
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def lines_of(command, file):
    # Some variants miss their goals, so the exit status says nothing here.
    result = subprocess.run([*command, "run", ROOT / file, "--format", "json"], capture_output=True, text=True)
    if not result.stdout:
        sys.exit(f"{file}: no report, and status {result.returncode}\n{result.stderr}")
    for variant in json.loads(result.stdout)["files"][0]["variants"]:
        yield f"{file} {variant['name']} {variant['fingerprint']} {variant['unseed']}"


def main(command):
    pinned = set((ROOT / "tests/data/fingerprints.txt").read_text().splitlines())
    files = sorted({line.split()[0] for line in pinned})
    found = {line for file in files for line in lines_of(command, file)}
    for line in sorted(pinned ^ found):
        print("pinned:" if line in pinned else "found: ", line)
    print(f"{len(pinned & found)} of {len(pinned)} fingerprints match")
    return 0 if pinned and found == pinned else 1


sys.exit(main(sys.argv[1:]) if sys.argv[1:] else __doc__)
