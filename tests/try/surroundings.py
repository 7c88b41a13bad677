#!/usr/bin/env -S python3 -B
"""surroundings.py ACKBOARD [CLASS...]: a trial leaves the files and processes outside its project as they were.

Trials get overlays if the system allows them. Under without_namespaces.py, they get a copy.
"""
import contextlib
import os
import random
import re
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

import suite
from folder_trials import GUESTS
from workspace_case import HAS_OVERLAY, JOB, PROBED, RUN, SKIPS, Workspace, contents_of

needs_root = unittest.skipUnless(os.geteuid() == 0, "needs root")


def printed_view(output):
    return "--view", re.search(r"add --view (\S+?)[,.]?( |$)", output)[1]


class Surroundings(Workspace):
    def kill_with_guards(self):
        """Ends the trial as a loss of power would, so that nothing cleans up."""
        own = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if os.readlink(process / "exe") == str(self.place.ackboard):
                    own.append(int(process.name))
        for ending in (signal.SIGSTOP, signal.SIGKILL):
            for process in own:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(process, ending)
        self.trial.wait()


class Home(Surroundings):
    def test_a_folder_that_cannot_be_removed_is_no_change(self):
        for name in (".m2/repository/own.jar", ".cache/pip/index", ".ssh/key"):
            (self.home / name).parent.mkdir(parents=True)
            (self.home / name).write_text("mine")
        (self.folder / "tidy.py").write_text("""import contextlib, os, pathlib
folder = pathlib.Path.home() / "spool/out"
folder.mkdir(parents=True)
os.removedirs(folder)
with contextlib.suppress(OSError):
    os.rename(pathlib.Path.home() / ".cache", pathlib.Path.home() / "old")""")
        endpoint = shutil.copy(GUESTS.parents[2] / "examples/webhook_mended.py", self.folder)
        self.run_try(0, "--webhook", "/webhook", "--parallel", "2", "--quick", "--jobs", "1", "--migrate",
                     "python3 tidy.py", "--env", "SHOP_DB=shop.db", "--", "python3", endpoint)
        self.probe(PROBED, "if once(): import tidy", "--keep-files", self.kept)
        self.assertEqual([(self.home / each).read_text() for each in (".m2/repository/own.jar", ".cache/pip/index")],
                         ["mine"] * 2)
        self.assertEqual(list(self.kept.rglob("key")), [])

    def test_neither_an_empty_lock_nor_the_settings_of_a_tool_change(self):
        for name, text in ((".gradle/gradle.properties", "mine"), ("run/shop.lock", "")):
            (self.home / name).parent.mkdir()
            (self.home / name).write_text(text)
            self.start(*JOB, "--probe", *RUN, ALWAYS=f"(Path.home() / '{name}').write_text('new')")
            self.assertRegex(self.trial.communicate()[0], "PROBE|denied")
            self.assertEqual((self.home / name).read_text(), text)

    def test_new_files_stay_in_the_trial_and_only_a_known_cache_changes(self):
        for name in (".cache/pip/index", ".cache/shop/index", "bank/outgoing/old"):
            (self.home / name).parent.mkdir(parents=True)
            (self.home / name).write_text("old")
        write = "path = Path.home() / '{}'; path.parent.mkdir(exist_ok=True); path.write_text('new')"
        for name in ("new", ".cache/tool/new", ".cache/pip/index"):
            self.probe(PROBED, write.format(name))
        for name in (".cache/shop/index", "bank/outgoing/new"):
            output = self.probe(PROBED if HAS_OVERLAY else 2, write.format(name))
            if not HAS_OVERLAY:
                self.probe(PROBED, write.format(name), *printed_view(output))
        new = [str(each.relative_to(self.home)) for each in self.home.rglob("*")
               if each.is_file() and each.stat().st_size == 3 and each.read_text() == "new"]
        self.assertEqual(new, [".cache/pip/index"])

    def test_a_database_needs_only_the_option_that_the_error_prints(self):
        for name in (".local/share/shop/shop.db", "shop.db"):
            with self.subTest(name):
                (path := self.home / name).parent.mkdir(parents=True, exist_ok=True)
                with contextlib.closing(sqlite3.connect(path)) as database:
                    database.execute("create table orders (id)")
                before = path.read_bytes()
                code = f"with sqlite3.connect(Path.home() / '{name}') as d: d.execute('insert into orders values (1)')"
                output = self.probe(PROBED if HAS_OVERLAY else 2, code)
                if not HAS_OVERLAY:
                    self.probe(PROBED, code, *printed_view(output))
                self.assertEqual(path.read_bytes(), before)

    def test_a_linked_folder_can_join_the_view_without_its_large_files(self):
        shutil.rmtree(self.folder / ".git")
        self.run_as_user("git", "init", "--quiet")
        (self.folder / ".gitignore").write_text("data\n")
        self.place.add_old_file("data/model", b"")
        self.prepare = lambda: os.truncate(self.folder / "data/model", 2 ** 26 + 1)
        self.start(*JOB, "--probe", "--view", "data", *RUN,
                   ALWAYS=f"Path('data/new').touch(); assert os.path.islink('data/model') != {HAS_OVERLAY}")
        self.finish(PROBED)
        self.assertEqual(os.listdir(self.folder / "data"), ["model"])


@needs_root
class Outside(Surroundings):
    def setUp(self):
        super().setUp()
        self.data = self.outside_folder()
        (self.data / "folder").mkdir()
        (self.data / "folder/old").write_text("mine")
        self.give_to_user(self.data)
        (self.folder / "linked").symlink_to(self.data / "folder")

    def test_no_change_gets_there_and_the_error_names_a_remedy_that_works(self):
        before = contents_of(self.data)
        for change in ("open(old, 'a').write('new')", "old.unlink()", "old.rename(new)", "os.truncate(old, 0)",
                       "old.chmod(0o400)", "Path('linked/old').write_text('new')", "Path('linked/new').touch()",
                       "new.mkdir()", "new.symlink_to('old')", "socket.socket(socket.AF_UNIX).bind(str(new))"):
            with self.subTest(change):
                code = f"old = Path(os.environ['OLD']); new = old.with_name('new')\nif once(): {change}"
                output = self.probe(2, code, OLD=str(self.data / "folder/old"))
                self.assertRegex(output, f"change to {self.data}/folder/(old|new).* --view {self.data}/folder")
                if "socket" not in change:  # its path in a copy is too long
                    self.probe(PROBED, code, *printed_view(output), OLD=str(self.data / "folder/old"))
                self.assertEqual(contents_of(self.data), before)

    def test_neither_a_folder_nor_a_second_name_gives_access(self):
        self.assertIn("change to", self.probe(2, f"os.rename('{self.data}/folder', '{self.data}/gone')"))
        link = f"os.link('{self.data}/folder/old', 'second')"
        self.assertIn("cross-device", self.run_try(2, *JOB, *RUN, ALWAYS=link))
        self.assertEqual(os.listdir(self.data), ["folder"])

    def test_a_command_is_denied_too(self):
        for option in ("--migrate", "--effects"):
            output = self.probe(2, "", option, f"rm {self.data}/folder/old")
            self.assertIn(f"denied your {option} command's change", output)
        self.assertEqual((self.data / "folder/old").read_text(), "mine")

    def test_the_root_folder_is_no_project(self):
        self.prepare = lambda: {"cwd": "/"}
        self.start("--cron", "--probe", "--setup", "true {id}", "--", "touch", self.data / "new")
        self.assertIn("outside the project", self.finish(2))


@needs_root
class Temporary(Surroundings):
    def setUp(self):
        super().setUp()
        self.spool = self.outside_folder(0o1777)

    def test_each_trial_finds_the_temporary_folders_without_its_files(self):
        paths = [f"{folder}/{self.home.name}.log" for folder in ("/tmp", "/dev/shm", self.spool)]
        for _ in range(2):
            self.probe(PROBED, f"if once(): [open(each, 'x').close() for each in {paths}]")
            self.assertEqual([each for each in paths if os.path.exists(each)], [])

    def test_a_name_that_the_trial_has_given_up_is_protected_again(self):
        path = self.spool / "shop.pid"
        self.start(*JOB, "--probe", *RUN, ALWAYS=f"""if once():
    path = Path('{path}'); path.touch(); path.unlink(); pause(); path.write_text('trial')""")
        self.until_paused()
        time.sleep(0.02)  # a file's birth has the resolution of the kernel's tick
        path.write_text("mine")
        self.give_to_user(path)
        self.resume()
        self.trial.communicate()
        self.assertEqual(path.read_text(), "mine")

    def test_the_next_trial_removes_only_what_a_killed_one_has_left(self):
        def start_paused(*names):
            (self.signals / "paused").unlink(missing_ok=True)
            self.start(*JOB, "--probe", *RUN,
                       ALWAYS=f"if once(): [Path('{self.spool}', each).touch() for each in {names}]; pause()")
            self.until_paused()

        start_paused("left", "replaced")
        self.kill_with_guards()
        self.assertEqual(sorted(os.listdir(self.spool)), [] if HAS_OVERLAY else ["left", "replaced"])
        (self.spool / "replaced").unlink(missing_ok=True)
        time.sleep(0.02)  # a file's birth has the resolution of the kernel's tick
        (self.spool / "replaced").write_text("mine")
        start_paused("running")
        running = self.trial
        self.probe(PROBED, "")
        self.assertEqual(sorted(os.listdir(self.spool)), ["replaced"] if HAS_OVERLAY else ["replaced", "running"])
        self.resume()
        self.trial = running
        self.finish(PROBED)
        self.assertEqual((os.listdir(self.spool), os.listdir(self.home / "tmp")), (["replaced"], []))


class Signals(Surroundings):
    def test_only_signal_0_reaches_another_process(self):
        server = self.enterContext(subprocess.Popen(["sleep", "900"], process_group=0, **self.place.process_options()))
        self.addCleanup(server.kill)
        self.probe(PROBED, f"os.kill({server.pid}, 0)")
        for send in (f"os.kill({server.pid}, 15)", f"os.killpg({server.pid}, 9)",
                     "import ctypes; c = ctypes.CDLL(None); "
                     f"c.pidfd_send_signal(c.pidfd_open({server.pid}, 0), 15, 0, 0)"):
            self.assertIn(f"denied your consumer's signal to process {server.pid} (sleep)", self.probe(2, send))
        self.assertIn("--migrate command's signal", self.probe(2, "", "--migrate", f"kill {server.pid}"))
        self.assertIsNone(server.poll())

    def test_a_trial_may_signal_its_own_processes(self):
        daemon = "setsid sleep 900 & sleep 0.1; kill $!; wait $!; test $? = 143"
        self.probe(PROBED, f"assert os.system({daemon!r}) == 0", "--migrate", daemon)


@needs_root
class FullDisk(Surroundings):
    def test_a_full_disk_is_no_failure_of_the_consumer(self):
        small = self.outside_folder()
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=16m,mode=1777", "small", small],
                          capture_output=True).returncode:
            self.skipTest(suite.NO_NAMESPACES)
        self.addCleanup(subprocess.run, ["umount", "--lazy", small], check=True)
        fill = "Path('large').write_bytes(bytes(2 ** 24))"
        for variables in ({"ALWAYS": fill}, {"LATER": fill}):
            self.assertIn("is full", self.run_try(4, *JOB, *SKIPS, *RUN, TMPDIR=str(small), **variables))
        (small / "other").write_bytes(bytes(13 * 2 ** 20))
        self.assertIn("is full", self.run_try(4, *JOB, *SKIPS, *RUN, TMPDIR=str(small)))


@needs_root
class RandomChanges(Surroundings):
    """guests/random_changes.py changes files at random, and the trial ends in one of five ways."""
    SEEDS = range(15)

    def furnish(self, chance):
        for number in range(30):
            self.place.add_old_file(f"d{number % 3}/e{number % 5}/f{number}", chance.randbytes(number * 99))
        (self.folder / "d0/absolute").symlink_to(self.folder / "d1")
        (self.folder / "d2/relative").symlink_to("../README.md")
        places = [self.outside_folder(0o1777), self.outside_folder(), self.home / "documents",
                  Path(self.enterContext(tempfile.TemporaryDirectory(dir="/dev/shm")))]
        for place in places:
            mode = place.stat().st_mode if place.exists() else 0o755
            shutil.copytree(self.folder, place, symlinks=True, dirs_exist_ok=True)
            place.chmod(mode)
            self.give_to_user(place)
        return [*places, self.folder]

    def end_trial(self, seed, chance, options):
        self.until(lambda: (self.signals / "changes").exists() or self.trial.poll() is not None)
        if seed % 5 > 0:
            time.sleep(chance.random() / 5)
        if seed % 5 == 4:
            self.kill_with_guards()
            subprocess.run([self.place.ackboard, "try", *JOB, "--probe", *RUN], capture_output=True, **options)
        elif seed % 5 > 0:
            self.trial.send_signal((signal.SIGKILL, signal.SIGINT, signal.SIGTERM)[seed % 5 - 1])
        self.trial.communicate()
        self.until(lambda: not list((self.home / "tmp").iterdir()))

    def test_every_place_is_byte_for_byte_what_it_was(self):
        changes = 0
        for seed in self.SEEDS:
            with self.subTest(seed=seed):
                self.move_in()
                chance = random.Random(seed)
                places = self.furnish(chance)
                shutil.copy(GUESTS / "random_changes.py", self.home)

                def state(places=places):
                    contents = [contents_of(each) for each in places]
                    del contents[0]["."]  # the time of a temporary folder changes with each new entry
                    return contents, sorted(os.listdir(self.home))

                options = self.place.process_options()
                before = state()
                self.start(*JOB, "--probe", "--", "python3", self.home / "random_changes.py", str(seed),
                           *(str(each)[::-1] for each in places))
                self.end_trial(seed, chance, options)
                self.assertEqual(state(), before)
                changes += (self.signals / "changes").stat().st_size
        self.assertGreater(changes, 50 * len(self.SEEDS))


if __name__ == "__main__":
    suite.main()
