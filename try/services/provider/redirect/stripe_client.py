"""Preloaded by `ackboard try --provider stripe`. Sends every request of Stripe's Python SDK to the mock provider."""
from __future__ import annotations

import os
from types import ModuleType
from typing import Any, Callable


def redirected(send: Callable[..., Any]) -> Callable[..., Any]:
    def send_to_mock(client: object, method: str, url: str, *rest: object, **named: object) -> Any:
        return send(client, method, os.environ["PAYMENTS_URL"] + "/" + url.split("/", 3)[3], *rest, **named)

    return send_to_mock


def patch_base_client(module: ModuleType) -> None:
    client = vars(module).get("HTTPClient")
    if client is None or client.__module__ != module.__name__:
        return
    for method, send in list(vars(client).items()):
        if method.startswith("request") and "_with_retries" in method:
            setattr(client, method, redirected(send))


PATCHES = {("stripe.http_client", "stripe._http_client"): patch_base_client}
