"""Loaded through PYTHONPATH by `ackboard try`. Imports the trial's preloads, then the sitecustomize that it hides."""
from __future__ import annotations

import os
import sys
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType
from typing import Any, Callable


class ImportHook:
    """Patches a module when the application imports it. An earlier import would be slow, and would break gevent."""

    def __init__(self, names: tuple[str, ...], patch: Callable[[ModuleType], None]) -> None:
        self.names, self.patch = names, patch

    def find_spec(self, name: str, path: Any, target: ModuleType | None = None) -> ModuleSpec | None:
        if name not in self.names:
            return None
        later = [finder for finder in sys.meta_path[sys.meta_path.index(self) + 1:] if hasattr(finder, "find_spec")]
        spec = next(filter(None, (finder.find_spec(name, path, target) for finder in later)), None)
        if spec is None:
            return None
        loader: Any = spec.loader
        execute = loader.exec_module

        def execute_and_patch(module: ModuleType) -> None:
            execute(module)
            if module.__name__ == name:
                self.patch(module)

        loader.exec_module = execute_and_patch
        return spec


def load_preloads() -> None:
    """A preload can define PATCHES, which maps module names to a function that patches such a module."""
    for preload in os.environ.get("ACKBOARD_PYTHON_PRELOADS", "").split():
        for names, patch in getattr(__import__(preload), "PATCHES", {}).items():
            sys.meta_path.insert(0, ImportHook(names, patch))
            for name in sys.modules.keys() & names:
                patch(sys.modules[name])


def run_hidden_sitecustomize() -> None:
    here = os.path.dirname(os.path.abspath(__file__))
    folders = [os.path.abspath(folder) for folder in sys.path]
    spec = PathFinder.find_spec("sitecustomize", [each for each in folders[folders.index(here):] if each != here])
    if spec is not None and spec.loader is not None:
        from importlib.util import module_from_spec
        spec.loader.exec_module(module_from_spec(spec))


# The hidden file may run this one in turn.
if not hasattr(sys, "ackboard_has_preloads"):
    setattr(sys, "ackboard_has_preloads", True)
    load_preloads()
    run_hidden_sitecustomize()
