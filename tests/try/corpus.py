#!/usr/bin/env -S python3 -B
"""Tries published applications before and after their fixes: corpus.py ACKBOARD FOLDER [TEST...]

A class is one case. It installs its pinned versions into FOLDER, and runs them unmodified and without a network.
"""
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

from suite import NO_NAMESPACES, main, skip

ACKBOARD, INSTALLED = Path(sys.argv.pop(1)).resolve(), Path(sys.argv.pop(1)).resolve()
PROJECTS = Path(__file__).resolve().with_suffix("")
PASS, FAIL, QUESTION = 0, 1, 3


class Case(unittest.TestCase):
    settings = None  # the trial's file in corpus/

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(PROJECTS, self.folder, dirs_exist_ok=True)

    def trial(self, version, status, *options):
        """Returns the JSON report. `version` names a file in corpus/requirements."""
        subprocess.run([PROJECTS / "install.sh", INSTALLED, version], check=True)
        settings, report = self.folder / self.settings, self.folder / "report.json"
        environment = {**os.environ, "PATH": f"{INSTALLED / version}/bin:{os.environ['PATH']}"}
        environment.pop("PYTHONDONTWRITEBYTECODE", None)  # each start would compile Django again
        began = time.monotonic()
        trial = subprocess.run([ACKBOARD, "try", settings.name, "--jobs", "1", "--report", f"json={report}", *options],
                               cwd=settings.parent, env=environment)
        print(f"==== {self.id()}, {version}: {time.monotonic() - began:.0f} s", flush=True)
        self.assertEqual(trial.returncode, status)
        return json.loads(report.read_text())

    def check(self, problem, place, kind, line):
        self.assertIn({"place": place, "kind": kind}, problem["damage"])
        frames = [frame for each in problem["places"] for frame in (each, *each.get("callers", []))]
        self.assertRegex(" ".join(f"{frame.get('file')}:{frame.get('line')} " for frame in frames), f"{line} ")

    def check_listed(self, version, fault, place, kind, line, *options):
        """Finds the maintainers' bug in a default trial by its kind of fault. Returns the problems before it."""
        problems = self.trial(version, FAIL, *options)["problems"]
        faults = [each["fault"] for each in problems]
        ranks = [rank for rank, each in enumerate(faults) if re.match(fault, each)]
        self.assertTrue(ranks, faults)
        self.check(problems[ranks[0]], place, kind, line)
        return problems[:ranks[0]]

    def check_green_with_baseline(self, version, *options):
        """Returns the report that is the baseline."""
        report = self.trial(version, FAIL, "--quick", "--keep-going", *options)
        known = shutil.copy(self.folder / "report.json", self.folder / "known.json")
        self.trial(version, PASS, "--quick", "--baseline", known, "--fail-on", "regression", *options)
        return report


class Renewal(Case):
    settings, overlap = "plans/renewal.json", "twin before the commit of job 1"

    def test_double_charges_come_before_a_spare_invoice(self):
        problems = self.trial("plans-2.3.1", FAIL, "--quick")["problems"]
        charges_twice = [{"place": "/v1/charges", "kind": "duplicate"} in each["damage"] for each in problems]
        self.assertEqual(charges_twice, sorted(charges_twice, reverse=True))
        self.assertEqual(problems[-1]["damage"], [{"place": "plans_invoice", "kind": "duplicate"}])
        overlap, = (each for each in problems if each["cause_id"] == "overlapping_runs")
        self.check(overlap, "/v1/charges", "duplicate", "plans/tasks.py:106")

    def test_overlapping_runs_charge_once_after_the_fix(self):
        self.trial("plans-2.5.1", PASS, "--fault", self.overlap)


class Checkout(Case):
    settings = "plans/checkout.json"
    all_but_related = "kill,cut,fail,twin,replica,race,cross,second,late,early,replay,same,related race"

    def test_a_mail_is_sent_inside_a_transaction(self):
        problems = self.trial("plans-2.1.6", FAIL, "--fault", "cut after the 2nd mail of job 1")["problems"]
        self.assertEqual([each["cause_id"] for each in problems], ["mail_in_transaction"])

    def test_a_pass_says_that_no_two_payments_shared_a_customer(self):
        report = self.trial("plans-2.1.6", PASS, "--quick", "--skip", self.all_but_related)
        self.assertRegex(" ".join(report["not_seen"]), "the related payments shared no row.*{customer_id}")


class OneCustomer(Case):
    settings, race = "plans/one-customer.json", ("--fault", "race at the 7th query of job 1")

    def test_two_payments_lose_an_extension(self):
        earlier = self.check_listed("plans-2.1.6", "race", "plans_userplan.expire", "missing",
                                    "plans/base/models.py:446")
        self.assertEqual(earlier, [])

    def test_both_payments_extend_the_account_after_the_fix(self):
        self.trial("plans-2.1.7", PASS, *self.race)


class Getpaid(Case):
    settings = "getpaid/trial.json"

    def test_a_pending_callback_erases_a_payment(self):
        annotations = self.folder / "annotations.txt"
        earlier = self.check_listed("getpaid-3.1.0", "early event race", "orders_transfer.amount_paid", "wrong",
                                    "getpaid/views.py:103", "--report", f"github={annotations}")
        self.assertEqual(earlier, [])
        self.assertRegex(annotations.read_text(), r"^::error file=\S*getpaid/views.py,line=103,[^:]*::[^(]*amount_paid")

    def test_the_payment_stays_after_the_fix(self):
        self.trial("getpaid-3.2.0", PASS, "--fault", "early event race at the 2nd query of job 1",
                   "--contract", '{"accept": {"orders_transfer[provider_data.applied_event_ids=*]": ["different"]}}')


class PostOffice(Case):
    settings = "post-office/trial.json"

    def test_two_tasks_send_one_queued_mail(self):
        earlier = self.check_listed("post-office-3.5.2", "race before the mail", "mail[subject=Receipt {id}]",
                                    "duplicate", "post_office/models.py:172")
        # Celery acknowledges a task before it runs, so a crash leaves a mail unsent or unrecorded.
        for problem in earlier:
            self.assertIn({"place": "delivery", "kind": "no recovery"}, problem["damage"])

    def test_one_task_sends_it_after_the_fix(self):
        self.trial("post-office-3.5.3", PASS, "--fault", "race before the mail of job 1",
                   "--contract", '{"accept": {"queue:post_office_log": ["assumed"]}}')


class DrfStripe(Case):
    settings = "drf-stripe/trial.json"

    def test_an_older_event_wins_and_a_baseline_accepts_that(self):
        problem, = self.check_green_with_baseline("drf-stripe")["problems"]
        self.check(problem, "drf_stripe_subscription.status", "wrong", "customer_subscription.py:19")


class DjStripe(Case):
    settings = "dj-stripe/trial.json"

    def test_the_trial_only_asks_about_its_log_of_webhooks(self):
        questions = self.trial("dj-stripe", QUESTION, "--quick", "--secret", "whsec_test")["questions"]
        self.assertTrue(questions)
        for question in questions:
            self.assertRegex(question["place"], "djstripe_(webhookeventtrigger|event|account|apikey)")


class Yubin(Case):
    settings = "yubin/trial.json"

    def test_a_second_run_of_the_sender_is_not_blamed_on_the_worker(self):
        problem, = self.trial("yubin", FAIL, "--fault", "republish after the acknowledgment of job 1")["problems"]
        self.assertIn("--skip republish", " ".join(problem["fixes"]))

    def test_a_pause_after_the_early_acknowledgment_loses_nothing(self):
        self.trial("yubin", PASS, "--fault", "twin at the query of job 1",
                   "--contract", '{"accept": {"queue:django_yubin_log": ["assumed"]}}')


class Miniflux(Case):
    settings = "miniflux/trial.json"

    def test_a_webhook_is_lost(self):
        problem, = self.trial("miniflux", FAIL, "--fault", "kill after the commit of job 1")["problems"]
        # This is the commit. The run does not wait for its webhook, so it may exit before that line can be read.
        self.check(problem, "hooks.example.com/new", "missing", "handler/handler.go:325")

    def test_a_baseline_accepts_the_losses(self):
        # After a skipped hour, a run fetches the feed of every earlier payment, so a long horizon takes an hour.
        self.check_green_with_baseline("miniflux", "--horizon", "4min")

    def test_entries_are_stored_unprocessed_after_a_failed_read(self):
        # Without a contract, a column that is named like a duration only makes the trial inconclusive.
        problem, = self.trial("miniflux", FAIL, "--contract", "{}", "--horizon", "4min",
                              "--fault", "fail at the 5th query of job 1")["problems"]
        self.check(problem, "entries.reading_time", "wrong", "processor/processor.go:30")
        self.assertEqual(problem["cause"], "Your consumer goes on with other values after an error.")


if __name__ == "__main__":
    if subprocess.run("unshare --map-root-user --net true", shell=True, capture_output=True).returncode:
        skip(NO_NAMESPACES)
    main()
