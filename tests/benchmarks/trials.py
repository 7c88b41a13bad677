#!/usr/bin/env -S python3 -B
"""Times `ackboard try` against another build, one trial at a time, and counts the starts of the consumer."""
import argparse
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/try"))
import known_trials  # noqa: E402
from generated import deployment, model, population  # noqa: E402
from servers import PROGRAM_PATH, NotInstalled, Servers, Site  # noqa: E402
from trials import existing_path  # noqa: E402

SLOW_START_SECONDS = 2
PASS, FAIL = 0, 1
PATH = os.pathsep.join([PROGRAM_PATH.split(os.pathsep)[0], os.path.dirname(sys.executable), PROGRAM_PATH])


def known(name):
    return lambda site: known_trials.deploy(name, site)


def script(path, *options):
    return lambda site: [*options, "--", "python3", str(ROOT / path)]


# Each function returns the arguments of a trial.
PASSING = {
    "webhook-sqlite": script("examples/webhook_mended.py", "--webhook", "/webhook", "--env", "SHOP_DB=shop.db"),
    "webhook-postgres": known("inbox"),
    "webhook-redis": known("lock"),
    "webhook-outbox": script("tests/try/known/outbox.py", "--webhook", "/webhook", "--quick", "--jobs", "1",
                             "--database", "temporary", "--migrate", str(ROOT / "tests/try/known/outbox.sql"),
                             "--env", "POLL_SECONDS=1", "--env", "LEASE_SECONDS=10"),
    "rabbitmq": script("examples/worker_mended.py", "--queue", "payments"),
    "kafka": script("tests/try/guests/kafka_worker.py", "--kafka", "payments"),
    "lambda": known("poison"),
}
SLOW = {"slow-webhook": "ledger_endpoint", "slow-rabbitmq": "ledger_worker"}
QUICK = {"two-writes": (PASSING["webhook-sqlite"], 0),
         "twenty-queries": (script("tests/benchmarks/twenty_queries.py", "--webhook", "/",
                                   "--database", "temporary"), 4)}


class Cost(NamedTuple):
    """The cost of a trial until its first failure is printed, or else until its end."""
    seconds: float
    starts: int
    status: int

    def __str__(self):
        return f"{self.seconds:.1f} s and {self.starts:g} starts"


def counting_starts(words, log, delay):
    """Makes each start of the consumer append one byte to the log."""
    if "--" not in words:  # Ackboard's own Lambda runtime imports the handler.
        with open(log.with_name("functions.py"), "a") as module:
            module.write(f"open({str(log)!r}, 'ab', 0).write(b'.')\n")
        return words
    command = words.index("--") + 1
    wrapper = 'echo >> "$0"; ' + (f"sleep {delay}; " if delay else "") + 'exec "$@"'
    return [*words[:command], "sh", "-c", wrapper, str(log), *words[command:]]


class Benchmark(Servers):
    def __init__(self, arguments):
        super().__init__()
        self.programs, self.handlers = (arguments.other, arguments.program), arguments.handlers
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="trials-")))

    def measure(self, program, deploy, *options, delay=0, expected=None):
        with Site(self, self.folder / "trial") as site:
            log, output, failure = site.folder / "starts.log", "", None
            log.touch()
            command = [program, "try", *options, *counting_starts(deploy(site), log, delay)]
            start = time.monotonic()
            with subprocess.Popen(command, cwd=site.folder, env={**os.environ, "PATH": PATH}, text=True,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as trial:
                for line in trial.stdout:
                    output += line
                    if not failure and line.startswith("Found: "):
                        failure = time.monotonic() - start, log.stat().st_size
            if expected not in (None, trial.returncode):
                sys.exit(f"{program} exits with status {trial.returncode} instead of {expected}:\n{output}")
            return Cost(*failure or (time.monotonic() - start, log.stat().st_size), trial.returncode)

    def measure_both(self, *arguments, **settings):
        return [self.measure(program, *arguments, **settings) for program in self.programs]

    def redelivery(self, name):
        for case in SLOW.values():
            old, new = self.measure_both(known(case + ":bug"), "--fail-fast", expected=FAIL)
            print(f"try, first failure on any {name}, {case}: {new}, other {old}", flush=True)

    def generated(self, name):
        consumer, pairs = deployment.install(self.folder), []
        for number in self.handlers:
            handler = population.generate(1, number)
            if not model.violation(handler):
                continue
            costs = []
            for program in self.programs:
                if all(each.status == FAIL for each in costs):
                    costs.append(self.measure(program, lambda site: deployment.deploy(handler, consumer, site),
                                              "--fail-fast"))
            both_fail = costs[-1].status == FAIL
            pairs += [costs] if both_fail else []
            print(f"handler {number}:", f"{costs[1]}, other {costs[0]}" if both_fail else "left out", file=sys.stderr)
        if not pairs:
            sys.exit("no handler fails with both programs; choose others with --handlers")
        old, new = (Cost(*map(statistics.median, zip(*costs))) for costs in zip(*pairs))
        print_row(f"median first failure of {len(pairs)} {name} consumers", old, new)

    def slow(self, name):
        deploy, settings = known(SLOW[name]), {"delay": SLOW_START_SECONDS, "expected": PASS}
        old, new = self.measure_both(deploy, **settings)
        print_row(name, old, new)
        divided = self.measure(self.programs[1], deploy, "--parallel", "4", **settings)
        print_row(name + " with --parallel 4", old, divided)

    def quick(self, name):
        deploy, delay = QUICK[name]
        old, new = self.measure_both(deploy, delay=delay, expected=PASS)
        print_row(name, old, new)
        print_row(name + " with --quick", old,
                  self.measure(self.programs[1], deploy, "--quick", delay=delay, expected=PASS))

    def passing(self, name):
        old, new = self.measure_both(PASSING[name], expected=PASS)
        print_row(name, old, new)


def print_row(title, old, new):
    print(f"try, {title}: {new}, other {old}, ratio {new.seconds / old.seconds:.2f}", flush=True)


ROWS = {"redelivery": Benchmark.redelivery, "generated": Benchmark.generated, **dict.fromkeys(QUICK, Benchmark.quick),
        **dict.fromkeys(SLOW, Benchmark.slow), **dict.fromkeys(PASSING, Benchmark.passing)}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=existing_path)
    parser.add_argument("other", type=existing_path)
    parser.add_argument("--only", choices=ROWS, action="append")
    parser.add_argument("--handlers", type=int, nargs="+", default=range(40), metavar="NUMBER",
                        help="generated handlers to choose from (default: the first 40)")
    arguments = parser.parse_args()
    with Benchmark(arguments) as benchmark:
        for name in arguments.only or ROWS:
            try:
                ROWS[name](benchmark, name)
            except NotInstalled as missing:
                print(f"try, {name}: skipped, because {missing} is not installed", flush=True)


if __name__ == "__main__":
    main()
