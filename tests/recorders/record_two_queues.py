"""Records what a real RabbitMQ does when one consumer of two queues is killed during its first delivery.

Needs Debian's rabbitmq-server, and pika. It starts its own broker on loopback.

    python3 tests/recorders/record_two_queues.py > tests/data/real-two-queues.json
"""
import json
import time
from dataclasses import asdict, dataclass
from multiprocessing import Pipe, Process
from multiprocessing.connection import Connection

from pika.adapters.blocking_connection import BlockingChannel
from record_replica_crashes import broker, connect


@dataclass(frozen=True)
class Setup:
    """One channel with one thread consumes from two quorum queues, which have their messages before it starts."""

    prefetch: int
    crashes: int = 1
    delivery_limit: int = 20
    messages: int = 3  # in each queue


CASES = {
    "RQ.prefetch_1": Setup(prefetch=1),
    "RQ.prefetch_2": Setup(prefetch=2),
    "RQ.two_crashes": Setup(prefetch=2, crashes=2),
    "RQ.limit": Setup(prefetch=2, crashes=2, delivery_limit=1),
}
QUEUES = ("sms", "mail")


def consume(port: int, queues: list[str], prefetch: int, reports: Connection) -> None:
    def hang(*_: object) -> None:
        reports.send("handling")
        time.sleep(3600)

    channel = connect(port).channel()
    channel.basic_qos(prefetch_count=prefetch)
    for queue in queues:
        channel.basic_consume(queue, hang)
    channel.start_consuming()


def crash_consumer(port: int, channel: BlockingChannel, queues: list[str], prefetch: int) -> None:
    reader, writer = Pipe(duplex=False)
    process = Process(target=consume, args=(port, queues, prefetch, writer), daemon=True)
    process.start()
    assert reader.recv() == "handling"
    time.sleep(1)
    process.kill()
    process.join()
    while any(channel.queue_declare(queue, passive=True).method.consumer_count for queue in queues):
        time.sleep(0.02)


def drain(channel: BlockingChannel, queue: str) -> dict[str, int]:
    """Returns the number of deliveries of each message that the queue still has, including this last one."""
    deliveries = {}
    while (got := channel.basic_get(queue, auto_ack=True))[0] is not None:
        deliveries[got[2].decode()] = (got[1].headers or {}).get("x-delivery-count", 0) + 1
    return dict(sorted(deliveries.items()))


def observe(port: int, channel: BlockingChannel, name: str, setup: Setup) -> dict[str, dict[str, int]]:
    queues = [f"{name}.{queue}" for queue in QUEUES]
    for queue in queues:
        arguments = {"x-queue-type": "quorum", "x-delivery-limit": setup.delivery_limit}
        channel.queue_declare(queue, durable=True, arguments=arguments)
        for message in range(setup.messages):
            channel.basic_publish("", queue, str(message + 1).encode())
    for _ in range(setup.crashes):
        crash_consumer(port, channel, queues, setup.prefetch)
    return {short: drain(channel, queue) for short, queue in zip(QUEUES, queues, strict=True)}


def main() -> None:
    rows = []
    with broker() as port:
        connection = connect(port)
        system = "RabbitMQ " + connection._impl.server_properties["version"]
        channel = connection.channel()
        channel.confirm_delivery()
        for name, setup in CASES.items():
            observed = {"deliveries": observe(port, channel, name, setup)}
            rows.append(json.dumps({"id": name, "system": system, "setup": asdict(setup), "observed": observed}))
    print("[\n" + ",\n".join(rows) + "\n]")


if __name__ == "__main__":
    main()
