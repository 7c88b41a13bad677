"""Runs a script's unittest classes so that CTest sees a skip, which unittest itself counts as a success."""
import subprocess
import sys
import unittest

SKIPPED = 77
NO_NAMESPACES = "this system forbids network namespaces"


def needs(command):
    return unittest.skipIf(subprocess.run(command, shell=True, capture_output=True).returncode, f"needs: {command}")


def skip(*reasons):
    for reason in reasons:
        print("SKIPPED:", reason)
    sys.exit(SKIPPED)


def main():
    result = unittest.main(exit=False).result
    if result.wasSuccessful() and result.skipped:
        skip(*sorted({reason for _, reason in result.skipped}))
    sys.exit(0 if result.wasSuccessful() and result.testsRun else 1)
