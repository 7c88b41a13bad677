#!/usr/bin/env -S python3 -B
"""known_risks.py ACKBOARD [CLASS]: what a trial knows to be unsafe fails it, or is a question that --accept records."""
import json
import os
import shlex
import shutil
import subprocess
import sys
import unittest.mock

import suite
from folder_trials import ACKBOARD, GUESTS, FolderTrials

REDELIVERY = ("--fault", "cut before the answer of job 1")
ENDPOINT = """import json, os, sqlite3, time
from contextlib import closing
from pathlib import Path
from shop import serve, serve_events

def store(order, note=""):
    with closing(sqlite3.connect("shop.db")) as db, db:
        db.execute("insert or ignore into orders values (?, ?)", [str(order), note])

sqlite3.connect("shop.db").execute("create table if not exists orders (id text primary key, note)")
"""


class Endpoints(FolderTrials):
    def write_endpoint(self, code, parent="."):
        self.new_folder()
        self.folder = self.folder / parent
        self.folder.mkdir(parents=True, exist_ok=True)
        shutil.copy(GUESTS.parents[2] / "examples/lessons/shop.py", self.folder)
        (self.folder / "app.py").write_text(ENDPOINT + code)

    def trial(self, status, *options):
        return self.run_try(status, "--webhook", "/pay", "--watch", "0s", *options, "--", sys.executable, "app.py")


class Risks(Endpoints):
    def assert_one_command_accepts(self, entry, *arguments):
        self.enterContext(unittest.mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.folder / "questions")))
        result = subprocess.run([ACKBOARD, "try", *arguments], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(result.returncode, 3, result.stdout + result.stderr)
        printed = result.stdout.replace("\\\n", "").partition("\n  ackboard try --accept ")[2].splitlines()[0]
        subprocess.run([ACKBOARD, "try", "--accept", *shlex.split(printed)], cwd=self.folder, check=True,
                       capture_output=True)
        stored = json.loads((self.folder / "trial.json").read_text())
        self.assertEqual(stored["try"]["contract"]["accept"], {entry: ["assumed"]})

    def assert_endpoint_is_asked(self, entry, *options):
        self.assert_one_command_accepts(entry, "--webhook", "/pay", "--jobs", "1", "--watch", "0s", *options, "--",
                                        sys.executable, "app.py")

    def test_an_endpoint_that_ignores_the_type(self):
        self.write_endpoint('serve_events(lambda event: store(event["data"]["object"]["metadata"]["order_id"]))')
        self.assert_endpoint_is_asked("one event type", "--quick")

    def test_a_sender_that_never_redelivers(self):
        self.write_endpoint('serve_events(lambda event: store(event["number"]))')
        self.assert_endpoint_is_asked("redelivery", "--github", "pull_request.opened", *REDELIVERY)
        self.run_try(0, "trial.json", *REDELIVERY)

    def test_a_scheduled_job_without_its_period(self):
        self.new_folder()
        shutil.copy(GUESTS / "tidy_job.py", self.folder)
        self.assert_one_command_accepts("rerun at once", "--cron", "--jobs", "1", "--env", "STARTED=inf", "--setup",
                                        "python3 tidy_job.py {id}", "--fault", "second run after the exit of job 1",
                                        "--", "python3", "tidy_job.py")

    def test_a_file_whose_bytes_a_redelivery_changes(self):
        self.write_endpoint("""
def credit(payment):
    path = Path(f"wallet-{payment.customer}.json")
    path.write_text(str(int(path.read_text() if path.exists() else 0) + payment.amount))
serve(credit)""")
        self.assert_endpoint_is_asked("bytes:*.json", *REDELIVERY)

    def test_an_equal_rewrite_passes(self):
        self.write_endpoint("""
def write(payment):
    for status in ("new", "paid"):
        Path(f"order-{payment.id}.txt").write_text(f"{payment.id} is {status}")
serve(write)""")
        self.trial(0, "--jobs", "1", *REDELIVERY)

    def test_a_line_in_shared_memory_is_an_effect(self):
        path = f"/dev/shm/to-ship-{os.getpid()}.csv"
        self.write_endpoint(f"""
def ship(payment):
    store(payment.id)
    print(payment.id, file=open("{path}", "a"), flush=True)
serve(ship)""")
        self.trial(1, "--jobs", "1", *REDELIVERY)

    def test_a_project_below_a_cache_folder_has_effects(self):
        self.write_endpoint('serve(lambda payment: print(payment.id, file=open("to_ship.csv", "a"), flush=True))',
                            ".cache/uv/shop")
        self.trial(1, "--jobs", "1", *REDELIVERY)

    def test_any_value_of_dotenv_is_masked(self):
        self.write_endpoint("""
def add(payment):
    with closing(sqlite3.connect("shop.db")) as db, db:
        db.execute("insert into fees values (?, ?)", [payment.id, open(".env").read().strip().partition("=")[2]])
sqlite3.connect("shop.db").execute("create table if not exists fees (id, flavor)")
serve(add)""")
        (self.folder / ".env").write_text("FLAVOR=k8Hq2mPz71madeUp\n")
        output = self.trial(1, "--jobs", "1", *REDELIVERY, "--verbose") + (self.folder / "report.json").read_text()
        self.assertIn("$FLAVOR", output)
        self.assertNotIn("k8Hq2mPz71madeUp", output)

    def test_a_stored_file_and_a_baseline_may_have_strict(self):
        self.write_endpoint("serve(lambda payment: store(payment.id))")
        (self.folder / "trial.json").write_text(json.dumps({"try": {
            "webhook": "/pay", "jobs": 1, "watch": "0s", "strict": True, "command": [sys.executable, "app.py"]}}))
        self.run_try(0, "trial.json", *REDELIVERY, "--report", "baseline=known.json")
        known = (self.folder / "known.json").read_text()
        self.assertIn('"checks": [', known)
        (self.folder / "known.json").write_text(known.replace('"checks": [', '"checks": ["--strict", '))
        self.run_try(0, "trial.json", *REDELIVERY, "--baseline", "known.json")


class Timeouts(Endpoints):
    def test_shopify_waits_five_seconds(self):
        self.write_endpoint('serve_events(lambda event: (store(event["id"]), time.sleep(6)))')
        output = self.trial(1, "--shopify", "orders/paid", "--jobs", "2", *REDELIVERY)
        self.assertIn("Shopify gives up after 5 s", output)


if __name__ == "__main__":
    suite.main()
