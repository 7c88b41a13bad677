"""Times `ackboard try` against an older build, alternating between them: trials.py OLD NEW [REPEATS]."""
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

EXAMPLES = Path(__file__).resolve().parents[2] / "examples"
NAIVE = [sys.executable, str(EXAMPLES / "webhook_naive.py")]
# The name, the consumer, its exit status, and the target for new time over old time.
TRIALS = [
    ("webhook_naive.py", NAIVE, 1, 0.5),
    ("webhook_mended.py", [sys.executable, str(EXAMPLES / "webhook_mended.py")], 0, 1.0),
    ("webhook_naive.py, 2 s to start", ["sh", "-c", 'sleep 2; exec "$@"', "sh", *NAIVE], 1, 0.5),
]


def seconds(program: str, consumer: list[str], status: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        start = time.monotonic()
        command = [program, "try", "--webhook", "/webhook", "--", *consumer]
        done = subprocess.run(
            command, env={**os.environ, "SHOP_DB": folder + "/shop.db"}, capture_output=True, text=True, check=False
        )
        if done.returncode != status:
            sys.exit(done.stdout + done.stderr)
        return time.monotonic() - start


for name, consumer, status, target in TRIALS:
    repeats = 1 if consumer[0] == "sh" else int(sys.argv[3]) if len(sys.argv) > 3 else 3
    pairs = [[seconds(program, consumer, status) for program in sys.argv[1:3]] for _ in range(repeats)]
    old, new = min(pair[0] for pair in pairs), min(pair[1] for pair in pairs)
    print(f"{name}: {old:.1f} s, now {new:.1f} s, ratio {new / old:.2f} (target {target})", flush=True)
