"""A trial as a pytest test. Install the wheel, then run `pytest`, which shows the report if the trial fails."""
import subprocess
from pathlib import Path


def test_each_payment_is_charged_once() -> None:
    assert subprocess.run(["ackboard", "try", "trial.json"], cwd=Path(__file__).parent).returncode == 0
