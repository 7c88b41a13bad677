#!/usr/bin/env -S python3 -B
"""repeats.py ACKBOARD [CLASS]: tests which repeats of a mail or a request a consumer could have avoided."""
import os
import subprocess
import sys
import tempfile
import unittest

import suite

ACKBOARD = os.path.abspath(sys.argv.pop(1))
PASS, FAIL = 0, 1
# It looks for its record, notifies, and then writes the record. Its arguments change that.
CONSUMER = """
import contextlib, json, os, smtplib, sqlite3, sys, threading, time, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

LOCK, LEASES = threading.Lock() if "locks" in sys.argv else contextlib.nullcontext(), {}

def sql(*words):
    with contextlib.closing(sqlite3.connect("shop.db", isolation_level=None)) as db:
        return db.execute(*words).fetchone()

def call(path, incident, method):
    body = json.dumps({"incident": incident}).encode()
    urllib.request.urlopen(urllib.request.Request("http://pager.test" + path, body, method=method)).close()

def handle(incident):
    if sql("select 1 from paged where id = ?", [incident]):
        return 200
    if "leases" in sys.argv:
        if LEASES.get(incident, 0) > time.monotonic():
            return 409
        LEASES[incident] = time.monotonic() + 1.5
    if "SMTP_PORT" in os.environ:
        with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"]), "localhost") as server:
            server.sendmail("ops@example.com", ["duty@example.com"], f"Subject: {incident}\\r\\n\\r\\nWake up.")
    else:
        call("/calls", incident, "POST")
    if "records_late" in sys.argv:
        call("/status", incident, "PUT")
    sql("insert or ignore into paged values (?)", [incident])
    return 200

class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        incident, status = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["incident"], 500
        with contextlib.suppress(OSError), LOCK:
            status = handle(incident)
        self.send_response(status)
        self.end_headers()

sql("create table if not exists paged (id primary key)")
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
"""
CONTRACT = "--contract", "{}"
GUARDED = "--mock", 'pager.test={"effect": "once unless interrupted"}'


class Trials(unittest.TestCase):
    def trial(self, status, fault, habits, *options):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        with open(os.path.join(folder, "consumer.py"), "w") as file:
            file.write(CONSUMER)
        result = subprocess.run([ACKBOARD, "try", "--webhook", "/", "--payload", '{"incident": "{id}"}', "--jobs", "1",
                                 "--watch", "0s", "--fault", fault + " of job 1", *options, "--", sys.executable, "-S",
                                 "consumer.py", *habits.split()],
                                cwd=folder, text=True, timeout=300, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, status, result.stdout)
        return " ".join(result.stdout.split())


class Mail(Trials):
    def test_two_copies_need_a_lock(self):
        self.assertIn("Take a lock", self.trial(FAIL, "twin before the mail", "", "--smtp", *CONTRACT))
        self.trial(FAIL, "twin before the mail", "", "--smtp")
        self.trial(PASS, "twin before the mail", "locks", "--smtp", *CONTRACT)

    def test_a_pause_that_outlasts_a_lease_counts_as_a_crash(self):
        self.assertIn("sent a mail more than once", self.trial(PASS, "twin before the mail", "leases", "--smtp"))


class Requests(Trials):
    def test_at_least_once_allows_two_copies(self):
        self.trial(PASS, "twin before the API call", "", "--mock", 'pager.test={"effect": "at least once"}', *CONTRACT)

    def test_once_unless_interrupted_needs_a_lock(self):
        self.assertIn("Take a lock", self.trial(FAIL, "twin before the API call", "", *GUARDED, *CONTRACT))
        self.trial(FAIL, "twin after the API call", "", *GUARDED)
        self.trial(PASS, "twin before the API call", "locks", *GUARDED)

    def test_it_excuses_only_a_fault_before_the_next_call(self):
        self.trial(PASS, "kill after the API call", "records_late", *GUARDED, *CONTRACT)
        self.trial(FAIL, "kill before the 2nd API call", "records_late", *GUARDED, *CONTRACT)


if __name__ == "__main__":
    suite.main()
