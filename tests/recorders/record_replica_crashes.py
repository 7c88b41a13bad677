"""Records how many deliveries a real RabbitMQ counts when the replicas of a consumer are killed.

Needs Debian's rabbitmq-server, and pika. It starts its own broker on loopback.

    python3 tests/recorders/record_replica_crashes.py > tests/data/real-replica-crashes.json
"""
import json
import os
import signal
import socket
import subprocess
import tempfile
import time
from collections import Counter
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from multiprocessing import Pipe, Process
from multiprocessing.connection import wait
from pathlib import Path

import pika

SERVER = "/usr/lib/rabbitmq/bin/rabbitmq-server"


@dataclass(frozen=True)
class Setup:
    """One message in a quorum queue. In each crash, all replicas get SIGKILL while one of them holds it."""

    replicas: int = 3
    crashes: int = 2
    rolling: bool = False  # each replica dies once it holds the message; otherwise one signal kills all
    runs: int = 10


CASES = {
    "RK.alone": Setup(replicas=1),
    "RK.together": Setup(runs=50),
    "RK.rolling": Setup(rolling=True),
}


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def connect(port):
    deadline = time.monotonic() + 180
    while True:
        try:
            return pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", port, heartbeat=0))
        except pika.exceptions.AMQPConnectionError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)


@contextmanager
def running(command, environment):
    process = subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, start_new_session=True)
    try:
        yield
    finally:
        process.terminate()
        process.wait()


@contextmanager
def broker():
    with tempfile.TemporaryDirectory() as folder:
        port = free_port()
        Path(folder, "plugins").write_text("[].\n")
        environment = {
            "PATH": "/usr/bin:/bin", "HOME": folder, "LANG": "C.UTF-8", "ERL_CRASH_DUMP_SECONDS": "0",
            "ERL_EPMD_PORT": str(free_port()), "ERL_EPMD_ADDRESS": "127.0.0.1",
            "RABBITMQ_NODENAME": f"recorder{port}@localhost", "RABBITMQ_NODE_IP_ADDRESS": "127.0.0.1",
            "RABBITMQ_NODE_PORT": str(port), "RABBITMQ_DIST_PORT": str(free_port()),
            "RABBITMQ_MNESIA_BASE": f"{folder}/data", "RABBITMQ_LOG_BASE": f"{folder}/log",
            "RABBITMQ_ENABLED_PLUGINS_FILE": f"{folder}/plugins", "RABBITMQ_CONFIG_FILE": f"{folder}/none",
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "-kernel inet_dist_use_interface {127,0,0,1}",
        }
        with running(["epmd"], environment), running([SERVER], environment):
            yield port


def replica(port, queue, reports):
    channel = connect(port).channel()
    channel.basic_consume(queue, lambda *_: reports.send("delivered"))
    reports.send("subscribed")
    channel.start_consuming()


def crash_replicas(port, queue, setup):
    replicas, group = {}, 0
    for _ in range(setup.replicas):
        reader, writer = Pipe(duplex=False)
        process = replicas[reader] = Process(target=replica, args=(port, queue, writer), daemon=True)
        process.start()
        group = group or process.pid
        os.setpgid(process.pid, group)
        assert reader.recv() == "subscribed"
    while setup.rolling and len(replicas) > 1:
        holder = replicas.pop(wait(list(replicas), 30)[0])
        holder.kill()
        holder.join()
    assert wait(list(replicas), 30)
    time.sleep(0.05)
    os.killpg(group, signal.SIGKILL)
    for process in replicas.values():
        process.join()


def count_deliveries(port, channel, queue, setup):
    channel.queue_declare(queue, durable=True, arguments={"x-queue-type": "quorum", "x-delivery-limit": 20})
    channel.basic_publish("", queue, b"job")
    for _ in range(setup.crashes):
        crash_replicas(port, queue, setup)
        while channel.queue_declare(queue, passive=True).method.consumer_count > 0:
            time.sleep(0.02)
    _, properties, _ = channel.basic_get(queue, auto_ack=True)
    channel.queue_delete(queue)
    return properties.headers["x-delivery-count"] + 1


def main():
    rows = []
    with broker() as port:
        connection = connect(port)
        system = "RabbitMQ " + connection._impl.server_properties["version"]
        channel = connection.channel()
        channel.confirm_delivery()
        for name, setup in CASES.items():
            runs = Counter(count_deliveries(port, channel, f"{name}.{run}", setup) for run in range(setup.runs))
            observed = {"runs_by_deliveries": dict(sorted(runs.items()))}
            rows.append(json.dumps({"id": name, "system": system, "setup": asdict(setup), "observed": observed}))
    print("[\n" + ",\n".join(rows) + "\n]")


if __name__ == "__main__":
    main()
