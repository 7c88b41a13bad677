#!/usr/bin/env -S python3 -B
"""Runs the manual's command for each job library: job_workers.py ACKBOARD FOLDER [TEST...]

Each worker has its library's default timers. job_workers/install.sh fills FOLDER; the class Sample needs nothing there.
RETRIES sets a worker's limit, and with DROPS it swallows the error of a retry.
"""
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from suite import main, needs

ACKBOARD, INSTALLED = Path(sys.argv.pop(1)).resolve(), Path(sys.argv.pop(1)).resolve()
WORKERS = Path(__file__).resolve().with_suffix("")
PAGE = WORKERS.parents[2] / "docs/try-workers.md"
PASS, FAIL, QUESTION = 0, 1, 3


def command_of(library):
    section = PAGE.read_text().partition(f"\n### {library}\n")[2]
    return shlex.split(re.search(r"```sh\n(.*?)```", section, re.DOTALL)[1].replace("\\\n", ""))


class Trials(unittest.TestCase):
    path, folder = f"{INSTALLED}/venv/bin:{INSTALLED}/bin", WORKERS

    def trial(self, library, status, pattern, *options, command=None, **variables):
        environment = dict(os.environ, PATH=f"{self.path}:{os.environ['PATH']}", NODE_PATH=f"{INSTALLED}/node_modules",
                           PYTHONPATH=".", PYTHONDONTWRITEBYTECODE="1", **variables)
        began = time.monotonic()
        words = shlex.split(command) if command else command_of(library)[2:]
        result = subprocess.run([ACKBOARD, "try", "--jobs", "1", *options, *words], cwd=self.folder,
                                env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        print(f"==== {self.id()}: {time.monotonic() - began:.0f} s\n{result.stdout}", flush=True)
        self.assertEqual(result.returncode, status)
        text = " ".join(result.stdout.split())
        self.assertRegex(text, pattern)
        return text


@needs("python3 -c 'import celery, psycopg, redis' && which redis-server")
class Sample(Trials):
    path = Path(sys.executable).parent

    def test_a_killed_celery_task_runs_again(self):
        self.trial("Celery", FAIL, "ledger twice", "--fault", "kill after the commit of job 1", BROKEN="1")

    def test_no_job_is_added_while_a_twin_has_two_workers(self):
        # The first worker could take that job just as Ackboard ends it.
        self.trial(None, PASS, "first copy continues.*commits payment 1.*adds payment 2", "--verbose",
                   "--fault", "twin before the commit of job 1",
                   command="--database temporary --migrate 'schema.sql jobs.sql' --proxy redis=temporary "
                           "--enqueue 'python3 early_ack.py {id}' -- python3 -m celery -A early_ack worker -c 1")


class Library:
    """A subclass is named after its heading in the manual, unless it sets `library`."""

    library = None
    # A fault after which the library runs a job again that has done its work.
    repeat = "kill after the commit of job 1"
    failed_requests = 2  # of a job that is retried once during an outage

    def test_a_correct_worker_passes(self):
        self.trial(self.library or type(self).__name__, PASS, "PASS: ", "--quick")

    def test_a_worker_without_deduplication_fails(self):
        self.trial(self.library or type(self).__name__, FAIL, "ledger twice", "--fault", self.repeat, BROKEN="1")

    def outage(self, status, pattern, **variables):
        return self.trial(self.library or type(self).__name__, status, pattern, "--verbose", "--horizon", "15min",
                          "--fault", "long outage at the query of job 1", **variables)

    def test_an_outage_is_outlasted(self):
        self.assertNotIn("gave up", self.outage(PASS, "The retries outlasted an outage of 60 s", RETRIES="20"))

    def test_an_outage_parks_the_job(self):
        self.outage(PASS, "the message was parked in", RETRIES="1")

    def test_an_outage_drops_the_job(self):
        self.outage(FAIL, f"retries run out after {self.failed_requests} failed requests", RETRIES="1", DROPS="1")


@needs(f"ls '{INSTALLED}/installed'")
class Installed(Trials):
    pass


class Celery(Library, Installed):
    test_an_outage_parks_the_job = None  # Celery keeps no failed task, so its worker also needs no DROPS.


class Dramatiq(Library, Installed):
    def test_a_lost_fetch_waits_for_a_restart(self):
        self.trial("Dramatiq", PASS, "until the worker was restarted", "--fault", "cut after the request of job 1")


class RQ(Library, Installed):
    def test_a_correct_worker_passes(self):
        text = self.trial("RQ", PASS, "PASS: ", "--quick")
        # Most requests are RQ's own. They get no faults, so they must not raise the total of the progress line.
        runs = sum(map(int, re.search(r"(\d+) single faults and (\d+) pair", text).groups()))
        self.assertLess(max(map(int, re.findall(r"fault \d+ of about (\d+)", text))), 1.5 * runs)


class Procrastinate(Library, Installed):
    repeat = "kill after the 2nd commit of job 1"  # the first one takes the job


class River(Library, Installed):
    repeat = "kill after the 2nd commit of job 1"


class Asynq(Library, Installed):
    library = "asynq"


class BullMQ(Library, Installed):
    pass


class PgBoss(Library, Installed):
    library, repeat = "pg-boss", "kill after the 2nd commit of job 1"


class Unlisted(Installed):
    """These libraries have no entry in known_queues.jsonc, and must not get one."""

    DJANGO_Q = ("--migrate 'python3 django_q_app.py migrate && psql -qf schema.sql' "
                "--enqueue 'python3 django_q_app.py add' --enqueue-stdin -- python3 django_q_app.py qcluster")
    DBOS = "--migrate schema.sql --enqueue 'python3 dbos_app.py {id}' -- python3 dbos_app.py"
    TASKIQ = ("--migrate schema.sql --proxy redis=temporary --enqueue 'python3 taskiq_app.py {id}' "
              "-- taskiq worker taskiq_app:broker --workers 1")

    SAQ = ("--migrate schema.sql --proxy redis=temporary --enqueue 'python3 saq_app.py {id}' "
           "-- saq saq_app.settings")

    def fault(self, command, fault, status, pattern, *options, **variables):
        return self.trial(None, status, pattern, "--database", "temporary", "--horizon", "15min", *options,
                          "--fault", fault + " of job 1", command=command, **variables)

    def test_they_have_no_entry(self):
        entries = (WORKERS.parents[2] / "try/core/known_queues.jsonc").read_text()
        self.assertNotRegex(entries, "(?i)django.q|dbos|saq|taskiq")

    def test_results_are_a_question(self):
        self.fault(self.DJANGO_Q, "fail at the 4th query", QUESTION, "whether django_q_task is the state of your queue")

    def test_the_guess_never_overrides_a_contract(self):
        text = self.fault(self.DJANGO_Q, "republish after the acknowledgment", FAIL, "django_q_task",
                          "--contract", "{}")
        self.assertNotIn("the state of your queue", text)

    def test_a_state_in_a_second_table(self):
        self.fault(self.DBOS, "kill after the 2nd commit", QUESTION, "whether dbos.workflow_status is the state")
        self.fault(self.DBOS, "kill after the 2nd commit", FAIL, "ledger twice", BROKEN="1")

    def test_a_stream(self):
        self.fault(self.TASKIQ, "fail at the query", QUESTION, "Nothing else went wrong.* is the state of your queue")
        self.fault(self.TASKIQ, "cut after the commit", FAIL, "ledger twice", BROKEN="1")

    def test_a_second_worker_that_is_paused_in_its_library_ends_the_wait(self):
        # Its request stops the clock, so a longer wait would be in real time, and would outlast its socket timeout.
        text = self.fault(self.SAQ, "overlap before the request", PASS,
                          "pauses the second copy here.* The first copy continues")
        self.assertNotIn("TimeoutError", text.partition("The first copy continues")[0])


class FollowUp(Installed):
    """The job that the handler adds does not name the payment."""

    def check(self, command, failure):
        options = ("--database", "temporary", "--migrate", "schema.sql follow_up.sql", "--proxy", "redis=temporary",
                   "--compare", "booked", "--quick", "--horizon", "5min",
                   "--skip", "kill,cut,twin,replica,race,deadlock,long,republish,batch,cross,overlap")
        self.trial(None, PASS, "PASS: ", *options, command=command)
        self.trial(None, FAIL, failure, *options, command=command, IGNORES="1")

    def test_dramatiq(self):
        self.check("--enqueue 'python3 follow_up.py {id}' -- dramatiq follow_up -p 1",
                   "fail before the request of job 1: payment 1 never written to booked")

    def test_bullmq(self):
        self.check("--enqueue 'node follow_up.cjs {id}' -- node follow_up.cjs", "Redis refuses a new job")


class Store(Installed):
    """A Django endpoint with a Procrastinate worker."""

    folder = WORKERS.with_name("large")

    def test_a_correct_store_keeps_its_processes(self):
        contract = '{"accept": {"store_order[status=new]": ["declined"]}}'  # it keeps the order of a declined card
        text = self.trial(None, PASS, "PASS: ", "--quick", "--verbose", "--contract", contract, command="store.json")
        self.assertLessEqual(int(re.search(r"for (\d+) starts", text)[1]), 30)

    def test_each_bug_fails(self):
        for bug, damage in ("key", "charged twice"), ("race", "store_credit"), ("handoff", "store_shipment"):
            with self.subTest(bug):
                self.trial(None, FAIL, damage, "--quick", "--fail-fast", command="store.json", BUG=bug)


@needs("which sidekiq && ruby -rpg -e ''")
class Sidekiq(Library, Trials):
    repeat = "cut after the commit of job 1"

    def test_a_job_with_only_the_number_of_its_row_gets_the_right_cause(self):
        for form, fault, cause in [("fixed", "kill after the commit", "The job is added after the commit"),
                                   ("broken", "kill after the commit", "Sidekiq removes the job from Redis"),
                                   ("sound", "kill after the answer", "Sidekiq removes the job from Redis")]:
            with self.subTest(form):
                self.trial(None, FAIL, f"a lost mail.*Cause: {cause}", "--horizon", "3min", "--fault",
                           f"{fault} of job 1", command="notice.json", FORM=form, LATENCY="0.3")


@needs("""which mariadb-install-db && php -r 'require "Illuminate/Queue/autoload.php"; PDO::MYSQL_ATTR_FOUND_ROWS;'""")
class Laravel(Library, Trials):
    repeat = "kill after the 2nd commit of job 1"
    failed_requests = 3  # the outage begins at the query that reserves the job

    def test_a_correct_worker_passes(self):
        with tempfile.TemporaryDirectory() as folder:
            starts = Path(folder, "starts")
            Path(folder, "count.php").write_text(
                f"<?php if ($argc === 1) file_put_contents('{starts}', '.', FILE_APPEND);")
            Path(folder, "count.ini").write_text(f"auto_prepend_file={folder}/count.php")
            self.trial("Laravel", PASS, "PASS: ", "--quick", PHP_INI_SCAN_DIR=":" + folder)
            self.assertLessEqual(len(starts.read_text()), 20)

    def test_a_job_is_followed_by_the_id_of_its_model(self):
        self.trial("Laravel", FAIL, "ledger twice.* Repeated at laravel.php", "--fault", self.repeat,
                   BROKEN="1", MODEL="1")

    def test_a_worker_that_keeps_a_lost_transaction_is_stuck(self):
        self.trial("Laravel", FAIL, "already an active transaction", "--horizon", "3min",
                   "--fault", "cut after the 2nd commit of job 1", STALE="1")


if __name__ == "__main__":
    main()
