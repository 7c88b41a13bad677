"""Loaded by `ackboard try --provider stripe`. Sends every request of Stripe's Python SDK to the mock provider."""
from __future__ import annotations

import os
import sys
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import module_from_spec
from types import ModuleType
from typing import Any, Callable


def redirected(send: Callable[..., Any]) -> Callable[..., Any]:
    def send_to_mock(client: object, method: str, url: str, *rest: object, **named: object) -> Any:
        return send(client, method, os.environ["PAYMENTS_URL"] + "/" + url.split("/", 3)[3], *rest, **named)

    return send_to_mock


class ClientPatcher:
    """Patches the base class of the SDK's HTTP clients when its module is imported."""

    def find_spec(self, name: str, path: Any, target: ModuleType | None = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name in ("stripe.http_client", "stripe._http_client") else None
        if spec is None:
            return None
        loader: Any = spec.loader
        execute = loader.exec_module

        def execute_and_patch(module: ModuleType) -> None:
            execute(module)
            client = vars(module).get("HTTPClient")
            if client is None or client.__module__ != name:
                return
            for method, send in list(vars(client).items()):
                if method.startswith("request") and "_with_retries" in method:
                    setattr(client, method, redirected(send))

        loader.exec_module = execute_and_patch
        return spec


def run_hidden_sitecustomize() -> None:
    here = os.path.dirname(os.path.abspath(__file__))
    spec = PathFinder.find_spec("sitecustomize", [folder for folder in sys.path if os.path.abspath(folder) != here])
    if spec is not None and spec.loader is not None:
        spec.loader.exec_module(module_from_spec(spec))


sys.meta_path.insert(0, ClientPatcher())
run_hidden_sitecustomize()
