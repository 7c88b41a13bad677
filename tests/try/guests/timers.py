"""A worker whose queue is a table. Its arguments choose how it takes over the job of a crashed process."""
import ctypes
import fcntl
import os
import select
import signal
import subprocess
import sys
import threading
import time
import urllib.request

import psycopg2

HABITS = sys.argv[1:]
PAUSE = 600
libc = ctypes.CDLL(None)


def timespec(seconds):
    return (ctypes.c_long * 2)(int(seconds), int(seconds % 1 * 1e9))


def memory():
    return ctypes.create_string_buffer(64)


def deadline(clock):
    return timespec(time.clock_gettime(clock) + PAUSE)


def condition_wait(function, *arguments):
    mutex = memory()
    libc.pthread_mutex_lock(mutex)
    function(memory(), mutex, *arguments)


def futex(operation, timeout):
    number = {"x86_64": 202, "aarch64": 98}[os.uname().machine]
    libc.syscall(*map(ctypes.c_long, (number, ctypes.addressof(word), operation, 0)), timeout, None, ctypes.c_long(-1))


def without_signals():
    signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
    libc.sleep(PAUSE)


word = memory()
WAITS = {
    "sleep": lambda: time.sleep(PAUSE),
    "event": lambda: threading.Event().wait(PAUSE),
    "select": lambda: select.select([], [], [], PAUSE),
    "poll": lambda: select.poll().poll(PAUSE * 1000),
    "epoll": lambda: select.epoll().poll(PAUSE),
    "ppoll": lambda: libc.ppoll(None, 0, timespec(PAUSE), None),
    "usleep": lambda: libc.usleep(PAUSE * 1000000),
    "blocked signals": without_signals,
    "semaphore": lambda: libc.sem_timedwait(memory(), deadline(time.CLOCK_REALTIME)),
    "condition of C++": lambda: condition_wait(libc.pthread_cond_clockwait, 1, deadline(time.CLOCK_MONOTONIC)),
    "condition of librdkafka": lambda: condition_wait(libc.cnd_timedwait, deadline(time.CLOCK_REALTIME)),
    "futex of Rust": lambda: futex(9, deadline(time.CLOCK_MONOTONIC)),
    "relative futex": lambda: futex(0, timespec(PAUSE)),
}


def wait_in_every_way():
    """Each wait must take its time: neither less, nor much more."""
    lengths = {}

    def measure(name, wait):
        start = time.time()
        wait()
        lengths[name] = time.time() - start

    threads = [threading.Thread(target=measure, args=each) for each in WAITS.items()]
    for thread in threads:
        thread.start()
    signal.signal(signal.SIGALRM, lambda *_: None)
    measure("alarm", lambda: (signal.alarm(PAUSE), signal.pause()))
    for thread in threads:
        thread.join()
    print(lengths)
    return len(lengths) == len(WAITS) + 1 and all(PAUSE - 0.1 < each < PAUSE + 30 for each in lengths.values())


def query(text, *values):
    with database, database.cursor() as cursor:
        cursor.execute(text, values)
        return cursor.fetchall() if cursor.description else None


def may_take_over():
    if "waits" in HABITS:
        return wait_in_every_way()
    if "lock_file" in HABITS:
        return time.time() - os.stat("lock").st_mtime > PAUSE
    return "WAIT" in os.environ and subprocess.run(os.environ["WAIT"], shell=True).returncode == 0


def maintain():
    if "purges" in HABITS:
        query("delete from ledger where at < now() - interval '3 min'")
    if "counts_hours" in HABITS and time.time() - started_at > PAUSE / 2:
        query("insert into uptime values (date_trunc('minute', now())) on conflict do nothing")


if "unknown_wait" in HABITS:
    threading.Thread(target=lambda: signal.sigtimedwait([signal.SIGUSR1], 3600), daemon=True).start()
if "own_group" in HABITS:
    if os.fork():
        sys.exit(os.wait()[1])
    os.setpgrp()
    only_worker = open("worker", "w")
    fcntl.flock(only_worker, fcntl.LOCK_EX)
    sys.excepthook = lambda *_: time.sleep(3600)  # a survivor of the kill would keep the lock
if "HELPER" in os.environ:
    helper = subprocess.Popen(os.environ["HELPER"], shell=True, stdin=subprocess.PIPE)
database = psycopg2.connect(os.environ["DATABASE_URL"])
started_at = time.time()
while "lasting_lock" in HABITS and os.path.exists("lock"):
    time.sleep(1)
while True:
    if query("select id from jobs where until is not null") and may_take_over():
        query("update jobs set until = null")
    is_due = "until is null or until < now()" if "LEASE" in os.environ else "until is null"
    if "AGE" in os.environ:
        is_due += f" or until < now() - interval '{os.environ['AGE']}'"
    for (payment,) in query(f"select id from jobs where {is_due} limit 1"):
        query("update jobs set until = now() + %s where id = %s", os.environ.get("LEASE", "0"), payment)
        if "lock_file" in HABITS or "lasting_lock" in HABITS:
            open("lock", "w").close()
        if "COLLECTOR" in os.environ:
            urllib.request.urlopen(os.environ["COLLECTOR"], payment.encode(), timeout=3).close()
        if "finishes_late" in HABITS:
            query("insert into ledger (payment) values (%s)", payment)
            query("delete from jobs where id = %s", payment)
        elif "deduplicates" in HABITS:
            query("with done as (delete from jobs where id = %s returning id) insert into ledger (payment) "
                  "select distinct id from done where not exists (select from ledger where payment = id)", payment)
        else:
            query("insert into ledger (payment) values (%s); delete from jobs where id = %s", payment, payment)
        if "lasting_lock" in HABITS:
            os.remove("lock")
    maintain()
    time.sleep(1)
