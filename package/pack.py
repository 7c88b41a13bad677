#!/usr/bin/env python3
"""Packs a static Linux program for pip and npm, or the WebAssembly build as the npm package that selects a program."""
import argparse
import base64
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
# ELF's machine numbers, and the names that npm and Python have for them.
MACHINES = {62: ("x64", "x86_64"), 183: ("arm64", "aarch64")}
NOTICES = "licenses.txt"


def machine_of(program: Path) -> tuple[str, str]:
    """Exits unless the program needs no dynamic loader, because the packages claim to run on any Linux."""
    elf = program.read_bytes()

    def number(offset: int, size: int) -> int:
        return int.from_bytes(elf[offset:offset + size], "little")

    if elf[:4] != b"\x7fELF" or number(18, 2) not in MACHINES:
        sys.exit(f"{program} is not a Linux program for x86-64 or ARM64")
    segments, segment_size, segment_count, interpreter = number(32, 8), number(54, 2), number(56, 2), 3
    if any(number(segments + i * segment_size, 4) == interpreter for i in range(segment_count)):
        sys.exit(f"{program} is linked dynamically; build it with the preset `static`")
    return MACHINES[number(18, 2)]


def pack_npm(folder: Path, manifest: dict[str, Any], out: Path) -> None:
    # npm rejects a package from a trusted workflow unless it names that workflow's repository.
    if repository := os.environ.get("GITHUB_REPOSITORY"):
        manifest = {**manifest, "repository": {"type": "git", "url": f"git+https://github.com/{repository}.git"}}
    (folder / "package.json").write_text(json.dumps(manifest, indent=2) + "\n")
    shutil.copy(ROOT / "LICENSE", folder)
    subprocess.run(["npm", "pack", "--silent", folder], cwd=out, check=True)


def record_line(name: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
    return f"{name},sha256={digest},{len(content)}\n"


def pack_wheel(program: Path, machine: str, manifest: dict[str, Any], out: Path) -> None:
    stem = f"ackboard-{manifest['version']}"
    platforms = [f"{system}_{machine}" for system in ("manylinux2014", "musllinux_1_1")]
    metadata = (f"Metadata-Version: 2.1\nName: ackboard\nVersion: {manifest['version']}\n"
                f"Summary: {manifest['description']}\nLicense: {manifest['license']}\n")
    tags = "".join(f"Tag: py3-none-{platform}\n" for platform in platforms)
    files = {
        f"{stem}.data/scripts/ackboard": program.read_bytes(),
        f"{stem}.dist-info/LICENSE": (ROOT / "LICENSE").read_bytes(),
        f"{stem}.dist-info/{NOTICES}": program.with_name(NOTICES).read_bytes(),
        f"{stem}.dist-info/METADATA": metadata.encode(),
        f"{stem}.dist-info/WHEEL": f"Wheel-Version: 1.0\nGenerator: ackboard\nRoot-Is-Purelib: false\n{tags}".encode(),
    }
    record = f"{stem}.dist-info/RECORD"
    files[record] = ("".join(record_line(*file) for file in files.items()) + f"{record},,\n").encode()
    path = out / f"{stem}-py3-none-{'.'.join(platforms)}.whl"
    with zipfile.ZipFile(path, "w") as wheel:
        for name, content in files.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (0o100755 if "/scripts/" in name else 0o100644) << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)
    print(path.name)


def pack_native(folder: Path, manifest: dict[str, Any], staging: Path, out: Path) -> None:
    cpu, machine = machine_of(folder / "ackboard")
    strip = re.findall(r"(?m)^CMAKE_STRIP:FILEPATH=(.*)$", (folder / "CMakeCache.txt").read_text("utf-8"))[0]
    subprocess.run([strip, "-o", staging / "ackboard", folder / "ackboard"], check=True)
    shutil.copy(folder / NOTICES, staging)
    manifest = {**manifest, "license": f"SEE LICENSE IN {NOTICES}"}
    pack_wheel(staging / "ackboard", machine, manifest, out)
    shared = {key: manifest[key] for key in ("version", "description", "license")}
    system = {"os": ["linux"], "cpu": [cpu], "preferUnplugged": True}
    pack_npm(staging, {"name": f"ackboard-linux-{cpu}", **shared, **system}, out)


def pack_portable(folder: Path, manifest: dict[str, Any], staging: Path, out: Path) -> None:
    shutil.copytree(folder, staging, dirs_exist_ok=True)
    # npm installs only the dependency whose `os` and `cpu` fit.
    programs = {f"ackboard-linux-{cpu}": manifest["version"] for cpu, _ in MACHINES.values()}
    # npm looks these names up in its registry, where anybody could take one that the project does not own.
    if json.loads((ROOT / "package/address.json").read_text())["owns_npm_names"] is True:
        manifest = {**manifest, "optionalDependencies": programs}
    pack_npm(staging, manifest, out)


def main() -> None:
    kinds = {"native": pack_native, "portable": pack_portable}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kind", choices=kinds)
    parser.add_argument("folder", type=Path, help="such as build/static (native) or build/node/npm (portable)")
    parser.add_argument("out", type=Path, help="the folder for the packages")
    arguments = parser.parse_args()
    if not (arguments.folder / NOTICES).is_file():
        sys.exit(f"{arguments.folder} has no {NOTICES}; `./dev package` writes it")
    manifest = json.loads((arguments.folder / "package.json").read_text())
    arguments.out.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as staging:
        kinds[arguments.kind](arguments.folder, manifest, Path(staging), arguments.out)


main()
