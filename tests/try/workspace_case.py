"""Trials in a developer's folder, as an ordinary user. Their billing job runs any code that a test gives it."""
import contextlib
import os
import select
import shutil
import signal
import socket
import sqlite3
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from folder_trials import ACKBOARD, AT_ONCE, GUESTS
from lived_in import LivedIn

JOB = ("--cron", *AT_ONCE, "--jobs", "1", "--setup", "python3 tidy_job.py {id}")
SKIPS = ("--fault", "kill before the charge of job 1")
RUN = ("--", "python3", "tidy_job.py")
REDIS = ("--proxy", "redis=temporary")
DATABASE = ("--database", "temporary")
PROBED = 3  # the status of a probe that ran to its end


HAS_OVERLAY = subprocess.run(["unshare", "--user", "--map-root-user", "--mount", "true"],
                             capture_output=True).returncode == 0


def contents_of(folder):
    """Each entry's type and permissions, owner, time of change, and bytes or target."""
    def state(path):
        status = path.lstat()
        data = os.readlink(path) if path.is_symlink() else path.read_bytes() if path.is_file() else None
        return status.st_mode, status.st_uid, status.st_gid, status.st_mtime_ns, data
    return {str(path.relative_to(folder)): state(path) for path in (folder, *folder.rglob("*"))}


def renewals(path):
    with contextlib.closing(sqlite3.connect(path)) as database:
        return dict(database.execute("select id, paid from renewals"))


def was_reached(decoy):
    return bool(select.select([decoy], [], [], 0)[0])


class Workspace(unittest.TestCase):
    def setUp(self):
        self.move_in()

    def move_in(self, *urls):
        self.place = self.enterContext(LivedIn(ACKBOARD, *urls))
        self.folder, self.home = self.place.folder, self.place.home
        self.kept = self.home / "kept"
        self.signals = self.home / ".npm"  # a test and its trial share only a known cache
        self.signals.mkdir()
        self.place.environment.update(STARTED=str(time.time()), TMPDIR=str(self.home / "tmp"),
                                      SIGNALS=str(self.signals))
        for name in ("tidy_job.py", "dotenv_tasks.py"):
            shutil.copy(GUESTS / name, self.folder)
        self.prepare = lambda: None  # runs after the user has got all files

    def outside_folder(self, mode=0o755):
        """Needs root. The user owns the new folder, which lies neither at home nor in a temporary folder."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="ackboard-test-", dir="/var/lib")))
        os.chown(folder, self.place.account.pw_uid, self.place.account.pw_gid)
        folder.chmod(mode)
        return folder

    def give_to_user(self, folder):
        subprocess.run(["chown", "-hR", f"{self.place.account.pw_uid}:{self.place.account.pw_gid}", folder], check=True)

    def run_as_user(self, *command):
        subprocess.run(command, check=True, capture_output=True, **self.place.process_options())

    def start(self, *arguments, before_exec=lambda: None, **variables):
        def begin():
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            before_exec()

        options = self.place.process_options()
        options["env"] = {**options["env"], **variables}
        options.update(self.prepare() or {})
        self.before = contents_of(self.folder)
        self.trial = self.enterContext(subprocess.Popen(
            [self.place.ackboard, "try", *arguments], text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            **options, preexec_fn=begin))
        self.addCleanup(self.trial.kill)

    def finish(self, status):
        output = self.trial.communicate(timeout=900)[0]
        self.assertEqual(self.trial.returncode, status, output)
        if status == PROBED:  # a probe of a failing job has that status too
            self.assertNotIn("Traceback", output)
        return " ".join(output.split())

    def assert_untouched(self):
        self.assertEqual(contents_of(self.folder), self.before)

    def run_try(self, status, *arguments, **variables):
        """Also checks that the project is what it was."""
        self.start(*arguments, **variables)
        output = self.finish(status)
        self.assert_untouched()
        return output

    def probe(self, status, code, *options, **variables):
        return self.run_try(status, *JOB, "--probe", *options, *RUN, ALWAYS=code, **variables)

    def until(self, condition):
        deadline = time.monotonic() + 300
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def until_paused(self):
        self.until(lambda: (self.signals / "paused").exists() or self.trial.poll() is not None)
        self.assertIsNone(self.trial.poll())

    def resume(self):
        (self.signals / "resumed").touch()

    def listener(self, host="127.0.0.1", port=0):
        decoy = self.enterContext(socket.create_server((host, port)))
        return decoy, decoy.getsockname()[1]
