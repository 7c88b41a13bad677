#!/usr/bin/env -S python3 -B
"""cron.py ACKBOARD [CLASS]: tests --cron with correct and broken scheduled jobs."""
import json
import subprocess
import sys

import suite
from folder_trials import AT_ONCE, GUESTS, STRICT, FolderTrials

SCHEMA = ("create table loans (id text, is_charged boolean default false); create table fees (loan text, cents int);"
          "create table locks (name text primary key, until float)")
DUE = "insert into loans (id) values ('{id}')"
NEW_DAY = "delete from locks; delete from loans;"
CRASH = ("--fault", "kill after the SQLite commit of job 1")
LEASED_CRASH = ("--fault", "kill before the 3rd SQLite write of job 1")


class Trials(FolderTrials):
    def trial(self, status, habits, *options, reset=""):
        self.new_folder()
        subprocess.run(["sqlite3", self.folder / "shop.db", SCHEMA], check=True)
        if status == 0 and "--contract" not in options:
            options += STRICT if "--every" in options else AT_ONCE
        return self.run_try(status, "--cron", "--jobs", "1", "--setup", f'sqlite3 shop.db "{reset}{DUE}"', *options,
                            "--", sys.executable, "-S", GUESTS / "billing_run.py", *habits.split())


class Runs(Trials):
    def test_overlapping_runs_book_twice(self):
        self.assertIn("overlapping", self.trial(1, ""))
        self.assertEqual(self.faults("twice", "lost"),
                         {"twin before the SQLite write", "overlap before the SQLite write"})

    def test_the_story_of_an_overlap_has_both_writes_with_their_line(self):
        self.new_folder()
        subprocess.run(["sqlite3", self.folder / "shop.db", SCHEMA], check=True)
        (self.folder / "job.py").write_text(
            "import sqlite3\n"
            "db = sqlite3.connect('shop.db', isolation_level=None, timeout=30)\n"
            "for loan, in db.execute('select id from loans where not is_charged').fetchall():\n"
            "    db.execute('insert into fees values (?, 250)', [loan])\n"
            "    db.execute('update loans set is_charged = true where id = ?', [loan])\n")
        self.run_try(1, "--cron", "--jobs", "1", "--setup", f'sqlite3 shop.db "{DUE}"',
                     "--fault", "twin before the SQLite write of job 1", "--", sys.executable, "job.py")
        steps = json.loads((self.folder / "report.json").read_text())["problems"][0]["steps"]
        self.assertEqual([step.rpartition(" ")[2] for step in steps if "insert into fees" in step], ["[job.py:4]"] * 2)

    def test_a_claim_passes_also_from_a_settings_file(self):
        self.trial(0, "claims", "--save", "trial.json")
        self.assertLessEqual({"second run after the exit", "backlog at the start", "fail before the SQLite write"},
                             self.faults("holds"))
        self.run_try(0, "trial.json", *CRASH)

    def test_a_second_run_repeats_unmarked_work(self):
        self.trial(1, "flock never_marks")
        self.assertEqual(self.faults("twice"), {"second run after the exit"})

    def test_the_mark_and_the_effect_need_one_commit(self):
        for habit, outcome in (("marks_first", "lost"), ("marks_last", "twice")):
            self.trial(1, habit, *CRASH)
            self.assertTrue(self.faults(outcome))

    def test_a_lock_must_expire(self):
        self.assertIn("stops all later runs", self.trial(1, "lock_file", *CRASH))
        self.assertIn("within 16 min", self.trial(0, "lease", *LEASED_CRASH))

    def test_a_run_must_be_safe_when_it_outlasts_its_lock(self):
        pause = ("--fault", "twin before the 3rd SQLite write of job 1")
        self.assertIn("stays paused for 16 min", self.trial(1, "lease", *pause))
        self.trial(0, "lease claims", *pause)
        self.trial(0, "flock", "--fault", "twin before the SQLite write of job 1")

    def test_the_program_can_create_the_tables_for_the_setup(self):
        self.new_folder()
        job = f"test -s shop.db || sqlite3 shop.db '{SCHEMA}'; {sys.executable} -S {GUESTS}/billing_run.py claims"
        self.run_try(0, "--cron", "--jobs", "1", "--setup", f'sqlite3 shop.db "{DUE}"', *AT_ONCE, *CRASH,
                     "--", "sh", "-c", job)
        self.assertIn("--setup", self.run_try(2, "--cron", "--setup", "false {id}", "--", "sh", "-c", job))

    def test_only_time_tells_a_sleeping_run_from_a_timer(self):
        self.new_folder()
        subprocess.run(["sqlite3", self.folder / "shop.db", SCHEMA], check=True)
        options = ("--cron", "--every", "1h", "--jobs", "1", "--setup", f'sqlite3 shop.db "{DUE}"', *CRASH)
        job = f"{sys.executable} -S {GUESTS}/billing_run.py claims"
        self.assertNotIn("own timer", self.run_try(0, *options, "--", "sh", "-c", f"{job}; sleep 2"))
        self.assertIn("own timer", self.run_try(0, *options, "--", "sh", "-c", f"while sleep 3600; do {job}; done"))
        self.assertIn("make it exit", self.run_try(2, *options, "--", "sh", "-c", f"{job}; sleep 999d"))
        self.assertIn("must skip", self.run_try(2, *options, "--real-time", "--startup", "2s", "--", "sleep", "60"))

    def test_bad_input(self):
        self.new_folder()
        self.assertIn("needs --setup", self.run_try(2, "--cron", "--", "true"))
        self.assertIn("1s to 31d", self.run_try(2, "--cron", "--every", "40d", "--setup", "true {id}", "--", "true"))
        self.assertIn("needs --cron", self.run_try(2, "--webhook", "/", "--every", "1d", "--", "true"))
        for command, error in (("true", "did nothing"), ("exit 4", "status 4"), ("sleep 60", "did not exit")):
            output = self.run_try(2, "--cron", "--setup", "true {id}", "--startup", "3s", "--", "sh", "-c", command)
            self.assertIn(error, output)


class Locks(Trials):
    def test_correct_locks(self):
        for habits in ("flock", "flock waits takes_one", "lock_file expires claims", "lease claims"):
            with self.subTest(habits):
                self.trial(0, habits)

    def test_a_lock_that_expires_is_not_enough(self):
        for habits, options in (("lock_file expires", ()), ("lease", ("--quick",)), ("lease", ("--every", "1h"))):
            with self.subTest(habits, options=options):
                self.assertIn("stays paused", self.trial(1, habits, *options))
        self.trial(0, "lease claims mails", "--smtp", "--quick")

    def test_a_lock_that_stays_ends_the_trial(self):
        self.assertIn("remains in locks", self.trial(1, "lock_row"))
        self.assertEqual((len(self.faults("lost")), self.faults("inconclusive")), (1, set()))

    def test_a_lock_beyond_the_horizon_is_inconclusive(self):
        self.trial(0, "lease", *LEASED_CRASH, "--env", "LEASE=86400")
        self.assertIn("locks.until", self.trial(3, "lease", *LEASED_CRASH, "--env", "LEASE=200000"))

    def test_the_horizon_counts_from_the_last_fault(self):
        self.trial(0, "lease charges", "--env", "LEASE=50000",
                   "--fault", "kill after the charge of job 1, then kill after the 2nd charge of job 1")

    def test_the_horizon_covers_three_periods(self):
        lease = (*LEASED_CRASH, "--env", "LEASE=200000")
        self.assertIn("within 3 days", self.trial(0, "lease", *lease, "--every", "1d"))

    def test_real_time_fails_only_a_lock_that_cannot_expire(self):
        self.trial(1, "lock_row", *CRASH, "--real-time")
        self.trial(0, "lease", *LEASED_CRASH, "--real-time", "--env", "LEASE=2")
        self.trial(3, "lease", *LEASED_CRASH, "--real-time")
        self.trial(3, "lock_file expires", *CRASH, "--real-time")

    def test_a_lock_must_be_atomic_and_have_an_owner(self):
        self.trial(1, "racy", "--fault", "overlap before the SQLite write of job 1")
        self.trial(1, "lock_row always_unlocks", "--fault", "twin before the 2nd SQLite write of job 1")
        self.trial(0, "lock_row", "--skip", "kill,fail")

    def test_a_setup_that_removes_the_lock_is_no_recovery(self):
        self.assertIn("only after the next --setup", self.trial(3, "lock_row", *CRASH, reset="delete from locks;"))

    def test_a_daily_job_needs_a_setup_that_begins_a_new_day(self):
        self.assertIn("once a day", self.trial(2, "daily"))
        self.assertIn("earlier payments", self.trial(1, "daily", reset="delete from locks;"))
        self.assertEqual(self.faults("twice"), {"second run after the exit"})
        self.assertIn("--setup changes the earlier payment", self.trial(0, "daily", "--quick", reset=NEW_DAY))

    def test_the_work_of_the_next_day_is_no_recovery(self):
        self.assertIn("a later run may still finish", self.trial(3, "daily marks_first", *CRASH, reset=NEW_DAY))
        self.trial(1, "daily marks_first", *CRASH, "--real-time", reset=NEW_DAY)


class Effects(Trials):
    def test_a_mail_without_a_payment_leaves_the_backlog_untested(self):
        output = self.trial(0, "flock mails reports", "--smtp", "--skip", "kill,cut,fail,twin")
        self.assertIn("two payments due in one run", output.partition("Not tested")[2])

    def test_the_first_fetch_of_a_node_job_has_its_line(self):
        self.new_folder()
        (self.folder / "job.js").write_text("""const body = require("fs").readFileSync("due", "utf8");
            fetch(process.env.PAYMENTS_URL + "/v1/charges", { method: "POST", body });""")
        self.assertIn("job.js:2", self.run_try(1, "--cron", "--jobs", "1", "--setup", "printf order={id} > due",
                                               "--", "node", "job.js"))

    def test_a_backlog_shows_a_mark_for_all_rows(self):
        self.trial(1, "flock marks_all")
        self.assertIn("kill in a backlog after the SQLite commit", self.faults("lost"))

    def test_one_mail_for_two_payments_is_no_pass(self):
        self.assertIn("digest", self.trial(3, "flock mails mails_once", "--smtp", "--skip", "kill,cut,fail,twin"))

    def test_a_charge_needs_a_key(self):
        self.trial(0, "flock charges", "--quick")
        self.trial(1, "flock charges no_key", "--fault", "kill after the charge of job 1")

    def test_only_a_crash_may_repeat_a_mail(self):
        self.trial(0, "flock mails", "--smtp", "--quick")
        self.trial(1, "claims mails", "--smtp", "--fault", "twin before the mail of job 1")

    def test_commands_count_the_effects(self):
        commands = ("--effect", "fee=sqlite3 shop.db 'select loan, count(*) from fees group by 1'",
                    "--state", "due=sqlite3 shop.db 'select count(*) from loans where not is_charged'")
        self.trial(0, "claims", *commands, "--quick")
        self.trial(1, "marks_last", *commands, *CRASH)

    def test_redis(self):
        redis = ("--proxy", "redis=temporary", "--env", "LOCK_PORT={redis_port}", "--quick")
        self.trial(0, "redis expires claims", *redis)
        self.trial(1, "redis expires", *redis)
        self.trial(1, "redis", *redis)


if __name__ == "__main__":
    suite.main()
