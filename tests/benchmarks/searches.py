#!/usr/bin/env python3
"""Compares the processor time of the default search in two builds, on one thread.

usage: searches.py OLD NEW [--templates]

Each build searches its own version of each template.
The exit status is 1 if NEW takes more than 1.5 times as long for any.
Without --templates, NEW then searches some large files.
Each time is the least of three runs, which alternate between the builds.
"""
import os
import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
MOST_RATIO = 1.5
RANDOM_TRAFFIC = ["scenarios/designs/rabbitmq-postgres-card.json", "--variant", "payment-id",
                  "--set", "board.worker.replicas=3", "--set", "board.shop.arrivals=poisson 5/s",
                  "--set", 'board.bank.handling_time={"p50": "150 ms", "p99": "900 ms"}']
LARGE = ["scenarios/idempotent-consumer.json", "tests/data/findings/search/stripe-random-arrivals.json",
         "tests/data/findings/search/kafka-orders.json"]


def measure(program, arguments):
    """Returns processor seconds and peak megabytes."""
    process = subprocess.Popen([os.path.abspath(program), "search", "--threads", "1", *arguments], cwd=ROOT,
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    if os.waitstatus_to_exitcode(status) not in (0, 1):
        sys.exit(f"{program} has no result for {arguments}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def show(name, searches):
    """Takes one or two pairs of a program and its arguments, and returns the last time divided by the first."""
    runs = [[measure(*search) for search in searches] for _ in range(3)]
    least = [min(each) for each in zip(*runs)]
    ratio = least[-1][0] / least[0][0]
    print(f"{name:28}", *(f"{seconds:6.2f} s {megabytes:4.0f} MB" for seconds, megabytes in least),
          f"{ratio:6.2f} times" if len(least) == 2 else "", flush=True)
    return ratio


def show_template(name, programs):
    with tempfile.TemporaryDirectory() as folder:
        searches = []
        for number, program in enumerate(programs):
            path = os.path.join(folder, f"{number}.json")
            command = [program, "new", path, *(["--template", name] if name else [])]
            if subprocess.run(command, capture_output=True, check=program == programs[-1]).returncode == 0:
                searches.append((program, [path]))
        return show(name or "starter", searches)


def show_large_files(old, new):
    for jobs in (20, 2000, 20000):
        arguments = [*RANDOM_TRAFFIC, "--set", f"board.shop.jobs={jobs}"]
        show(f"{jobs} random arrivals", [(program, arguments) for program in ([old, new] if jobs == 20 else [new])])
    for file in LARGE:
        show(pathlib.Path(file).stem, [(new, [file])])


def main():
    if len(sys.argv) < 3 or sys.argv[3:] not in ([], ["--templates"]):
        sys.exit(__doc__)
    programs = sys.argv[1:3]
    names = ["", *sorted(path.stem for path in ROOT.glob("scenarios/designs/*.json"))]
    worst = max(show_template(name, programs) for name in names)
    if not sys.argv[3:]:
        show_large_files(*programs)
    if worst > MOST_RATIO:
        sys.exit(f"A template's search takes {worst:.2f} times as long; the target is {MOST_RATIO}.")


if __name__ == "__main__":
    main()
