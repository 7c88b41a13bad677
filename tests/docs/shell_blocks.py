#!/usr/bin/env python3
"""Runs the commands in the manual's shell blocks: shell_blocks.py BUILD_FOLDER quick|long [TEXT OF A COMMAND]

Each command must match one of CASES. The commands of a case run in order in one shell, in a copy of the checkout.
Only their ports are changed, to free ones. documents_test.cpp runs the `console` blocks.
"""
import contextlib
import functools
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NOT_SHELL = {"console", "cmake", "cpp", "html", "js", "json", "jsonc", "mermaid", "python", "text", "yaml"}
DATABASE = "postgres://postgres@127.0.0.1/shop_test"
OTHERWISE_TESTED = {ROOT / "docs/try-workers.md"}  # tests/try/job_workers.py runs its commands


@dataclass
class Case:
    pattern: str
    output: str = ""  # a regular expression
    status: int = 0  # of ackboard; other commands must succeed
    before: str = ""  # what the reader would supply; fixtures.sh has the functions
    after: str = ""
    suite: str = "quick"
    form: str = "{}"  # the shell line around each command


def trial(pattern, before="", output=r"FAIL: \d+ of \d+ single faults", status=1):
    return Case(pattern, output, status, before, suite="long")


CASES = [
    Case(r"^\./dev run ", "PASS: mini-board"),
    Case(r"^\./dev play", before="player_without_window", form="{}\nrm screen.png"),
    Case(r"ackboard --version|^export PATH=", r"\d+\.\d+\.\d+", before="PATH=${PATH#*:}",
         after="[[ $(command -v ackboard) == $PWD/* ]]"),
    Case(r"^\./dev ackboard catalog ", before="rm docs/{reference.md,scenario.schema.json}",
         after='diff -r docs "$ROOT/docs"'),
    Case(r"^result=0$|^ackboard \w+ designs |^test .\$result", before="mkdir designs; ackboard new designs/a.json",
         after="xmllint --noout run.xml search.xml"),
    Case(r"^parallel |^ackboard merge ", "PASS", before="ackboard new board.json"),
    Case(r"\ball\.pot\b", after="grep -q Duplicates all.pot; msgfmt --check-format gui/texts/id.po"),
    Case(r"^cmake ", "PASS: mini-board", before="rm -r build", suite="long",
         after="~/.local/bin/ackboard run scenarios/mini-board.json"),
    Case(r"^\./dev web --build$", before="built_site", after="test -s build/web/site/index.html", suite="long"),
    Case(r"^\./dev web$", "<title>", before="built_site; export ACKBOARD_PORT=8080", form="{} &", suite="long",
         after="await_port 8080; curl -fs --noproxy '*' http://127.0.0.1:8080/"),

    trial(r"examples/webhook_naive"),
    trial(r"examples/worker_naive"),
    trial(r"--provider stripe", "node_program server.js stripe_endpoint.js unkeyed https"),
    trial(r"--kafka ", 'cp "$GUESTS/kafka_worker.py" worker.py', "PASS", 0),
    trial(r"--lambda app", "cp examples/lambda/app.py .; python3 -m venv --without-pip .venv", "PASS", 0),
    trial(r"--lambda main", 'cp "$GUESTS/bootstrap.sh" bootstrap; chmod +x bootstrap'),
    Case(r"^moto_server |--sqs ", "FAIL: ", 1, "node_program worker.js sqs_worker.js naive", suite="long",
         form="{}\nstatus=$?; await_port 5000; (exit $status)"),
    trial(r"--proxy redis=\S+ --enqueue", "redis 6379; job_queue bullmq redis://127.0.0.1:6379"),
    trial(r"--database \S+ --enqueue", f"job_queue pg-boss {DATABASE}"),
    trial(r"^DB=|--unfinished ", f"DB={DATABASE}; table_queue"),
    trial(r"--database temporary", "orders_endpoint"),
    trial(r"--database (?!temporary).*--setup ", f"DB={DATABASE}; orders_endpoint"),
    trial(r"--listen redis=", "redis 16379; redis_endpoint 6379"),
    trial(r"--effect credit=", "redis 6379; redis_endpoint process.env.REDIS_PORT"),
    Case(r"^ackboard try --all ", before="one_board_per_folder; rm tests/data/real-workers.json", suite="long",
         after="grep -q mini-board tests/data/real-workers.json"),

    # These run the tests themselves, so CI's script must contain them.
    Case(r"^\./dev (test|web --test)$", form="grep -q ' {}$' .ci/run"),
    # These would overwrite the expected results in the real checkout. The same tests run without the variable.
    Case(r"^ACKBOARD_(APPROVE|WRITE_DOCS)=1 ", form="selects_tests {}"),
]


def commands_in(text):
    for language, block in re.findall(r"^ *```(\w*)[^\n]*\n(.*?)^ *```$", text, re.MULTILINE | re.DOTALL):
        if language not in NOT_SHELL:
            lines = (re.sub(r"(^|\s)# .*", "", line).strip() for line in block.replace("\\\n", "").splitlines())
            yield from filter(None, lines)


def with_free_ports(script):
    with contextlib.ExitStack() as sockets:
        @functools.cache
        def free_port(_written):
            return str(sockets.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1])

        script = re.sub(r"\b\d{4,5}\b", lambda port: free_port(port[0]), script)
    return script.replace("@127.0.0.1/", "@127.0.0.1:$PGPORT/")


def passes(case, commands, build):
    lines = ["set -e", 'source "$ROOT/tests/docs/fixtures.sh"', case.before]
    for command in commands:
        status = case.status if "ackboard " in command else 0
        lines += ["set +e", case.form.format(command), f"expect_status $? {status}"]
    script = "\n".join([*lines, "set -e", case.after])
    shell = ["bash", "-c", with_free_ports(script)]
    if DATABASE in script:
        shell[2] = "createdb shop_test; createuser --superuser postgres\n" + shell[2]
        shell = ["pg_virtualenv", "-t", "-i", "--auth=trust", *shell]
    start = time.monotonic()
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        process = subprocess.Popen(shell, cwd=folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                   env={**os.environ, "ROOT": str(ROOT), "BUILD": str(build)}, start_new_session=True)
        try:
            process.wait()
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)
        log.seek(0)
        output = log.read()
    passed = process.returncode == 0 and re.search(case.output, output) is not None
    print("passed" if passed else "FAILED", f"in {time.monotonic() - start:.0f} s:", "; ".join(commands), flush=True)
    if not passed:
        print(f"Expected status {case.status} and /{case.output}/. The output was:\n{output}", flush=True)
    return passed


def main(build, suite, only=""):
    pages = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")])
    commands = [command for page in pages if page not in OTHERWISE_TESTED
                for command in commands_in(page.read_text())]
    for command in commands:
        if sum(bool(re.search(case.pattern, command)) for case in CASES) != 1:
            sys.exit(f"Exactly one case in {__file__} must match: {command}")
    results = []
    for case in CASES:
        own = [command for command in commands if re.search(case.pattern, command)]
        if not own:
            sys.exit(f"No command matches the case {case.pattern}")
        if case.suite == suite and any(only in command for command in own):
            results.append(passes(case, own, Path(build).resolve()))
    sys.exit(0 if results and all(results) else 1)


if __name__ == "__main__":
    main(*sys.argv[1:])
