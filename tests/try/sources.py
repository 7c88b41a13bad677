#!/usr/bin/env -S python3 -B
"""Tests --kafka, --lambda, --start and settings files through the command: sources.py ACKBOARD [CLASS[.TEST]...]"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from suite import NO_NAMESPACES, main, needs

ACKBOARD = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[2]
GUESTS, EXAMPLES = ROOT / "tests/try/guests", ROOT / "examples"
PYTHON = sys.executable
PASS, TWICE, LOST = (0, "PASS"), (1, "payment 1 charged twice"), (1, "payment 1 never charged")
os.environ["PYTHONDONTWRITEBYTECODE"] = "1"
REPORTS_FAILURES = "--function", "ReportBatchItemFailures=true"


class Trials(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def check(self, expected, fault, *words, cwd=GUESTS):
        """Runs one fault on job 1, or a whole trial. `expected` is the exit status and a part of the output."""
        selection = ["--fault", fault + " of job 1", "--watch", "0s"] if fault else []
        trial = subprocess.run([ACKBOARD, "try", "--jobs", "1", "--report", "json=-", *selection, *words], cwd=cwd,
                               capture_output=True, text=True)
        with self.subTest(fault=fault, words=words):
            self.assertEqual(trial.returncode, expected[0], trial.stderr)
            self.assertTrue(expected[1] in trial.stdout + trial.stderr, trial.stderr)

    def start(self, *command, **options):
        process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, **options)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process


def confluent(*traits):
    return "--kafka", "payments", "--", PYTHON, "kafka_worker.py", *traits


@needs(f"{PYTHON} -c 'import confluent_kafka'")
class Kafka(Trials):
    def test_a_commit_past_a_failed_record_loses_it(self):
        self.check(LOST, "fail before the charge", *confluent("skips"))
        self.check(PASS, "fail before the charge", *confluent())

    def test_work_continues_after_a_revocation(self):
        self.check(TWICE, "twin before the charge", *confluent("no-key"))

    def test_an_automatic_commit_runs_ahead_of_the_work(self):
        self.check(LOST, "slow kill before the charge", *confluent("auto-commit"))

    def test_two_members_race(self):
        self.check((1, "payment 2 never charged"), "cross race before the charge",
                   "--env", f"LOCK_FILE={self.folder}/lock", *confluent("skips-if-locked"))

    def test_a_running_broker_serves_one_trial_after_another(self):
        url = self.start(PYTHON, ROOT / "try/sources/kafka/mock_cluster.py").stdout.readline().strip()
        self.check(TWICE, "kill before the offset commit", "--broker", url, *confluent("no-key"))
        self.check(PASS, "kill after the offset commit", "--broker", url, "--disposable", *confluent("no-key"))

    def test_a_request_that_the_proxy_cannot_read_is_refused(self):
        client = ("import os, socket, sys, time; s = socket.create_connection(os.environ['KAFKA_BROKERS'].split(':'));"
                  "s.send(bytes.fromhex(sys.argv[1])); time.sleep(60)")
        for message, request in {"version 13 of the Kafka request": "0000000a 0001 000d 00000001 ffff",
                                 "uses a share group": "0000000a 004c 0001 00000001 ffff",
                                 "uses SASL": "0000000a 0011 0001 00000001 ffff",
                                 "cannot read a Kafka request": "0000000e 0003 0001 00000001 ffff 7fffffff",
                                 "If it uses TLS": "16030102 00"}.items():
            self.check((2, message), "", "--kafka", "payments", "--", PYTHON, "-c", client, request)


def groups(*traits):
    return "--kafka", "payments", "--", PYTHON, "kafka_groups.py", *traits


@needs(f"{PYTHON} -c 'import confluent_kafka'")
class KafkaGroups(Trials):
    def test_the_record_of_a_fenced_producer_is_not_read(self):
        self.check(PASS, "twin before the transaction commit", *groups("transactions", "no-key"))

    def test_a_resent_batch_counts_once(self):
        self.check(PASS, "fail before the charge", "--topics", "approved", *groups("resends", "no-key"))

    def test_a_record_that_precedes_its_reader_is_no_effect(self):
        self.check(PASS, "kill before the charge", "--topics", "approved", *groups("resends", "late-reader"))

    def test_each_group_has_its_own_offset(self):
        self.check(PASS, "kill before the 2nd charge", *groups("two-groups", "no-key"))

    def test_a_failed_commit_must_not_drop_the_rest_of_a_poll(self):
        self.check((1, "payment 2 never charged"), "rebalance timeout before the charge", *groups("remembers-position"))


class KafkaClients(Trials):
    def test_transactions(self):
        fault = "kill before the transaction commit"
        self.check(TWICE, fault, *groups("transactions", "no-key", "isolation.level=read_uncommitted"))
        self.check(LOST, fault, *groups("transactions", "offset-outside"))
        self.check((0, "rebalance away at the publish of job 1"), "", "--quick", *groups("transactions"))

    def test_a_replaced_process_commits_unless_it_is_fenced(self):
        traits = "transactions", "pays-first", "unkeyed-charges", "no-member"
        self.check((1, "twice"), "twin before the charge", *groups(*traits, "own-id"))
        self.check((0, "only a shared transactional.id"), "twin before the charge", *groups(*traits))

    def test_only_a_pool_keeps_its_process_after_a_database_reset(self):
        schema = self.folder / "schema.sql"
        schema.write_text("create table ledger (id text primary key, amount int)")
        skips = "--skip", "kill,twin,outage,race,cross race,rebalance,rebalance away"
        for spare in "0", "3":
            self.check(PASS, "", "--quick", *skips, "--database", "temporary", "--migrate", schema,
                       "--kafka", "payments", "--", PYTHON, "kafka_ledger.py", spare, self.folder / spare)
        self.assertGreater(len((self.folder / "0").read_text()), len((self.folder / "3").read_text()))

    def test_two_groups(self):
        self.check((1, "/v1/transfers"), "fail before the 2nd charge", *groups("two-groups", "payouts-skips"))
        self.check(PASS, "", *groups("two-groups", "partition.assignment.strategy=cooperative-sticky"))

    def test_confluent_kafka(self):
        self.check(PASS, "", *confluent("forwards"))
        self.check((1, "never published"), "fail at the publish", *confluent("forwards", "ignores-reports"))
        self.check(PASS, "slow kill before the charge", *confluent("auto-commit", "stores"))
        self.check(PASS, "fail before the charge", *confluent("retry-topic"))
        self.check(TWICE, "cut after the charge", *confluent("retry-topic", "no-key"))
        self.check(PASS, "kill before the charge", *confluent("two-members", "no-key"))
        self.check((1, "payment 2 never charged"), "cross race before the charge",
                   "--env", f"LOCK_FILE={self.folder}/lock", *confluent("two-members", "skips-if-locked"))
        self.check((1, "never charged"), "kill before the charge", *confluent("new-group"))

    def test_work_in_flight_is_lost_with_an_early_commit(self):
        self.check((1, "never published"), "kill after the offset commit", *confluent("forwards", "no-flush"))
        self.check((1, "never charged"), "sigterm in a batch before the charge", *confluent("commits-at-exit"))

    def test_a_restart_does_not_rescue_the_fresh_payment(self):
        self.check((1, "payment 2 never charged"), "decline before the charge", *confluent("hangs-after-402"))

    def test_kafkajs(self):
        words = "--kafka", "payments", "--", "node", "sdk/kafka_worker.js"
        self.check(PASS, "", *words)
        self.check(LOST, "fail before the charge", *words, "swallows")
        self.check((1, "In KafkaJS, await the work"), "slow kill before the charge", *words, "unawaited")

    def test_aiokafka(self):
        words = "--kafka", "payments", "--", PYTHON, "aiokafka_worker.py"
        self.check(PASS, "", *words)
        self.check(LOST, "slow kill before the charge", *words, "auto-commit")


@needs("ls /usr/lib/rabbitmq/bin/rabbitmq-server")
class OwnBroker(Trials):
    def error(self, status, script="touch started", **variables):
        trial = subprocess.run([ACKBOARD, "try", "--queue", "payments", "--unprotected", "--", "sh", "-c", script],
                               cwd=self.folder, env={**os.environ, **variables}, capture_output=True, text=True)
        self.assertEqual(trial.returncode, status, trial.stderr)
        return trial.stderr

    def test_it_inherits_no_settings(self):
        self.error(2, LOGS=str(self.folder), RABBITMQ_QUORUM_DIR=str(self.folder / "mine"), ERL_FLAGS="+unknown")
        self.assertEqual(os.listdir(self.folder), ["started"])

    def test_only_a_repeated_passive_declaration_creates_the_queue(self):
        (self.folder / "look.py").write_text("""import os, pika, time
first, second = (pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])) for _ in range(2))
for connection in first, second, first:
    try:
        print(connection.channel().queue_declare("payments", passive=True).method.queue)
    except pika.exceptions.ChannelClosedByBroker as error:
        print(error.reply_code)
    time.sleep(1.1)
""")
        self.error(2, f"test -e seen || {PYTHON} look.py > seen")
        self.assertEqual((self.folder / "seen").read_text().split(), ["404", "404", "payments"])

    def test_its_exit_is_reported_with_its_output(self):
        (self.folder / "erl").write_text("#!/bin/sh\necho no memory; exit 1")
        (self.folder / "erl").chmod(0o755)
        error = self.error(4, PATH=f"{self.folder}:{os.environ['PATH']}")
        self.assertIn("RabbitMQ did not start: it exited", error)
        self.assertIn("| no memory", error)

    def test_an_exit_during_the_trial_is_reported(self):
        error = self.error(4, 'kill -KILL "$(cat ackboard*/pid)"; sleep 600', TMPDIR=str(self.folder))
        self.assertIn("RabbitMQ exited during the trial", error)
        self.assertIn("Last output", error)


@needs("node --version")
class Lambda(Trials):
    def node(self, expected, fault, handler, *words):
        self.check(expected, fault, "--lambda", "lambda_handlers." + handler, *REPORTS_FAILURES, *words)

    def test_a_reported_failure_counts_only_with_the_setting(self):
        self.check((3, "lambda:ReportBatchItemFailures"), "fail before the charge", "--lambda",
                   "lambda_handlers.wrongIdentifier")

    def test_the_example_passes_only_with_partial_responses(self):
        self.check(PASS, "", "trial.json", cwd=EXAMPLES / "lambda")
        self.check(LOST, "fail before the charge", "trial.json", "--function", "ReportBatchItemFailures=false",
                   cwd=EXAMPLES / "lambda")

    def test_a_batch_is_retried_as_its_response_says(self):
        for handler in "parallel", "callback", "wrongIdentifier":
            self.node(PASS, "fail before the charge", handler)
        self.node((1, "payment 2 never charged"), "fail before the charge", "dropsTheRest")
        self.node(PASS, "fail before the charge", "dropsTheRest", "--function", "BatchSize=1")

    def test_each_failure_of_a_batch_must_be_reported(self):
        words = "--fault", "fail in a batch before the charge of job 2"
        self.node(PASS, "", "parallel", *words)
        self.node((1, "payment 2 never charged"), "", "reportsOnlyTheLast", *words)

    def test_only_a_publishers_duplicate_has_a_new_message_id(self):
        self.node(PASS, "twin after the charge", "messageIdKey")
        self.node(TWICE, "republish after the acknowledgment", "messageIdKey")

    def test_an_environment_is_reused_after_an_error(self):
        self.node((1, "never charged"), "fail before the charge", "remembers")

    def test_work_that_is_not_awaited_is_lost(self):
        self.node(LOST, "kill before the charge", "forgetsAwait")

    def test_the_runtime_decides_when_an_invocation_ends(self):
        self.node(PASS, "kill before the charge", "returnsNoPromise", "--function", "Runtime=nodejs22.x")
        self.node(LOST, "kill before the charge", "returnsNoPromise", "--function", "Runtime=nodejs24.x")
        self.node((0, "only up to nodejs22.x"), "kill before the charge", "returnsNoPromise")
        self.node(PASS, "fail before the charge", "parallel", "--function", "Runtime=nodejs24.x")
        self.node((2, "rejects a handler that takes a callback"), "", "callback", "--function", "Runtime=nodejs26.x")

    def test_a_timeout_ends_the_invocation(self):
        self.node((1, "The invocation times out"), "stall after the charge", "requestIdKey", "--wait", "1min")

    @needs("curl --version")
    def test_another_runtime_uses_the_runtime_api(self):
        self.check(TWICE, "kill after the charge", "--lambda", "any", "--", "sh", "bootstrap.sh")

    def test_a_handler_that_cannot_run_is_explained(self):
        self.node((2, "undefined or not exported"), "", "missing")
        self.node((2, "add --emulator"), "", "callsAws")


class Options(Trials):
    def test_bad_options_say_what_to_do(self):
        for message, words in {
            "the name of one topic": "--kafka 127.0.0.1:9092 -- true",
            "kafka://HOST:PORT": "--kafka a --broker amqp://127.0.0.1 -- true",
            "MODULE.HANDLER": "--lambda ledger.py",
            "no Python or JavaScript module": "--lambda absent.handler",
            "from 1 to 5": "--lambda ledger.handler --function Timeout=3s",
            "has no setting Memory": "--lambda ledger.handler --function Memory=1",
            "such as nodejs24.x": "--lambda lambda_handlers.parallel --function Runtime=node24",
            "needs a python runtime": "--lambda ledger.handler --function Runtime=nodejs24.x",
            "add --queue": "--kafka a --task b -- true",
            "the task's arguments": "--queue a --task b --payload [1] -- true",
            "needs --database": "--kafka a --effects select -- true",
            "needs a --signal": "--kafka a --start true",
            "must contain {name}": "--kafka a --start true --signal {signal}",
            "one IPv4 address": "--kafka a --address everywhere -- true",
        }.items():
            self.check((2, message), "", *words.split())

    def test_saved_options_repeat_the_trial(self):
        file = self.folder / "trial.json"
        self.check(TWICE, "kill after the charge", "--save", file, "--webhook", "/webhook", "--secret", "hidden",
                   "--env", "A={provider}", "--budget", "5min", "--", PYTHON, EXAMPLES / "webhook_naive.py")
        self.assertEqual(json.loads(file.read_text())["try"]["required"], ["--secret"])
        self.assertEqual(json.loads(file.read_text())["try"]["environment"], {"A": "{provider}"})
        self.check(TWICE, "kill after the charge", file, "--secret", "hidden")
        file.write_text('{"try": {"kafak": "a"}}')
        self.check((2, '"kafka"'), "", file)
        file.write_text('{"name": "other"}')
        self.check((2, "not a settings file"), "", "--save", file, "--kafka", "a", "--", "true")


class Sql(Trials):
    def setUp(self):
        super().setUp()
        server = subprocess.Popen(["pg_virtualenv", "-t", "-i", "--auth=trust", "sh", "-c",
                                   "createdb test; echo postgres://$PGUSER@127.0.0.1:$PGPORT/test; cat"],
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(server.communicate)
        url = next(line.strip() for line in server.stdout if line.startswith("postgres://"))
        self.words = ["--database", url, "--payload", '{"order": "{objectid}"}', "--setup",
                      "create table if not exists ledger (id text check (id ~ '^[0-9a-f]{24}$'));"
                      "create table if not exists orders (id text, status text);"
                      "insert into orders values ('{objectid}', 'new')",
                      "--effects", "SELECT id, count(*) FROM ledger GROUP BY 1",
                      "--state", "status=select id, status from orders"]

    def test_setup_effects_and_states_are_sql(self):
        words = *self.words, "--lambda", "ledger.handler", "--", PYTHON
        self.check((1, "counted twice"), "kill after the commit", *words)
        self.check(PASS, "kill before the commit", *words)

    def test_a_consumer_of_start_is_frozen_with_the_signal_command(self):
        worker, pid, log = "node sdk/job_worker.js pg-boss", f"{self.folder}/{{name}}", self.folder / "signals"
        self.check(TWICE, "twin before the charge", *self.words[:2], "--enqueue", f"{worker} add {self.words[1]}",
                   "--start", f"setsid --fork --wait sh -c 'echo $$ >{pid}; exec {worker} naive'",
                   "--signal", f"echo {{signal}} >>{log}; kill -s {{signal}} $(cat {pid})",
                   "--kill", f"kill -9 $(cat {pid})", "--unprotected")
        self.assertEqual(set(log.read_text().split()), {"STOP", "CONT"})

    def test_a_celery_task_is_sent_by_name(self):
        self.check((1, "counted twice"), "kill after the commit", *self.words, "--queue", "celery",
                   "--task", "shop.book", "--", PYTHON, "ledger.py")


class Namespace(Trials):
    """As in a container, the consumer has its own network, process group and environment."""

    def setUp(self):
        super().setUp()
        name = self.name = f"ack{os.getpid()}"
        self.host, self.guest = (f"198.18.{os.getpid() % 256}.{last}" for last in (1, 2))
        if subprocess.run(f"ip netns add {name}", shell=True, capture_output=True).returncode:
            self.skipTest(NO_NAMESPACES)
        self.addCleanup(subprocess.run, f"ip link delete {name}; ip netns delete {name}", shell=True)
        subprocess.run(["sh", "-ec", f"""
            ip link add {name} type veth peer name eth0 netns {name}
            ip address add {self.host}/30 dev {name}; ip link set {name} up
            ip -n {name} address add {self.guest}/30 dev eth0; ip -n {name} link set eth0 up"""], check=True)

    def words(self, program):
        pid = f"{self.folder}/{{name}}"
        return ("--unprotected", "--address", self.host, "--signal", f"kill -s {{signal}} $(cat {pid})", "--start",
                f"setsid --fork --wait ip netns exec {self.name} env -i $(cat {{env_file}}) "
                f"sh -c 'echo $$ >{pid}; exec {program}'")

    def until_occupied(self, wanted):
        end = time.monotonic() + 60
        while bool(subprocess.check_output(["ip", "netns", "pids", self.name])) != wanted:
            self.assertLess(time.monotonic(), end)
            time.sleep(0.1)

    def test_a_kafka_consumer(self):
        worker = f"{PYTHON} kafka_worker.py"
        self.check(TWICE, "twin before the charge", "--kafka", "payments", *self.words(worker + " no-key"))
        self.check(PASS, "kill after the charge", "--kafka", "payments", *self.words(worker))
        self.until_occupied(False)

    def test_an_endpoint_whose_host_is_allowed(self):
        endpoint = self.folder / "endpoint.py"
        endpoint.write_text(re.sub(r"127\.0\.0\.1", self.guest, (EXAMPLES / "webhook_naive.py").read_text()))
        words = "--webhook", f"http://{self.guest}/webhook", *self.words(f"{PYTHON} {endpoint}")
        self.check((2, "--allow-host"), "", *words)
        self.check(TWICE, "kill after the charge", "--allow-host", self.guest, *words)

    def test_the_consumer_ends_when_ackboard_is_killed(self):
        trial = self.start(ACKBOARD, "try", "--lambda", "any.handler", *self.words("sleep 100"))
        while trial.poll() is None and not any(file.read_text() for file in self.folder.iterdir()):
            time.sleep(0.1)
        self.until_occupied(True)
        trial.kill()
        self.until_occupied(False)


if __name__ == "__main__":
    main()
