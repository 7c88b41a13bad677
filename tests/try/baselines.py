#!/usr/bin/env -S python3 -B
"""baselines.py ACKBOARD [CLASS]: tests the list of problems, --keep-going and --baseline through the command."""
import json
import shutil
import subprocess
import sys
import tempfile

import suite
from folder_trials import ACKBOARD, GUESTS, FolderTrials

JOB = ("--cron", "--smtp", "--jobs", "1", "--horizon", "1s", "--watch", "0s", "--quick", "--skip", "backlog",
       "--setup", "sqlite3 shop.db \"delete from members; insert into members values ('{id}', 0)\"")
GATE = ("--baseline", "known.json", "--fail-on", "regression")
LOSS = {"place": "mail[subject=Reminder]", "kind": "missing"}


class Reminders(FolderTrials):
    def setUp(self):
        self.new_folder()
        subprocess.run(["sqlite3", self.folder / "shop.db", "create table members (id text, reminded int)"], check=True)

    def words(self, habits, *options):
        return (*JOB, *options, "--", sys.executable, "-S", GUESTS / "reminders.py", *habits.split())

    def trial(self, status, habits, *options):
        return self.run_try(status, *self.words(habits, *options))

    def report(self):
        return json.loads((self.folder / "report.json").read_text())

    def write_baseline(self):
        self.trial(1, "", "--keep-going")
        shutil.copy(self.folder / "report.json", self.folder / "known.json")

    def ackboard(self, status, *words):
        result = subprocess.run([ACKBOARD, *words], cwd=self.folder, text=True, timeout=300, capture_output=True)
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        return result


class Gate(Reminders):
    def test_only_a_new_failure_is_red(self):
        self.write_baseline()
        self.assertIn({**LOSS, "family": "crash"}, self.report()["for_baseline"]["failures"])
        self.assertNotIn("no lost mail", self.trial(0, "", *GATE))
        known = (self.folder / "known.json").read_text()
        self.assertNotIn(tempfile.gettempdir() + "/", known)
        self.assertIn("was not replaced", self.trial(1, "keeps_claim", *GATE, "--report", "json=known.json"))
        self.assertIn({**LOSS, "family": "fail of mail"}, self.report()["baseline"]["new"])
        self.assertEqual((self.folder / "known.json").read_text(), known)

    def test_a_short_baseline_says_what_it_accepts(self):
        output = self.ackboard(1, "try", "--report", "baseline=known.json", *self.words("")).stdout
        self.assertRegex(output, r"known.json accepts this, worst first:\n  - mail\[subject=Reminder\] missing \(crash")
        known = (self.folder / "known.json").read_text()
        self.assertIn('\n      {"place":"mail[subject=Reminder]","kind":"missing","family":"crash"}', known)
        self.assertLess(len(known.splitlines()), 25, known)
        self.assertNotIn(tempfile.gettempdir() + "/", known)
        self.trial(0, "", *GATE, "--report", "baseline=known.json")
        self.trial(1, "keeps_claim", *GATE)

    def test_an_unfinished_trial_writes_no_baseline(self):
        result = subprocess.run([ACKBOARD, "try", "--report", "baseline=known.json",
                                 *self.words("", "--budget", "1ms")],
                                cwd=self.folder, text=True, timeout=300, capture_output=True)
        self.assertNotEqual(result.returncode, 0)
        self.assertIn("no baseline was written", result.stderr)
        self.assertFalse((self.folder / "known.json").exists())

    def test_a_wrong_baseline_is_an_error(self):
        summary = {"source": "webhook", "failures": [], "checks": [], "exemptions": []}
        report = {"schema_version": 2, "engine": "ackboard"}
        for content, error in (([], "is not a JSON report"), (report, "is not a report of `ackboard try`"),
                               ({**report, "for_baseline": summary}, "a trial with --webhook"),
                               ({**report, "for_baseline": {**summary, "failures": [1]}}, "for_baseline.failures")):
            (self.folder / "known.json").write_text(json.dumps(content))
            self.assertIn(error, self.trial(2, "", *GATE))
        self.assertIn("needs a --baseline", self.trial(2, "", "--fail-on", "regression"))


class Problems(Reminders):
    def test_a_quick_trial_shows_the_race_beside_the_loss(self):
        output = self.ackboard(1, "try", "--report", "json=report.json", *self.words("races")).stdout
        self.assertLessEqual(len(output.splitlines()), 40, output)
        self.assertLessEqual({("kill", "missing"), ("twin", "duplicate")},
                             {(each["action"], each["damage"][0]["kind"]) for each in self.report()["problems"]})

    def test_a_pass_does_not_deny_an_accepted_loss(self):
        output = self.trial(0, "keeps_claim", "--contract", '{"accept": {"mail": ["missing"]}}',
                            "--fault", "fail before the mail of job 1")
        self.assertIn("the contract accepts (mail)", output)
        self.assertNotIn("no lost mail", output)

    def test_shards_go_on_past_a_known_failure(self):
        self.write_baseline()
        for habits, status in (("", 0), ("races", 1)):
            for number in "12":
                shard = self.ackboard(0, "try", *self.words(habits, "--shard", f"{number}/2", *GATE))
                (self.folder / number).write_text(shard.stdout)
            self.ackboard(status, "merge", "1", "2", *GATE)


class Endpoint(FolderTrials):
    def test_copies_and_shards_share_a_baseline_without_secrets(self):
        self.new_folder()
        secrets = ("whsec_Kq7Lm2Zx91", "hdr_Pq81Lm33Zz", "tok_Zq81xxPw77", "hunter2x9")
        options = ("--webhook", "/webhook", "--jobs", "1", "--watch", "0s", "--quick", "--secret", secrets[0],
                   "--headers", json.dumps({"Authorization": "Bearer " + secrets[1]}),
                   "--env", "API_TOKEN=" + secrets[2])
        setup = ("--setup", f"true postgres://shop:{secrets[3]}@localhost/shop")
        command = ("--", sys.executable, "-S", GUESTS.parents[2] / "examples/webhook_naive.py")
        self.run_try(1, *options, *setup, "--keep-going", "--parallel", "2", *command)
        known = (self.folder / "report.json").rename(self.folder / "known.json").read_text()
        for text in (*secrets, str(self.folder), str(GUESTS.parents[2]) + "/"):
            self.assertNotIn(text, known)
        self.run_try(0, *options, *setup, "--parallel", "2", *GATE, *command)
        for given, status in ((setup, 0), (("--setup", "true other"), 1)):
            for number in "12":
                with open(self.folder / number, "w") as shard:
                    subprocess.run([ACKBOARD, "try", *options, *given, "--shard", f"{number}/2", *GATE, *command],
                                   cwd=self.folder, stdout=shard, timeout=300, check=True)
            merged = subprocess.run([ACKBOARD, "merge", "1", "2", *GATE], cwd=self.folder, text=True, timeout=300,
                                    capture_output=True)
            self.assertEqual(merged.returncode, status, merged.stdout + merged.stderr)
        self.assertIn("it changes --setup", " ".join(merged.stdout.split()))


class Relay(FolderTrials):
    def test_a_known_loss_does_not_turn_a_late_charge_into_another(self):
        self.new_folder()
        subprocess.run(["sqlite3", self.folder / "shop.db", "create table orders (id unique, status)"], check=True)
        options = ("--webhook", "/", "--payload", "{id}", "--env", "SHOP_DB=shop.db", "--jobs", "1", "--watch", "0s",
                   "--real-time", "--skip", "kill,cut,sigterm,twin,replica,race,outage,stall,decline,second,late,"
                   "early,replay,same,related,fail before the SQLite,fail before the 2nd")
        command = ("--", sys.executable, "-S", GUESTS / "stores.py", "inbox_with_lossy_relay")
        for status, words in ((1, ("--keep-going",)), (0, GATE)):
            self.run_try(status, *options, *words, *command)
            self.assertEqual(self.faults("lost"), {"fail before the charge"})
            self.assertIn("rate limit before the charge", self.faults("holds"))
            shutil.copy(self.folder / "report.json", self.folder / "known.json")


if __name__ == "__main__":
    suite.main()
