"""Runs each trial of a test in a new folder, and keeps its report."""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ACKBOARD = os.path.abspath(sys.argv.pop(1))
GUESTS = Path(__file__).resolve().parent / "guests"
STRICT = ("--contract", "{}")
AT_ONCE = ("--contract", '{"accept": {"rerun at once": ["assumed"]}}')  # for --cron without --every


class FolderTrials(unittest.TestCase):
    def new_folder(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_try(self, status, *arguments):
        """Returns the output as one line."""
        result = subprocess.run([ACKBOARD, "try", "--report", "json=report.json", *arguments], cwd=self.folder,
                                text=True, timeout=900, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, status, f"{arguments}\n{result.stdout}")
        return " ".join(result.stdout.split())

    def faults(self, *outcomes):
        report = json.loads((self.folder / "report.json").read_text())
        return {each["fault"].removesuffix(" of job 1") for each in report["faults"]
                if each["outcome"] in outcomes and "same_as" not in each}
