#!/usr/bin/env -S python3 -B
"""launchers.py ACKBOARD: the latest Poetry, uv and pnpm use a project's installed dependencies, without an option.

Run it under without_namespaces.py, where the trial's copy of the project has another path.
"""
import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import suite
from workspace_case import JOB, SKIPS, Workspace


class Launchers(Workspace):
    @classmethod
    def setUpClass(cls):
        cls.tools = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="launchers-", dir="/tmp")))
        cls.tools.chmod(0o755)
        subprocess.run([sys.executable, "-m", "venv", cls.tools], check=True)
        subprocess.run([cls.tools / "bin/pip", "install", "--quiet", "poetry", "uv"], check=True)
        subprocess.run(["npm", "install", "--global", "--prefix", cls.tools, "--allow-scripts=pnpm", "pnpm"],
                       check=True)

    def setUp(self):
        super().setUp()
        environment = self.place.environment
        environment.update(PATH=f"{environment['PATH']}:{self.tools}/bin", UV_OFFLINE="1", CI="", GITHUB_ACTIONS="")
        shutil.rmtree(self.folder / ".git")
        (self.folder / ".gitignore").write_text(".venv\nnode_modules\n")
        self.run_as_user("git", "init", "--quiet")

    def install_module(self, environment):
        packages = next(environment.glob("lib/*/site-packages"))
        (packages / "large").mkdir()
        for number in range(2100):
            (packages / "large" / str(number)).touch()
        (packages / "installed.py").touch()

    def test_poetry(self):
        (self.folder / "pyproject.toml").write_text(
            '[project]\nname = "shop"\nversion = "1"\nrequires-python = ">=3.9"\n[tool.poetry]\npackage-mode = false\n')
        self.run_as_user("poetry", "env", "use", "python3")
        environments = self.home / ".cache/pypoetry/virtualenvs"
        self.install_module(next(environments.glob("shop-*")))
        self.run_try(0, *JOB, *SKIPS, "--", "poetry", "run", "python", "tidy_job.py", ALWAYS="import installed")
        self.assertEqual(len(list(environments.glob("shop-*"))), 1)

    def test_uv(self):
        self.run_as_user("uv", "init", "--vcs", "none", "--package", "--name", "pay", ".")
        self.run_as_user("uv", "sync")
        self.install_module(self.folder / ".venv")
        self.run_try(0, *JOB, *SKIPS, "--", "uv", "run", "python", "tidy_job.py", ALWAYS="import installed, pay")

    def test_pnpm(self):
        self.place.add_old_file("pnpm-workspace.yaml", b"packages: [packages/*]\n")
        self.place.add_old_file("packages/money/package.json", b'{"name": "money", "version": "1.0.0"}')
        self.place.add_old_file("packages/money/index.js", b"")
        self.place.add_old_file("package.json", json.dumps({
            "name": "pay", "dependencies": {"money": "workspace:*"},
            "scripts": {"start": "node -r money -e 0 && python3 tidy_job.py"}}).encode())
        self.run_as_user("pnpm", "install", "--offline")
        self.run_try(0, *JOB, *SKIPS, "--", "pnpm", "start")


if __name__ == "__main__":
    suite.main()
