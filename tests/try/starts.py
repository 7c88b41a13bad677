#!/usr/bin/env -S python3 -B
"""starts.py ACKBOARD [CLASS]: tests slow starts, --ready, --quick and equivalent faults through the command."""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import suite

ACKBOARD = os.path.abspath(sys.argv.pop(1))
CONSUMER = Path(__file__).resolve().parent / "guests/booting.py"
CRASH = ("--fault", "kill after the charge of job 1")
ONLY_CRASHES = ("--skip", "cut,fail,twin,second,late,replay,rel,race,early,next day")


class Trials(unittest.TestCase):
    def trial(self, status, habits, *options, **variables):
        """Returns the verdict or the error, and keeps the report and the number of starts."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        command = [ACKBOARD, "try", "--webhook", "/", "--jobs", "1", "--watch", "0s", "--report", "json=r.json",
                   "--keep-files", "kept", *options, "--", sys.executable, "-S", CONSUMER, *habits.split()]
        result = subprocess.run(command, cwd=folder, text=True, timeout=900, env={**os.environ, **variables},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, status, result.stdout)
        self.report = json.loads((folder / "r.json").read_text())
        self.starts = sum(each.stat().st_size for each in folder.glob("kept/starts"))
        return self.report["answer"]

    def steps(self, start):
        return sum(line["text"].startswith(start) for line in self.report["story"])

    def points_of(self, action):
        return [each["fault"].removeprefix(action).removesuffix(" of job 1") for each in self.report["faults"]
                if each["fault"].startswith(action) and "same_as" not in each]


class Starts(Trials):
    def test_a_start_is_no_delivery_and_its_request_is_no_effect(self):
        for habit in ("", "rejects", "queues"):
            with self.subTest(habit):
                self.trial(0, habit + " configures", *CRASH, BOOT="0.7")
                self.assertEqual((self.steps("The sender delivers payment 1"), self.steps("Ackboard kills")), (2, 1))
                self.assertEqual(self.steps("Your consumer asks the provider to charge payment 1"), 2)

    def test_the_first_delivery_keeps_its_fault(self):
        self.assertIn("charged twice", self.trial(1, "rejects no_key", *CRASH, BOOT="0.5"))

    def test_a_charge_that_a_restart_repeats_counts_without_a_name(self):
        self.assertIn("charged twice", self.trial(1, "notes_work charges_again configures", *CRASH))

    def test_a_fault_that_may_have_hit_the_start_is_no_pass(self):
        self.trial(3, "loads_lazily configures no_key", *CRASH, CONFIGURATION="/v1/products")
        self.assertIn("--ready", " ".join(self.report["advice"]))

    def test_a_contract_can_expect_no_mail(self):
        self.assertIn('"mail": 0', self.trial(2, "", *CRASH, "--smtp"))
        self.trial(0, "", *CRASH, "--smtp", "--contract", '{"effects": {"mail": 0}}')


class Limits(Trials):
    def test_ready_settles_a_start_that_looks_like_an_error(self):
        self.assertRegex(self.trial(2, "rejects", *CRASH, BOOT="600", STATUS="404"), "status 404.* --ready")
        for sign in ("/health", "shop is open"):
            self.trial(0, "rejects", *CRASH, "--ready", sign, BOOT="0.7", STATUS="404")
            self.assertEqual(self.steps("The sender delivers payment 1"), 2)

    def test_a_first_start_that_times_out_names_the_limit(self):
        for habit, options, reason in (("", (), "nothing is listening"), ("rejects", (), "status 503"),
                                       ("queues", (), "did not respond"), ("", ("--ready", "up"), 'print "up"')):
            error = self.trial(2, habit, "--startup", "2s", *options, BOOT="600")
            self.assertRegex(error, f"not ready within 2 s: .*{reason}.* --startup")
            self.assertNotRegex(error, "--setup|Stripe")
        self.assertIn("--startup", self.trial(2, "", "--startup", "soon"))

    def test_a_slow_restart_gets_more_time(self):
        self.trial(0, "notes_work", *CRASH, "--startup", "2s", RECOVERY="3")

    def test_a_restart_that_keeps_exiting_fails(self):
        self.trial(1, "notes_work exits", *CRASH)
        self.assertEqual(self.report["causes"][0]["cause"],
                         "After the fault, each new process of your consumer exits.")

    def test_a_consumer_that_cannot_start_again_blames_no_fault(self):
        for status, fault in ((1, "early event at the delivery of job 1"), (3, CRASH[1])):
            self.assertRegex(self.trial(status, "locks", "--fault", fault),
                             "does not start again after it was killed.* never met this fault")


class FewerStarts(Trials):
    def test_one_of_each_group_of_kills_runs(self):
        self.trial(0, "", *ONLY_CRASHES)
        self.assertEqual(self.points_of("kill "), ["before the charge", "after the charge", "after the SQLite commit",
                                                   "before the answer", "after the answer"])
        self.assertEqual(self.points_of("sigterm "), [])
        self.assertIn(("kill before the SQLite write of job 1", CRASH[1]),
                      [(each["fault"], each.get("same_as")) for each in self.report["faults"]])

    def test_a_signal_handler_gets_each_sigterm(self):
        self.trial(0, "handles_sigterm", *ONLY_CRASHES)
        self.assertEqual(len(self.points_of("sigterm ")), 6)

    def test_no_kills_are_merged_beside_a_file(self):
        self.trial(1, "skips_marked", *ONLY_CRASHES)
        self.assertEqual(len(self.points_of("kill ")), 7)

    def test_a_quick_trial_kills_only_after_writes(self):
        contract = '{"accept": {"one event type": ["assumed"]}}'
        self.assertIn("PASS: in a quick trial", self.trial(0, "", "--quick", "--contract", contract))
        self.assertEqual(self.points_of("kill "), ["after the charge", "after the SQLite commit", "after the answer"])
        self.assertTrue(self.points_of("twin ") and self.points_of("race ") and self.points_of("decline "))
        self.trial(1, "no_key", "--quick", "--fail-fast")
        self.assertEqual((self.points_of("kill "), self.starts), ([], 4))


class LongStarts(Trials):
    def test_a_minute_needs_no_option(self):
        self.trial(0, "queues", "--fault", "cut before the answer of job 1", BOOT="60")

    def test_a_slow_second_start_is_inconclusive_in_a_shard_too(self):
        self.trial(3, "starts_once", "--startup", "2s")
        shard = subprocess.run([ACKBOARD, "try", "--webhook", "/", "--startup", "2s", "--shard", "1/2", "--",
                                sys.executable, "-S", CONSUMER, "starts_once"],
                               cwd=self.enterContext(tempfile.TemporaryDirectory()), capture_output=True, timeout=900)
        self.assertEqual(shard.returncode, 3, shard.stderr)

    def test_a_restart_that_is_never_ready_fails(self):
        self.trial(1, "notes_work", *CRASH, "--startup", "2s", RECOVERY="3600")
        self.assertEqual(self.report["causes"][0]["cause"], "Your consumer never becomes ready after the fault.")


if __name__ == "__main__":
    suite.main()
