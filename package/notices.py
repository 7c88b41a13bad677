#!/usr/bin/env python3
"""Writes the license notices of what a product links or bundles. The texts come from the installed packages."""
import argparse
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
Notice = tuple[str, str]  # a title and a text

# Each library has the name of its Debian package, as a glob. tests/package/notices_test.py compares them with a build.
ENGINE = {"nlohmann/json": "nlohmann-json3-dev", "UTF8-CPP": "libutfcpp-dev", "xxHash": "libxxhash-dev"}
COMMAND = {"CLI11": "libcli11-dev", "LibYAML": "libyaml-dev"}
BOOST = {"Boost": "libboost[0-9]*[0-9]-dev"}
ZLIB = {"zlib": "zlib1g-dev"}
TRY = BOOST | ZLIB | {"OpenSSL": "libssl-dev", "SQLite": "libsqlite3-dev", "Snappy": "libsnappy-dev",
                      "LZ4": "liblz4-dev", "Zstandard": "libzstd-dev", "libbson": "libbson-dev",
                      "MiniZip": "libminizip-dev"}
PLAYER = BOOST | ZLIB | {"Dear ImGui": "libimgui-dev", "stb": "libstb-dev"}  # stb is a part of Dear ImGui
WINDOW = {"GLFW": "libglfw3-dev", "libpng": "libpng-dev", "libglvnd": "libgl-dev"}
NATIVE = {"GNU C Library": "libc6-dev", "libstdc++ and libgcc": "libstdc++-*-dev"}
PAGES = {"Inter": "fonts-inter", "DejaVu fonts": "fonts-dejavu-core", "Material for MkDocs": "mkdocs-material"}
PRODUCTS = {
    "static": ENGINE | COMMAND | TRY | NATIVE,
    "deb": ENGINE | COMMAND | TRY | PLAYER | WINDOW | NATIVE,
    "node": ENGINE | COMMAND | BOOST,
    "site": ENGINE | PLAYER | PAGES,
}
# These products are WebAssembly. Emscripten links its own libraries into them, and has their notices in its folder.
WASM_PRODUCTS = {"node", "site"}
WASM = {"Emscripten": "LICENSE", "musl": "system/lib/libc/musl/COPYRIGHT",
        "LLVM's libc++, libc++abi, libunwind and compiler-rt": "system/lib/libcxx/LICENSE.TXT"}
# Debian's copyright files omit these parts.
CREDITS = {
    "Dear ImGui": "It embeds the font ProggyClean, Copyright (c) 2004, 2005 Tristan Grimmer, under the MIT license.\n",
    "Material for MkDocs": "Its Material Design Icons are by Pictogrammers, under common-licenses/Apache-2.0.\n",
}
INTRODUCTION = """Ackboard is under the MIT license. This build also uses the other works below.
A work's notice may cover files that Ackboard does not use, such as its tools and tests.
"""
RELINKING = """
The program is linked statically with the GNU C Library, which is under the LGPL 2.1 or later.
You may change that library and relink the program: see "Relink the static program" in docs/install.md
of Ackboard's source. The library is from {origin}.
"""


def debian_notice(name: str, package: str, folders: list[Path]) -> Notice:
    files = [file for folder in folders for file in sorted(folder.glob(f"{package}/copyright"), reverse=True)]
    if not files:
        sys.exit(f"{name} has no license notice. Install the Debian package {package}, "
                 f"or save the notice as FOLDER/{package}/copyright and set ACKBOARD_NOTICES=FOLDER.")
    # Boost's file lists 2 MB of sources under its own license, which requires no notice in compiled code.
    paragraphs = [paragraph for paragraph in files[0].read_text("utf-8").split("\n\n")
                  if not (paragraph.startswith("Files:") and "License: BSL-1.0" in paragraph.splitlines())]
    return name, CREDITS.get(name, "") + "\n\n".join(paragraphs)


def npm_notice(folder: Path) -> str:
    """Returns the package's license files, or else the license section of its README."""
    files = sorted(folder.glob("*"))
    texts = [file.read_text("utf-8") for file in files if re.match("(?i)licen[sc]e|notice|copying", file.name)]
    texts = texts or [section for file in files if file.name.lower() == "readme.md"
                      for section in re.findall(r"(?ims)^#+ licen[sc]e\s+(\S.*)", file.read_text("utf-8"))]
    if not texts:
        sys.exit(f"{folder} has no license notice, or is not installed.")
    return "\n".join(texts)


def npm_notices(project: Path) -> Iterator[Notice]:
    for path, package in json.loads((project / "package-lock.json").read_text("utf-8"))["packages"].items():
        if path and "cpu" not in package:  # a program for one processor is a build tool
            yield path.rpartition("node_modules/")[2], npm_notice(project / path)


def cited_licenses(notices: list[Notice]) -> list[Notice]:
    """Returns the texts that Debian's notices only cite, because a user's system may lack them."""
    cited = {name for _, text in notices for name in re.findall(r"common-licenses/([\w.-]*\w)", text)}
    files = {file.resolve() for file in Path("/usr/share/common-licenses").glob("*") if file.name in cited}
    return [(f"common-licenses/{file.name}", file.read_text("utf-8")) for file in sorted(files)]


def libc_origin(compiler: str, sysroot: str) -> str:
    def output(*command: str) -> str:
        return subprocess.check_output(command, text=True).strip()

    if sysroot:
        return "the package " + Path(sysroot, "libc.txt").read_text("utf-8")
    archive = os.path.realpath(output(compiler, "-print-file-name=libc.a"))
    try:
        package = output("dpkg-query", "--search", archive).partition(": ")[0]
        return output("dpkg-query", "--show", "--showformat=the package ${Package} ${Version}", package)
    except (OSError, subprocess.CalledProcessError):
        return archive


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("product", choices=PRODUCTS)
    parser.add_argument("--out", type=Path, required=True)
    parser.add_argument("--npm", type=Path, nargs="+", default=[], help="projects whose packages are bundled")
    parser.add_argument("--emscripten", type=Path, help="the folder of emcc.py, for a product that is WebAssembly")
    parser.add_argument("--sysroot", default="", help="the folder that arm64-libraries.sh filled, in a cross build")
    parser.add_argument("--compiler", default="c++", help="the compiler that linked the static program")
    arguments = parser.parse_args()
    places = (os.environ.get("ACKBOARD_NOTICES"), f"{arguments.sysroot}/usr/share/doc", "/usr/share/doc")
    folders = [Path(each) for each in places if each]

    notices = [("Ackboard", (ROOT / "LICENSE").read_text("utf-8"))]
    notices += [debian_notice(name, package, folders) for name, package in PRODUCTS[arguments.product].items()]
    if arguments.product in WASM_PRODUCTS:
        if not arguments.emscripten:
            parser.error(f"{arguments.product} needs --emscripten")
        notices += [(name, (arguments.emscripten / file).read_text("utf-8")) for name, file in WASM.items()]
    notices += [notice for project in arguments.npm for notice in npm_notices(project)]
    text = INTRODUCTION
    if arguments.product == "static":
        text += RELINKING.format(origin=libc_origin(arguments.compiler, arguments.sysroot))
    text += "".join(f"\n\n==== {title} ====\n\n{body.rstrip()}\n" for title, body in notices + cited_licenses(notices))
    # A static file server often names no encoding, so a browser needs the byte order mark.
    arguments.out.write_text(text, "utf-8-sig" if arguments.product == "site" else "utf-8")


if __name__ == "__main__":
    main()
