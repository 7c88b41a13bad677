#!/usr/bin/python3
"""Times a trial of one payment with the same handler on RabbitMQ and on Kafka: kafka_benchmark.py ACKBOARD

Each time includes the start of the broker. $ACKBOARD_LIBRDKAFKA selects the version of the mock cluster.
"""
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def seconds(source, worker):
    start = time.monotonic()
    subprocess.run([sys.argv[1], "try", source, "payments", "--jobs", "1", "--", sys.executable, ROOT / worker],
                   check=True, stdout=subprocess.DEVNULL)
    return time.monotonic() - start


rabbitmq = seconds("--queue", "examples/worker_mended.py")
kafka = seconds("--kafka", "tests/try/guests/kafka_worker.py")
print(f"RabbitMQ {rabbitmq:.1f} s, Kafka {kafka:.1f} s, ratio {kafka / rabbitmq:.2f} (target: at most 3)")
