"""Runs many whole trials side by side, and keeps a result line for each, so that an interrupted series can resume."""
import argparse
import concurrent.futures
import fnmatch
import json
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from servers import PROGRAM_PATH, NotInstalled, Servers, Site

VERDICTS = {0: "pass", 1: "fail", 2: "error", 3: "inconclusive"}
SKIPPED = 77


def existing_path(text):
    if not os.path.exists(text):
        raise argparse.ArgumentTypeError(f"{text} does not exist")
    return Path(text).resolve()


def add_options(parser):
    parser.add_argument("ackboard", type=existing_path)
    parser.add_argument("--out", type=Path, help="keep results.jsonl and each trial's files here, and resume from them")
    parser.add_argument("--parallel", type=int, default=4, help="trials at a time (default: 4)")
    parser.add_argument("--limit", type=float, default=1200, help="seconds for one trial (default: 1200)")
    parser.add_argument("--options", type=shlex.split, default=[], help="more options for each trial, as one word")
    parser.add_argument("--verbose", action="store_true", help="print each trial's output")


def add_temporary_option(parser):
    parser.add_argument("--temporary", action="store_true",
                        help="let each trial start its own PostgreSQL and Redis, so that it skips idle time")


def matching(names, patterns, parser):
    """The names that match a pattern, each once, in the order of the patterns."""
    return dict.fromkeys(name for pattern in patterns
                         for name in fnmatch.filter(names, pattern) or parser.error(f"nothing matches {pattern}"))


def verdict_of(status):
    return VERDICTS.get(status, f"status {status}")


def require_module(name):
    if subprocess.run([sys.executable, "-c", "import " + name], capture_output=True).returncode:
        raise NotInstalled(name)


class Series(Servers):
    def __init__(self, arguments):
        super().__init__()
        self.arguments, self.running, self.is_stopping = arguments, set(), False
        self.folder = Path(arguments.out or self.enter_context(tempfile.TemporaryDirectory(prefix="trials-"))).resolve()
        self.folder.mkdir(parents=True, exist_ok=True)
        signal.signal(signal.SIGTERM, signal.default_int_handler)

    def trial(self, site, words, ackboard=None, place=None, accepts=False, fails_fast=True):
        """Runs a review, or a trial up to its first failure. The output goes to output.txt in the site's folder.

        The trial runs in `place`, which is a LivedIn, or else in that folder. With `accepts`, its questions are
        accepted if nothing else went wrong.
        """
        if self.is_stopping:
            raise concurrent.futures.CancelledError()
        ackboard = ackboard or (place or self.arguments).ackboard
        command = [str(ackboard), "try", *["--fail-fast"] * fails_fast, *self.arguments.options, *words]
        (site.folder / "command.txt").write_text(shlex.join(command) + "\n")
        path = os.pathsep.join([PROGRAM_PATH.split(os.pathsep)[0], os.path.dirname(sys.executable), PROGRAM_PATH])
        options = place.process_options() if place else {"cwd": site.folder, "env": {**os.environ, "PATH": path}}
        start = time.monotonic()
        # Linux shares the processors between sessions, so a session for each trial would starve other tests.
        with open(site.folder / "output.txt", "w") as output:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                       process_group=0, **options)
        self.running.add(process)
        timer = threading.Timer(self.arguments.limit, process.terminate)
        timer.start()
        status = process.wait()
        timer.cancel()
        self.running.remove(process)
        if self.is_stopping:
            raise concurrent.futures.CancelledError()
        seconds = time.monotonic() - start
        verdict = "timeout" if seconds >= self.arguments.limit else verdict_of(status)
        is_asked = "\n  ackboard try --accept " in (site.folder / "output.txt").read_text(errors="replace")
        if is_asked and accepts:
            with open(site.folder / "output.txt", "a") as output:
                accept = [*command[:2], "--accept", "accepted.json", *command[2:]]
                verdict = verdict_of(subprocess.run(accept, stdout=output, stderr=output, **options).returncode)
        return {"verdict": verdict, "seconds": round(seconds, 1), "is_asked": is_asked}

    def run_case(self, name, run):
        with Site(self, self.folder / name) as site:
            try:
                return {"name": name, **run(name, site)}
            except NotInstalled as missing:
                print(f"SKIPPED: {name}: {missing} is not installed", flush=True)
                return None

    def report(self, result):
        print(f"{'right' if result['is_right'] else 'WRONG'} {result['name']}: {result['verdict']} in "
              f"{result['seconds']:.0f} s. {result['note']}", flush=True)
        if self.arguments.verbose or not (result["is_right"] or self.arguments.out):
            for folder in result.get("folders", [result["name"]]):
                for file in ("command.txt", "output.txt"):
                    print((self.folder / folder / file).read_text(errors="replace"), flush=True)

    def run_all(self, names, run):
        """Calls run(name, site) for each name without a result. It returns a trial's result, is_right and a note."""
        with open(self.folder / "results.jsonl", "a+") as file:
            file.seek(0)
            results = {result["name"]: result for result in map(json.loads, file)}
            pool = concurrent.futures.ThreadPoolExecutor(self.arguments.parallel)
            try:
                futures = [pool.submit(self.run_case, name, run) for name in names if name not in results]
                for future in concurrent.futures.as_completed(futures):
                    if result := future.result():
                        results[result["name"]] = result
                        print(json.dumps(result), file=file, flush=True)
                        self.report(result)
            finally:
                self.is_stopping = True
                for process in list(self.running):
                    process.terminate()
                pool.shutdown(cancel_futures=True)
        return [results[name] for name in names if name in results]
