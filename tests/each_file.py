#!/usr/bin/env -S python3 -B
"""each_file.py BUILD OTHER [FILE...]: checks the syntax of each file that the build folder has and the other one lacks.

Only g++ compiles `try`, so this gives those files to g++. BUILD needs only to be configured.
"""
import json
import os
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path


def commands_of(build):
    """The compiler's commands by source file, without the generated files."""
    entries = json.loads((build / "compile_commands.json").read_text())
    return {Path(entry["file"]): entry for entry in entries if not Path(entry["file"]).is_relative_to(build)}


def compiles(entry):
    words = shlex.split(entry["command"])
    output = words.index("-o")
    done = subprocess.run([*words[:output], "-fsyntax-only", *words[output + 2:]], cwd=entry["directory"],
                          capture_output=True, text=True)
    print(done.stderr, end="", flush=True)
    return done.returncode == 0


def main(build, other, *files):
    commands = commands_of(build)
    chosen = files or sorted(commands.keys() - commands_of(other).keys())
    with ThreadPoolExecutor(int(os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL") or os.cpu_count())) as pool:
        results = list(pool.map(compiles, [commands[file] for file in chosen]))
    print(f"{sum(results)} of {len(results)} files compile alone.")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*(Path(word).resolve() for word in sys.argv[1:])) if len(sys.argv) > 2 else __doc__)
