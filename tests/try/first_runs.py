#!/usr/bin/env -S python3 -B
"""first_runs.py ACKBOARD [CLASS]: tests --probe, and what a first attempt meets in real applications."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import suite

ACKBOARD = os.path.abspath(sys.argv.pop(1))
CONSUMER = Path(__file__).resolve().parent / "guests/first_attempts.py"
DATABASE = ("--database", "temporary", "--migrate", "create table ledger (id text primary key)")
CRASH = ("--jobs", "1", "--fault", "kill after the commit of job 1")
GITHUB = ("--github", "push", "--mock", "api.github.com")
NODE_SQLITE = """
fs.writeFileSync("starts", ".");
const db = new (require("node:sqlite").DatabaseSync)("shop.db");
db.exec("create table notes (id)");
http.createServer((_, response) => {
  if (!db.prepare("select * from notes where id = ?").get(7)) db.prepare("insert into notes values (?)").run(7);
  try { db.prepare("select id from users"); } catch { response.writeHead(500).end(); }
}).listen(process.env.PORT, "127.0.0.1");
"""


class Trials(unittest.TestCase):
    def run_try(self, status, *words):
        """Returns the output, and keeps the report and the number of starts."""
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copy(CONSUMER, self.folder / "app.py")
        result = subprocess.run([ACKBOARD, "try", "--watch", "0s", "--report", "json=r.json", "--keep-files", "kept",
                                 *words], cwd=self.folder,
                                text=True, timeout=900, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, status, result.stdout)
        self.report = json.loads((self.folder / "r.json").read_text())
        self.starts = (self.folder / "kept/starts").stat().st_size
        return " ".join(result.stdout.split())

    def trial(self, status, handler, *options):
        return self.run_try(status, "--webhook", "/", *options, "--", sys.executable, "app.py", handler)

    def lines(self, *keys):
        return [tuple(line[key] for key in keys) for line in self.report["transcript"]]


class Probe(Trials):
    def test_each_request_has_its_result_and_no_secret(self):
        output = self.trial(3, "uses_everything", "--probe", *DATABASE, "--proxy", "redis=temporary",
                            "--env", "API_TOKEN=sesame-77", "--save", "saved.json")
        self.assertEqual(self.lines("peer", "result", "mark")[1:6], [
            ("database", "0 rows", "empty"), ("database", "2 rows", None),
            ("database", 'relation "users" does not exist', "error"), ("redis", "nil", "empty"),
            ("provider", "200, 0 items", "empty")])
        self.assertIn("EMPTY database select id from ledger where id = 'pi_{id}' -> 0 rows", output)
        self.assertRegex(output, "POST /v1/charges .* -> 200 ch_.* response 200")
        self.assertNotRegex(output + json.dumps(self.report), "hunter2|sesame|PASS")
        self.assertNotIn("probe", json.loads((self.folder / "saved.json").read_text())["try"])
        self.assertEqual((self.starts, self.report["faults"]), (1, []))

    def test_sqlite_has_its_statements_between_the_other_requests(self):
        output = self.trial(3, "uses_sqlite", "--probe")
        self.assertEqual(self.lines("peer", "result", "mark")[1:-1], [
            ("SQLite", "", None), ("SQLite", "no change", "empty"), ("SQLite", "0 rows", "empty"),
            ("provider", "200, 0 items", "empty"), ("SQLite", "2 rows", None), ("SQLite", "insert into notes", None),
            ("SQLite", "2 rows", None), ("SQLite", "1 row", None), ("SQLite", "no such table: users", "error")])
        self.assertIn("EMPTY SQLite select text from notes where id = 'pi_{id}' -> 0 rows", output)
        self.assertNotIn("hunter2", output)

    def test_a_rejected_message_is_sent_once_and_has_no_verdict(self):
        self.assertIn("A trial would stop here", self.trial(3, "follows_subscription", "--probe"))
        self.assertEqual(self.lines("kind", "mark"), [("message", None), ("request", None), ("response", "error")])
        self.trial(2, "follows_subscription")
        self.assertEqual(self.lines("kind", "count"), [("message", 1), ("request", 1)])

    def test_a_consumer_that_does_not_start_is_an_error_without_guesses(self):
        self.assertNotRegex(self.run_try(2, "--webhook", "/", "--probe", "--", sys.executable, "app.py"), "--mock")
        self.assertEqual(self.starts, 1)

    def test_stripe_has_the_objects_that_an_event_implies(self):
        for handler, event in (("follows_refund", "charge.refunded"),
                               ("follows_subscription", "customer.subscription.updated")):
            self.assertIn("response 200", self.trial(3, handler, "--probe", "--event", event))

    def test_the_expanded_refunds_of_a_charge_include_a_new_one(self):
        output = self.trial(3, "refunds_more", "--probe", "--event", "charge.refunded",
                            "--objects", '{"charge": {"amount_refunded": 100, "refunded": false}}')
        self.assertIn("response 200 [5, 100]", output)

    def test_an_error_quotes_the_response_without_its_token(self):
        output = self.trial(2, "only_returns_token")
        self.assertIn('Its response was: {"access_token": "***"}', output)
        self.assertNotIn("hunter2", output + json.dumps(self.report))

    def test_a_built_in_body_is_compact(self):
        self.assertIn("response 200", self.trial(3, "keeps_one_draft", "--probe", *GITHUB))

    def test_a_start_can_create_the_tables_for_the_setup(self):
        self.trial(0, "migrates", "--database", "temporary", "--setup", "insert into ledger values ('old-{id}')",
                   "--jobs", "1", "--fault", "kill after the commit of job 1")

    def test_a_start_that_drops_the_tables_would_hide_a_duplicate(self):
        output = self.trial(2, "recreates", *DATABASE, *CRASH)
        self.assertIn("a restart of your consumer erased the finished payments in ledger", output)

    def test_rows_that_a_payment_removes_or_overwrites_are_not_erased(self):
        tables = "create table if not exists carts (id); create table if not exists orders (id primary key)"
        self.trial(0, "empties_cart",
                   "--setup", f"sqlite3 shop.db \"{tables}; insert into carts values ('pi_{{id}}')\"",
                   "--jobs", "1", "--fault", "kill after the SQLite commit of job 1")
        output = self.trial(3, "keeps_last_payment", "--database", "temporary", *CRASH,
                            "--migrate", "create table subscriptions (customer int primary key, payment text)")
        self.assertIn("could not check subscriptions", output)

    def test_a_stored_copy_of_the_event_is_one_effect(self):
        output = self.trial(0, "stores_object", "--database", "temporary", *CRASH,
                            "--migrate", "create table orders (id text primary key, state text, info text)",
                            "--setup", "insert into orders values ('pi_{id}', 'new')")
        self.assertIn('One message: changes orders.info; sets orders.state to "paid" ', output)


class Applications(Trials):
    def test_sqlite_has_its_statements_in_node(self):
        self.run_try(3, "--webhook", "/", "--probe", "--", "node", "-e", NODE_SQLITE)
        self.assertEqual(self.lines("request", "result")[1:-1], [
            ("select * from notes where id = '7'", "0 rows"), ("insert into notes values (?)", "1 row"),
            ("commit", "insert into notes"), ("select id from users", "no such table: users")])

    def test_a_start_that_drops_the_rows_of_the_setup_is_named(self):
        output = self.trial(2, "recreates", *DATABASE, "--env", "UPDATES=1",
                            "--setup", "insert into ledger (payment) values ('pi_{id}')")
        self.assertIn("erased the rows of --setup in ledger", output)

    def test_a_scheduled_job_beside_the_endpoint_sends_the_queued_mail(self):
        tables = "; create table receipts (payment text, status text default 'queued', at timestamptz default now())"
        options = (*DATABASE[:-1], DATABASE[-1] + tables, "--smtp", *CRASH)
        output = self.trial(1, "mails_after_commit", *options)
        self.assertRegex(output, "row in receipts stays unfinished.*'while sleep 600")
        self.assertNotIn("one transaction", output)
        self.run_try(0, "--webhook", "/", *options, "--", "sh", "-c",
                     "while sleep 600; do $0 app.py sweep; done & exec $0 app.py mails_after_commit", sys.executable)

    def test_two_copies_both_create_the_object_that_later_payments_share(self):
        options = (*GITHUB, "--jobs", "1", "--fault", "twin before the API call of job 1")
        self.assertIn("releases twice", self.trial(1, "keeps_one_draft", *options))
        self.assertIn("cannot judge", self.trial(3, "keeps_one_draft", *options, "--env", "LOCKS=1"))

    def test_a_second_process_may_load_at_its_first_request(self):
        self.trial(0, "loads_lazily", *DATABASE, "--jobs", "1", "--fault", "replica before the commit of job 1")

    def test_a_hang_in_a_burst_is_no_slow_start(self):
        self.assertIn("did not respond", self.trial(1, "exhausts_pool", "--fault", "many payments at once"))

    def test_a_read_after_the_response_costs_no_start(self):
        self.trial(0, "reads_later", *DATABASE, "--quick")
        self.assertLessEqual(self.starts, 12)

    def test_lambda_keeps_its_environments(self):
        self.run_try(0, "--lambda", "app.two_writes", *DATABASE, "--quick", "--", sys.executable)
        self.assertLessEqual(self.starts, 15)


if __name__ == "__main__":
    suite.main()
