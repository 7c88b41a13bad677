#!/usr/bin/env -S python3 -B
"""review_file.py ACKBOARD [CLASS]: tests what a review writes, while a person at a terminal answers it."""
import csv
import datetime
import json
import os
import pty
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import suite

ACKBOARD = os.path.abspath(sys.argv.pop(1))
REDELIVERY = ("--fault", "cut before the answer of job 1")
# consumer.py runs the SQL of `first` once for each order, and that of `again` for each redelivery.
SERVER = '''
import json, os, sqlite3
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer

PLAN = json.load(open("plan.json"))
VALUES = dict(line.strip().split("=", 1) for line in open(".env")) | {"folder": os.path.basename(os.getcwd())}

class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        item = event["data"]["object"]
        values = VALUES | item | {"order": item["metadata"]["order_id"], "type": event["type"]}
        with closing(sqlite3.connect("shop.db")) as db, db:
            is_new = not PLAN["first"] or db.execute("insert or ignore into seen values (:order)", values).rowcount
            for statement in PLAN["always"] + PLAN["first" if is_new else "again"]:
                db.execute(statement, values)
        self.send_response(200)
        self.end_headers()

sqlite3.connect("shop.db").executescript("".join(f"create table if not exists {each};" for each in PLAN["tables"]))
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
'''
SETTINGS = {"webhook": "/w", "jobs": 1, "watch": "0 s", "command": [sys.executable, "-S", "consumer.py"]}
ENVIRONMENT = {**os.environ, "ACKBOARD_NO_PROGRESS": "1", "NO_COLOR": "1"}


class InProject(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / "laptop"
        self.folder.mkdir()
        self.file = self.folder / "trial.json"
        (self.folder / "consumer.py").write_text(SERVER)
        (self.folder / ".env").write_text("")
        self.settings()

    def settings(self, **more):
        self.file.write_text(json.dumps({"try": SETTINGS | more}))

    def consumer(self, *tables, first=(), again=(), always=()):
        plan = {"tables": ["seen (id primary key)", *tables], "first": first, "again": again, "always": always}
        (self.folder / "plan.json").write_text(json.dumps(plan))

    def stored(self):
        return json.loads(self.file.read_text())["try"]

    def trial(self, status, *words, fault=REDELIVERY):
        """Runs without a terminal, and returns the output on one line."""
        result = subprocess.run([ACKBOARD, "try", *words, *fault], cwd=self.folder, env=ENVIRONMENT, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=300)
        self.assertEqual(result.returncode, status, result.stdout)
        return " ".join(result.stdout.split())

    def review(self, status, *answers, options=REDELIVERY):
        """An answer is a line, a signal, or a function that returns one. Returns the output on one line."""
        main, terminal = pty.openpty()
        self.addCleanup(os.close, main)
        process = subprocess.Popen([ACKBOARD, "try", "--review", "trial.json", *options], cwd=self.folder,
                                   env=ENVIRONMENT, stdin=terminal, stdout=terminal, stderr=terminal)
        self.addCleanup(process.kill)
        os.close(terminal)
        shown, unused = b"", list(answers)
        while chunk := self.read(main):
            shown += chunk
            if re.search(rb"\[[a-z]\] $", shown):
                self.assertTrue(unused, shown.decode())
                answer = unused.pop(0)
                answer = answer() if callable(answer) else answer
                if isinstance(answer, signal.Signals):
                    process.send_signal(answer)
                else:
                    os.write(main, answer.encode() + b"\n")
        self.assertEqual((process.wait(), unused), (status, []), shown.decode())
        return " ".join(shown.decode().split())

    @staticmethod
    def read(terminal):
        try:
            return os.read(terminal, 4096)
        except OSError:  # the other side is closed
            return b""


class Answers(InProject):
    def setUp(self):
        super().setUp()
        self.consumer("audit_log (id)", "request_log (id)", "ledger (id)", first=["insert into ledger values (:order)"],
                      always=["insert into audit_log values (:order)", "insert into request_log values (:order)"])

    def test_an_edit_during_the_review_and_the_mode_stay(self):
        def edit():
            self.settings(skip="replay", contract={"effects": {"ledger": 7},
                                                   "accept": {"outbox": ["extra"], "audit_log": ["missing"]}})
            self.file.chmod(0o664)
            return "y"

        self.assertIn("keeps its own try.contract.effects.ledger", self.review(0, edit, "y", "y"))
        self.assertEqual(self.stored(), SETTINGS | {"skip": "replay", "contract": {
            "effects": {"audit_log": 1, "ledger": 7, "request_log": 1, "seen": 1},
            "accept": {"outbox": ["extra"], "audit_log": ["missing", "extra"], "request_log": ["extra"]}}})
        self.assertEqual(self.file.stat().st_mode & 0o777, 0o664)

    def test_answers_outlast_a_half_edited_file(self):
        def damage():
            self.file.write_text('{"try": {')
            return "y"

        def repair():
            self.settings(skip="replay")
            return "y"

        self.assertIn('The contract of this review is: {"effects"', self.review(0, damage, "y", repair))
        self.assertEqual(self.stored()["skip"], "replay")
        self.assertEqual(self.stored()["contract"]["accept"], {"audit_log": ["extra"], "request_log": ["extra"]})

    def test_a_signal_loses_no_answer(self):
        self.review(-signal.SIGTERM, "y", "y", signal.SIGTERM)
        self.assertEqual(self.stored()["contract"]["accept"], {"audit_log": ["extra"]})
        self.assertEqual(self.stored()["contract"]["effects"]["ledger"], 1)


class Values(InProject):
    def test_the_file_gains_nothing_private_or_local(self):
        (self.folder / ".env").write_text("GATEWAY_API_KEY=madeUpGateway81\nSHOP=north-branch\n")
        self.consumer("ledger (id, login, other, shop, contact, amount)", "invoices (id, fiscal, month, origin, state)",
                      "notes (id, text, book)",
                      first=["insert into ledger values (:order, :GATEWAY_API_KEY, 'sk_test_' || 'madeUpAbcdefgh',"
                             " :SHOP, 'ann@shop.example', 999)",
                             "insert into invoices values (:order, 0 + strftime('%Y'), 0 + strftime('%m'), :folder,"
                             " 'open')",
                             "insert into notes values (:order, 'first', 'FY' || substr(strftime('%Y'), 3))"],
                      again=["insert into notes values (:order, 'tell ann@shop.example about ' || :GATEWAY_API_KEY,"
                             " 'FY' || substr(strftime('%Y'), 3))"])
        self.assertNotIn("madeUpGateway81", self.review(0, "y", "y"))
        self.assertEqual(self.stored()["contract"], {
            "effects": {"invoices": 1, "invoices.state": "open", "ledger": 1, "ledger.amount": {"is": 999}, "notes": 1,
                        "notes.text": "first", "seen": 1},
            "accept": {"notes[text=tell * about *]": ["extra"]}})
        self.assertNotIn(str(datetime.date.today().year), json.dumps(self.stored()["contract"]))
        self.folder = shutil.move(self.folder, self.folder.with_name("ci"))
        (self.folder / ".env").write_text("GATEWAY_API_KEY=otherGateway27\nSHOP=south-branch\n")
        self.trial(0, "trial.json")


class Reports(InProject):
    def test_a_copy_of_each_object_is_a_question_unless_its_name_says_otherwise(self):
        siblings = ("--fault", "second event type after the answer of job 1")
        for table, status, text in (("stripe_objects", 3, "stripe_objects: "),
                                    ("credits", 1, "written to credits twice")):
            self.consumer(f"{table} (id primary key, object, amount)", always=[
                f"insert or ignore into {table} select :id, :object, 999"
                " where :type in ('payment_intent.succeeded', 'charge.succeeded')"])
            self.assertIn(text, self.trial(status, "trial.json", fault=siblings))

    def test_csv_has_a_row_for_each_fault_of_the_json_report(self):
        self.consumer("ledger (id)", first=["insert into ledger values (:order)"])
        self.trial(0, "trial.json", "--report", "csv=r.csv", "--report", "json=r.json",
                   fault=("--skip", "cut,fail,twin,replica,second event,late event,early event,replay,related,race"))
        faults = json.loads((self.folder / "r.json").read_text())["faults"]
        rows = list(csv.DictReader((self.folder / "r.csv").read_text().splitlines()))
        self.assertTrue(any("same_as" in each for each in faults))
        self.assertEqual([(row["fault"], row["verdict"]) for row in rows[:len(faults)]],
                         [(each["fault"], each["outcome"]) for each in faults])


class Questions(InProject):
    def test_enter_accepts_nothing_and_the_only_effect_gets_no_hint(self):
        self.consumer("audit_log (id)", "ledger (id)", first=["insert into ledger values (:order)"],
                      always=["insert into audit_log values (:order)"])
        self.assertIn("Only its name suggests", self.review(1, "", "", ""))
        self.assertNotIn("accept", self.stored()["contract"])
        self.settings()
        self.consumer("room_messages (id)", always=["insert into room_messages values (:order)"])
        self.assertNotIn("suggest", self.trial(1, "--review", "trial.json").lower())

    def test_a_question_shows_what_kind_of_row_was_repeated(self):
        self.consumer("event (id, a_amount, b_amount, c_amount, d_amount, e_amount, f_amount, name)",
                      always=["insert into event values (:order, 2, 3, 4, 5, 6, 7, 'order_placed')"])
        self.assertRegex(self.trial(1, "--review", "trial.json"), "Question 1 of 1: .*name=order_placed.* Entry for")

    def test_wrong_effects_end_the_review_before_any_fault(self):
        self.consumer("ledger (id)", first=["insert into ledger values (:order)"],
                      again=["insert into ledger values ('redelivered')"])
        output = self.review(1, "n", options=("--unprotected", *REDELIVERY))
        self.assertIn("one message does not do what you expect", output)
        self.assertNotIn(b"redelivered", (self.folder / "shop.db").read_bytes())

    def test_a_rerun_takes_only_the_faults_that_failed_and_is_no_pass(self):
        def mend():
            self.consumer("ledger (id)", first=["insert into ledger values (:order)"])
            return "y"

        self.consumer("ledger (id)", always=["insert into ledger values (:order)"])
        # The fix has a new effect, which the review asks about. The second failure is the burst.
        output = self.review(3, "y", "n", mend, "y", "", options=(
            "--skip", "kill,fail,twin,second event,late event,early event,replay,related,race", "--report", "json=r"))
        self.assertIn("INCONCLUSIVE: only the faults that had failed were run again", output)
        rerun = [each["fault"] for each in json.loads((self.folder / "r").read_text())["faults"]]
        self.assertEqual(rerun, [REDELIVERY[1]])
        self.assertRegex(output, "1 of 2 single faults causes.* rerun only the 2 faults that failed")

    def test_a_rerun_uses_the_edited_contract(self):
        def accept(kind):
            self.settings(contract=self.stored()["contract"] | {"accept": {"visits": [kind]}})
            return "y"

        self.consumer("visits (id)", always=["insert into visits values (:order)"])
        output = self.review(0, "y", "n", lambda: accept("extr"), lambda: accept("extra"))
        self.assertRegex(output, 'trial.json, .*id you mean "extra"')
        self.assertEqual(self.stored()["contract"], {"effects": {"visits": 1}, "accept": {"visits": ["extra"]}})


class Effects(InProject):
    def permits(self, period, fee):
        self.consumer("permits (id, ends, exact, terms, born, free)", first=[
            f"insert into permits values (:order, date('now', '{period}'), datetime('now', '+7 days'),"
            f" json_object('fee', {fee}), date('now', '-400 days'), 0)"])

    def test_the_contract_holds_a_distance_and_a_member_and_marks_the_rest(self):
        self.permits("+30 days", 1500)
        output = self.review(0, "y")
        self.assertIn("ends=30 days ahead", output)
        self.assertIn("not hold the value of permits.born (perhaps a fixed date) and permits.free (0 may be", output)
        self.assertEqual(self.stored()["contract"]["effects"], {
            "permits": 1, "permits.ends": "{now}+30d", "permits.exact": "{now}+7d", "permits.terms.fee": {"is": 1500},
            "seen": 1})
        self.permits("+1 month", 1500)
        self.trial(0, "trial.json")
        self.permits("-30 days", 0)
        output = self.trial(1, "trial.json")
        self.assertIn("permits.ends ends as 30 days ago instead of 30 days ahead", output)
        self.assertIn('permits.terms.fee ends as "0" instead of "1500"', output)

    def test_an_extension_counts_from_the_old_date(self):
        def extend(period):
            self.consumer("plan as select date('now', '+100 days') as ends",
                          first=[f"update plan set ends = date(ends, '{period}')"])

        extend("+14 days")
        self.assertIn("sets plan.ends to 14 days later", self.review(0, "y"))
        self.assertEqual(self.stored()["contract"]["effects"]["plan.ends"], "{old}+14d")
        extend("+13 days")
        self.assertIn("13 days later instead of 14 days later", self.trial(1, "trial.json"))

    def test_a_date_of_the_options_is_no_distance(self):
        ends = str(datetime.date.today() + datetime.timedelta(40))
        self.settings(objects={"payment_intent": {"description": ends}})
        self.consumer("permits (id, ends)", first=["insert into permits values (:order, :description)"])
        self.assertIn("permits.ends (a fixed date)", self.review(0, "y"))
        self.assertEqual(self.stored()["contract"]["effects"], {"permits": 1, "seen": 1})


class Entries(InProject):
    def setUp(self):
        super().setUp()
        self.consumer("notes (id, text)", "alerts (id)", "counters (name primary key, value)",
                      always=["insert or ignore into counters values ('retries', 0), ('copies', 0), ('sales', 0)"],
                      first=["insert into notes values (:order, 'first')"],
                      again=["insert into notes values (:order, 'seen & n=two')", "insert into alerts values (:order)",
                             "update counters set value = value + 1 where name in ('retries', 'copies')"])
        self.trial(1, "trial.json", "--contract", "{}", "--unprotected")  # This creates the counters.

    def accept(self, *entries):
        self.settings(contract={"accept": {each: ["extra"] for each in entries}})

    def test_each_proposed_entry_covers_its_difference(self):
        self.review(0, "y", "y", "y", "y")
        self.assertNotIn("no difference matched", self.trial(0, "trial.json"))

    def test_the_documented_forms_match_and_cover_nothing_else(self):
        others = "alerts[new]", "notes[text=seen & n=two]", "counters.value[name=retries]"
        self.accept(*others, "counters.value[name=copies]")
        self.trial(0, "trial.json")
        self.accept(*others, "counters.value[name=sales]")
        self.assertIn("counters.value changed", self.trial(1, "trial.json"))


if __name__ == "__main__":
    suite.main()
