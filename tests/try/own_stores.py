#!/usr/bin/env -S python3 -B
"""own_stores.py ACKBOARD [CLASS...]: a trial takes no work from a user's stores, and publishes no older row."""
import contextlib
import json
import shutil
import sqlite3
import subprocess
import sys
import unittest
import urllib.request

import servers
import suite
from folder_trials import ACKBOARD, GUESTS
from lived_in import LivedIn

HOOK = ("--webhook", "/webhook", "--payload", "{id}", "--jobs", "1", "--watch", "0s")
REDELIVERY = ("--fault", "cut before the answer of job 1")
FEW_FAULTS = ("--skip", "kill,slow,twin,replica,stall,fail,outage,busy,second,early,late,replay,related,race,cross,"
              "sigterm,next,rate,decline,many")
FORMATS = ("json", "junit", "markdown", "github", "csv", "html")
REPORTS = [f"--report={name}=report.{name}" for name in FORMATS]
IN_SQLITE = ("--", "python3", "older_customers.py", "sqlite")
IN_REDIS = ("--", "python3", "older_customers.py", "redis")
PRIVATE = "(?i)quentin|zabriskie|555.0100|postbox"
MOTO = GUESTS.parents[2] / "build/moto/bin/moto_server"
PROBED = 3  # the status of a probe that ran to its end


class OwnStores(unittest.TestCase):
    def setUp(self):
        self.place = self.enterContext(LivedIn(ACKBOARD))
        self.folder = self.place.folder
        self.site = self.enterContext(servers.Site(self.enterContext(servers.Servers()), self.place.home / "site"))
        shutil.copy(GUESTS / "older_customers.py", self.folder)

    def ackboard(self, status, *arguments):
        result = subprocess.run([self.place.ackboard, *arguments], capture_output=True, text=True, timeout=600,
                                stdin=subprocess.DEVNULL, **self.place.process_options())
        self.assertEqual(result.returncode, status, f"{arguments}\n{result.stdout}{result.stderr}")
        return result

    def run_try(self, status, *arguments):
        result = self.ackboard(status, "try", *arguments)
        return " ".join((result.stdout + result.stderr).split())

    def read(self, name):
        return (self.folder / name).read_text()

    def start_redis(self):
        self.port = self.site.redis()
        self.proxy = ("--proxy", f"cache=redis://127.0.0.1:{self.port}")

    def redis(self, *words):
        return subprocess.check_output(["redis-cli", "-p", self.port, *words], text=True).strip()


@suite.needs("which redis-server redis-cli")
class Redis(OwnStores):
    def setUp(self):
        super().setUp()
        self.start_redis()

    def test_keys_are_refused_before_any_command_runs(self):
        self.redis("lpush", "jobs", "real-1", "real-2")
        flush = ("--migrate", f"redis-cli -p {self.port} flushall")
        for more in ["--probe"], ["--parallel", "2"], ["--review", "trial.json"], ["--shard", "1/2"]:
            output = self.run_try(2, *HOOK, "--proxy", f"redis=127.0.0.1:{self.port}", *flush, *more, *IN_REDIS)
            self.assertRegex(output, "has 1 key, .* --proxy redis=temporary, or add --disposable")
        self.assertEqual(self.redis("lrange", "jobs", "0", "-1").split(), ["real-2", "real-1"])

    def test_a_redis_under_another_name_is_refused_at_its_first_command(self):
        self.redis("set", "favorite", "ann")
        self.assertIn("has 1 key", self.run_try(2, *HOOK, "--proxy", f"cache=127.0.0.1:{self.port}", *IN_REDIS))
        self.assertEqual(self.redis("keys", "*"), "favorite")
        self.assertNotIn("cmdstat_get", self.redis("info", "commandstats"))

    def test_only_the_database_of_the_url_counts(self):
        self.redis("-n", "1", "set", "mine", "1")
        self.run_try(2, *HOOK, *self.proxy, "--probe", *IN_REDIS)
        self.assertIn("database 1 of", self.run_try(2, *HOOK, "--proxy", self.proxy[1] + "/1", "--probe", *IN_REDIS))
        self.run_try(PROBED, *HOOK, "--proxy", self.proxy[1] + "/0", "--probe", *IN_REDIS)

    def test_a_consumer_that_ignores_the_database_of_the_url_is_stopped(self):
        self.redis("set", "favorite", "ann")
        output = self.run_try(2, *HOOK, "--proxy", self.proxy[1] + "/1", *IN_REDIS)
        self.assertIn("leaves the database of the URL, and database 0 of", output)
        self.assertEqual(self.redis("keys", "*"), "favorite")

    def test_a_redis_that_wants_a_login_is_not_taken_for_empty(self):
        self.redis("set", "mine", "1")
        self.redis("config", "set", "requirepass", "hunter2")
        self.assertIn("cannot tell", self.run_try(2, *HOOK, *self.proxy, *IN_REDIS))
        with_login = self.proxy[1].replace("//", "//:hunter2@")
        self.assertIn("has 1 key", self.run_try(2, *HOOK, "--proxy", with_login, *IN_REDIS))

    def test_the_keys_of_the_command_itself_are_not_refused(self):
        seed = ("--migrate", f"redis-cli -p {self.port} set favorite ann")
        output = self.run_try(1, *HOOK, *self.proxy, *seed, *FEW_FAULTS, "--parallel", "2", *IN_REDIS)
        self.assertNotIn("serially", output)
        self.assertIn("credits:ann", output)

    def test_disposable_is_saved_and_keeps_a_baseline(self):
        words = (*HOOK, *self.proxy, *FEW_FAULTS)
        self.run_try(1, *words, "--keep-going", "--report", "json=known.json", *IN_REDIS)
        self.run_try(2, *words, *IN_REDIS)
        gate = ("--baseline", "known.json", "--fail-on", "regression")
        self.run_try(0, *words, "--disposable", "--save", "trial.json", *gate, *IN_REDIS)
        self.run_try(1, "trial.json", *REDELIVERY)


# It reads the queue of the trial, and then another one.
READS_TWO_QUEUES = """
import os, pika
channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
for queue in "payments", "mails":
    channel.queue_declare(queue, durable=True)
    channel.basic_consume(queue, lambda *delivery: None, auto_ack=True)
channel.start_consuming()
"""


@suite.needs(f"{sys.executable} -c 'import pika'")
class RabbitMq(OwnStores):
    def setUp(self):
        super().setUp()
        import pika
        url = self.site.rabbitmq()
        self.channel = self.enterContext(pika.BlockingConnection(pika.URLParameters(url))).channel()
        self.channel.confirm_delivery()
        self.words = ("--queue", "payments", "--broker", url, "--probe")
        self.worker = ("--", sys.executable, "-c", READS_TWO_QUEUES)

    def waiting(self, queue):
        return self.channel.queue_declare(queue, durable=True).method.message_count

    def fill(self, queue):
        self.waiting(queue)
        self.channel.basic_publish("", queue, b"mine")

    def test_waiting_messages_are_refused_before_a_migration_unless_they_are_disposable(self):
        self.fill("payments")
        output = self.run_try(2, *self.words, "--migrate", "false", *self.worker)
        self.assertRegex(output, "payments is not empty: it has 1 message. Remove --broker .* --disposable")
        self.assertEqual(self.waiting("payments"), 1)
        self.run_try(PROBED, *self.words, "--disposable", *self.worker)
        self.assertEqual(self.waiting("payments"), 0)

    def test_another_queue_of_the_worker_keeps_its_messages(self):
        self.fill("mails")
        self.assertIn("the queue mails is not empty", self.run_try(2, *self.words, *self.worker))
        self.assertEqual(self.waiting("mails"), 1)


# Its arguments are an action and the URL of a queue.
CALLS_SQS = """
import json, os, sys, urllib.request
headers = {"Content-Type": "application/x-amz-json-1.0", "X-Amz-Target": "AmazonSQS." + sys.argv[1],
           "Authorization": "AWS4-HMAC-SHA256 Credential=a/20250101/us-east-1/sqs/aws4_request, Signature=0"}
body = json.dumps({"QueueUrl": sys.argv[2]}).encode()
urllib.request.urlopen(urllib.request.Request(os.environ["AWS_ENDPOINT_URL"], body, headers))
"""


@suite.needs(f"test -x {MOTO}")
class Sqs(OwnStores):
    def setUp(self):
        super().setUp()
        port = servers.reserve_port(self.site)
        servers.start(self.site, [MOTO, "-H", "127.0.0.1", "-p", port], lambda: servers.is_listening(port))
        self.emulator = f"http://127.0.0.1:{port}"
        self.queue = self.call("CreateQueue", QueueName="mine")["QueueUrl"]
        self.call("SendMessage", QueueUrl=self.queue, MessageBody="mine")
        self.words = ("--emulator", self.emulator, "--env", "AWS_REGION=us-east-1", "--probe")

    def call(self, action, **parameters):
        headers = {"Content-Type": "application/x-amz-json-1.0", "X-Amz-Target": "AmazonSQS." + action,
                   "Authorization": "AWS4-HMAC-SHA256 Credential=a/20250101/us-east-1/sqs/aws4_request, Signature=0"}
        request = urllib.request.Request(self.emulator, json.dumps(parameters).encode(), headers)
        with urllib.request.urlopen(request) as response:
            return json.load(response)

    def waiting(self):
        response = self.call("GetQueueAttributes", QueueUrl=self.queue, AttributeNames=["All"])
        return int(response["Attributes"]["ApproximateNumberOfMessages"])

    def test_waiting_messages_are_refused_unless_they_are_disposable(self):
        output = self.run_try(2, "--sqs", "mine", *self.words, "--migrate", "false", "--", "true")
        self.assertIn("mine is not empty", output)
        for source, action in ("--sqs=other", "ReceiveMessage"), ("--webhook=/w", "PurgeQueue"):
            output = self.run_try(2, source, *self.words, "--", "python3", "-c", CALLS_SQS, action, self.queue)
            self.assertIn("mine is not empty", output)
        self.assertEqual(self.waiting(), 1)
        self.assertNotIn("not empty", self.run_try(2, "--sqs", "mine", *self.words, "--disposable", "--", "true"))
        self.assertEqual(self.waiting(), 0)


# It reads and commits each record.
READS_TOPIC = """
import os, confluent_kafka
consumer = confluent_kafka.Consumer({"bootstrap.servers": os.environ["KAFKA_BROKERS"], "group.id": "shop"})
consumer.subscribe(["payments"])
while True:
    if record := consumer.poll(0.1):
        consumer.commit(record, asynchronous=False)
"""


@suite.needs(f"{sys.executable} -c 'import confluent_kafka'")
class Kafka(OwnStores):
    def test_a_topic_with_records_is_refused_unless_it_is_disposable(self):
        import confluent_kafka
        producer = confluent_kafka.Producer({"test.mock.num.brokers": 1, "log_level": 0})
        broker, = producer.list_topics().brokers.values()
        words = ("--kafka", "payments", "--broker", f"kafka://{broker.host}:{broker.port}", "--probe")
        worker = ("--", sys.executable, "-c", READS_TOPIC)
        self.run_try(PROBED, *words, *worker)
        producer.produce("payments", b"mine", partition=1)
        producer.flush()
        self.assertIn("payments is not empty: it has 2 records", self.run_try(2, *words, "--migrate", "false", *worker))
        self.run_try(PROBED, *words, "--disposable", *worker)


class OlderRows(OwnStores):
    def setUp(self):
        super().setUp()
        self.fill_database("Quentin Zabriskie")

    def fill_database(self, name):
        (self.folder / "shop.db").unlink(missing_ok=True)
        with contextlib.closing(sqlite3.connect(self.folder / "shop.db")) as database:
            database.executescript(f"""
                create table orders (id text primary key);
                create table rewards (payment, email, memo, status);
                create table users (email text primary key, name, phone, credits, status);
                insert into users values ('qz@postbox.example', '{name}', '+1 202 555 0100', 1250, 'granted')""")

    def assert_masked(self, *names):
        for name in names:
            self.assertNotRegex(self.read(name), PRIVATE, name)

    def test_no_report_has_a_text_of_an_older_row(self):
        reports = [f"report.{name}" for name in FORMATS]
        for status, more in (PROBED, ["--probe"]), (1, REDELIVERY), (1, FEW_FAULTS):
            output = self.run_try(status, *HOOK, "--smtp", "--verbose", *more, *REPORTS, *IN_SQLITE)
            self.assertNotRegex(output, PRIVATE)
            self.assert_masked(*reports)
        for kept in r"users: email=\*\*\*, credits=\d+50 -> \d+50", "status=granted", r"memo=Call \+\*\*\*":
            self.assertRegex(self.read("report.json"), kept)

    def test_a_contract_has_none_and_passes(self):
        output = self.run_try(0, *HOOK, *REDELIVERY, "--review", "trial.json", *IN_SQLITE, "safe")
        self.assertIn("rewards.memo (from an older row)", output)
        self.assert_masked("trial.json")
        effects = json.loads(self.read("trial.json"))["try"]["contract"]["effects"]
        self.assertEqual(effects, {"orders": 1, "rewards": 1, "rewards.status": "granted", "users.credits": 100})
        self.run_try(0, "trial.json", *REDELIVERY)

    def test_a_baseline_has_none_and_matches_with_other_rows(self):
        words = (*HOOK, "--smtp", *FEW_FAULTS)
        self.run_try(1, *words, "--keep-going", "--report", "json=known.json", *IN_SQLITE)
        self.assert_masked("known.json")
        self.assertIn("mail[subject=Hello ***]", self.read("known.json"))
        (self.folder / "unmasked.json").write_text(self.read("known.json").replace("Hello ***", "Hello Quentin"))
        self.run_try(0, *words, "--baseline", "unmasked.json", "--fail-on", "regression", *IN_SQLITE)
        self.fill_database("Al")
        self.run_try(0, *words, "--baseline", "known.json", "--fail-on", "regression", *IN_SQLITE)

    def test_shards_have_none_and_keep_their_verdict(self):
        for status, design in (0, ["safe"]), (1, []):
            for number in 1, 2:
                self.fill_database("Quentin Zabriskie")
                shard = self.ackboard(0, "try", *HOOK, *FEW_FAULTS, "--shard", f"{number}/2", *IN_SQLITE, *design)
                (self.folder / f"part-{number}").write_text(shard.stdout)
            self.ackboard(status, "merge", "part-1", "part-2", "--report", "json=report.json")
            self.assert_masked("part-1", "part-2", "report.json")

    def test_the_rows_that_only_a_copy_has_read_are_masked(self):
        output = self.run_try(0, *HOOK, *FEW_FAULTS, "--parallel", "2", "--env", "DATABASE_URL=shop.db",
                              "--report", "markdown=report.markdown", *IN_SQLITE, "safe")
        self.assertNotIn("serially", output)
        self.assertIn("email=***", output)
        self.assert_masked("report.markdown")

    @suite.needs("which redis-server redis-cli")
    def test_an_older_key_is_masked_in_places_and_in_the_entries_of_a_contract(self):
        self.start_redis()
        self.redis("mset", "favorite", "qz@postbox.example", "credits:qz@postbox.example", "1250")
        words = (*HOOK, *self.proxy, "--disposable", *REDELIVERY, *REPORTS)
        self.run_try(1, *words, "--contract", "{}", *IN_REDIS)
        self.assert_masked(*(f"report.{name}" for name in FORMATS))
        self.assertIn("INCRBY credits:*** 100", self.read("report.json"))
        entries = json.loads(self.read("report.json"))["questions"][0]["accept"]
        self.assertEqual(entries, {"credits:***.value": ["extra"]})
        self.run_try(0, *words, "--contract", json.dumps({"accept": entries}), *IN_REDIS)


if __name__ == "__main__":
    suite.main()
