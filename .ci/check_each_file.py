#!/usr/bin/env python3
"""Checks that each source file compiles alone with clang++ and without warnings: check_each_file.py BUILD_FOLDER

The usual builds compile a library as one unit, which hides a missing include. This takes the commands of a build that
is configured without unity files and runs them with -fsyntax-only. Most of that time would go into headers, so groups
of files share a precompiled header. It contains only headers that every file of its group includes anyway.
If the build has tests, they are checked in the units in which it compiles them.
"""
import functools
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
Headers = frozenset[str]

# The time to parse a header, in units of one ordinary standard header. Ours take two, for the templates they use.
COST = {"CLI/CLI.hpp": 80, "nlohmann/json.hpp": 60, "tests/catch.hpp": 25, "regex": 10, "imgui_internal.h": 5,
        "filesystem": 8, "chrono": 5, "functional": 5, "string": 8, "sim/catalog.hpp": 5, "sim/simulation.hpp": 8}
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


@functools.cache
def includes_of(path: Path) -> Headers:
    """What a file includes, directly or through our own headers, before an #if or a #define can change the meaning."""
    start = re.split(r"(?m)^#(?:if|define)", path.read_text(encoding="utf-8"))[0]
    names = frozenset(re.findall(r'(?m)^#include [<"]([^>"]+)[>"]', start))
    return names.union(*(includes_of(ROOT / name) for name in names if (ROOT / name).is_file()))


@functools.cache
def cost_of(headers: Headers) -> int:
    return sum(COST.get(header, 2 if (ROOT / header).is_file() else 1) for header in headers)


def groups_of(sources: list[Path]) -> dict[Headers, list[Path]]:
    """The sets of headers to precompile, with their files. Each further set is the one that saves the most time."""
    names = sorted({name for source in sources for name in includes_of(source)})
    chosen: dict[Path, Headers] = dict.fromkeys(sources, frozenset())
    candidates: dict[Headers, list[Path]] = {}
    for base in ((), ("tests/catch.hpp",), ("nlohmann/json.hpp",), ("tests/catch.hpp", "nlohmann/json.hpp")):
        for name in names:
            if users := [source for source in sources if {*base, name} <= includes_of(source)]:
                candidates[frozenset.intersection(*map(includes_of, users))] = users

    def saving(headers: Headers) -> int:
        saved = sum(max(0, cost_of(headers) - cost_of(chosen[user])) for user in candidates[headers])
        return saved - 2 * cost_of(headers)

    while saving(best := max(candidates, key=saving)) > 0:
        chosen.update((user, best) for user in candidates[best] if cost_of(best) > cost_of(chosen[user]))
    return {headers: [source for source in sources if chosen[source] == headers] for headers in set(chosen.values())}


def text_of(headers: Headers) -> str:
    # Our own headers come first, so that they get no help from the others.
    names = sorted(headers, key=lambda name: (not (ROOT / name).is_file(), name))
    return "".join(f'#include "{name}"\n' for name in names) + (JSON_IN_USE if "nlohmann/json.hpp" in headers else "")


def common_command(commands: list[str]) -> list[str]:
    """The compiler with the flags of all commands: only files with equal flags can share a precompiled header."""
    flags: dict[str, None] = {}
    for command in commands:
        words = shlex.split(command.replace("-isystem ", "-isystem"))
        flags.update((word, None) for word in words[:words.index("-o")] if not word.startswith("-O"))
    return [flag for flag in flags if flag != "-D_GLIBCXX_ASSERTIONS"]


def distinct_units(units: list[str]) -> list[str]:
    """Leaves out the units whose files are all part of larger ones."""
    files = {unit: set(re.findall(r'#include "(.*)"', Path(unit).read_text(encoding="utf-8"))) for unit in units}
    kept: list[str] = []
    for unit in sorted(units, key=lambda each: -len(files[each])):
        if files[unit].difference(*(files[other] for other in kept)):
            kept.append(unit)
    return kept


def main() -> int:
    build = Path(sys.argv[1]).resolve()
    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    commands = {Path(each["file"]): each["command"] for each in entries if build not in Path(each["file"]).parents}
    units = distinct_units([each["file"] for each in entries if Path(each["file"]).parent.name == "Unity"])
    compiler = common_command([each["command"] for each in entries if each["file"] in units] + list(commands.values()))

    def succeeds(arguments: list[str]) -> bool:
        done = subprocess.run([*compiler, *arguments], capture_output=True, text=True, check=False)
        print(done.stderr, end="", flush=True)
        return done.returncode == 0

    def count_passes(group: tuple[Headers, list[Path]]) -> int:
        with tempfile.TemporaryDirectory(dir=build) as folder:
            header, precompiled = Path(folder, "shared.hpp"), f"{folder}/shared.pch"
            header.write_text(text_of(group[0]), encoding="utf-8")
            if not succeeds(["-fpch-instantiate-templates", "-xc++-header", str(header), "-o", precompiled]):
                return 0
            return sum(succeeds(["-include-pch", precompiled, "-fsyntax-only", str(source)]) for source in group[1])

    largest_first = sorted(groups_of(sorted(commands)).items(), key=lambda group: -len(group[1]))
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        unit_results = pool.map(lambda unit: succeeds(["-fsyntax-only", unit]), units)
        passed, passed_units = sum(pool.map(count_passes, largest_first)), sum(unit_results)
    print(f"{passed} of {len(commands)} files compile alone, and {passed_units} of {len(units)} units of tests")
    return 0 if 0 < passed == len(commands) and passed_units == len(units) else 1


if __name__ == "__main__":
    sys.exit(main())
