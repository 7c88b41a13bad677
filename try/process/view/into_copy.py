"""Loaded as sitecustomize by `ackboard try` in a copy of the project.

An environment outside the project may have an editable install of it, which must lead into the copy too.
"""
import os
import sys

PREFIX, *FOLDERS = os.environ.get("ACKBOARD_VIEW", "").split("\n")


def in_copy(path: str) -> str:
    return PREFIX + path if any((path + "/").startswith(folder + "/") for folder in FOLDERS) else path


def redirect_installs() -> None:
    sys.path[:] = map(in_copy, sys.path)
    for name, finder in list(sys.modules.items()):
        if name.startswith("__editable__"):  # the finders of setuptools
            for package, path in getattr(finder, "MAPPING", {}).items():
                finder.MAPPING[package] = in_copy(path)
            for paths in getattr(finder, "NAMESPACES", {}).values():
                paths[:] = map(in_copy, paths)


def run_hidden_sitecustomize() -> None:
    sys.path[:] = [folder for folder in sys.path if folder != os.path.dirname(__file__)]
    this = sys.modules.pop("sitecustomize")
    try:
        __import__("sitecustomize")
    except ModuleNotFoundError as error:
        if error.name != "sitecustomize":
            raise
    finally:
        sys.modules.setdefault("sitecustomize", this)


redirect_installs()
run_hidden_sitecustomize()
