#!/usr/bin/env -S python3 -B
"""Runs quick trials of unchanged applications from npm: applications.py ACKBOARD FOLDER [TEST...]

applications/install.sh fills FOLDER. Each test prints how many starts its verdict took.
"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import servers
from suite import NO_NAMESPACES, main, needs, skip

ACKBOARD, INSTALLED = Path(sys.argv.pop(1)).resolve(), Path(sys.argv.pop(1)).resolve()
SETTINGS = Path(__file__).resolve().with_suffix("")
SERVERS = servers.Servers()
FAIL = 1
# Only the consumer has PAYMENTS_URL. The runs that find the lines come after the verdict.
COUNT_STARTS = """const { PAYMENTS_URL, NODE_OPTIONS } = process.env;
if (PAYMENTS_URL && require("worker_threads").isMainThread && !NODE_OPTIONS.includes("ackboard_locate"))
  require("fs").appendFileSync(__dirname + "/starts", ".");"""


@needs(f"ls '{INSTALLED}/installed'")
class Applications(unittest.TestCase):
    def setUp(self):
        self.site = servers.Site(SERVERS, Path(tempfile.mkdtemp()))
        self.addCleanup(shutil.rmtree, self.site.folder)

    def trial(self, status, settings, database="temporary"):
        """Returns the JSON report."""
        name, file = settings.split("/")
        shutil.copytree(SETTINGS / name, INSTALLED / name, dirs_exist_ok=True)
        counter, starts = self.site.folder / "count.cjs", self.site.folder / "starts"
        counter.write_text(COUNT_STARTS)
        starts.touch()
        variables = {"PATH": f"{INSTALLED}/nodejs/bin:{os.environ['PATH']}", "NODE_OPTIONS": f'--require "{counter}"'}
        began = time.monotonic()
        trial = subprocess.run([ACKBOARD, "try", file, "--database", database, "--quick", "--report", "json=-"],
                               cwd=INSTALLED / name, env={**os.environ, **variables}, stdout=subprocess.PIPE, text=True)
        print(f"{settings}: {starts.stat().st_size} starts, {time.monotonic() - began:.0f} s", flush=True)
        self.assertEqual(trial.returncode, status)
        return json.loads(trial.stdout)

    def check_failure(self, report, found, role, line):
        self.assertRegex(" ".join(each.get("found", "") for each in report["faults"]), found)
        places = [cause["places"][0] for cause in report["causes"]]
        self.assertIn((role, line), [(each["role"], f"{each.get('file')}:{each.get('line')}") for each in places])

    def test_stripe_sync_engine_drops_a_newer_event_of_the_same_second(self):
        report = self.trial(FAIL, "libraries/sync.json")
        self.check_failure(report, 'subscriptions.status ."incomplete"', "wrong",
                           "node_modules/@supabase/stripe-sync-engine/dist/index.cjs:2046")
        self.assertEqual(len(report["causes"]), 1)

    def test_better_auth_accepts_an_event_after_an_error(self):
        self.check_failure(self.trial(FAIL, "libraries/auth.json"), "subscription.*no change", "missing",
                           "node_modules/@better-auth/stripe/dist/index.mjs:203")

    def test_vendure_repeats_a_payment_and_loses_an_update(self):
        report, services = self.trial(FAIL, "vendure/payment.json"), "node_modules/@vendure/core/dist/service/services"
        self.check_failure(report, "stock_movement twice", "repeated", f"{services}/stock-movement.service.js:140")
        self.check_failure(report, "stockAllocated", "wrong",
                           f"{services}/stock-level.service.js:116")

    def test_ghost_records_a_payment_twice(self):
        self.site.name = "ghost_test"
        self.check_failure(self.trial(FAIL, "ghost/invoice.json", self.site.mysql()),
                           "members_payment_events twice", "repeated",
                           "core/server/services/members/members-api/repositories/event-repository.js:193")


if __name__ == "__main__":
    if subprocess.run("unshare --map-root-user --net true", shell=True, capture_output=True).returncode:
        skip(NO_NAMESPACES)
    with SERVERS:
        main()
