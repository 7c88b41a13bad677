#!/usr/bin/env -S python3 -B
"""workspace.py ACKBOARD [CLASS...]: a trial leaves a developer's files as they were.

Trials get an overlay if the system allows one. Under without_namespaces.py, they get a copy.
"""
import contextlib
import json
import os
import shutil
import signal
import sqlite3
import subprocess
import time
import unittest
from pathlib import Path

import suite
import without_namespaces
from folder_trials import GUESTS
from workspace_case import DATABASE, HAS_OVERLAY, JOB, PROBED, REDIS, RUN, SKIPS, Workspace, contents_of, renewals

CLEANUP = "shutil.rmtree('uploads'); Path('README.md').write_text('future')"


def add_billing(place, journal_mode):
    """With a write-ahead log, the developer's row is only in that log."""
    with contextlib.closing(sqlite3.connect(place.home / "source.db", isolation_level=None)) as database:
        database.execute("pragma journal_mode = " + journal_mode)
        database.execute("create table renewals (id primary key, due, paid default 0, locked_until default 0)")
        database.execute("insert into renewals (id, due) values ('mine', ?)", [time.time() + 300 * 86400])
        for part in place.home.glob("source.db*"):
            place.add_old_file(part.name.replace("source", "billing"), part.read_bytes())


class Files(Workspace):
    def test_a_cleanup_changes_only_the_view_whose_files_can_be_kept(self):
        for name in ("rates.json", "index", "cut", "moved/a/b", "linked"):
            self.place.add_old_file(name, b"before")
        (self.folder / "through").symlink_to(self.folder / "linked")
        os.link(self.folder / "rates.json", self.folder / "other name")
        self.run_try(0, *JOB, *SKIPS, "--keep-files", self.kept, *RUN, LATER="""
shutil.rmtree('uploads'); os.system('find exports -type f -delete'); os.chmod('README.md', 0o400)
os.rename('moved', 'trash'); assert not os.path.exists('moved')
Path('rates.json').write_text('future'); Path('through').write_text('future'); os.truncate('cut', 1)
Path('index.new').write_text('future'); os.replace('index.new', 'index')
with open('log/development.log', 'a') as log: log.write('Tidied')
os.mkdir('uploads'); assert os.listdir('uploads') == []""")
        files = {str(each.relative_to(self.kept)): each.read_bytes() for each in self.kept.rglob("*") if each.is_file()}
        self.assertEqual(set(renewals(self.kept / "billing.db").values()), {1})
        del files["billing.db"]
        self.assertEqual(files, {"rates.json": b"future", "linked": b"future", "index": b"future", "cut": b"b",
                                 "trash/a/b": b"before", "log/development.log": b"Listening\nTidied", "tidied": b""})
        self.assertIn("new or empty folder", self.probe(2, "", "--keep-files", "."))

    def test_an_older_database_is_read_and_stays_as_it_was_also_while_it_is_open(self):
        for mode in ("delete", "wal"):
            with self.subTest(mode):
                self.move_in()
                add_billing(self.place, mode)
                with open(self.folder / "billing.db"):
                    self.run_try(0, *JOB, *SKIPS, "--keep-files", self.kept, *RUN)
                paid = renewals(self.kept / "billing.db")
                self.assertEqual((paid.pop("mine"), set(paid.values())), (0, {1}))

    def test_each_trial_starts_from_the_same_files_and_shares_them_with_its_commands(self):
        migrate = 'mkdir made "$TMPDIR/made" && rm README.md'
        check = "assert os.path.isdir('made') and not os.path.exists('README.md')"
        for _ in range(2):
            self.probe(PROBED, check, "--migrate", migrate)
        self.assertEqual(list((self.home / "tmp").iterdir()), [])

    def test_the_project_is_the_git_work_tree_and_reports_go_to_the_real_folder(self):
        (self.folder / "service").mkdir()
        self.prepare = lambda: {"cwd": self.folder / "service"}
        self.start("--cron", "--probe", "--setup", "python3 ../tidy_job.py {id}", "--report", "json=report.json",
                   "--", "python3", "../tidy_job.py", ALWAYS="shutil.rmtree('../uploads', True)")
        self.finish(PROBED)
        self.assertEqual(self.place.damage(), [])
        self.assertEqual(os.listdir(self.folder / "service"), ["report.json"])

    def test_a_linked_work_tree_leaves_its_repository_alone(self):
        repository = self.home / "repository/.git/worktrees/shop"
        repository.mkdir(parents=True)
        (repository / "index").write_text("staged")
        self.probe(PROBED, f"""
try: open('{repository}/index.lock', 'x').close(); os.rename('{repository}/index.lock', '{repository}/index')
except PermissionError: pass""")
        self.assertEqual({each.name: each.read_text() for each in repository.iterdir()}, {"index": "staged"})

    def test_the_developer_keeps_working_during_a_trial(self):
        self.start(*JOB, *SKIPS, *RUN, LATER="open('README.md', 'r+').close(); pause(); " + CLEANUP)
        self.until_paused()
        (self.folder / "uploads").rename(self.folder / "uploads.old")
        (self.folder / "uploads").mkdir()
        for name in ("README.md", "uploads/new.png"):
            (self.folder / name).write_text("mine")
        self.before = contents_of(self.folder)
        self.resume()
        self.trial.communicate()
        self.assert_untouched()

    def test_a_renamed_project_and_a_new_folder_in_its_place_stay_as_they_are(self):
        self.start(*JOB, *SKIPS, *RUN, LATER=f"pause(); Path('{self.folder}/README.md').write_text('future')")
        self.until_paused()
        moved = self.folder.rename(self.home / "moved")
        subprocess.run(["cp", "-a", moved, self.folder], check=True)
        self.resume()
        self.finish(0)
        self.assertEqual([contents_of(moved), contents_of(self.folder)], [self.before] * 2)

    def test_a_second_trial_runs_beside_the_first(self):
        self.start(*JOB, *SKIPS, *RUN, LATER=CLEANUP + "; pause()")
        self.until_paused()
        first = self.trial
        self.run_try(0, *JOB, *SKIPS, *RUN, LATER=CLEANUP)
        self.resume()
        self.trial = first
        self.finish(0)
        self.assert_untouched()

    def test_each_copy_of_parallel_has_its_own_view(self):
        output = self.run_try(0, "--webhook", "/webhook", "--parallel", "2", "--quick", "--jobs", "1", "--migrate",
                              "echo new > README.md", "--env", "SHOP_DB=shop.db", "--", "sh", "-c",
                              "grep -q new README.md && exec python3 " + shutil.copy(
                                  GUESTS.parents[2] / "examples/webhook_mended.py", self.folder))
        self.assertNotIn("serially", output)

    def test_the_project_may_contain_the_temporary_folder(self):
        (self.folder / "tmp").mkdir()
        self.run_try(0, *JOB, *SKIPS, *RUN, LATER=CLEANUP, TMPDIR=str(self.folder / "tmp"))

    def test_the_projects_path_leads_into_the_view_and_reports_have_the_real_one(self):
        self.place.add_old_file("settings/.env", f"DATA={self.folder}/data.txt\n".encode())
        code = """
Path(os.environ['GITHUB_WORKSPACE'], 'README.md').write_text('new'); assert Path('README.md').read_text() == 'new'
Path(Path('settings/.env').read_text().strip()[5:]).touch(); assert os.path.exists('data.txt')
raise SystemExit('stopped in ' + os.path.abspath('here'))"""
        output = self.run_try(2, *JOB, "--env", f"BILLING={self.folder}/billing.db", "--", "python3",
                              self.folder / "tidy_job.py", ALWAYS=code)
        self.assertIn(f"stopped in {self.folder}/here", output)

    def test_a_path_in_the_code_never_reaches_the_real_project(self):
        path = f"Path({str(self.folder)[:4]!r} + {str(self.folder)[4:]!r})"
        self.place.add_old_file("__pycache__/a.pyc", b"before")
        quiet = f"try: ({path} / '__pycache__/a.pyc').write_text('new')\nexcept PermissionError: pass"
        self.probe(PROBED, quiet)
        for change in ("/ 'README.md').unlink(True)", "/ 'new').touch()", "/ 'README.md').chmod(0o400)"):
            output = self.probe(PROBED if HAS_OVERLAY else 2, f"({path} {change}")
            self.assertEqual("which is your real file" in output, not HAS_OVERLAY)


class Edits(Workspace):
    def edit_during_trial(self, status, name):
        self.start(*JOB, *SKIPS, *RUN, LATER="pause(); import module")
        self.until_paused()
        (self.folder / name).write_text("raise SystemExit(")
        self.resume()
        return self.finish(status)

    def test_the_verdict_is_that_of_the_code_at_the_start(self):
        self.place.add_old_file("module.py", b"")
        self.edit_during_trial(0, "tidy_job.py")

    def test_an_overlay_names_an_edited_file_that_is_too_large_to_freeze(self):
        self.place.add_old_file("module.py", b"#" * 2 ** 21)
        output = self.edit_during_trial(2 if HAS_OVERLAY else 0, "module.py")
        self.assertEqual("module.py was changed during the trial" in output, HAS_OVERLAY)


class Dependencies(Workspace):
    """Large folders that Git ignores, with paths that lead back into the project."""

    def setUp(self):
        super().setUp()
        shutil.rmtree(self.folder / ".git")
        self.run_as_user("git", "init", "--quiet")
        (self.folder / ".gitignore").write_text("/.venv\nnode_modules\n/videos\n")
        for package in ("by_path", "by_finder"):
            self.place.add_old_file(f"src/{package}/{package}.py", b"open(__file__ + '.written', 'w').close()\n")

    def enlarge(self, folder):
        (folder / "large").mkdir(parents=True)
        for number in range(2100):
            (folder / "large" / str(number)).touch()

    def add_environment(self, folder):
        self.run_as_user("python3", "-m", "venv", "--without-pip", folder)
        packages = next(folder.glob("lib/*/site-packages"))
        self.enlarge(packages)
        (packages / "by_path.pth").write_text(f"{self.folder}/src/by_path\nimport __editable___shop_finder\n")
        (packages / "__editable___shop_finder.py").write_text(f"""import importlib.util, sys
MAPPING = {{'by_finder': '{self.folder}/src/by_finder/by_finder.py'}}
class Finder:
    def find_spec(name, *_):
        return importlib.util.spec_from_file_location(name, MAPPING[name]) if name in MAPPING else None
sys.meta_path.append(Finder)""")
        (folder / "bin/bill").write_text(f"#!{folder}/bin/python\nimport by_path, by_finder, runpy, sys\n"
                                         "assert sys.prefix != sys.base_prefix\nrunpy.run_path('tidy_job.py')")
        (folder / "bin/bill").chmod(0o755)

    def test_editable_installs_and_script_headers_lead_into_the_view(self):
        for environment in (self.folder / ".venv", self.home / "environment"):
            with self.subTest(environment.name):
                self.add_environment(environment)
                shutil.rmtree(self.kept, ignore_errors=True)
                self.run_try(PROBED, *JOB, "--probe", "--keep-files", self.kept, "--", "bill",
                             PATH=f"{environment}/bin:{self.place.environment['PATH']}")
                self.assertEqual(sorted(each.name for each in self.kept.rglob("*.written")),
                                 ["by_finder.py.written", "by_path.py.written"])

    def test_npm_start_and_workspace_links_lead_into_the_view(self):
        self.enlarge(self.folder / "node_modules")
        (self.folder / "node_modules/@shop").mkdir()
        for name, target in (("relative", "../../packages/relative"), ("absolute", self.folder / "packages/absolute")):
            self.place.add_old_file(f"packages/{name}/index.js",
                                    b"require('fs').writeFileSync(__dirname + '/written', '')")
            (self.folder / "node_modules/@shop" / name).symlink_to(target)
        start = "node -r @shop/relative -r @shop/absolute -e 0 && python3 tidy_job.py"
        (self.folder / "package.json").write_text(json.dumps({"scripts": {"start": start}}))
        self.run_try(PROBED, *JOB, "--probe", "--keep-files", self.kept, "--", "npm", "start", CI="", GITHUB_ACTIONS="")
        self.assertEqual(len(list(self.kept.glob("packages/*/written"))), 2)

    def test_only_a_copy_has_a_size_limit_and_links_do_not_count(self):
        self.enlarge(self.folder / "videos")
        self.prepare = lambda: os.truncate(video, 2 ** 30 + 1)
        for name, status in (("videos/a", PROBED), ("a", PROBED if HAS_OVERLAY else 2)):
            (video := self.folder / name).touch()
            self.start(*JOB, "--probe", *RUN, ALWAYS="assert os.path.getsize('videos/a') > 2 ** 30")
            self.assertEqual("1,024 MiB" in self.finish(status), status == 2)

    def test_a_change_in_a_linked_folder_names_a_remedy_that_works(self):
        self.enlarge(self.folder / "videos")
        change = "Path('videos/large/1').write_text('new')"
        self.assertEqual("add --view videos" in self.probe(PROBED if HAS_OVERLAY else 2, change), not HAS_OVERLAY)
        self.probe(PROBED, change, "--view", "videos")


@unittest.skipUnless(os.geteuid() == 0, "needs root")
class OtherOwners(Workspace):
    CHANGES = """
for folder in ('of_group', 'of_group/inner', 'of_user'):
    open(folder + '/file', 'a').write('new'); Path(folder, 'new').touch()
    assert Path(folder, 'file').read_text().startswith('oldnew')
if once():
    os.rename('closed', 'moved')
    os.rename('of_group/inner', 'of_group/outer'); os.rename('of_group/outer', 'of_group/inner')
assert not os.access('moved', os.W_OK) or os.geteuid() == 0"""

    def give_away(self):
        for folder, user, group, mode in (("of_group", -1, 4242, 0o775), ("of_user", 4241, 4242, 0o775)):
            for path in (self.folder / folder, *(self.folder / folder).rglob("*")):
                os.chown(path, user, group)
                path.chmod(mode)
        os.chown(self.folder / "closed", 0, 0)
        return {"extra_groups": [4242]}

    def setUp(self):
        super().setUp()
        for name in ("of_group/file", "of_group/inner/file", "of_user/file", "closed"):
            self.place.add_old_file(name, b"old")

    def test_files_of_another_user_and_group_change_as_they_would_outside(self):
        self.prepare = self.give_away
        self.probe(PROBED, self.CHANGES)

    def test_root_needs_no_user_namespace(self):
        self.prepare = lambda: {**self.give_away(), "user": 0, "group": 0}
        self.probe(PROBED, self.CHANGES + """
assert os.stat('of_user/file').st_uid == 4241 and Path('/proc/self/uid_map').read_text().split()[2] != '1'""")

    @unittest.skipUnless(subprocess.run(["unshare", "--mount", "mount", "-t", "tmpfs", "t", "/mnt"],
                                        capture_output=True).returncode == 0, suite.NO_NAMESPACES)
    def test_a_mount_below_the_project_is_in_the_view(self):
        os.unshare(os.CLONE_NEWNS)  # the mount would keep the trials of other tests from covering /tmp
        subprocess.run(["mount", "--make-rprivate", "/"], check=True)
        subprocess.run(["mount", "-t", "tmpfs", "volume", self.folder / "uploads"], check=True)
        self.addCleanup(subprocess.run, ["umount", self.folder / "uploads"], check=True)
        (self.folder / "uploads/mounted").write_text("mine")
        for account in ({}, {"user": 0, "group": 0}):
            self.prepare = account.copy
            self.probe(PROBED, "if once(): os.remove('uploads/mounted')")


class Unprotected(Workspace):
    def test_a_privileged_program_needs_the_option(self):
        check = "su --version && grep -q 'NoNewPrivs:.0' /proc/self/status && python3 tidy_job.py"
        for caller, options in (("your consumer", (*JOB, "--", "sh", "-c", check)),
                                ("your --setup command", ("--cron", "--setup", check + " {id}", *RUN)),
                                ("your --migrate command", (*JOB, "--migrate", check + " old", *RUN))):
            with self.subTest(caller):
                self.move_in()
                self.assertRegex(self.run_try(2, "--probe", *options), f"{caller} runs .*su.* add --unprotected")
                self.start("--probe", "--unprotected", *options)
                self.finish(PROBED)

    def test_a_consumer_of_start_needs_the_option(self):
        output = self.run_try(2, "--webhook", "/w", "--start", "touch {name}", "--signal", "kill -{signal} {name}")
        self.assertRegex(output, "consumer of --start.* add --unprotected")

    def test_a_system_without_a_watch_needs_the_option(self):
        def refuse():
            without_namespaces.refuse(without_namespaces.SECCOMP)

        output = self.run_try(2, *JOB, "--probe", "--migrate", "rm README.md", *RUN, before_exec=refuse)
        self.assertRegex(output, "refuses a seccomp listener.* add --unprotected")
        self.start(*JOB, "--probe", "--unprotected", *RUN, before_exec=refuse)
        self.finish(PROBED)

    def test_the_option_lets_a_trial_change_a_disposable_checkout(self):
        self.start(*JOB, *SKIPS, "--unprotected", *RUN, LATER=CLEANUP)
        self.finish(0)
        self.assertEqual(len(self.place.damage()), 2)


class LongFiles(Workspace):
    def test_a_whole_trial_passes_twice_and_changes_nothing(self):
        add_billing(self.place, "wal")
        for _ in range(2):
            self.run_try(0, *JOB, *RUN, ALWAYS="shutil.rmtree('exports', True)")


class Crashes(Workspace):
    def processes(self):
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if os.readlink(process / "cwd").startswith(str(self.home)):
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
