#!/usr/bin/env python3
"""Checks that each source file compiles alone with clang++ and without warnings: check_each_file.py BUILD_FOLDER

The usual builds compile a library as one unit, which hides a missing include. This takes the commands of a build that
is configured without unity files and runs them with -fsyntax-only. A large header is precompiled, but only
for the files that include it anyway.
"""
import functools
import json
import os
import re
import shlex
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# From the most to the least worth precompiling.
LARGE_HEADERS = ("CLI/CLI.hpp", "nlohmann/json.hpp", "tests/catch.hpp", "sim/catalog.hpp", "sim/board.hpp",
                 "sim/simulation.hpp", "io/scenario/scenario.hpp", "gui/views/player.hpp", "explain/story/story.hpp",
                 "tests/cli_session.hpp", "tests/player/driver.hpp")
FEWEST_USERS = 5  # of a precompiled header, which takes about as long to make as four files take to check
# Instantiates, once, the templates that every user of the JSON library needs.
JSON_IN_USE = """
template <class Json> inline void use_json(const std::string& text) {
  Json json = Json::parse(text);
  json[text] = {{"text", text}, {"flag", true}, {"number", 1}};
  json.push_back(Json::array());
  for (const auto& item : json.items()) static_cast<void>(item.value() == json.at("text"));
  json = json.dump() + json.template get<std::string>();
}
inline void use_json() { use_json<nlohmann::json>({}), use_json<nlohmann::ordered_json>({}); }
"""
INCLUDE = re.compile(r'^#include [<"]([^>"]+)[>"]', re.MULTILINE)


@functools.cache
def includes_of(path: Path) -> frozenset[str]:
    """The headers that a file includes, directly or through the project's own headers."""
    names = set(INCLUDE.findall(path.read_text(encoding="utf-8")))
    return frozenset(names.union(*(includes_of(ROOT / name) for name in names if (ROOT / name).is_file())))


def headers_to_precompile(sources: list[str]) -> dict[str, tuple[str, ...]]:
    """The large headers of each file, without the last ones where too few files include the same."""
    chosen = {source: tuple(name for name in LARGE_HEADERS if name in includes_of(Path(source))) for source in sources}
    for length in range(len(LARGE_HEADERS), 0, -1):
        users = Counter(chosen.values())
        for source, headers in chosen.items():
            if len(headers) == length and users[headers] < FEWEST_USERS:
                chosen[source] = headers[:-1]
    return chosen


def flags_of(command: str) -> list[str]:
    """The compiler and its flags, without the input, the output and the optimization level."""
    words = shlex.split(command)
    return [word for word in words[:words.index("-o")] if not word.startswith("-O")]


def succeeds(command: list[str]) -> bool:
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    print(done.stdout, end="", flush=True)
    return done.returncode == 0


def main() -> int:
    folder = Path(sys.argv[1]).resolve()
    entries = json.loads((folder / "compile_commands.json").read_text(encoding="utf-8"))
    commands = {each["file"]: flags_of(each["command"]) for each in entries if folder not in Path(each["file"]).parents}

    precompiled: dict[tuple[str, ...], Path] = {}
    preparations, checks = [], []
    for source, headers in headers_to_precompile(list(commands)).items():
        flags = commands[source]
        if headers and headers not in precompiled:
            header = folder / f"large-{len(precompiled)}.hpp"
            text = "".join(f'#include "{name}"\n' for name in headers)
            header.write_text(text + (JSON_IN_USE if "nlohmann/json.hpp" in headers else ""), encoding="utf-8")
            precompiled[headers] = header.with_suffix(".pch")
            shared_flags = [flag for flag in flags if not flag.startswith("-D")]
            preparations.append([*shared_flags, "-fpch-instantiate-templates", "-x", "c++-header", str(header),
                                 "-o", str(precompiled[headers])])
        use = ["-include-pch", str(precompiled[headers])] if headers else []
        checks.append([*flags, *use, "-fsyntax-only", source])

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        if not all(pool.map(succeeds, preparations)):
            return 1
        failures = list(pool.map(succeeds, checks)).count(False)
    print(f"{len(checks) - failures} of {len(checks)} files compile alone")
    return 1 if failures or not checks else 0


if __name__ == "__main__":
    sys.exit(main())
