#!/usr/bin/env -S python3 -B
"""Trials on DynamoDB, SNS, EventBridge, MongoDB and a database behind HTTP: other_stores.py ACKBOARD FOLDER [TEST...]

other_stores/install.sh fills FOLDER.
"""
import contextlib
import os
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import servers
from suite import main, needs

ACKBOARD, INSTALLED = Path(sys.argv.pop(1)).resolve(), Path(sys.argv.pop(1)).resolve()
CONSUMERS = Path(__file__).resolve().with_suffix("")
SERVERS = servers.Servers()
PASS, FAIL, ERROR, INCONCLUSIVE = range(4)
CONTRACT, KILL = ("--contract", "{}"), ("--fault", "kill after the request of job 1")
os.environ.update(PATH=f"{INSTALLED}/env/bin:{os.environ['PATH']}", NODE_PATH=f"{INSTALLED}/node_modules",
                  SHOP_REGION="eu-west-1", AWS_EC2_METADATA_DISABLED="true", AWS_ACCESS_KEY_ID="test",
                  AWS_SECRET_ACCESS_KEY="test")


def serve(stack, command_at):
    port = servers.reserve_port(stack)
    servers.start(stack, command_at(port), lambda: servers.is_listening(port), cwd=CONSUMERS)
    return "127.0.0.1:" + port


@needs(f"ls '{INSTALLED}/installed'")
class Trials(unittest.TestCase):
    """A subclass sets `program`, and the options of its `store`."""

    def trial(self, status, pattern, *words):
        began = time.monotonic()
        result = subprocess.run([ACKBOARD, "try", "--jobs", "1", "--fail-fast", *self.store, *words], cwd=CONSUMERS,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        print(f"==== {self.id()}: {time.monotonic() - began:.0f} s\n{result.stdout}", flush=True)
        self.assertEqual(result.returncode, status)
        self.assertRegex(" ".join(result.stdout.split()), pattern)
        self.assertNotIn("s3cret", result.stdout)

    def endpoint(self, status, pattern, design, *options):
        self.trial(status, pattern, "--webhook", "/webhook", *options, "--", "node", self.program, design)

    def line_of(self, code):
        before = (CONSUMERS / self.program).read_text().partition(code)[0]
        return f"{self.program}:{len((before + '.').splitlines())}\\b"


class CeleryOnSqs(Trials):
    def task(self, status, pattern, fault, *options, delay=3):
        stack = self.enterContext(contextlib.ExitStack())
        address = serve(stack, lambda port: ["moto_server", "-H", "127.0.0.1", "-p", port])
        self.store = ["--emulator", "http://" + address, "--env", f"DELAY={delay}",
                      "--env", f"SHOP_DB={stack.enter_context(tempfile.TemporaryDirectory())}/shop.db", "--migrate",
                      'sqlite3 $SHOP_DB "create table applied (id primary key); create table ledger (payment, amount)"']
        self.trial(status, pattern, "--sqs", "celery", "--task", "pay", "--fault", fault + " of job 1", *options,
                   "--", "python", "-B", "-m", "celery", "-A", "celery_shop", "worker", "-c", "1")

    def test_a_task_without_deduplication_fails(self):
        self.task(FAIL, "ledger twice", "kill after the SQLite commit", "--env", "BROKEN=1")

    def test_a_retry_is_awaited(self):
        self.task(PASS, "PASS", "fail before the SQLite write")

    def test_a_retry_that_comes_too_late_is_no_loss(self):
        self.task(INCONCLUSIVE, "retry", "fail before the SQLite write", delay=180)


class Aws(Trials):
    program = "aws.cjs"

    @classmethod
    def setUpClass(cls):
        stack = cls.enterClassContext(contextlib.ExitStack())
        address = serve(stack, lambda port: ["moto_server", "-H", "127.0.0.1", "-p", port])
        cls.store = ["--emulator", "http://" + address, "--migrate", "node aws.cjs migrate 0"]

    def function(self, status, pattern, design, *options):
        self.trial(status, pattern, "--lambda", "aws." + design, "--function", "Timeout=4", *options)

    def test_a_transaction_and_a_publish_pass(self):
        self.endpoint(PASS, "in DynamoDB: payments.*wallets.*the topic paid", "correct")

    def test_an_inbox_and_its_relay_pass(self):
        self.endpoint(PASS, "wallets.balance by", "inbox", "--quick")

    def test_a_read_that_gets_no_fault_is_named(self):
        self.endpoint(PASS, "faults at Scan wallets.*may be a poll", "scansFirst", *KILL)

    def test_checked_batches_pass_a_contract(self):
        self.endpoint(PASS, "the bus default/Ship", "checksBatches", "--quick", *CONTRACT)

    def test_a_credit_on_the_second_page_is_repeated(self):
        self.store = [*self.store[:-1], "node aws.cjs migrate 550"]
        self.function(FAIL, "wallets.balance.*" + self.line_of("addsAgain:"), "addsAgain", *KILL)

    def test_a_conflict_is_no_duplicate(self):
        self.endpoint(FAIL, "fail at the AWS item.*CancellationReasons", "takesConflictForDuplicate", "--quick")

    def test_a_denial_has_the_status_of_a_failed_condition(self):
        self.function(FAIL, "never written", "takes400ForDuplicate", "--fault", "fail at the AWS request of job 1")

    def test_throttling_outlasts_the_retries_of_the_sdk(self):
        fault = "--fault", "rate limit outage at the AWS request of job 1"
        self.endpoint(FAIL, "dropped after its last retry", "dropsThrottled", *fault)
        self.endpoint(PASS, "PASS", "token", *fault)

    def test_a_fifo_topic_drops_a_known_id(self):
        self.function(FAIL, "another payment has used its MessageDeduplicationId", "fifo", "--env", "ONE_ID=paid")
        self.function(PASS, "drops the message", "fifo", *KILL)

    def test_a_fifo_queue_can_deduplicate_by_group(self):
        self.endpoint(FAIL, "has used its MessageDeduplicationId", "fifoGroups", "--env", "SCOPE=queue")
        self.endpoint(PASS, "drops the message", "fifoGroups", "--env", "SCOPE=messageGroup", *KILL)

    def test_a_setup_can_restart_the_deduplication_ids(self):
        path = self.enterContext(tempfile.TemporaryDirectory()) + "/ids"
        self.endpoint(PASS, "PASS", "fifoSequence", "--env", "IDS=" + path, "--setup", "cp /dev/null " + path, *KILL)

    def test_a_dropped_publish_is_lost(self):
        self.function(FAIL, "the topic paid", "dropsPublish")

    def test_failures_inside_a_200_are_lost(self):
        for design, place in {"ignoresUnprocessed": "payments", "ignoresFailedEvent": "default/Ship",
                              "ignoresFailedNotice": "the topic paid"}.items():
            self.endpoint(FAIL, place, design, "--fault", "fail at the AWS item of job 1")

    def test_a_token_deduplicates_a_transaction(self):
        self.endpoint(PASS, "PASS", "token", *KILL)

    def test_a_counter_of_deliveries_is_a_question(self):
        self.endpoint(INCONCLUSIVE, "Nothing else went", "countsDeliveries", "--quick")

    def test_a_pass_names_an_unread_write(self):
        self.endpoint(PASS, "PASS[^.]* sns", "sendsSms", "--quick", "--skip", "kill,cut,replica,cross,related,second")

    def test_a_message_counts_for_each_payment_that_it_names(self):
        self.function(PASS, "PASS", "summary", "--fault", "batch after the acknowledgment of job 1")

    def test_powertools_passes(self):
        self.function(PASS, "in DynamoDB: payments", "powertools")

    def test_powertools_needs_no_entry_in_a_contract(self):
        self.function(PASS, "in DynamoDB: payments", "powertools", "--quick", *CONTRACT)

    def test_powertools_does_not_make_an_addition_idempotent(self):
        self.function(FAIL, "wallets.balance", "powertoolsAdds", "--fault", "kill after the 2nd request of job 1")

    def test_a_missing_table_is_named(self):
        self.store = [*self.store[:2], "--env", "SHOP_REGION=eu-west-2"]
        self.endpoint(ERROR, "UpdateItem wallets .* -> ResourceNotFoundException", "addsAgain")


class Mongo(Trials):
    program = "mongo.cjs"

    @classmethod
    def setUpClass(cls):
        stack = cls.enterClassContext(contextlib.ExitStack())
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        key = Path(folder, "key")
        key.touch(0o600)
        key.write_text(os.urandom(16).hex())
        cls.members = [serve(stack, lambda port: [
            "mongod", "--bind_ip", "127.0.0.1", "--port", port, "--dbpath", tempfile.mkdtemp(dir=folder), "--replSet",
            "rs0", "--keyFile", key, "--nounixsocket", "--wiredTigerCacheSizeGB", "0.25"]) for _ in range(2)]
        subprocess.run(["node", cls.program, "initiate", *cls.members], cwd=CONSUMERS, check=True,
                       env={**os.environ, "MONGODB_URI": f"mongodb://{cls.members[0]}/?directConnection=true"})

    def url(self, *members):
        return (f"mongodb://shop:s3cret-pw@{','.join(members)}/test_{os.urandom(4).hex()}"
                "?replicaSet=rs0&authSource=admin&compressors=zlib")

    def setUp(self):
        self.store = ["--database", self.url(*reversed(self.members)), "--migrate", "node mongo.cjs migrate"]

    def test_a_transaction_passes(self):
        self.endpoint(PASS, "in MongoDB: payments.*wallets", "correct")

    def test_two_commits_lose_the_credit(self):
        self.endpoint(FAIL, self.line_of("const credit"), "split")

    def test_a_swallowed_error_loses_the_payment(self):
        self.endpoint(FAIL, "fail at the query", "swallowsErrors")

    def test_a_write_without_the_session_is_repeated(self):
        self.endpoint(FAIL, "wallets.balance", "forgetsSession")

    def test_an_upsert_needs_a_unique_index(self):
        for status, design in ((FAIL, "upsert"), (FAIL, "findsAndUpserts"), (PASS, "uniqueUpsert"),
                               (FAIL, "upsertsRandomId"), (PASS, "upsertsOwnId")):
            self.setUp()
            self.endpoint(status, "payments twice.*no unique index" if status == FAIL else "PASS", design,
                          "--fault", "twin before the commit of job 1")

    def test_another_database_is_unread(self):
        self.endpoint(INCONCLUSIVE, "other_test.credits", "writesElsewhere", "--quick", *CONTRACT)

    def test_a_write_outside_test_databases_is_refused(self):
        self.endpoint(ERROR, "denied your consumer's use of the database shop,", "writesElsewhere",
                      "--env", "OTHER=shop")

    def test_a_migration_outside_test_databases_is_denied(self):
        self.store[-1] = ("node -e \"new (require('mongodb').MongoClient)(process.env.MONGODB_URI)"
                          ".db('shop').dropDatabase().finally(process.exit)\"")
        self.endpoint(ERROR, "denied your --migrate command's use of the database shop,", "correct")

    def test_mongoose_passes_a_contract(self):
        self.program = "mongoose.cjs"
        self.endpoint(PASS, "in MongoDB: credits, payments", "correct", *CONTRACT)

    def test_mongoose_races_after_its_check(self):
        self.program = "mongoose.cjs"
        self.endpoint(FAIL, self.line_of("Credit.create"), "checksFirst")

    def test_a_wrong_login_is_an_error(self):
        self.store = ["--database", self.store[1].replace("-pw", "-no")]
        self.endpoint(ERROR, "the login of shop with authSource=admin failed", "correct")

    def test_the_proxy_option_ends_a_transaction_and_reads_the_database(self):
        self.store = ["--proxy", "MONGODB_URI=" + self.url(self.members[0])]
        self.endpoint(PASS, "wallets", "correct", "--quick", *CONTRACT)
        self.endpoint(FAIL, "wallets.balance", "split")

    def test_an_inbox_and_its_relay_pass(self):
        self.endpoint(PASS, "wallets.balance by", "inbox", "--quick")


class Supabase(Trials):
    program = "supabase.cjs"

    def database(self):
        site = servers.Site(SERVERS, Path(self.enterContext(tempfile.TemporaryDirectory())))
        return site.database((CONSUMERS / "schema.sql").read_text())

    def setUp(self):
        url = self.database()
        address = serve(self.enterContext(contextlib.ExitStack()), lambda port: ["node", "rest_server.cjs", port, url])
        self.store = ["--proxy", "SUPABASE_URL=http://" + address, "--database", url]

    def test_one_function_passes_a_contract(self):
        self.endpoint(PASS, "in PostgreSQL: payments, wallets", "correct", *CONTRACT)

    def test_parallel_requests_pass_a_contract(self):
        self.endpoint(PASS, "adds 2 rows to payments", "inParallel", "--quick", *CONTRACT)

    def test_an_ignored_error_loses_the_payment(self):
        self.endpoint(FAIL, "fail at the HTTP request", "ignoresError")

    def test_two_requests_lose_the_credit(self):
        self.endpoint(FAIL, "wallets.balance", "split")

    def test_two_copies_race_after_the_check(self):
        self.endpoint(FAIL, self.line_of("if (data.length"), "checksFirst")

    def test_another_route_of_the_server_is_unread(self):
        self.endpoint(INCONCLUSIVE, "SUPABASE_URL", "callsFunction", "--quick", *CONTRACT)

    def test_the_wrong_database_is_an_error(self):
        self.store[-1] = self.database()
        self.endpoint(ERROR, "none of its HTTP requests changed a table", "correct")


if __name__ == "__main__":
    with SERVERS:
        main()
