"""Records how a handler that claims its key with SET NX behaves against a real redis-server.

Needs Debian's redis-server, and redis-py. Each case starts its own server on loopback.

    python3 tests/recorders/record_redis.py > tests/data/real-redis.json
"""
import json
import os
import signal
import socket
import subprocess
import tempfile
import time
from dataclasses import asdict, dataclass
from multiprocessing import Process
from pathlib import Path
from typing import Callable, Optional

import redis

KEY = "payment-1"
PERSISTENCE = {
    "none": ["--save", ""],
    "default": [],
    "aof_everysec": ["--appendonly", "yes", "--appendfsync", "everysec"],
    "aof_always": ["--appendonly", "yes", "--appendfsync", "always"],
}
DELETE_IF_OWNED = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end"


@dataclass(frozen=True)
class Setup:
    """One payment is sent at 0 s and again at each of `copies_s`. A TTL of None never expires."""

    copies_s: tuple[float, ...] = ()
    retries_s: tuple[float, ...] = ()  # the sender's pauses after a failed delivery
    claim_ttl_s: Optional[float] = None
    on_busy: str = "ack"  # or "requeue"
    release: str = "never"  # or, after an error, "del" or "del_if_owned"
    completes: bool = False
    complete_ttl_s: Optional[float] = None
    work_s: float = 0.1
    first: str = "succeeds"  # or "dies" before the work, or "fails" after it; neither has an effect
    first_slower_s: float = 0
    persistence: str = "none"
    killed_at_s: Optional[float] = None  # when the server gets SIGKILL
    down_s: float = 0


CASES = {
    "contend.ack": Setup(copies_s=(0.5,), work_s=1),
    "contend.at_once": Setup(copies_s=(0,), work_s=1),
    "contend.requeue": Setup(copies_s=(0.5,), work_s=2, on_busy="requeue", retries_s=(1, 1, 1), completes=True),
    "expiry.before": Setup(copies_s=(1,), claim_ttl_s=2),
    "expiry.after": Setup(copies_s=(3,), claim_ttl_s=2),
    "expiry.not_extended_by_a_copy": Setup(copies_s=(1.5, 2.5), claim_ttl_s=2),
    "expiry.during_the_work": Setup(copies_s=(1.5,), claim_ttl_s=1, work_s=2, completes=True),
    "death.ack": Setup(first="dies", retries_s=(1, 1, 1), release="del", claim_ttl_s=2.5),
    "death.requeue": Setup(first="dies", retries_s=(1, 1, 1), release="del", claim_ttl_s=2.5, on_busy="requeue"),
    "death.requeue_no_ttl": Setup(first="dies", retries_s=(1, 1, 1), release="del", on_busy="requeue"),
    "error.kept": Setup(first="fails", retries_s=(1,)),
    "error.released": Setup(first="fails", retries_s=(1,), release="del"),
    "late_release.del": Setup(first="fails", first_slower_s=2.9, claim_ttl_s=2, copies_s=(2.5,), retries_s=(0.5,),
                              release="del"),
    "late_release.del_if_owned": Setup(first="fails", first_slower_s=2.9, claim_ttl_s=2, copies_s=(2.5,),
                                       retries_s=(0.5,), release="del_if_owned"),
    "complete.longer_ttl": Setup(copies_s=(2, 3.5), claim_ttl_s=1, completes=True, complete_ttl_s=2.5),
    "complete.shorter_ttl": Setup(copies_s=(0.5, 2), claim_ttl_s=10, completes=True, complete_ttl_s=1),
    "complete.no_ttl": Setup(copies_s=(2,), claim_ttl_s=1, completes=True),
    "complete.after_expiry": Setup(copies_s=(2,), claim_ttl_s=0.5, work_s=1, completes=True),
    **{f"restart.{name}": Setup(copies_s=(2.5,), completes=True, persistence=name, killed_at_s=0.5, down_s=0.5)
       for name in PERSISTENCE},
    "restart.claim_in_progress": Setup(copies_s=(2,), work_s=3, killed_at_s=0.5, down_s=0.5),
    "downtime.expires": Setup(copies_s=(3.5,), claim_ttl_s=2, persistence="aof_always", killed_at_s=0.5, down_s=2),
    "downtime.keeps_deadline": Setup(copies_s=(2.5, 3.5), claim_ttl_s=3, persistence="aof_always", killed_at_s=0.5,
                                     down_s=1),
}


def milliseconds(seconds: Optional[float]) -> Optional[int]:
    return None if seconds is None else round(seconds * 1000)


def sleep_until(moment: float) -> None:
    time.sleep(max(0, moment - time.monotonic()))


class Recording:
    def __init__(self, setup: Setup, folder: Path) -> None:
        self.setup = setup
        self.folder = folder
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]

    def client(self) -> redis.Redis:
        return redis.Redis("127.0.0.1", self.port, decode_responses=True)

    def start_server(self) -> subprocess.Popen[bytes]:
        server = subprocess.Popen(["redis-server", "--bind", "127.0.0.1", "--port", str(self.port), "--dir",
                                   str(self.folder), *PERSISTENCE[self.setup.persistence]], stdout=subprocess.PIPE)
        if not any(b"Ready to accept connections" in line for line in server.stdout or []):
            raise RuntimeError("redis-server did not start")
        return server

    def log(self, event: str) -> None:
        with open(self.folder / "events", "a") as events:
            print(event, file=events)

    def handle(self) -> None:
        """Handles one delivery in its own process. Exit status 0 acknowledges the delivery."""
        setup, client, owner = self.setup, self.client(), str(os.getpid())
        if not client.set(KEY, owner, nx=True, px=milliseconds(setup.claim_ttl_s)):
            is_finished = client.get(KEY) == "finished"
            self.log("finished" if is_finished else "busy")
            raise SystemExit(0 if is_finished or setup.on_busy == "ack" else 1)
        is_first = not (self.folder / "begun").exists()
        (self.folder / "begun").touch()
        self.log("claimed")
        if is_first and setup.first == "dies":
            signal.raise_signal(signal.SIGKILL)
        time.sleep(setup.work_s + (setup.first_slower_s if is_first else 0))
        if is_first and setup.first == "fails":
            if setup.release == "del":
                client.delete(KEY)
            if setup.release == "del_if_owned":
                client.eval(DELETE_IF_OWNED, 1, KEY, owner)
            raise SystemExit(1)
        self.log("effect")
        if setup.completes:
            client.set(KEY, "finished", px=milliseconds(setup.complete_ttl_s))

    def send(self, moment: float) -> None:
        sleep_until(moment)
        for pause in (0, *self.setup.retries_s):
            time.sleep(pause)
            self.log("delivery")
            handler = started(self.handle)
            handler.join()
            if handler.exitcode == 0:
                return

    def run(self) -> dict[str, object]:
        server = self.start_server()
        try:
            version = self.client().info()["redis_version"]
            start = time.monotonic() + 0.2
            senders = [started(self.send, start + after) for after in (0, *self.setup.copies_s)]
            if self.setup.killed_at_s is not None:
                sleep_until(start + self.setup.killed_at_s)
                server.kill()
                server.wait()
                time.sleep(self.setup.down_s)
                server = self.start_server()
            for sender in senders:
                sender.join()
        finally:
            server.kill()
            server.wait()
        events = (self.folder / "events").read_text().split()
        observed = {"deliveries": events.count("delivery"), "effects": events.count("effect"),
                    **{answer: events.count(answer) for answer in ("claimed", "busy", "finished")}}
        return {"system": f"Redis {version}", "setup": asdict(self.setup), "observed": observed}


def started(function: Callable[..., None], *arguments: float) -> Process:
    process = Process(target=function, args=arguments)
    process.start()
    return process


def main() -> None:
    rows = []
    for name, setup in CASES.items():
        with tempfile.TemporaryDirectory() as folder:
            rows.append(json.dumps({"id": f"RC.{name}", **Recording(setup, Path(folder)).run()}))
    print("[\n" + ",\n".join(rows) + "\n]")


if __name__ == "__main__":
    main()
