#!/usr/bin/env -S python3 -B
"""review.py ACKBOARD [CLASS]: tests --review, --contract and the contracts of exercises through the command."""
import json
import os
import pty
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import suite

ACKBOARD = os.path.abspath(sys.argv.pop(1))
REDELIVERY = "cut before the answer of job 1"
CONSUMER = '''
import json, os, sqlite3
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer

class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["data"]["object"]["id"]
        with closing(sqlite3.connect("shop.db")) as db, db:
            db.execute("insert into audit_log values (?)", [order])
            if db.execute("insert or ignore into orders values (?, 'paid')", [order]).rowcount or os.getenv("BUG"):
                db.executemany("insert into print_runs values (?)", [[order]] * int(os.getenv("COPIES", 1)))
        self.send_response(200)
        self.end_headers()

sqlite3.connect("shop.db").executescript("""create table if not exists orders (id primary key, status);
    create table if not exists audit_log (id); create table if not exists print_runs (id)""")
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
'''
# It has two bugs: it overwrites the balance, and it swallows errors.
WALLET = '''
import json, os, sqlite3
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler, HTTPServer

class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        paid = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["data"]["object"]
        with suppress(sqlite3.Error), closing(sqlite3.connect("shop.db")) as db, db:
            db.execute("insert into audit_log values (?)", [paid["id"]])
            db.execute("insert into orders values (?)", [paid["id"]])
            db.execute("replace into wallets values (?, ?)", [paid["customer"], paid["amount"]])
        self.send_response(200)
        self.end_headers()

sqlite3.connect("shop.db").executescript("""create table if not exists orders (id primary key);
    create table if not exists audit_log (id); create table if not exists wallets (id primary key, balance)""")
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
'''
TRIAL = ("--webhook", "/webhook", "--jobs", "1", "--", "python3", "consumer.py")


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.folder / "trial.json"

    def trial(self, status, *words, answers=None, fault=REDELIVERY, **variables):
        """With `answers`, standard input and standard error are a terminal. Returns the output on one line."""
        main, terminal = pty.openpty()
        self.addCleanup(os.close, main)
        self.addCleanup(os.close, terminal)
        os.write(main, (answers or "").encode() + b"\x04")
        result = subprocess.run([ACKBOARD, "try", "--fault", fault, "--watch", "0s", *words],
                                cwd=self.folder, text=True, timeout=300,
                                env={**os.environ, "ACKBOARD_NO_PROGRESS": "1", **variables}, stdout=subprocess.PIPE,
                                stdin=terminal if answers else subprocess.DEVNULL,
                                stderr=terminal if answers else subprocess.STDOUT)
        self.assertEqual(result.returncode, status, result.stdout)
        self.lines = result.stdout.splitlines()
        return " ".join(result.stdout.split())


class Review(InFolder):
    def setUp(self):
        super().setUp()
        (self.folder / "consumer.py").write_text(CONSUMER)

    def contract(self):
        return json.loads(self.file.read_text().replace("// mine", ""))["try"]["contract"]

    def test_a_review_asks_for_the_period_of_a_scheduled_job(self):
        job = ("import sqlite3; sqlite3.connect('shop.db')"
               ".executescript('begin; insert into fees select id from due; delete from due; commit')")
        words = ("--cron", "--jobs", "1", "--migrate",
                 'sqlite3 shop.db "create table if not exists due (id); create table if not exists fees (id)"',
                 "--setup", "sqlite3 shop.db \"insert into due values ('{id}')\"", "--", "python3", "-c", job)
        self.trial(0, "--review", "trial.json", *words, answers="40d\n1d\ny\n",
                   fault="missed run at the start of job 1")
        self.assertEqual(json.loads(self.file.read_text())["try"]["every"], "1d")

    def printed_command(self):
        return shlex.split(next(line for line in self.lines if line.startswith("  ackboard try --accept ")))[2:]

    def test_the_printed_command_accepts_the_questions_without_a_trial(self):
        self.assertIn("left 2 questions that only you can answer. Nothing else went wrong. - audit_log: ",
                      self.trial(3, *TRIAL, BUG="1"))
        accept = [ACKBOARD, "try", *self.printed_command()]
        # The consumer cannot start without its PATH, so a trial would end with an error.
        for status in 0, 2:  # the questions are gone afterwards
            result = subprocess.run(accept, cwd=self.folder, capture_output=True, env={**os.environ, "PATH": ""})
            self.assertEqual(result.returncode, status, result.stderr)
        self.assertEqual(self.contract(), {"accept": {"audit_log": ["extra"], "print_runs": ["extra"]}})
        self.trial(0, "trial.json", BUG="1")

    def test_questions_about_other_code_cannot_be_accepted(self):
        self.trial(3, *TRIAL, BUG="1")
        (self.folder / "consumer.py").write_text(CONSUMER + "# changed\n")
        self.assertIn("Run the trial first", self.trial(2, "--accept", "trial.json", *TRIAL))

    def test_a_question_leads_to_a_review_whose_answers_last(self):
        self.trial(3, *TRIAL, BUG="1")
        command = ["--review", *self.printed_command()[1:]]
        self.assertEqual(command[command.index("--watch"):][:2], ["--watch", "0ms"])
        del command[command.index("--watch"):command.index("--watch") + 2]
        self.assertRegex(self.trial(1, *command, answers="y\nwhat\ny\nn\n", BUG="1"),
                         r"written to print_runs twice.* Repeated at consumer.py:12")
        self.assertEqual(self.contract(), {
            "effects": {"audit_log": 1, "orders": 1, "orders.status": "paid", "print_runs": 1},
            "accept": {"audit_log": ["extra"]}})
        self.assertNotIn("Review it", self.trial(0, "trial.json"))
        self.trial(1, "--review", "trial.json", answers="\n\n", BUG="1")  # Enter accepts no difference
        self.file.write_text(self.file.read_text().replace('"accept": {', '"accept": { // mine\n'))
        self.trial(0, "--review", "trial.json", answers="\nany\n", BUG="1")
        self.assertIn("// mine", self.file.read_text())
        self.assertEqual(list(self.contract()["accept"]), ["audit_log", "print_runs[*]"])

    def test_without_a_terminal_nothing_is_accepted_and_no_secret_is_saved(self):
        output = self.trial(1, "--review", "trial.json", "--report", "json=report.json", "--secret", "hunter2",
                            "--env", "API_TOKEN=hunter3", "--env", "CACHE=redis://:hunter4@127.0.0.1:1",
                            "--env", "MODE=test", *TRIAL)
        self.assertIn("new effects are unconfirmed", output)
        self.assertIn('"audit_log": ["extra"]', output)
        questions = json.loads((self.folder / "report.json").read_text())["questions"]
        self.assertEqual([each["accept"] for each in questions], [{"audit_log": ["extra"]}])
        saved = self.file.read_text()
        self.assertNotIn("hunter", saved)
        self.assertIn("MODE", saved)
        self.assertNotIn("accept", self.contract())
        output = self.trial(1, "--review", "trial.json", "--env", "CACHE=redis://:hunter4@127.0.0.1:1",
                            "--env", "API_TOKEN=hunter3", COPIES="2", WEBHOOK_SECRET="hunter2")
        self.assertIn("print_runs a count of 2 instead of 1", output)
        self.assertEqual(self.file.read_text(), saved)

    def test_the_command_for_a_review_keeps_harmless_variables(self):
        self.assertIn('--env BUG=1 --env DB_PW="$DB_PW"', self.trial(3, "--env", "BUG=1", "--env", "DB_PW=x", *TRIAL))

    def test_an_unknown_key_is_an_error(self):
        self.assertIn('did you mean "accept"?', self.trial(2, "--contract", '{"acept": {}}', *TRIAL))
        self.file.write_text('{"try": {"contract": {"acept": {}}}}')
        self.assertIn("trial.json:1:23", self.trial(2, "--review", "trial.json", *TRIAL))


class Wording(InFolder):
    def test_an_overwritten_balance_is_not_blamed_on_the_key(self):
        (self.folder / "consumer.py").write_text(WALLET)
        output = self.trial(1, "--contract", '{"effects": {"wallets.balance": 999}}', *TRIAL,
                            fault="related after the answer of job 1")
        # Both payments have the same amount, so the run cannot tell an overwrite from a skipped payment.
        self.assertRegex(output, "wallets.balance changed by 999 instead of 1998.* Cause: No known cause")
        self.assertNotIn("--skip", output)

    def test_the_result_omits_no_table(self):
        (self.folder / "consumer.py").write_text(WALLET)
        output = self.trial(1, "--contract", "{}", *TRIAL, fault="fail before the SQLite write of job 1")
        self.assertIn("never written to wallets and never written to audit_log; orders differs too.", output)
        self.assertIn("If a difference is harmless, review it: ackboard try", output)

    def test_a_command_has_the_contract_on_one_line_and_without_secrets(self):
        (self.folder / "consumer.py").write_text(WALLET)
        output = self.trial(1, "--contract", '{\n  "effects": {"orders.password": "letmein"}}', *TRIAL)
        self.assertIn('{"effects":{"orders.password":', output)
        self.assertNotIn("letmein", output)


class Exercises(InFolder):
    def solution(self, level, old, new):
        subprocess.run([ACKBOARD, "levels", "exercise", level, "--solution", "--out", "."], cwd=self.folder,
                       check=True, capture_output=True)
        consumer = self.folder / "consumer.py"
        self.assertIn(old, consumer.read_text())
        consumer.write_text(consumer.read_text().replace(old, new))

    def test_the_task_must_be_done(self):
        self.solution("half-done", 'post("/v1/transfers", ', "dict(")
        self.assertIn("the effect /v1/transfers never happened", self.trial(1, "trial.json", "--fail-fast"))

    def test_a_cause_does_not_deny_a_replayed_charge(self):
        subprocess.run([ACKBOARD, "levels", "exercise", "half-done", "--out", "."], cwd=self.folder,
                       check=True, capture_output=True)
        self.assertIn("Cause: The redelivery is skipped, although the provider never executed one of its requests.",
                      self.trial(1, "trial.json", fault="kill after the charge of job 1"))

    def test_a_transfer_before_a_decline_is_no_charge(self):
        self.solution("half-done", '"/v1/charges"', '"/v1/payouts"')
        consumer = self.folder / "consumer.py"
        consumer.write_text(consumer.read_text().replace("transfers", "charges").replace("payouts", "transfers"))
        output = self.trial(1, "trial.json", fault="decline before the 2nd charge of job 1")
        self.assertIn("when it requested the charge for payment 1, and", output)
        self.assertIn("Cause: The effect comes before the charge", output)
        self.assertIn("calls the API for payment 1 (the 2nd time), at /v1/transfers", output)

    def test_each_trial_has_a_new_database(self):
        self.solution("charged-once", "processed", "other_table")
        (self.folder / "shop.db").write_text("no database")
        output = self.trial(0, "trial.json", fault="")
        self.assertRegex(output, "Compared: in shop.db: ledger Ignored: [^:]*: other_table ")
        self.assertIn("Solved. Next: ackboard levels exercise 6", output)

    def test_a_wrong_recipient_fails_at_once_and_cannot_be_reviewed(self):
        self.solution("half-done", "acct_seller", "acct_me")
        output = self.trial(1, "trial.json", fault="")
        self.assertRegex(output, r'"acct_me" instead of "acct_seller". Written at consumer.py:\d+.* Cause: ')
        self.assertNotRegex(output, "review|Solved|Found")
        self.assertIn("is its task", self.trial(2, "--review", "trial.json"))

    def test_an_exception_has_its_line_once_and_no_advice_on_options(self):
        self.solution("which-number", "payment.id", "payment.number")
        output = self.trial(2, "trial.json")
        self.assertEqual(len(re.findall(r"consumer.py:\d+: AttributeError", output)), 1, output)
        self.assertNotIn("--ready", output)

    def test_a_constant_key_has_its_line_and_cause(self):
        self.solution("which-number", "payment.id", "payment.amount")
        self.assertRegex(self.trial(2, "trial.json"), r"share an idempotency key.* consumer.py:\d+: HTTPError")

    def test_a_missing_commit_is_named(self):
        self.solution("charged-once", '"COMMIT"', '"SELECT 1"')
        self.assertRegex(self.trial(1, "trial.json"), r"consumer.py:\d+.*INSERT INTO ledger.* Is COMMIT missing")

    def test_a_commit_names_its_tables_and_the_date_is_not_blamed_for_a_plain_duplicate(self):
        self.solution("charged-once", ".rowcount", "")
        output = self.trial(1, "trial.json", fault="next day before the answer of job 1")
        self.assertIn("SQLite commits payment 1 (the 2nd commit): insert into ledger.", output)
        self.assertIn("Cause: No known cause", output)  # this run alone cannot rule out an expired record
        self.assertNotIn("review", output)
        self.assertIn("Cause: The record in processed does not stop a repeat",
                      self.trial(1, "trial.json", fault="kill before the answer of job 1"))


if __name__ == "__main__":
    suite.main()
