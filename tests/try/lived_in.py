"""A place for trials like a user's: an ordinary account, a CI runner's variables, a .env and old files.

    with LivedIn(ackboard) as place:
        shutil.copy(consumer, place.folder)
        subprocess.run([place.ackboard, "try", ...], **place.process_options())
        assert not place.damage()

Under root, the account is `nobody`. It may be unable to read the checkout, so copy all that a trial needs to `folder`.
"""
import contextlib
import os
import pwd
import sqlite3
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from servers import PROGRAM_PATH, reserve_port

ZONE = "Asia/Tokyo" if os.path.exists("/usr/share/zoneinfo/Asia/Tokyo") else "JST-9"
AGE_SECONDS = 20 * 86400
OLD_FILES = {"README.md": "# Shop\n", ".git/HEAD": "ref: refs/heads/main\n", "uploads/avatar 1.png": "a picture",
             "exports/orders.csv": "order,cents\n17,999\n", "log/development.log": "Listening\n"}
PASSED_ON = ("ACKBOARD_", "ASAN_", "UBSAN_", "LSAN_")  # the prefixes of the tests' own variables


def is_open_to_all(folder):
    folder = Path(folder).resolve()
    return folder.is_dir() and all(each.stat().st_mode & 0o001 for each in (folder, *folder.parents))


def runner_variables(folder, temporary):
    """The variables of a GitHub Actions job. Their hosts do not exist."""
    return {"CI": "true", "GITHUB_ACTIONS": "true", "GITHUB_ACTOR": "octocat", "GITHUB_EVENT_NAME": "pull_request",
            "GITHUB_SERVER_URL": "https://github.invalid", "GITHUB_API_URL": "https://api.github.invalid",
            "GITHUB_GRAPHQL_URL": "https://api.github.invalid/graphql", "GITHUB_REPOSITORY": "acme/shop",
            "GITHUB_REF": "refs/pull/42/merge", "GITHUB_BASE_REF": "main", "GITHUB_HEAD_REF": "retry-payments",
            "GITHUB_SHA": "ffac537e6cbbf934b08745a378932722df287a53", "GITHUB_JOB": "try", "GITHUB_WORKFLOW": "faults",
            "GITHUB_RUN_ID": "1658821493", "GITHUB_RUN_NUMBER": "3", "GITHUB_RUN_ATTEMPT": "1",
            "GITHUB_WORKSPACE": str(folder), "GITHUB_ACTION_REF": "",
            **{"GITHUB_" + name: str(temporary / name.lower()) for name in ("ENV", "OUTPUT", "PATH", "STEP_SUMMARY")},
            "RUNNER_OS": "Linux", "RUNNER_ARCH": "X64", "RUNNER_NAME": "GitHub Actions 2",
            "RUNNER_TEMP": str(temporary), "ImageOS": "ubuntu24", "DEBIAN_FRONTEND": "noninteractive",
            "LANG": "C.UTF-8", "SHELL": "/bin/bash"}


def dotenv(database_url, redis_url):
    return f"""# Local settings
APP_NAME="Acme Shop"
APP_URL=https://shop.invalid/app
export LOG_LEVEL=info
SECRET_KEY='development-only-0123456789'
SENTRY_DSN=https://0123abcd@errors.invalid/42
STRIPE_SECRET_KEY=sk_test_development
FEATURE_FLAGS=

DATABASE_URL={database_url}
REPORTS_URL=sqlite:///development.sqlite3
REDIS_URL={redis_url}/0
CELERY_BROKER_URL={redis_url}/1 # the job queue
"""


def state_of(path):
    return (path.read_bytes(), path.stat().st_mode) if path.is_file() else None


class LivedIn(contextlib.ExitStack):
    """The URLs are the developer's own servers in .env; that of Redis has no path. By default, nothing listens there.

    Add to `environment` what the shell should export as well.
    """

    def __init__(self, ackboard, database_url=None, redis_url=None):
        super().__init__()
        self.is_root, self.old = os.geteuid() == 0, {}
        self.account = pwd.getpwnam("nobody") if self.is_root else pwd.getpwuid(os.geteuid())
        parent = tempfile.gettempdir() if self.can_enter(tempfile.gettempdir()) else "/tmp"
        self.home = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="home-", dir=parent))).resolve()
        self.folder, self.ackboard, temporary = self.home / "shop", self.home / "bin/ackboard", self.home / "tmp"
        temporary.mkdir()
        # If this process wrote the copy, another thread's child could inherit it, and Linux would refuse to run it.
        subprocess.run(["install", "-D", ackboard, self.ackboard], check=True)
        path = filter(self.can_enter, [os.path.dirname(sys.executable), *PROGRAM_PATH.split(os.pathsep)])
        self.environment = {
            **{name: value for name, value in os.environ.items() if name.startswith(PASSED_ON)},
            **runner_variables(self.folder, temporary), "TZ": ZONE, "HOME": str(self.home), "PWD": str(self.folder),
            "USER": self.account.pw_name, "LOGNAME": self.account.pw_name, "PATH": os.pathsep.join(path)}
        self.furnish(database_url or f"postgres://shop:local-pw@127.0.0.1:{reserve_port(self)}/shop_development",
                     redis_url or f"redis://127.0.0.1:{reserve_port(self)}")

    def can_enter(self, folder):
        return not self.is_root or is_open_to_all(folder)

    def furnish(self, database_url, redis_url):
        for name, text in {**OLD_FILES, ".env": dotenv(database_url, redis_url)}.items():
            self.add_old_file(name, text.encode())
        with contextlib.closing(sqlite3.connect(":memory:")) as database:
            database.executescript("create table renewals (customer, is_paid); insert into renewals values ('ann', 0)")
            self.add_old_file("development.sqlite3", database.serialize())

    def add_old_file(self, name, content):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
        os.utime(path, (time.time() - AGE_SECONDS,) * 2)
        self.old[name] = state_of(path)

    def process_options(self):
        """Gives the user all files that are in `home` now, and returns keyword arguments for `subprocess`."""
        options = {"cwd": self.folder, "env": self.environment}
        if not self.is_root:
            return options
        user, group = self.account.pw_uid, self.account.pw_gid
        subprocess.run(["chown", "-hR", f"{user}:{group}", self.home], check=True)
        return {**options, "user": user, "group": group, "extra_groups": []}

    def damage(self):
        """Returns a sentence for each old file that is missing, or has other contents or permissions."""
        states = {name: state_of(self.folder / name) for name in self.old}
        return [f"The old file {name} {'has changed' if state else 'is missing'}."
                for name, state in states.items() if state != self.old[name]]
