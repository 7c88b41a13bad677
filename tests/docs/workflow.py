#!/usr/bin/env -S python3 -B
"""workflow.py ACKBOARD: runs the shell steps of examples/github-workflow.yml, as an ordinary user in a sample project.

The test must not install or compile anything, so scripts stand in for sudo, pip and `dev ackboard`.
"""
import json
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/try"))
import suite  # noqa: E402
from lived_in import LivedIn  # noqa: E402

ACKBOARD = Path(sys.argv.pop(1)).resolve()
JOBS = yaml.safe_load((ROOT / "examples/github-workflow.yml").read_text())["jobs"]
LOGS_CALL = '#!/bin/sh\necho "${0##*/} $*" >>~/calls\n'
DEV = LOGS_CALL + """test "$1" = setup && exit
install -D ~/bin/ackboard .ackboard/build/release/ackboard && exec .ackboard/build/release/"$@"
"""
# Only skipped time brings back a job of this worker, because Celery's lease takes an hour.
TRIAL = {"database": "temporary", "migrate": "schema.sql", "proxy": {"redis": "temporary"}, "jobs": 1,
         "enqueue": "python3 celery_app.py {id}", "command": "python3 -m celery -A celery_app worker -c 1".split(),
         "skip": "pop,kill at,kill before,kill after the r,kill after the 2,kill after the 3,kill after the a,kill c,"
                 "kill in,b,c,d,f,l,m,o,r,s,t,u"}


class Workflow(unittest.TestCase):
    def setUp(self):
        self.cache = {}

    def new_runner(self):
        place = self.enterContext(LivedIn(ACKBOARD))
        shutil.copytree(ROOT / "tests/try/job_workers", place.folder, dirs_exist_ok=True)
        place.add_old_file("scenarios/design.json", (ROOT / "scenarios/mini-board.json").read_bytes())
        for name, text in {"tools/sudo": LOGS_CALL, "tools/pip": LOGS_CALL, "shop/.ackboard/dev": DEV}.items():
            self.add_program(place.home / name, text.encode())
        place.environment["PATH"] = f"{place.home}/tools:{place.environment['PATH']}"
        subprocess.run("cd .ackboard && git init -q && GIT_COMMITTER_DATE=2026-01-01T00:00Z git -c user.name=A"
                       " -c user.email=a@shop.invalid commit -q --allow-empty -m A --date 2026-01-01T00:00Z",
                       shell=True, check=True, **place.process_options())
        return place

    @staticmethod
    def add_program(path, content):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
        path.chmod(0o755)

    def use_action(self, step, place, outputs):
        action = step["uses"].partition("@")[0]
        if action in ("actions/checkout", "mamba-org/setup-micromamba"):
            return {}
        path = place.folder / step["with"]["path"]
        key = re.sub(r"\$\{\{ (\S+) }}", lambda found: outputs[found[1]], step["with"]["key"])
        self.assertRegex(key, "ubuntu24-X64-[0-9a-f]{40}")
        self.assertIn(action, ("actions/cache/save", "actions/cache/restore"))
        if action.endswith("save"):
            self.cache[key] = path.read_bytes()
        elif key in self.cache:
            self.add_program(path, self.cache[key])
        return {"cache-hit": "true" if key in self.cache else ""}

    def run_script(self, script, place):
        files = {name: Path(place.environment["GITHUB_" + name]) for name in ("OUTPUT", "PATH", "STEP_SUMMARY")}
        for file in files.values():
            file.write_text("")
        self.status = subprocess.run(["bash", "-ec", script], **place.process_options()).returncode or self.status
        self.summary += files["STEP_SUMMARY"].read_text()
        place.environment["PATH"] = ":".join([*files["PATH"].read_text().splitlines(), place.environment["PATH"]])
        return dict(line.split("=", 1) for line in files["OUTPUT"].read_text().splitlines())

    def is_due(self, step, outputs):
        if step.get("if") == "${{ !cancelled() }}":
            return True
        return self.status == 0 and ("if" not in step or outputs[step["if"].removesuffix(" != 'true'")] != "true")

    def run_job(self, name, status, trial=TRIAL):
        """Returns the calls of the scripts that stand in for programs."""
        place, outputs, self.status, self.summary = self.new_runner(), {}, 0, ""
        place.add_old_file("trial.json", json.dumps({"try": trial}).encode())
        self.assertEqual(set(JOBS[name]), {"runs-on", "steps"})
        for step in JOBS[name]["steps"]:
            if self.is_due(step, outputs):
                new = self.run_script(step["run"], place) if "run" in step else self.use_action(step, place, outputs)
                outputs |= {f"steps.{step.get('id')}.outputs.{key}": value for key, value in new.items()}
        self.assertEqual((self.status, place.damage()), (status, []))
        return (place.home / "calls").read_text()

    def test_a_design_is_run_and_searched(self):
        self.assertIn("dev ackboard", self.run_job("design", 0))
        self.assertNotIn("dev ackboard", self.run_job("design", 0))
        self.assertEqual(self.summary.count("Ackboard PASS"), 2)

    @suite.needs("python3 -c 'import celery, psycopg, redis' && which redis-server")
    def test_a_trial_skips_time_with_the_program_that_a_failed_job_has_cached(self):
        self.assertIn("dev ackboard try", self.run_job("try", 2, {"horizon": "soon"}))
        calls = self.run_job("try", 0)
        self.assertNotIn("dev ackboard", calls)
        self.assertRegex(calls, "(?s)apt-get install .* postgresql redis-server.*toolchain.*dev setup base try")
        self.assertRegex(self.summary, r"ran again 6\d min later")


if __name__ == "__main__":
    suite.main()
