#!/usr/bin/python3 -B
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
PASS, FAIL = 0, 1


def command_of(library):
    section = PAGE.read_text().partition(f"\n### {library}\n")[2]
    return shlex.split(re.search(r"```sh\n(.*?)```", section, re.DOTALL)[1].replace("\\\n", ""))


class Trials(unittest.TestCase):
    path = f"{INSTALLED}/venv/bin:{INSTALLED}/bin"

    def trial(self, library, status, pattern, *options, **variables):
        environment = dict(os.environ, PATH=f"{self.path}:{os.environ['PATH']}", NODE_PATH=f"{INSTALLED}/node_modules",
                           PYTHONPATH=".", PYTHONDONTWRITEBYTECODE="1", **variables)
        began = time.monotonic()
        result = subprocess.run([ACKBOARD, "try", "--jobs", "1", *options, *command_of(library)[2:]], cwd=WORKERS,
                                env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        print(f"==== {self.id()}: {time.monotonic() - began:.0f} s\n{result.stdout}", flush=True)
        self.assertEqual(result.returncode, status)
        text = " ".join(result.stdout.split())
        self.assertRegex(text, pattern)
        return text


@needs("/usr/bin/python3 -c 'import celery, psycopg, redis' && which redis-server")
class Sample(Trials):
    path = "/usr/bin"

    def test_a_killed_celery_task_runs_again(self):
        self.trial("Celery", FAIL, "ledger twice", "--fault", "kill after the commit of job 1", BROKEN="1")


class Library:
    """A subclass is named after its heading in the manual, unless it sets `library`."""

    library = None
    # A fault after which the library runs a job again that has done its work.
    repeat = "kill after the commit of job 1"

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
        self.outage(FAIL, "retries run out after 2 failed requests", RETRIES="1", DROPS="1")


@needs(f"ls '{INSTALLED}/installed'")
class Installed(Trials):
    pass


class Celery(Library, Installed):
    test_an_outage_parks_the_job = None  # Celery keeps no failed task, so its worker also needs no DROPS.


class Dramatiq(Library, Installed):
    def test_a_lost_fetch_waits_for_a_restart(self):
        self.trial("Dramatiq", PASS, "until the worker was restarted", "--fault", "cut after the request of job 1")


class RQ(Library, Installed):
    pass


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


@needs("which sidekiq && ruby -rpg -e ''")
class Sidekiq(Library, Trials):
    repeat = "cut after the commit of job 1"


@needs("""which mariadb-install-db && php -r 'require "Illuminate/Queue/autoload.php"; PDO::MYSQL_ATTR_FOUND_ROWS;'""")
class Laravel(Library, Trials):
    repeat = "kill after the 2nd commit of job 1"

    def test_a_correct_worker_passes(self):
        with tempfile.TemporaryDirectory() as folder:
            starts = Path(folder, "starts")
            Path(folder, "count.php").write_text(
                f"<?php if ($argc === 1) file_put_contents('{starts}', '.', FILE_APPEND);")
            Path(folder, "count.ini").write_text(f"auto_prepend_file={folder}/count.php")
            self.trial("Laravel", PASS, "PASS: ", "--quick", PHP_INI_SCAN_DIR=":" + folder)
            self.assertLessEqual(len(starts.read_text()), 20)


if __name__ == "__main__":
    main()
