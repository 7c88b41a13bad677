"""Loaded by `ackboard try` in a run that is not judged. Logs which lines of the consumer send each request."""
from __future__ import annotations

import _socket
import contextlib
import contextvars
import functools
import json
import os
import sys
import sysconfig
from types import FrameType
from typing import Any, Callable, List, Tuple

Stack = List[Tuple[str, int]]
Describe = Callable[..., Tuple[Any, Any]]

TRIAL_FOLDER = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
LOG = os.open(os.path.join(TRIAL_FOLDER, "locations.log"), os.O_WRONLY | os.O_APPEND)
RUNTIME = (TRIAL_FOLDER + os.sep, sysconfig.get_path("stdlib") + os.sep, "<")
# The code that started one of these loops did not cause the requests within it.
LOOPS = {"serve_forever", "run_forever", "_run_once", "start_consuming", "execute_from_command_line", "main"}
MOST_FRAMES, MOST_LIBRARY_FRAMES = 80, 60
UNKNOWN_SERVER = ("", 1)

task_origin: contextvars.ContextVar[Stack] = contextvars.ContextVar("task_origin", default=[])


def current_stack() -> Stack:
    stack: Stack = []
    has_own_code = False
    frame: FrameType | None = sys._getframe(1)
    while frame is not None and len(stack) < MOST_FRAMES:
        file = frame.f_code.co_filename
        is_library = "/site-packages/" in file or "/dist-packages/" in file
        if is_library or file.startswith(RUNTIME):
            if frame.f_code.co_name in LOOPS:
                break
            if is_library and len(stack) < MOST_LIBRARY_FRAMES:
                stack.append((file, frame.f_lineno))
        elif file.endswith(".py"):
            has_own_code = True
            stack.append((os.path.abspath(file), frame.f_lineno))
        frame = frame.f_back
    return stack if has_own_code else (stack + task_origin.get())[:MOST_FRAMES]


def ports_of(descriptor: int) -> list[int]:
    # A default timeout makes the descriptor of each new socket object nonblocking.
    was_blocking = os.get_blocking(descriptor)
    borrowed: Any = _socket.socket(fileno=descriptor)
    try:
        return [borrowed.getsockname()[1], borrowed.getpeername()[1]]
    finally:
        borrowed.detach()
        os.set_blocking(descriptor, was_blocking)


def write_record(ports: list[int], data: Any) -> None:
    text = bytes(data[:400]).decode("latin-1") if isinstance(data, (bytes, bytearray, memoryview)) else data
    os.write(LOG, (json.dumps({"ports": ports, "text": text[:2000], "stack": current_stack()}) + "\n").encode())


def log_connection(address: Any) -> None:
    with contextlib.suppress(Exception):
        write_record([0, address[1] + 0], "")


def log_connections(event: str, values: tuple[Any, ...]) -> None:
    if event in ("socket.connect", "socket.sendto"):
        log_connection(values[1])


def log_sqlite(sql: str) -> None:
    with contextlib.suppress(Exception):
        write_record([0, 0], sql)


def logging_call(method: Callable[..., Any], describe: Describe) -> Callable[..., Any]:
    """`describe` takes the method's arguments, and returns the descriptor and the data that is sent."""

    @functools.wraps(method)
    def log_and_call(*values: Any, **named: Any) -> Any:
        with contextlib.suppress(Exception):  # A missing location must not disturb the consumer.
            descriptor, data = describe(*values)
            write_record(ports_of(descriptor), data)
        return method(*values, **named)

    return log_and_call


def log_methods(owner: Any, names: str, describe: Describe) -> None:
    for name in names.split():
        if hasattr(owner, name):
            setattr(owner, name, logging_call(getattr(owner, name), describe))


def statement(values: tuple[Any, ...]) -> Any:
    return values[0] if values and isinstance(values[0], (str, bytes)) else ""


@functools.lru_cache(maxsize=None)
def logging_cursor(base: type) -> type:
    cursor = type(base.__name__, (base,), {})
    log_methods(cursor, "execute executemany callproc copy_expert",
                lambda self, *rest: (self.connection.fileno(), statement(rest)))
    return cursor


def logging_connection(base: type, cursor: Callable[..., Any]) -> type:
    """The classes of a C extension cannot be changed, so its connections and cursors get subclasses."""
    connection = type(base.__name__, (base,), {"cursor": cursor})
    log_methods(connection, "commit __exit__", lambda self, *_: (self.fileno(), "commit"))
    return connection


def patch_psycopg2(module: Any) -> None:
    connect = module._connect

    def connect_with_log(dsn: str, connection_factory: Any = None, **named: Any) -> Any:
        log_connection(UNKNOWN_SERVER)
        base = connection_factory or module.extensions.connection

        def cursor(self: Any, name: Any = None, cursor_factory: Any = None, *rest: Any, **more: Any) -> Any:
            wanted = cursor_factory or self.cursor_factory
            if isinstance(wanted, type) or (wanted is None and connection_factory is None):
                cursor_factory = logging_cursor(wanted or module.extensions.cursor)
            return base.cursor(self, name, *((cursor_factory,) if cursor_factory else ()), *rest, **more)

        factory = logging_connection(base, cursor) if isinstance(base, type) else base
        return connect(dsn, connection_factory=factory, **named)

    module._connect = connect_with_log


def patch_psycopg(module: Any) -> None:
    for connection in (module.Connection, module.AsyncConnection):
        log_methods(connection, "wait", lambda self, *_: (self.pgconn.socket, ""))
    connect = module.Connection.connect.__func__

    def connect_with_log(*values: Any, **named: Any) -> Any:
        log_connection(UNKNOWN_SERVER)
        return connect(*values, **named)

    module.Connection.connect = classmethod(connect_with_log)
    module.connect = module.Connection.connect


def patch_mysqlclient(module: Any) -> None:
    log_methods(module.Connection, "query commit", lambda self, *rest: (self.fileno(), statement(rest)))


def remember_task_origins(module: Any) -> None:
    """A library may send a request from a task of its own, as it does for a timeout."""
    create_task = module.BaseEventLoop.create_task

    def create_task_with_origin(loop: Any, *values: Any, **named: Any) -> Any:
        token = task_origin.set(current_stack() if loop.is_running() else [])
        try:
            return create_task(loop, *values, **named)
        finally:
            task_origin.reset(token)

    module.BaseEventLoop.create_task = create_task_with_origin


def replace_uvloop(module: Any) -> None:
    """uvloop writes to its sockets in C, so this run uses the loop of asyncio, which has the same interface."""
    module.Loop = sys.modules["asyncio"].SelectorEventLoop


def patch_socket(module: Any) -> None:
    socket_class = getattr(module, "SSLSocket", module.socket)
    log_methods(socket_class, "send sendall", lambda self, data, *_: (self.fileno(), data))
    log_methods(socket_class, "sendmsg", lambda self, *_: (self.fileno(), ""))


sys.modules["ackboard_log_statements"].listeners.append(log_sqlite)
sys.addaudithook(log_connections)
# Database clients that write to their sockets in C need patches of their own.
PATCHES = {("socket", "ssl"): patch_socket, ("asyncio.base_events",): remember_task_origins,
           ("psycopg2",): patch_psycopg2, ("psycopg",): patch_psycopg,
           ("MySQLdb.connections",): patch_mysqlclient, ("uvloop",): replace_uvloop}
