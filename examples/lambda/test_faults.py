"""A trial as a pytest test. Install the wheel from `./dev package`, then run `pytest`, which shows any failure."""
import subprocess
from pathlib import Path


def test_each_payment_is_charged_once() -> None:
    assert subprocess.run(["ackboard", "try", "trial.json"], cwd=Path(__file__).parent).returncode == 0
