#!/usr/bin/env -S python3 -B
"""What a trial leaves out for a handler with many statements, and what it still finds: large_handlers.py ACKBOARD"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from servers import PROGRAM_PATH
from suite import main, needs

ACKBOARD, HANDLERS = Path(sys.argv.pop(1)).resolve(), Path(__file__).resolve().with_name("large")
PASS, FAIL = 0, 1
PAUSES = re.compile(r"(twin|replica|lockstep|[\w ]*race) ")


@needs("python3 -c 'import psycopg2' && ls /usr/lib/postgresql/*/bin/initdb")
class Trials(unittest.TestCase):
    def trial(self, status, *options, handler=None, tables="", **variables):
        """Sets `text`, `starts` and `faults`, the names of the single faults that ran."""
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(HANDLERS, folder, dirs_exist_ok=True)
            with Path(folder, "schema.sql").open("a") as schema:
                schema.write(tables)
            if handler:
                options = ("--webhook", "/", "--database", "temporary", "--migrate", "schema.sql",
                           "--setup", "setup.sql", *options, "--", "python3", "small.py", handler)
            command = [ACKBOARD, "try", "--jobs", "1", "--verbose", "--report", "json=report.json",
                       *([] if handler else ["shop.json"]), *options]
            environment = dict(os.environ, PATH=PROGRAM_PATH, START="0", ORM="0", **variables)
            result = subprocess.run(command, cwd=folder, env=environment, text=True, stdout=subprocess.PIPE,
                                    stderr=subprocess.STDOUT)
            print(f"==== {self.id()}\n{result.stdout}", flush=True)
            self.assertEqual(result.returncode, status)
            self.report = json.loads(Path(folder, "report.json").read_text())
        self.text = " ".join(result.stdout.split())
        self.starts = int(re.search(r"for (\d+) starts? of your consumer", self.text)[1])
        self.faults = [row["fault"] for row in self.report["faults"] if "same_as" not in row]


class Pauses(Trials):
    ONLY_PAUSES = ("--quick", "--fail-fast", "--skip", "kill,cut,fail,second,late,early,replay,same,related")

    def test_only_the_lockstep_run_shows_shared_memory(self):
        self.trial(FAIL, *self.ONLY_PAUSES, handler="shared_memory", BUG="1")
        self.assertIn("Found: lockstep at the delivery of job 1", self.text)
        self.trial(PASS, "--fault", "lockstep at the delivery of job 1", handler="shared_memory")

    def test_the_payments_meet_again_after_a_lock(self):
        self.trial(FAIL, *self.ONLY_PAUSES, "--compare", "provider_refs", handler="after_lock", BUG="1")
        self.assertIn("Found: lockstep at the delivery of job 1", self.text)

    def test_the_pauses_under_a_shared_lock_stay(self):
        self.trial(FAIL, *self.ONLY_PAUSES, handler="under_lock", BUG="1")
        self.assertIn("Found: race at the 3rd query of job 1", self.text)
        self.trial(PASS, *self.ONLY_PAUSES, handler="under_lock")

    def test_a_short_handler_with_threads_keeps_its_races(self):
        self.trial(FAIL, *self.ONLY_PAUSES, handler="reused_variable", BUG="1")
        self.assertIn("Found: race at the 2nd query of job 1", self.text)
        self.trial(PASS, *self.ONLY_PAUSES, handler="reused_variable")
        self.assertNotIn("omitted race", self.text)

    def test_the_end_of_a_lock_is_a_conflict(self):
        self.trial(FAIL, *self.ONLY_PAUSES, handler="released_lock", BUG="1")
        self.assertIn("Found: replica at the 2nd query of job 1", self.text)


class FirstPayment(Trials):
    def test_it_costs_no_start_for_each_run(self):
        # Only the faults at a process's own first steps need a new one.
        self.trial(PASS, "--quick", "--skip", "twin,replica,race,cross,related,second,late,early",
                   handler="first_payment")
        self.assertLess(self.starts, len(self.faults) / 2)

    def test_a_total_that_it_creates_is_no_failure_of_the_relay(self):
        tables = ("create table outbox (order_id text primary key, is_sent boolean default false);"
                  "create table revenue (name text primary key, total int)")
        self.trial(PASS, "--real-time", "--fault", "fail at the 2nd query of job 1", handler="outbox", tables=tables)
        self.assertIn("changes revenue.total by +999", self.text)

    def test_the_steps_of_a_new_process_get_their_errors(self):
        self.trial(FAIL, "--quick", "--fail-fast", handler="first_payment", BUG="swallowed_load")
        self.assertRegex(self.text, "Found: (fail|cut) at the query of job 1")


class Loop(Trials):
    def test_more_rounds_add_no_faults(self):
        self.trial(PASS, "--quick", handler="loop", N="25")
        few = len(self.faults)
        self.trial(PASS, "--quick", handler="loop", N="250")
        self.assertEqual(len(self.faults), few)
        self.assertIn("errors at 247 rounds of a statement that repeats more than 20 times", self.text)


class Shop(Trials):
    def test_it_passes_with_few_pauses_and_starts(self):
        self.trial(PASS, "--quick", LAZY="1")
        pauses = {fault for fault in self.faults if PAUSES.match(fault)}
        under_shared_lock = {"race at the 31st query of job 1", "race at the 32nd query of job 1"}  # of the stock
        self.assertLessEqual(under_shared_lock, pauses)
        self.assertLessEqual(len(pauses - under_shared_lock), 140)
        self.assertLessEqual(self.starts, 20)
        self.assertRegex(self.text, r"shared variables in \d+ omitted races")


class ShopBugs(Trials):
    def check(self, bugs, most_faults):
        for bug in bugs:
            with self.subTest(bug):
                self.trial(FAIL, "--quick", "--fail-fast", BUG=bug)
                self.assertLessEqual(len(self.faults), most_faults)

    def test_most_fail_among_the_first_faults(self):
        self.check(("outside_transaction", "done_too_early", "instance_key", "check_then_act", "local_lock",
                    "lost_update", "shared_variable"), 30)

    def test_the_others_fail_later(self):
        self.check(("swallowed_setting", "swallowed_read", "swallowed_savepoint", "read_skew"), 300)


if __name__ == "__main__":
    main()
