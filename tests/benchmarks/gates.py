#!/usr/bin/env -S python3 -B
"""Times trials with `--quick --jobs 1` beside another build, one at a time. See docs/performance.md."""
import argparse
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
TESTS = ROOT / "tests/try"
sys.path.insert(0, str(TESTS))
from servers import PROGRAM_PATH  # noqa: E402

WORKERS, CORPUS = ROOT / "build/workers", ROOT / "build/corpus"
SHOP = "--webhook /webhook --database temporary --migrate schema.sql --setup setup.sql"
QUEUE = "--database temporary --migrate"
TABLE = f"""{QUEUE} 'schema.sql jobs.sql' --enqueue "psql -qc \\"insert into jobs (payment) values ('{{id}}')\\"" """
REDIS = f"{QUEUE} schema.sql --proxy redis=temporary"


class Cost(NamedTuple):
    seconds: float
    processor_seconds: float  # with the consumer and the servers
    own_seconds: float  # the processor time of Ackboard itself
    statements: int  # only shop.py counts them, and only on request
    starts: str

    def __str__(self):
        return f"{self.seconds:.0f} s" + (f" and {self.starts} starts" if self.starts else "")


def measure(program, folder, words, programs=Path(sys.prefix), counts=False, fails=False, **variables):
    """Runs a trial in a copy of a folder of tests/try. The consumer's programs are in `programs`/bin."""
    with tempfile.TemporaryDirectory() as place, tempfile.NamedTemporaryFile(dir="/dev/shm") as counter:
        shutil.copytree(TESTS / Path(folder).parts[0], Path(place, Path(folder).parts[0]))
        counter.truncate(8)
        environment = dict(os.environ, PATH=f"{programs}/bin:{PROGRAM_PATH}",
                           NODE_PATH=f"{WORKERS}/node_modules", **variables)
        if counts:  # A trial then sees a write to a file, and keeps all its pauses.
            environment["COUNTER"] = counter.name
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        start = time.monotonic()
        with subprocess.Popen([program, "try", "--quick", "--jobs", "1", "--verbose", *shlex.split(words)],
                              cwd=Path(place, folder), env=environment, text=True, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as trial:
            output = trial.stdout.read()
            os.waitid(os.P_PID, trial.pid, os.WEXITED | os.WNOWAIT)
            ticks = Path(f"/proc/{trial.pid}/stat").read_text().rpartition(")")[2].split()[11:13]
            usage = os.wait4(trial.pid, 0)[2]
        if not re.search(r"(?m)^FAIL: " if fails else r"(?m)^PASS\b|Nothing\s+else\s+went\s+wrong", output):
            sys.exit(f"{program} has another result:\n{output}")
        return Cost(time.monotonic() - start, usage.ru_utime + usage.ru_stime,
                    sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK"),
                    int.from_bytes(counter.read(), sys.byteorder),
                    output.rpartition(" starts of your consumer")[0].rpartition(" ")[2])


def print_ratio(title, new, old):
    print(f"try, {title}: {new}, other {old}, ratio {new.seconds / old.seconds:.2f}", flush=True)


def install_workers():
    subprocess.run([TESTS / "job_workers/install.sh", WORKERS], check=True, stdout=sys.stderr)
    return WORKERS / "venv"


def store(options):
    programs = install_workers()
    old, new = (measure(each, "large", "store.json", programs) for each in (options.other, options.program))
    print_ratio("a Django store with a worker", new, old)


def shop(options):
    old, new = (measure(each, "large", "shop.json") for each in (options.other, options.program))
    print_ratio("shop.py", new, old)
    print_ratio("shop.py with --parallel 2", measure(options.program, "large", "shop.json --parallel 2"), old)


def statements(options):
    words = "shop.json --skip kill,twin,replica,race,cross,related,second,late,early"
    old, new = (measure(each, "large", words, counts=True, START="0", ORM="0")
                for each in (options.other, options.program))
    old_time, new_time = (1e6 * each.own_seconds / each.statements for each in (old, new))
    print(f"try, own processor time for each statement: {new_time:.0f} us, other {old_time:.0f} us, "
          f"ratio {new_time / old_time:.2f}", flush=True)


def dj_stripe(options):
    subprocess.run([TESTS / "corpus/install.sh", CORPUS, "dj-stripe"], check=True)
    old, new = (measure(each, "corpus/dj-stripe", "trial.json --secret whsec_test", CORPUS / "dj-stripe")
                for each in (options.other, options.program))
    print_ratio("dj-stripe (target 20 starts)", new, old)


def queues(options):
    programs = install_workers()
    trials = {"a table of jobs": f"{TABLE} -- python3 table_worker.py",
              "Bull": f"{REDIS} --enqueue 'node bull.cjs add' --enqueue-stdin -- node bull.cjs"}
    for title, words in trials.items():
        cost = measure(options.program, "job_workers", words, programs)
        print(f"try, {title}: {cost} (target 20 starts)", flush=True)


def worker_pair(options, words, **more):
    programs = install_workers()
    return [measure(each, "job_workers", words, programs, PYTHONPATH=".", **more)
            for each in (options.program, options.other)]


def horizon(options):
    words = f"{TABLE} --fault 'kill before the commit of job 1' -- python3 table_worker.py"
    new, old = (each.processor_seconds for each in worker_pair(options, words, fails=True, LEASE="1 year"))
    print(f"try, processor time for a lost job: {new:.1f} s, other {old:.1f} s, ratio {new / old:.2f}", flush=True)


def saq(options):
    words = f"{REDIS} --enqueue 'python3 saq_app.py {{id}}' -- saq saq_app.settings"
    print_ratio("a broken SAQ worker", *worker_pair(options, words, fails=True, LATE="1"))


def rq(options):
    words = f"{REDIS} --enqueue 'python3 rq_app.py {{id}}' -- rq worker --url redis://127.0.0.1:{{redis_port}}"
    print_ratio("an RQ worker", *worker_pair(options, words))


def loop(options):
    short, long = (measure(options.program, "large", SHOP + " -- python3 small.py loop", N=rounds, START="0", ORM="0")
                   for rounds in ("50", "500"))
    print(f"try, a loop of 50 and of 500 queries: {short.seconds:.1f} s and {long.seconds:.1f} s, "
          f"factor {long.seconds / short.seconds:.1f} (target 10)", flush=True)


def main():
    rows = {row.__name__: row for row in (horizon, saq, rq, store, shop, statements, dj_stripe, queues, loop)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("other", type=os.path.abspath)
    parser.add_argument("--only", nargs="+", choices=rows, default=rows, help="the rows to measure")
    options = parser.parse_args()
    for name in options.only:
        rows[name](options)


if __name__ == "__main__":
    main()
