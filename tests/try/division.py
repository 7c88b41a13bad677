#!/usr/bin/env -S python3 -B
"""Divides real trials with --parallel and --shard. The arguments are the program and the names of parts."""
import concurrent.futures
import difflib
import json
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import known_trials
from servers import PROGRAM_PATH, NotInstalled, Servers, Site, program, reserve_port
from suite import skip

ACKBOARD, EXAMPLES = os.path.abspath(sys.argv[1]), Path(__file__).resolve().parents[2] / "examples"
PATH = os.pathsep.join([PROGRAM_PATH.split(os.pathsep)[0], os.path.dirname(sys.executable), PROGRAM_PATH])
QUICK = ("--jobs", "1", "--watch", "1ms")
NAIVE = ("--webhook", "/webhook", "--", "python3", f"{EXAMPLES}/webhook_naive.py")
FORMATS = ("json", "junit", "markdown", "github", "csv", "html")
SERIALLY = "the trial runs serially, because "


def start(site, command, *words):
    (site.folder / "tmp").mkdir(exist_ok=True)
    return subprocess.Popen([ACKBOARD, command, "--verbose", *words], cwd=site.folder, text=True,
                            env={**os.environ, "PATH": PATH, "TMPDIR": str(site.folder / "tmp")},
                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def run(site, status, *words):
    process = start(site, *words)
    out, errors = process.communicate()
    assert process.returncode == status, f"status {process.returncode} for {words}:\n{out[-4000:]}\n{errors}"
    return out, " ".join(errors.split())


def write_shards(site, count, *words):
    def write(number):
        (site.folder / f"part-{number}").write_text(run(site, 0, "try", "--shard", f"{number}/{count}", *words)[0])
        return f"part-{number}"
    return [write(number + 1) for number in range(count)]


def assert_same(serial, divided):
    """Payment IDs are random, and the number of possible pairs varies even between two serial trials.

    The review command of a merge has --review last, and refers to $BUG because a shard stores no value of --env.
    The times differ too.
    """
    def comparable(text):
        text = re.sub(r"(ackboard try )(.*)(--review \S+ )", r"\1\3\2", text)
        text = re.sub(r"\nTime(, summed over the copies)?:\n(  - .*\n)+", "", text)
        return re.sub(r"\d{9,}|\d+ of \d+(?= pairs of faults)|(?<=--env BUG=)\S+", "N", text).splitlines()
    lines = [comparable(serial), comparable(divided)]
    assert lines[0] == lines[1], "\n".join(difflib.unified_diff(*lines, lineterm=""))


def run_parallel(site, status, *words):
    out, errors = run(site, status, "try", "--parallel", "3", *words)
    assert SERIALLY not in errors, errors
    assert not list((site.folder / "tmp").iterdir())
    return out


def sql(url, statement):
    return subprocess.check_output([program("psql"), "-XAtq", url, "-c", statement], text=True).strip()


def wait_until(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.2)


def shards(site):
    secret = "hunter2-Zx81k"
    words = (*QUICK, "--skip", "cut,twin,fail,kill before", "--env", "API_TOKEN=" + secret,
             "--headers", json.dumps({"X-Api-Key": secret}), *NAIVE)

    def reports(name):
        return [word for each in FORMATS for word in ("--report", f"{each}={name}.{each}")]

    with concurrent.futures.ThreadPoolExecutor() as pool:
        serial = pool.submit(run, site, 1, "try", *reports("serial"), *words)
        other = pool.submit(run, site, 0, "try", "--shard", "2/2", "--env", "LEASE_MS=2000", *words)
        parts = write_shards(site, 2, *words)
    assert_same(serial.result()[0], run(site, 1, "merge", *reversed(parts), *reports("merged"))[0])
    for each in FORMATS:
        assert_same(*(re.sub(r"[\d.]+ ms", "", (site.folder / f"{name}.{each}").read_text())
                      for name in ("serial", "merged")))
    assert run(site, 1, "merge", "--format", "json", *parts)[0] == (site.folder / "merged.json").read_text()
    text = (site.folder / "part-2").read_text()
    assert secret not in text and "$API_TOKEN" in text
    for content, error in ((text[:-100], "truncated"), (text.replace(" 0 ", " 1 ", 1), "damaged"), ("", "not a shard"),
                           (other.result()[0], "--env LEASE_MS differs")):
        (site.folder / "bad").write_text(content)
        assert error in run(site, 2, "merge", "part-1", "bad")[1]
    assert "shard 2/2 is missing" in run(site, 2, "merge", "part-1")[1]
    assert "repeats shard 1" in run(site, 2, "merge", "part-1", *parts)[1]
    assert "no verdict" in run(site, 2, "try", "--shard", "1/2", "--report", "json=-", *words)[1]


def obstacles(site):
    """Each consumer exits after its one action, which ends the serial trial at once."""
    port = reserve_port(site)
    program("psql")
    outside = site.enter_context(tempfile.TemporaryDirectory())
    shared = site.enter_context(socket.create_server(f"{outside}/cache", family=socket.AF_UNIX)).getsockname()
    (site.folder / "seed.sql").write_text("\\connect other")

    def python(code):
        return "--", "python3", "-Sc", "from _socket import *; " + code

    for words, reason in (
            (("--effects", "cat rows", "--", "true"), "--effects is a shell command"),
            (("--listen", "provider=" + port, "--", "true"), "--listen fixes a port"),
            (("--proxy", "mongo=127.0.0.1:" + port, "--", "true"), "cannot copy the server of --proxy mongo"),
            (("--unprotected", "--", "sh", "-c", f"echo $TMPDIR >> {outside}/state"), f"writes to {outside}/state"),
            (("--unprotected", "--", "sh", "-c", "touch $TMPDIR/own spool"), f"writes to {site.folder}/spool"),
            (("--database", f"postgres://127.0.0.1:{port}/test", "--setup", "seed.sql", "--", "true"), "for psql"),
            (("--unprotected", "--", "mkdir", f"{outside}/lock"), f"writes to {outside}/lock"),
            (("--allow-host", "localhost", *python(f"socket().connect_ex(('127.0.0.1', {port}))")),
             f"connects to 127.0.0.1:{port}"),
            (python(f"socket().bind(('127.0.0.1', {port}))"), "listens on the fixed port " + port),
            (("--allow-host", shared, *python(f"socket(AF_UNIX).connect_ex('{shared}')")), f"Unix socket {shared}")):
        errors = run(site, 2, "try", "--parallel", "2", "--webhook", "/webhook", *words)[1]
        if "cannot protect" in errors:
            raise NotInstalled("a kernel with seccomp notifications")
        assert SERIALLY in errors and reason in errors, errors
    assert len(set(Path(outside, "state").read_text().split())) == 1, "a copy wrote to the file"


def sqlite(site):
    words = (*QUICK, "--env", "SHOP_DB=shop.db", *NAIVE[:-1], f"{EXAMPLES}/webhook_mended.py")
    divided = run_parallel(site, 0, "--save", "try.json", *words)
    assert not (site.folder / "shop.db").exists()
    assert json.loads((site.folder / "try.json").read_text())["try"]["parallel"] == 3
    assert_same(run(site, 0, "try", "try.json", "--parallel", "1")[0], divided)
    assert "--effects is a shell" in run(site, 2, "try", "try.json", "--effects", "false")[1]


def confirmation(site):
    assert_same(run(site, 1, "try", *QUICK, *NAIVE)[0], run_parallel(site, 1, *QUICK, *NAIVE))
    assert "FAIL" in run_parallel(site, 1, "--fail-fast", *QUICK, *NAIVE)
    only_copies_fail = 'case $TMPDIR in */tmp) exec python3 "$0"_mended.py;; *) exec python3 "$0"_naive.py;; esac'
    out, errors = run(site, 3, "try", "--parallel", "2", *QUICK, "--env", "SHOP_DB=shop.db", *NAIVE[:3],
                      "sh", "-c", only_copies_fail, f"{EXAMPLES}/webhook")
    assert "failed beside other copies, but not alone" in errors and "failed in a copy" in out, errors


def lease(site):
    """Only a crash or an error reveals the lease, and only a duplicate that outlasts it charges twice."""
    words = (*QUICK, "--skip", "cut,kill after,kill at,kill before the answer,second,late,early,replay",
             "--env", "SHOP_DB=shop.db", *NAIVE[:-1], f"{Path(__file__).resolve().parent}/known/unfenced_lease.py")
    for text in (run_parallel(site, 1, *words), run(site, 1, "merge", *write_shards(site, 3, *words))[0]):
        assert re.search(r"twin before the charge.*twice", text), text


def postgres(site):
    words = [*QUICK, *known_trials.deploy("inbox", site)]
    url = words[words.index("--database") + 1]
    databases = sql(url, "select datname from pg_database")
    divided = run_parallel(site, 0, *words)
    assert sql(url, "select count(*) from orders") == "0" and sql(url, "select datname from pg_database") == databases
    assert_same(run(site, 0, "try", *words)[0], divided)
    assert_same(run(site, 0, "merge", *write_shards(site, 2, *words))[0], divided)
    words[words.index(url)], words[words.index("BUG=")] = "temporary", "BUG=no_row_lock"
    words = ["--migrate", "inbox.sql", *words]
    assert_same(*(text.partition("\n")[0] for text in (run(site, 1, "try", *words)[0], run_parallel(site, 1, *words))))


def cleanup(site):
    words = known_trials.deploy("inbox", site)
    url = words[words.index("--database") + 1]
    sql(url, "create database ackboard_test_copy_1")
    databases = sql(url, "select datname from pg_database")
    for stop, status in ((signal.SIGINT, 130), (signal.SIGKILL, -signal.SIGKILL)):
        trial = start(site, "try", "--parallel", "2", *words)
        wait_until(lambda: list(site.folder.glob("tmp/*/claim*")))
        assert len(sql(url, "select datname from pg_database").split()) == len(databases.split()) + 2
        trial.send_signal(stop)
        assert "PASS" not in trial.communicate()[0] and trial.returncode == status
        wait_until(lambda: not list((site.folder / "tmp").iterdir()))
        assert sql(url, "select datname from pg_database") == databases
        wait_until(lambda: not any(is_in_folder(each, site.folder) for each in Path("/proc").glob("[0-9]*")))
    sql(url, "create role guest login")
    exits = ("try", "--parallel", "2", "--webhook", "/", "--database")
    assert "permission denied" in run(site, 2, *exits, url.replace("postgres@", "guest@"), "--", "true")[1]
    sql(url, f"alter database {site.name} set default_transaction_isolation = serializable")
    assert "ALTER DATABASE" in run(site, 2, *exits, url, "--", "true")[1]


def is_in_folder(process, folder):
    try:
        return (process / "cwd").readlink() == folder
    except OSError:
        return False


def redis(site):
    words = known_trials.deploy("lock", site)
    del words[words.index("--effect"):]
    client = [program("redis-cli"), "-p", words[-1].rpartition(":")[2]]
    subprocess.check_output([*client, "set", "script", "lock.py"])
    needs_key = 'exec python3 "$(LD_PRELOAD= redis-cli -p $REDIS_PORT get script)"'  # redis-cli fails with libfaketime.
    # A duplicate that ran before a copy had found the lease would be repeated on the original.
    words += ["--skip", "twin,replica,second event,late event,early event,related,race,cross race,sigterm"]
    run_parallel(site, 0, *QUICK, *words, "--disposable", "--", "sh", "-c", needs_key)
    assert subprocess.check_output([*client, "keys", "*"]) == b"script\n"


def rabbitmq(site):
    program("rabbitmq-server")
    run_parallel(site, 0, *QUICK, "--queue", "payments", "--", "python3", f"{EXAMPLES}/worker_mended.py")


def isolation(site):
    if "--isolate cannot work here" in run(site, 2, "try", "--isolate", *NAIVE[:3], "true")[1]:
        raise NotInstalled("a kernel with user namespaces")
    words = known_trials.deploy("inbox", site)
    words[words.index("/webhook")] = "http://127.0.0.1:8080/webhook"
    run_parallel(site, 0, *QUICK, "--isolate", "--env", f"DATABASE_URL=postgres://postgres@localhost/{site.name}",
                 *words)


def main():
    parts = {each.__name__: each for each in (shards, obstacles, sqlite, confirmation, lease, postgres, cleanup, redis,
                                              rabbitmq, isolation)}
    signal.signal(signal.SIGINT, signal.default_int_handler)  # The trials would inherit an ignored signal.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    # These tests list the server's databases.
    with tempfile.TemporaryDirectory(prefix="division-") as folder, Servers(is_private=True) as servers:
        os.chmod(folder, 0o755)  # A temporary PostgreSQL runs as another user than root.
        for name in sys.argv[2:]:
            with Site(servers, Path(folder).resolve() / name) as site:
                parts[name](site)


if __name__ == "__main__":
    try:
        main()
    except NotInstalled as missing:
        skip(f"this test needs {missing}")
