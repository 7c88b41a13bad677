#!/usr/bin/env -S python3 -B
"""Tests a team's own messages, senders, triggers and workers: messages.py ACKBOARD [CLASS[.TEST]...]"""
import base64
import json
import os
import subprocess

from sources import EXAMPLES, LOST, PASS, PYTHON, TWICE, Trials
from suite import main, needs

ORDER = "ord_7Hq2LmZx9PkT"
PROTOBUF = b"\x0a\x10" + ORDER.encode() + b"\x10\xe7\x07\x00"
KILL, FAIL = "kill after the charge", "fail before the charge"


def endpoint(*design):
    return "--webhook", "/webhook", "--", PYTHON, "message_endpoint.py", "{port}", *design


class Messages(Trials):
    def captured(self, content, name="message"):
        (self.folder / name).write_bytes(content if isinstance(content, bytes) else json.dumps(content).encode())
        return f"@{self.folder / name}"


class Endpoints(Messages):
    def test_a_captured_event_needs_no_placeholder_and_can_be_saved(self):
        event = {"id": "evt_1NG8Du2eZvKYlo2CUI79vXWy", "object": "event", "type": "invoice.paid",
                 "data": {"object": {"id": "in_1MtHbELkdIwHu7ixl4OzzPMv", "metadata": {"order": ORDER}}}}
        saved = self.folder / "trial.json"
        self.check(PASS, KILL, "--payload", self.captured(event), "--id", "data.object.metadata.order", "--save", saved,
                   "--setup", f"touch {self.folder}/{ORDER}", "--env", f"ORDERS={self.folder}",
                   *endpoint("stripe", "event-key"))
        self.assertEqual(json.loads(saved.read_text())["try"]["id"], "data.object.metadata.order")
        self.check(TWICE, "second event after the answer", saved)

    def test_a_binary_body_keeps_its_bytes(self):
        self.check(PASS, KILL, "--payload", self.captured(PROTOBUF), "--id", ORDER, *endpoint("protobuf"))

    def test_github(self):
        self.check((3, "GitHub does not"), KILL, "--github", "pull_request.opened", *endpoint("github"))
        event = {"action": "opened", "number": 1, "pull_request": {"id": 279147437, "number": 1},
                 "repository": {"id": 1}}
        self.check(TWICE, KILL, "--github", "pull_request", "--payload", self.captured(event),
                   *endpoint("github", "no-key"))

    def test_shopify(self):
        self.check(PASS, KILL, "--shopify", "orders/paid", *endpoint("shopify"))
        order = b'{"id":820982911946154508,"admin_graphql_api_id":"gid:\\/\\/shopify\\/Order\\/820982911946154508"}'
        self.check(TWICE, KILL, "--shopify", "orders/paid", "--payload", self.captured(order),
                   *endpoint("shopify", "no-key"))

    def test_bad_options_say_what_to_do(self):
        order, binary = self.captured({"order": {"id": 7, "total": 7}}), self.captured(PROTOBUF, "binary")
        for message, words in {
            "name its field with --id. It has order.id": f"--webhook /a --payload {order}",
            'Did you mean "order.id': f"--webhook /a --payload {order} --id order.di",
            "Name one of order.id and order.total": f"--webhook /a --payload {order} --id 7",
            "add --payload": "--webhook /a --id id",
            "at least 9 characters": f"--kafka a --payload {binary} --id ord_7",
            "carries only text": f"--sqs a --payload {binary} --id {ORDER}",
            "needs its action": "--webhook /a --github issues",
            "no built-in body": "--webhook /a --shopify products/update",
            "add --webhook": "--kafka a --github push",
            "give one of them": "--webhook /a --github push --shopify orders/paid",
            "applies only to": "--webhook /a --message key=1",
            "Did you mean routing_key": "--queue a --message routingkey=1",
            "needs an exchange": "--queue a --message routing_key=b",
            "from 0 to 255": "--queue a --message priority=256",
            "NAME:PARTITIONS": "--kafka a --topics b:0",
            "--trigger needs --lambda": "--kafka a --trigger sns",
            "The triggers are": "--lambda a.b --trigger s3",
            "does not apply to the trigger sns": "--lambda a.b --trigger sns --function BatchSize=2",
        }.items():
            self.check((2, message), "", *words.split(), "--", "true")


class WithWorker(Messages):
    def words(self, worker):
        return "--env", "JOBS=jobs.db", "--worker", worker, *endpoint("enqueues")


class Worker(WithWorker):
    def test_faults_hit_the_worker(self):
        self.check(TWICE, KILL, *self.words(f"{PYTHON} message_endpoint.py worker no-key"))
        self.check(PASS, KILL, *self.words(f"{PYTHON} message_endpoint.py worker"))

    def test_a_worker_that_exits_is_named(self):
        self.check((2, "the --worker command exited"), "", *self.words("false"))


class SlowWorker(WithWorker):
    def test_a_whole_trial(self):
        self.check(PASS, "", *self.words(f"{PYTHON} message_endpoint.py worker"))

    def test_a_worker_that_does_nothing_is_no_pass(self):
        self.check((3, "did nothing for payment 1"), "kill at the delivery", "--compare", "jobs",
                   *self.words("sleep 1000"))


class Triggers(Messages):
    def invoke(self, expected, fault, handler, *words):
        self.check(expected, fault, "--lambda", "trigger_handlers." + handler, *words)

    def test_lambda_retries_only_an_error_of_an_asynchronous_invocation(self):
        self.invoke(PASS, FAIL, "sns", "--trigger", "sns")
        self.invoke((1, "Lambda discards"), FAIL, "sns", "--trigger", "sns", "--function", "MaximumRetryAttempts=0")
        self.invoke((1, "Lambda ignores the result"), FAIL, "sns_returns_error", "--trigger", "sns")

    def test_a_retry_keeps_the_request_id_and_a_duplicate_does_not(self):
        self.invoke(PASS, KILL, "sns_request_id_key", "--trigger", "sns")
        self.invoke(TWICE, "twin after the charge", "sns_request_id_key", "--trigger", "sns")

    def test_a_captured_event_selects_its_trigger(self):
        notification = {"MessageId": "1", "Subject": "paid", "Message": '{"order_id": "42"}',
                        "MessageAttributes": {"kind": {"Type": "String", "Value": "card"}}}
        self.invoke(PASS, KILL, "sns_with_subject", "--payload", self.captured({"Records": [{"Sns": notification}]}),
                    "--id", "Records[0].Sns.Message.order_id")

    def test_eventbridge_gives_a_publishers_duplicate_a_new_id(self):
        words = "--trigger", "eventbridge", "--message", "source=shop", "--message", "detail_type=Order Paid"
        self.invoke(PASS, KILL, "eventbridge", *words)
        self.invoke(TWICE, "republish after the acknowledgment", "eventbridge", *words)

    def test_api_gateway_carries_signed_events(self):
        self.invoke(PASS, FAIL, "gateway", "--trigger", "rest-api")
        self.invoke(PASS, KILL, "gateway_without_status", "--trigger", "http-api")
        self.invoke((2, "status 502"), "", "gateway_without_status", "--trigger", "rest-api")
        self.invoke((2, "set --secret"), "", "gateway", "--trigger", "http-api", "--env", "SECRET=other")

    def test_the_caller_retries_after_a_5xx(self):
        request = {"resource": "/orders/{id}", "path": f"/orders/{ORDER}", "httpMethod": "PUT", "headers": None,
                   "pathParameters": {"id": ORDER}, "requestContext": {"authorizer": {"user": "ann"}},
                   "isBase64Encoded": True, "body": base64.b64encode(json.dumps({"order_id": ORDER}).encode()).decode()}
        for expected, status in (PASS, 503), (LOST, 400), (LOST, 200):
            self.invoke(expected, FAIL, "gateway_status_on_error", "--payload", self.captured(request),
                        "--id", "order_id", "--env", f"STATUS={status}")

    def test_reports_mask_the_credentials_of_a_captured_request(self):
        request = {"rawPath": "/pay", "headers": {"authorization": "Bearer Zq81hidden4Lm"}, "version": "2.0",
                   "cookies": ["session=Yw72hidden5Kn"], "body": json.dumps({"order_id": ORDER})}
        report = self.folder / "report.xml"
        self.invoke(TWICE, KILL, "gateway_with_cookie", "--payload", self.captured(request), "--id", "order_id",
                    "--report", f"junit={report}")
        self.assertIn("--trigger http-api", report.read_text())
        self.assertNotIn("hidden", report.read_text())

    def test_the_runtimes_accept_what_those_of_aws_do(self):
        self.invoke(PASS, FAIL, "returns_bytes", "--function", "ReportBatchItemFailures=true")
        self.check(PASS, KILL, "--lambda", "lambda_handlers.api.handler")


class Leases(Messages):
    def test_a_lease_may_last_as_long_as_the_timeout(self):
        words = "--lambda", "trigger_handlers.leases", "--env", f"CLAIMS={self.folder}", "--function"
        self.check((3, "--function Timeout=5"), "kill before the charge", *words, "Timeout=45")
        self.check(PASS, "kill before the charge", *words, "Timeout=45", "--wait", "50s")
        self.check(PASS, "kill before the charge", *words, "Timeout=5", "--trigger", "sns")


@needs(f"{PYTHON} -c 'import confluent_kafka'")
class Records(Messages):
    def consume(self, expected, fault, features, *words):
        self.check(expected, fault, "--kafka", "payments", *words, "--", PYTHON, "kafka_features.py", *features.split())

    def test_a_binary_key_and_value(self):
        self.consume(PASS, KILL, "binary", "--payload", self.captured(PROTOBUF), "--id", ORDER,
                     "--message", "key=" + self.captured(b"\x00\xff" + ORDER.encode(), "key"))

    def test_a_consumer_that_only_publishes_with_each_codec(self):
        for codec in "gzip", "snappy", "lz4", "zstd":
            self.consume(PASS, "kill at the publish", "publishes=" + codec)

    def test_offsets_differ_between_trials(self):
        for _ in range(2):
            self.consume(PASS, "kill before the offset commit", f"offset-key={self.folder}",
                         "--effects", f"find {self.folder} -type f -exec cat {{}} +")

    def test_an_offset_beyond_the_log_is_reset(self):
        self.consume(PASS, KILL, "stored-offset=5000000000")

    def test_topics_and_lookups_by_time(self):
        self.consume(PASS, KILL, "creates by-time")
        self.consume((2, "--topics NAME"), "", "lists")
        self.consume(PASS, KILL, "lists", "--topics", "receipts:3")

    def test_a_lookup_by_time_follows_skipped_time(self):
        self.consume(PASS, KILL, "by-time redis", "--proxy", "redis=temporary", "--wait", "10min")


@needs(f"{PYTHON} -c 'import pika' && test -x /usr/lib/rabbitmq/bin/rabbitmq-server")
class Routes(Messages):
    def test_the_exchange_the_routing_key_and_the_properties_arrive(self):
        words = ["--queue", "payments", "--payload", self.captured(PROTOBUF), "--id", ORDER, "--headers",
                 '{"tries": -1, "tags": ["a", true], "trace": {"order": "{id}"}}']
        for each in ("exchange=shop", "routing_key=order.{id}.paid", "type=OrderPaid", "priority=5",
                     "correlation_id=" + ORDER):
            words += ["--message", each]
        words += ["--", PYTHON, "routed_worker.py"]
        self.check(TWICE, KILL, *words)
        self.check(TWICE, KILL, *words, "order.*.paid")
        self.check((2, "no queue is bound"), "", *words, "order.*.refunded")


class Containers(Messages):
    def test_a_container_is_paused_and_not_sent_sigstop(self):
        recipe = json.loads((EXAMPLES / "compose/trial.json").read_text())["try"]
        self.check((2, "docker pause ackboard-try"), "", "--lambda", "a.b", "--signal", recipe["signal"],
                   "--unprotected", "--kill", "true", "--start", "cat $ACKBOARD_TRIAL/{name}.STOP; false")

    @needs("docker-compose version")
    def test_compose_keeps_the_values_of_the_environment_file(self):
        environment = {**os.environ, "TRIAL_ENV": self.captured(b"A=ab$cd #1\n")[1:]}
        config = subprocess.check_output(["docker-compose", "config", "--format", "json"], env=environment,
                                         cwd=EXAMPLES / "compose")
        self.assertEqual(json.loads(config)["services"]["worker"]["environment"]["A"].replace("$$", "$"), "ab$cd #1")


main()
