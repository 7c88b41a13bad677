"""Preloaded by `ackboard try` when it mocks a host.

Some clients ignore proxy variables, such as aiohttp, and many bring their own certificate authorities, such as certifi.
"""
from __future__ import annotations

import _socket
import os
from typing import Any


def is_for_gateway(host: object, port: object) -> bool:
    name = host.decode() if isinstance(host, bytes) else host
    if not isinstance(name, str) or not name or name == "::" or name.startswith("127."):
        return False
    return (name not in os.environ.get("ACKBOARD_DIRECT_HOSTS", "").split(",")
            and str(port) in os.environ.get("ACKBOARD_GATEWAY_PORTS", "").split(","))


def redirect_lookups(gateway: str) -> None:
    look_up = _socket.getaddrinfo
    gateway_host, gateway_port = gateway.split("//")[1].split(":")

    def redirected(host: Any, port: Any, *rest: Any, **named: Any) -> Any:
        if is_for_gateway(host, port):
            host, port = gateway_host, int(gateway_port)
        return look_up(host, port, *rest, **named)

    setattr(_socket, "getaddrinfo", redirected)


def trust_authority(ssl: Any) -> None:
    load = ssl.SSLContext.load_verify_locations

    def load_with_authority(context: object, *given: Any, **named: Any) -> None:
        load(context, *given, **named)
        if "ACKBOARD_AUTHORITY" in os.environ:
            load(context, os.environ["ACKBOARD_AUTHORITY"])

    ssl.SSLContext.load_verify_locations = load_with_authority


PATCHES = {("ssl",): trust_authority}
if "ACKBOARD_GATEWAY" in os.environ:
    redirect_lookups(os.environ["ACKBOARD_GATEWAY"])
