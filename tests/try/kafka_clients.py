#!/usr/bin/env -S python3 -B
"""Trials of Java and Go consumers: kafka_clients.py ACKBOARD FOLDER [CLASS[.test_CASE]...]

kafka_clients/install.sh fills FOLDER. Each row of the tables below becomes a test on the mock cluster.
"""
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from dataclasses import dataclass, field
from pathlib import Path

from suite import main, needs

ACKBOARD, INSTALLED = Path(sys.argv.pop(1)).resolve(), Path(sys.argv.pop(1)).resolve()
SOURCES = Path(__file__).resolve().with_suffix("")
PASS, FAIL = 0, 1
DATABASE = "--database", "temporary", "--migrate", "schema.sql"
JAR = "--", "java", "-Xmx256m", "-jar", "target/shop.jar"
QUICK = "--quick",


@dataclass
class Consumer:
    folder: str
    words: tuple
    variables: dict = field(default_factory=dict)


@dataclass
class Case:
    consumer: Consumer
    options: tuple
    status: int = PASS
    pattern: str = "PASS"  # in the output, whose lines are joined
    on_apache: bool = False  # it runs on Apache Kafka too


def spring(profiles="", **variables):
    variables["SPRING_PROFILES_ACTIVE"] = profiles
    return Consumer("spring-kafka", ("--kafka", "payments", *DATABASE, *JAR), variables)


def spring_amqp(profiles=""):
    return Consumer("spring-amqp", ("--queue", "payments", *DATABASE, *JAR), {"SPRING_PROFILES_ACTIVE": profiles})


def spring_timer(**variables):
    setup = "insert into subscriptions values ('{id}')"
    return Consumer("spring-timer", ("--cron", "--every", "5min", "--setup", setup, *DATABASE, *JAR), variables)


def go(client, mode):
    return Consumer("go", ("--kafka", "payments", *DATABASE, "--", "bin/" + client, mode))


def fault(name, job=1):
    return "--fault", f"{name} of job {job}", "--watch", "0s"


def contract(**effects):
    return "--contract", json.dumps({"effects": effects})


KILL, REBALANCE = fault("kill after the commit"), fault("rebalance at the query")
FENCING, OUTAGE = fault("twin before the transaction commit"), fault("long outage at the query")

SPRING = {
    "example": Case(Consumer("spring-inbox", ("trial.json",)), QUICK),
    "no_inbox": Case(spring("no-inbox"), QUICK, FAIL, r"ledger twice.*Billing\.java:\d+"),
    "self_call": Case(spring("self-call"), (*KILL, "--env", "SPRING_KAFKA_BOOTSTRAP_SERVERS=127.0.0.1:{queue_port}"),
                      FAIL, r"FAIL(?!.*SERVERS\d)"),
    "check_then_insert": Case(spring("check-then-insert"), fault("twin before the commit"), FAIL, "ledger twice"),
    "late_outbox": Case(spring("late-outbox"), KILL + contract(ledger=1, outbox_event=1), FAIL, "outbox_event"),
    "batch_index": Case(spring("batch-index"), fault("fail in a batch at the query", 2), FAIL, "all earlier messages"),
    "swallow_error": Case(spring("swallow-error"), fault("fail at the query"), PASS, "a Java Error"),
    "retry_topic": Case(spring("retry-topic"), fault("outage at the query")),
    "receipt": Case(spring("topic-bean,receipt,read-committed"), fault("fail at the publish")),
    "transactions": Case(spring("transactions"), QUICK),
    "no_jdbc_manager": Case(spring("transactions,no-jdbc-manager"), KILL, FAIL, "never written to ledger"),
    "fencing": Case(spring("transactions"), FENCING, PASS, "fences its producer", on_apache=True),
    "transactions_no_inbox": Case(spring("transactions,no-inbox"), fault("kill before the transaction commit"),
                                  FAIL, "ledger twice", on_apache=True),
    "new_protocol": Case(spring("new-protocol"), QUICK),
    "new_protocol_revoked": Case(spring("new-protocol"), fault("rebalance away at the query"), on_apache=True),
    "new_protocol_no_inbox": Case(spring("new-protocol,no-inbox"), fault("rebalance timeout at the query"),
                                  FAIL, "ledger twice", on_apache=True),
    "two_groups": Case(spring("two-groups"), QUICK + contract(ledger=1, sale=1)),
    "second_group": Case(spring("two-groups"), fault("kill before the 2nd commit"), on_apache=True),
    "shared_inbox": Case(spring("shared-inbox"), QUICK + contract(ledger=1, sale=1), FAIL, "sale", on_apache=True),
    "long_outage": Case(spring(), OUTAGE, on_apache=True),
    "default_handler": Case(spring("default-handler"), OUTAGE, FAIL, "DefaultErrorHandler", on_apache=True),
    "three_retries": Case(spring("three-retries"), OUTAGE, FAIL, r"after 4 failed requests in (9|1\d) s"),
    "rebalance": Case(spring("cooperative"), REBALANCE, on_apache=True),
    "rebalance_skip": Case(spring("rebalance-skip"), REBALANCE, FAIL, "After a rebalance", on_apache=True),
}

SPRING_AMQP = {
    "inbox": Case(spring_amqp(), fault("twin before the commit")),
    "redis_guard": Case(spring_amqp("redis-guard"), (*fault("kill before the commit"), "--proxy", "redis=temporary"),
                        FAIL, "seen:"),
}

SPRING_TIMER = {
    "kill": Case(spring_timer(), fault("kill before the commit")),
    "missed_tick": Case(spring_timer(), fault("missed run at the start")),
    "second_instance": Case(spring_timer(SHOP_LOCKS="false"), QUICK, FAIL, r"ledger twice.*Each instance .* own timer"),
}

GO = {
    "franz": Case(go("franz", "hasty"), ()),
    "franz_broken": Case(go("franz", "broken"), fault("fail at the query"), FAIL, "does not lead to a redelivery"),
    "sarama": Case(go("sarama", "correct"), ()),
    "sarama_broken": Case(go("sarama", "broken"), fault("slow kill before the commit"), FAIL,
                          "before the work.*MarkMessage"),
    "kafkago": Case(go("kafkago", "correct"), ()),
    "kafkago_broken": Case(go("kafkago", "broken"), QUICK, FAIL, r"(?=.*\.go:\d+).*before the work.*FetchMessage"),
}


@needs(f"ls '{INSTALLED}/installed'")
class Trials(unittest.TestCase):
    broker = ()

    def __init_subclass__(cls, cases):
        super().__init_subclass__()
        for name, case in cases.items():
            setattr(cls, "test_" + name, lambda self, case=case: self.check(case))

    def check(self, case):
        began = time.monotonic()
        result = subprocess.run([ACKBOARD, "try", "--jobs", "1", *self.broker, *case.options, *case.consumer.words],
                                cwd=INSTALLED / case.consumer.folder, env={**os.environ, **case.consumer.variables},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        print(f"==== {self.id()}: {time.monotonic() - began:.0f} s\n{result.stdout}", flush=True)
        self.assertEqual(result.returncode, case.status)
        self.assertRegex(" ".join(result.stdout.split()), case.pattern)


class Spring(Trials, cases=SPRING):
    pass


class SpringAmqp(Trials, cases=SPRING_AMQP):
    pass


class SpringTimer(Trials, cases=SPRING_TIMER):
    pass


class Go(Trials, cases=GO):
    pass


class Apache(Trials, cases={name: case for name, case in {**SPRING, **GO}.items() if case.on_apache}):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
            port, controller_port = one.getsockname()[1], other.getsockname()[1]
        settings, log = cls.folder / "server.properties", cls.folder / "log"
        settings.write_text((SOURCES / "broker/server.properties").read_text()
                            .format(port=port, controller_port=controller_port))
        java = "java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-cp", f"{INSTALLED}/broker/libs/*"
        subprocess.run([*java, "kafka.tools.StorageTool", "format", "-t", "A" * 20 + "Zw", "-c", settings],
                       cwd=cls.folder, check=True, capture_output=True)
        with log.open("w") as output:
            server = subprocess.Popen([*java, "kafka.Kafka", settings], cwd=cls.folder, stdout=output, stderr=output)
        cls.addClassCleanup(server.wait)
        cls.addClassCleanup(server.kill)
        while "Kafka Server started" not in log.read_text():
            assert server.poll() is None, log.read_text()
            time.sleep(0.2)
        cls.address = f"127.0.0.1:{port}"
        cls.broker = "--broker", "kafka://" + cls.address, "--disposable"  # the trials share their topic

    def test_the_proxy_responds_like_the_real_coordinators(self):
        client = sys.executable, SOURCES / "protocol.py", *INSTALLED.glob("broker/libs/kafka-clients-*.jar")
        real, proxied = self.folder / "real", self.folder / "proxied"
        subprocess.run([*client, real], env={**os.environ, "KAFKA_BROKERS": self.address}, check=True)
        print(real.read_text(), flush=True)
        trial = subprocess.run([ACKBOARD, "try", "--kafka", "payments", "--", *client, proxied, "versions"],
                               capture_output=True, text=True)
        self.assertIn("uses SASL", trial.stderr)
        self.maxDiff = None
        self.assertEqual(proxied.read_text(), real.read_text())


if __name__ == "__main__":
    main()
