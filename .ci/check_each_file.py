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
from collections.abc import Iterable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
Headers = frozenset[str]

# The time to parse a header, in units of one ordinary standard header. Ours take two, for the templates they use.
COST = {"CLI/CLI.hpp": 80, "nlohmann/json.hpp": 60, "regex": 10, "imgui_internal.h": 5,
        "filesystem": 8, "chrono": 5, "functional": 5, "string": 8, "sim/catalog.hpp": 5, "sim/simulation.hpp": 8}
# Precompiling headers takes this many times as long as parsing them, plus a fixed cost in the same units.
PRECOMPILE_FACTOR, PRECOMPILE_OVERHEAD = 1.5, 6
# Instantiates, once, the templates that every user of the JSON library needs.
JSON_IN_USE = """
template <class Json> inline void use_json(const std::string& text) {
  Json json = Json::parse(text);
  json[text] = {{"text", text}, {"flag", true}, {"number", 1}};
  json.push_back(Json::array());
  for (const auto& item : json.items()) static_cast<void>(item.value() == json.at("text"));
  json.push_back(json != nullptr && json != 1 && json < json && json != "text" && json != text);
  json = {{"array", std::vector<Json>{json}}, {"view", std::string_view(text)}, {"size", text.size()}, {"real", 0.5}};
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


def base_of(headers: Headers, others: Iterable[Headers]) -> Headers:
    """The precompiled header that this one extends: the costliest of its subsets."""
    return max((other for other in others if other < headers), key=cost_of, default=frozenset())


def groups_of(sources: list[Path], can_extend: bool) -> dict[Headers, list[Path]]:
    """The sets of headers to precompile, with their files. Each further set is the one that saves the most time."""
    names = sorted({name for source in sources for name in includes_of(source)})
    chosen: dict[Path, Headers] = dict.fromkeys(sources, frozenset())
    candidates: dict[Headers, list[Path]] = {}
    for base in ((), ("nlohmann/json.hpp",), ("sim/simulation.hpp",)):
        for name in names:
            if users := [source for source in sources if {*base, name} <= includes_of(source)]:
                candidates[frozenset.intersection(*map(includes_of, users))] = users
    sets: list[Headers] = [frozenset()]

    def saving(headers: Headers) -> float:
        saved = sum(max(0, cost_of(headers) - cost_of(chosen[user])) for user in candidates[headers])
        added = cost_of(headers) - cost_of(base_of(headers, sets if can_extend else []))
        return saved - PRECOMPILE_FACTOR * added - PRECOMPILE_OVERHEAD

    while saving(best := max(candidates, key=saving)) > 0:
        sets.append(best)
        chosen.update((user, best) for user in candidates[best] if cost_of(best) > cost_of(chosen[user]))
    return {headers: [source for source in sources if chosen[source] == headers] for headers in sets}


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

    def precompile(headers: Headers, header: Path) -> list[str]:
        """Returns the options that use the result."""
        base = base_of(headers, groups if can_extend else [])
        header.write_text(text_of(headers - base), encoding="utf-8")
        options = ["-fpch-instantiate-templates", "-xc++-header", str(header), "-o", f"{header}.pch"]
        succeeds(precompiled[base].result() + options if base else options)  # If it fails, so do its files.
        return ["-include-pch", f"{header}.pch"]

    def compiles_alone(source: Path, headers: Headers) -> bool:
        return succeeds([*precompiled[headers].result(), "-fsyntax-only", str(source)])

    # clang++ 14 to 19 crash on a long chain of precompiled headers.
    can_extend = int(subprocess.check_output([compiler[0], "-dumpversion"], text=True).split(".")[0]) >= 22
    groups = groups_of(sorted(commands), can_extend)
    precompiled: dict[Headers, Future[list[str]]] = {}
    with tempfile.TemporaryDirectory(dir=build) as folder, ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        # Jobs start in this order, so a job only waits for one that is running.
        for number, headers in enumerate(sorted(groups, key=len)):
            precompiled[headers] = pool.submit(precompile, headers, Path(folder, f"shared{number}.hpp"))
        unit_results = pool.map(lambda unit: succeeds(["-fsyntax-only", unit]), units)
        results = [pool.submit(compiles_alone, source, headers) for headers in groups for source in groups[headers]]
        passed, passed_units = sum(result.result() for result in results), sum(unit_results)
    print(f"{passed} of {len(commands)} files compile alone, and {passed_units} of {len(units)} units of tests")
    return 0 if 0 < passed == len(commands) and passed_units == len(units) else 1


if __name__ == "__main__":
    sys.exit(main())
