#!/usr/bin/python3 -B
"""workspace.py ACKBOARD [CLASS...]: a trial leaves a developer's files and servers as they were."""
import contextlib
import json
import os
import re
import select
import shutil
import signal
import socket
import sqlite3
import subprocess
import time
import unittest
from pathlib import Path

import servers
import suite
from folder_trials import ACKBOARD, GUESTS
from lived_in import AGE_SECONDS, LivedIn

JOB = ("--cron", "--jobs", "1", "--setup", "python3 tidy_job.py {id}")
SKIPS = ("--fault", "kill before the charge of job 1")
RUN = ("--", "python3", "tidy_job.py")
REDIS = ("--proxy", "redis=temporary")
DATABASE = ("--database", "temporary")
PROBED = 3  # the status of a probe that ran to its end


class Workspace(unittest.TestCase):
    def setUp(self):
        self.move_in()

    def move_in(self, *urls):
        self.place = self.enterContext(LivedIn(ACKBOARD, *urls))
        self.folder = self.place.folder
        self.place.environment.update(STARTED=str(time.time()), TMPDIR=str(self.place.home / "tmp"))
        for name in ("tidy_job.py", "dotenv_tasks.py"):
            shutil.copy(GUESTS / name, self.folder)

    def start(self, *arguments, **variables):
        options = self.place.process_options()
        options["env"] = {**options["env"], **variables}
        self.trial = self.enterContext(subprocess.Popen(
            [self.place.ackboard, "try", "--report", "json=report.json", *arguments], text=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **options,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)))
        self.addCleanup(self.trial.kill)

    def finish(self, status):
        output = self.trial.communicate(timeout=900)[0]
        self.assertEqual(self.trial.returncode, status, output)
        return " ".join(output.split())

    def run_try(self, status, *arguments, **variables):
        self.start(*arguments, **variables)
        return self.finish(status)

    def until(self, condition):
        deadline = time.monotonic() + 300
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def until_paused(self):
        self.until(lambda: (self.folder / "paused").exists() or self.trial.poll() is not None)
        self.assertTrue((self.folder / "paused").exists())

    def resume(self):
        (self.folder / "resumed").touch()

    def older_files(self):
        report = json.loads((self.folder / "report.json").read_text())
        return {each["path"]: each for each in report.get("older_files", [])}

    def copies(self):
        return list(self.place.home.glob(".local/state/ackboard-*"))

    def add_billing(self, journal_mode):
        """With a write-ahead log, the developer's row is only in that log."""
        source = self.place.home / "source.db"
        with contextlib.closing(sqlite3.connect(source, isolation_level=None)) as database:
            database.execute("pragma journal_mode = " + journal_mode)
            database.execute("create table renewals (id primary key, due, paid default 0, locked_until default 0)")
            database.execute("insert into renewals (id, due) values ('mine', ?)", [time.time() + 300 * 86400])
            for part in self.place.home.glob("source.db*"):
                self.place.add_old_file(part.name.replace("source", "billing"), part.read_bytes())


def renewals(path):
    with contextlib.closing(sqlite3.connect(path)) as database:
        return dict(database.execute("select id, paid from renewals"))


class Files(Workspace):
    def test_what_a_skip_deletes_or_overwrites_comes_back(self):
        for name in ("rates.json", "last-run", "index", "cut", "moved/a/b", "moved/ackboard-try-demo", "linked"):
            self.place.add_old_file(name, b"before")
        for name in ("current", "through"):
            (self.folder / name).symlink_to("linked")
        (self.folder / "uploads/empty").mkdir(0o750)
        output = self.run_try(0, *JOB, *SKIPS, *RUN, ALWAYS="Path('last-run').write_text('now')", LATER="""
shutil.rmtree('uploads'); os.system('find exports -type f -delete'); os.remove('current')
os.rename('moved', 'trash'); shutil.rmtree('trash')
Path('rates.json').write_text('future'); Path('through').write_text('future'); os.truncate('cut', 1)
Path('index.new').write_text('future'); os.replace('index.new', 'index')
with open('log/development.log', 'a') as log: log.write('Tidied')
Path('new').touch(); Path('scratch').touch(); os.remove('scratch')""")
        self.assertEqual(self.place.damage(), [f"The old file {name} has changed."
                                               for name in ("log/development.log", "last-run")], output)
        self.assertEqual((self.folder / "log/development.log").read_text(), "Listening\nTidied")
        self.assertEqual([(self.folder / name).exists() for name in ("new", "scratch", "trash")], [True, False, False])
        self.assertEqual(os.readlink(self.folder / "current"), "linked")
        self.assertEqual((self.folder / "uploads/empty").stat().st_mode & 0o777, 0o750)
        self.assertLess((self.folder / "exports/orders.csv").stat().st_mtime, time.time() - AGE_SECONDS)
        self.assertEqual(Path(self.older_files()["rates.json"]["other_version"]).read_text(), "future")
        self.assertEqual(output.count("put back"), 1)
        self.assertIn(1, renewals(self.folder / "billing.db").values())
        self.assertEqual(self.copies(), [])

    def test_a_database_comes_back_with_its_journals_and_without_the_rows_of_setup(self):
        for mode in ("delete", "wal"):
            with self.subTest(mode):
                self.move_in()
                self.add_billing(mode)
                output = self.run_try(0, *JOB, *SKIPS, *RUN)
                self.assertEqual(self.place.damage(), [], output)
                self.assertEqual(renewals(self.folder / "billing.db"), {"mine": 0})
                version = self.older_files()["billing.db"]["other_version"]
                self.assertIn(version, output)
                self.assertIn(1, renewals(version).values())

    def test_without_a_skip_only_deleted_files_come_back(self):
        self.add_billing("wal")
        self.run_try(PROBED, *JOB, *REDIS, "--real-time", "--probe", *RUN, ALWAYS="shutil.rmtree('uploads', True)")
        self.assertEqual(list(self.older_files()), ["uploads/avatar 1.png"])
        self.assertTrue((self.folder / "uploads/avatar 1.png").exists())
        self.assertEqual(sorted(renewals(self.folder / "billing.db").values()), [0, 1])

    def test_the_changes_of_another_process_stay(self):
        self.add_billing("wal")
        names = ("written", "replaced", "recreated", "read")
        for name in names:
            self.place.add_old_file(name, b"before")
        self.start(*JOB, *SKIPS, *RUN, LATER=f"for name in {names}: Path(name).write_text('future')\n"
                   "os.remove('recreated'); pause()")
        self.until_paused()
        for name in ("written", "recreated", "saved"):
            (self.folder / name).write_text("mine")
        (self.folder / "saved").replace(self.folder / "replaced")
        self.assertEqual((self.folder / "read").read_text(), "future")
        with contextlib.closing(sqlite3.connect(self.folder / "billing.db", isolation_level=None)) as database:
            database.execute("create table notes (text)")
        self.resume()
        output = self.finish(0)
        self.assertEqual([(self.folder / name).read_text() for name in names], ["mine", "mine", "mine", "before"])
        files = self.older_files()
        self.assertEqual([name for name in files if files[name]["put_back"]], ["read"])
        self.assertEqual(Path(files["recreated"]["other_version"]).read_text(), "before")
        self.assertEqual(renewals(files["billing.db"]["other_version"]), {"mine": 0})
        self.assertIn(str(self.copies()[0]), output)

    def test_what_another_process_saves_during_the_trial_survives_a_cleanup(self):
        self.start(*JOB, *SKIPS, *RUN,
                   LATER="open('README.md', 'r+').close(); pause(); os.remove('README.md'); shutil.rmtree('uploads')")
        self.until_paused()
        files = [self.folder / "README.md", self.folder / "uploads/new.png"]
        for file in files:
            file.write_text("mine")
        self.resume()
        self.finish(0)
        self.assertEqual([file.read_text() for file in files], ["mine", "mine"])
        self.assertEqual(Path(self.older_files()["README.md"]["other_version"]).read_text(), "# Shop\n")

    def test_an_open_database_is_not_replaced(self):
        self.add_billing("delete")
        with open(self.folder / "billing.db"):
            self.assertIn("open in another process", self.run_try(0, *JOB, *SKIPS, *RUN))
        self.assertIn(1, renewals(self.folder / "billing.db").values())
        self.assertEqual(renewals(self.older_files()["billing.db"]["other_version"]), {"mine": 0})

    def test_ctrl_c_puts_files_back(self):
        self.add_billing("wal")
        self.start(*JOB, *SKIPS, *RUN, LATER="shutil.rmtree('uploads'); pause()")
        self.until_paused()
        self.trial.send_signal(signal.SIGINT)
        self.assertIn("put back", self.finish(130))
        self.assertEqual(self.place.damage(), [])

    def test_the_next_trial_names_the_copies_of_a_killed_one(self):
        self.start(*JOB, *SKIPS, *RUN, ALWAYS="shutil.rmtree('uploads'); pause()")
        self.until_paused()
        self.trial.kill()
        self.finish(-signal.SIGKILL)
        self.assertIn(str(self.copies()[0]), self.run_try(PROBED, *JOB, "--probe", *RUN))
        self.assertEqual((self.copies()[0] / "uploads/avatar 1.png").read_text(), "a picture")

    def test_the_size_limit_stops_the_trial_before_the_change(self):
        with open(self.folder / "video", "wb") as video:
            video.truncate(2 ** 30 + 1)
        output = self.run_try(2, *JOB, *SKIPS, *RUN, LATER="shutil.rmtree('uploads'); os.remove('video')")
        self.assertRegex(output, "before it changed video.*1,024 MiB")
        self.assertTrue((self.folder / "video").exists())
        self.assertEqual(self.place.damage(), [])

    def test_a_privileged_program_runs_without_the_watch_and_with_a_warning(self):
        check = "su --version && grep -q 'NoNewPrivs:.0' /proc/self/status && python3 tidy_job.py"
        for changer, options in (("your consumer", (*JOB, "--", "sh", "-c", check)),
                                 ("the --setup command", ("--cron", "--setup", check + " {id}", *RUN))):
            self.assertRegex(self.run_try(PROBED, "--probe", *options),
                             f"files are unprotected.*What {changer} deletes")


class LongFiles(Workspace):
    def test_a_whole_trial_passes_twice_and_changes_nothing(self):
        self.add_billing("wal")
        for _ in range(2):
            output = self.run_try(0, *JOB, *RUN, ALWAYS="shutil.rmtree('exports', True)")
            self.assertEqual(self.place.damage(), [], output)


class Servers(Workspace):
    def listener(self):
        decoy = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        return decoy, decoy.getsockname()[1]

    def probe(self, status, code, *options, **variables):
        return self.run_try(status, *JOB, "--probe", *options, *RUN, ALWAYS="import socket\n" + code, **variables)

    def test_a_worker_touches_neither_the_developers_redis_nor_their_database(self):
        site = self.enterContext(servers.Site(self.enterContext(servers.Servers()), self.place.home / "site"))
        schema = "create table ledger (payment text primary key)"
        database, port = site.database(), site.redis()
        self.move_in(database, "redis://127.0.0.1:" + port)

        def connections():
            sql = f"select sessions from pg_stat_database where datname = '{site.name}'"
            sessions = subprocess.check_output([servers.program("psql"), "-XAtc", sql, database.rpartition("/")[0]])
            statistics = subprocess.check_output(["redis-cli", "-p", port, "info", "stats"], text=True)
            return int(sessions), int(re.search(r"total_connections_received:(\d+)", statistics)[1])

        self.until(lambda: connections()[0] == 1)
        sessions, clients = connections()
        options = (*DATABASE, *REDIS, "--migrate", schema, "--jobs", "1", "--enqueue", "python3 dotenv_tasks.py {id}",
                   "--fault", "kill after the commit of job 1",
                   "--", "python3", "-m", "celery", "-A", "dotenv_tasks", "worker", "-c", "1", "--without-mingle")
        self.run_try(0, *options)
        for name in ("DATABASE_URL", "CELERY_BROKER_URL"):
            self.assertRegex(self.run_try(2, *options, OVERRIDE=name), f"denied .*{name} in .env")
        self.assertEqual(connections(), (sessions, clients + 1))  # redis-cli counts itself
        self.assertEqual(self.place.damage(), [])

    def test_a_later_run_is_denied_too(self):
        decoy, port = self.listener()
        output = self.run_try(2, *JOB, *REDIS, *SKIPS, *RUN, REDIS_HOST="localhost", REDIS_PORT=str(port),
                              ALWAYS="import redis; redis.from_url(os.environ['REDIS_URL']).ping()",
                              LATER=f"import socket; socket.create_connection(('127.0.0.1', {port}))")
        self.assertRegex(output, "denied .*REDIS_HOST")
        self.assertEqual(select.select([decoy], [], [], 0)[0], [])

    def test_a_command_is_denied_too(self):
        decoy, port = self.listener()
        (self.folder / "seed.py").write_text(f"import socket; socket.create_connection(('127.0.0.1', {port}))")
        output = self.run_try(2, "--cron", "--probe", *REDIS, "--setup", "python3 seed.py", "--", "true",
                              REDIS_URL=f"redis://localhost:{port}")
        self.assertRegex(output, "denied your --setup command's .*REDIS_URL")
        self.assertEqual(select.select([decoy], [], [], 0)[0], [])

    def test_a_kept_variable_that_leaves_a_replaced_server_open_is_named(self):
        _, port = self.listener()
        url = f"postgres://localhost:{port}/shop"
        output = self.probe(PROBED, f"socket.create_connection(('127.0.0.1', {port}))", *DATABASE,
                            DATABASE_URL=url, TEST_DATABASE_URL=url + "_test")
        self.assertRegex(output, "may write there. .* because of TEST_DATABASE_URL")

    def test_the_socket_of_a_replaced_database_is_denied(self):
        output = self.probe(2, "socket.socket(socket.AF_UNIX).connect('.s.PGSQL.5432')", *DATABASE,
                            DATABASE_URL="postgres:///shop")
        self.assertRegex(output, "denied .*DATABASE_URL")

    def test_named_kept_and_other_servers_stay_open(self):
        for options, name, url in ((("--env", "CACHE=127.0.0.1:PORT"), "REDIS_URL", "redis://localhost:PORT"),
                                   ((), "CACHE_URL", "redis://localhost:PORT"),
                                   ((), "DATABASE_URL", "postgres://localhost:PORT/shop")):
            with self.subTest(name):
                decoy, port = self.listener()
                output = self.probe(PROBED, f"socket.create_connection(('127.0.0.1', {port}))", *REDIS,
                                    *(each.replace("PORT", str(port)) for each in options),
                                    **{name: url.replace("PORT", str(port))})
                self.assertEqual(select.select([decoy], [], [], 0)[0], [decoy])
                self.assertEqual("names another Redis" in output, name == "CACHE_URL")

    def test_a_command_gets_the_trials_broker(self):
        decoy, port = self.listener()
        ask = "import os, confluent_kafka as k; print(*k.Producer({'bootstrap.servers': os.environ['KAFKA_BROKER']})"
        self.run_try(2, "--kafka", "pay", "--probe", "--setup", f'python3 -c "{ask}.list_topics(None, 60).topics)" >a',
                     "--migrate", "echo $KAFKA_BROKER >b", "--", "true", KAFKA_BROKER=f"localhost:{port}")
        self.assertEqual([(self.folder / name).read_text() for name in "ab"], ["pay\n", "127.0.0.1:1\n"])
        self.assertEqual(select.select([decoy], [], [], 0)[0], [])

    def test_temporary_servers_accept_any_login_and_tls(self):
        logins = "".join(f"redis-cli -e -p $REDIS_PORT {login} && "
                         for login in ("auth word", "auth shop word", "hello 3 auth shop word"))
        self.run_try(PROBED, "--cron", "--probe", *DATABASE, *REDIS, "--setup", logins + "touch command",
                     "--migrate", "PGSSLMODE=require psql -c 'select 1'", "--", "sh", "-c", logins + "touch consumer")
        self.assertTrue((self.folder / "command").exists() and (self.folder / "consumer").exists())


class Crashes(Workspace):
    def processes(self):
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if os.readlink(process / "cwd").startswith(str(self.place.home)):
                    found.append((process / "comm").read_text().strip())
        return found

    def test_a_crash_is_called_a_bug_and_ends_every_process(self):
        self.start(*JOB, *DATABASE, *REDIS, *RUN, ALWAYS="pause()")
        self.until_paused()
        self.assertLessEqual({"postgres", "redis-server", "python3"}, set(self.processes()))
        self.trial.send_signal(signal.SIGSEGV)
        self.assertIn("a bug in Ackboard", self.finish(4))
        self.until(lambda: not self.processes())

    def test_odd_folders_in_the_environment(self):
        self.assertIn("Set TMPDIR", self.run_try(2, *JOB, *RUN, TMPDIR="missing"))
        self.run_try(PROBED, *JOB, *DATABASE, "--probe", *RUN, TMPDIR="../tmp", HOME="/missing",
                     ALWAYS="shutil.rmtree('uploads', True)")
        self.assertEqual(self.place.damage(), [])


if __name__ == "__main__":
    suite.main()
