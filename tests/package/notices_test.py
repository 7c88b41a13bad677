#!/usr/bin/env -S python3 -B
"""Compares the license notices with the headers and libraries that a build used: notices_test.py BUILD_FOLDER"""
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "package"))
import notices  # noqa: E402

BUILD = Path(sys.argv.pop(1))
DOCS = Path("/usr/share/doc")
# The object files of the native build that a product does not have, and the programs whose libraries it links.
SCOPES = {
    "static": (r"gui/", ["ackboard"]),
    "deb": (r"$", ["ackboard", "ackboard-player"]),
    "node": (r"gui/|try/|.*_trial\.dir", []),
    "site": (r"cli/|try/|.*_(trial|import|app)\.dir|.*-player\.dir", []),
}


def output(*command):
    return subprocess.run(command, capture_output=True, text=True).stdout


def files_of(product):
    excluded, programs = SCOPES[product]
    ninja = ["ninja", "-C", BUILD, "-n", "-t"]
    objects = re.findall(r"(?m)^\S+\.(?:o|gch): #deps.*(?:\n .*)*", output(*ninja, "deps"))
    blocks = [each for each in objects if not re.match(f"tests/|{excluded}", each)]
    blocks += [output(*ninja, "query", program) for program in programs]
    return {os.path.normpath(file) for file in set(re.findall(r"(?m)^ +(?:\| )?(/usr/\S+)$", "\n".join(blocks)))}


def sources_of(packages):
    return set(output("dpkg-query", "--show", "--showformat=${source:Package}\n", *packages).split())


class Notices(unittest.TestCase):
    def test_each_library_that_the_build_used_has_a_notice(self):
        files = {product: files_of(product) for product in notices.PRODUCTS}
        found = re.findall(r"(?m)^([^:, ]+).*: (/.*)$", output("dpkg-query", "--search", *files["deb"]))
        for product, libraries in notices.PRODUCTS.items():
            with self.subTest(product):
                used = sources_of({package for package, file in found if file in files[product]})
                self.assertIn("xxhash", used)
                # The kernel's license exempts programs that only make system calls.
                covered = [*libraries.values(), "linux-libc-dev"]
                if product in notices.WASM_PRODUCTS:
                    covered += notices.NATIVE.values()
                self.assertEqual(used - sources_of(covered), set(), "add these to package/notices.py")

    def test_the_static_program_has_whole_licenses_and_names_its_c_library(self):
        with tempfile.NamedTemporaryFile("r", encoding="utf-8") as file:
            subprocess.run([sys.executable, notices.__file__, "static", "--out", file.name], check=True)
            text = file.read()
        for source in (DOCS / "libzstd-dev/copyright", DOCS / "../common-licenses/LGPL-2.1"):
            self.assertTrue(source.read_text("utf-8").strip() in text, source)
        self.assertTrue("Boost Software License - Version 1.0" in text)
        self.assertRegex(text[:1000], r"libc6-dev 2\.\d+")

    def test_a_missing_notice_stops_the_build(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "README.md").write_text("# Usage\n")
            with self.assertRaisesRegex(SystemExit, "zlib has no license notice"):
                notices.debian_notice("zlib", "zlib1g-dev", [Path(folder)])
            with self.assertRaisesRegex(SystemExit, "has no license notice"):
                notices.npm_notice(Path(folder))


unittest.main()
