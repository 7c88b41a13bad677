#!/usr/bin/env -S python3 -B
"""clock.py ACKBOARD [CLASS]: tests the skipping of idle time through the command."""
import json
import os
import re
import shlex
import struct
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import suite

ACKBOARD = os.path.abspath(sys.argv.pop(1))
WORKER = Path(__file__).resolve().parent / "guests/timers.py"
SCHEMA = ("create table jobs (id text, until timestamptz); create table uptime (minute timestamptz primary key);"
          "create table ledger (payment text, at timestamptz default now())")
ENQUEUE = """psql -c "insert into jobs values ('{id}')" """


class Trials(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def trial(self, status, habits, *options, job=1, commit="2nd", **variables):
        """Kills the worker after it has claimed a job. Returns the verdict or the error, and keeps the notes."""
        command = [ACKBOARD, "try", "--database", "temporary", "--migrate", SCHEMA, "--jobs", str(job), "--watch", "0s",
                   "--enqueue", ENQUEUE, "--unfinished", "select id from jobs",
                   "--contract", "{}", "--fault", f"kill before the {commit} commit of job {job}",
                   "--report", "json=r.json", *options, "--", sys.executable, WORKER, *habits.split()]
        result = subprocess.run(command, cwd=self.folder, text=True, timeout=900, env={**os.environ, **variables},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, status, result.stdout)
        report = json.loads((self.folder / "r.json").read_text())
        self.output = " ".join(result.stdout.split())
        self.notes = " ".join(report.get("not_seen", []))
        return report["answer"]


class Skipping(Trials):
    def test_every_kind_of_wait_takes_its_time(self):
        self.assertRegex(self.trial(0, "waits"), r"After a crash, the job ran again 1[01] min later\.")

    def test_a_claim_without_a_lease_fails_at_the_horizon(self):
        self.assertIn("after 5 min (--horizon)", self.trial(1, "", "--horizon", "5min"))


class Relays(unittest.TestCase):
    """The relay polls every two minutes, so even the runs without faults must skip to its work."""

    def trial(self, status, fault, **variables):
        command = [ACKBOARD, "try", "--webhook", "/webhook", "--database", "temporary", "--migrate", "outbox.sql",
                   "--contract", '{"accept": {"outbox.attempts": ["extra"]}}',
                   "--jobs", "1", "--fault", fault, "--", sys.executable, "-B", "outbox.py"]
        result = subprocess.run(command, cwd=WORKER.parents[1] / "known", text=True, timeout=900,
                                env={**os.environ, "POLL_SECONDS": "120", "LEASE_SECONDS": "300", **variables},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(result.returncode, status, result.stdout)
        return " ".join(result.stdout.split())

    def test_a_correct_relay_recovers(self):
        self.assertIn("the work went on 6 min later", self.trial(0, "kill after the charge of job 1"))

    def test_a_relay_with_a_new_key_charges_twice(self):
        self.assertIn("charged twice", self.trial(1, "kill after the charge of job 1", BUG="1"))


class Horizon(Trials):
    def two_leases(self, status, first, program, *options, **variables):
        """Two kills each leave a lease, and only one lease fits into the horizon."""
        faults = f"kill {first} the charge of job 1, then kill before the 2nd charge of job 1"
        result = subprocess.run(
            [ACKBOARD, "try", "--webhook", "/webhook", "--jobs", "1", "--horizon", "20min", "--fault", faults,
             *options, "--", sys.executable, "-B", program], cwd=WORKER.parents[1] / "known", text=True, timeout=900,
            env={**os.environ, "POLL_SECONDS": "30", "LEASE_SECONDS": "800", **variables}, capture_output=True)
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        return " ".join(result.stdout.split())

    def test_it_counts_from_the_last_fault(self):
        outbox = ("outbox.py", "--database", "temporary", "--migrate", "outbox.sql")
        self.two_leases(0, "before", "lock.py", "--proxy", "redis=temporary")
        self.two_leases(0, "before", *outbox)
        self.assertIn("charged twice", self.two_leases(1, "after", *outbox, BUG="1"))

    def test_a_lease_of_an_hour(self):
        self.assertRegex(self.trial(0, "", LEASE="1 hour"), r"the job ran again 6[01] min later")

    def test_a_job_that_is_due_after_the_horizon_is_inconclusive(self):
        self.trial(3, "", "--horizon", "5min", LEASE="1 hour")

    def test_a_claim_that_is_old_enough_only_after_the_horizon_is_inconclusive(self):
        self.trial(3, "", "--horizon", "5min", AGE="1 hour")
        self.assertRegex(self.output, r"will run it 5[45] min after that.* Raise --horizon")
        self.trial(1, "", "--horizon", "5min", AGE="30 days")

    def test_a_file_ages_with_the_clock(self):
        self.assertRegex(self.trial(0, "lock_file"), r"the job ran again 1[01] min later")

    def test_a_lock_that_outlives_the_crash_fails(self):
        self.assertIn("after 5 min (--horizon)", self.trial(1, "lasting_lock", "--horizon", "5min", LEASE="1 min"))

    def test_a_kill_reaches_a_child_with_its_own_process_group(self):
        self.assertIn("the job ran again", self.trial(0, "own_group", "--horizon", "5min", LEASE="1 min"))

    def test_periodic_rows_are_no_effect_of_the_fault(self):
        self.assertIn("the job ran again", self.trial(0, "counts_hours", LEASE="10 min"))

    def test_the_horizon_has_limits(self):
        for horizon in ("soon", "0s", "30d"):
            self.assertIn("--horizon", self.trial(2, "", "--horizon", horizon))


class SlowCollector(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        time.sleep(0.5)
        self.send_response(204)
        self.end_headers()


class Bystanders(Trials):
    def check(self, *options, **variables):
        self.assertRegex(self.trial(0, "", *options, LEASE="5 min", **variables), r"the job ran again [56] min later")

    def collector(self):
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), SlowCollector))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_port}"

    def test_a_helper_without_the_clock_that_waits_for_its_pipe(self):
        self.check(HELPER="exec env -u LD_PRELOAD perl -e '<STDIN>'")

    def test_a_helper_without_the_clock_that_works_on_each_tick(self):
        self.trial(0, "", LEASE="3 s", HELPER="while sleep 1; do echo; done | env -u LD_PRELOAD perl -ne 1")
        self.assertIn("perl does not read Ackboard's clock", self.notes)

    def test_the_timer_of_a_daemon(self):
        self.assertRegex(self.trial(0, "", "--horizon", "20min", HELPER="setsid -f sh -c 'sleep 600; touch due'",
                                    WAIT="test -e due"), r"the job ran again \d+ min later")

    def test_an_orphan_stays_below_ackboard(self):
        self.check("--unprotected",
                   HELPER="(sh -c 'sleep 0.2; cat /proc/$(cut -d\" \" -f4 /proc/$$/stat)/comm > parent' &)")
        self.assertEqual((self.folder / "parent").read_text(), "ackboard\n")

    def test_a_local_server_needs_its_port(self):
        self.assertIn("Add the port", self.trial(2, "", "--stateless", "localhost"))

    def test_a_collector_of_traces(self):
        address = self.collector()
        self.check(OTEL_EXPORTER_OTLP_ENDPOINT=f"http://{address}",
                   HELPER=f"exec {sys.executable} -c 'import socket; socket.socket().connect_ex((\"127.0.0.1\", "
                          f"{address.split(':')[1]}))'")

    def test_the_advice_for_another_server_restores_the_clock(self):
        address = self.collector()
        self.trial(3, "", "--allow-host", address, LEASE="5 min", COLLECTOR=f"http://{address}")
        self.assertIn(f"connects to {address} without a proxy", self.output)
        self.assertIn("--wait 6min", self.output)
        self.check(*re.search(r"--stateless \S+", self.output)[0].split(), COLLECTOR=f"http://{address}")


class Copies(Trials):
    def parallel(self, enqueue, *options):
        command = [ACKBOARD, "try", "--database", "temporary", "--migrate", SCHEMA, "--jobs", "1", "--quick",
                   "--parallel", "2", "--enqueue", enqueue, *options, "--", sys.executable, WORKER, "deduplicates"]
        result = subprocess.run(command, cwd=self.folder, text=True, timeout=900, env={**os.environ, "LEASE": "5 min"},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        return " ".join(result.stdout.split())

    def test_each_copy_skips_the_lease(self):
        output = self.parallel(ENQUEUE, "--verbose", "--skip", "cut,fail,long outage,sigterm")
        self.assertNotIn("serially", output)
        self.assertRegex(output, r"PASS: .* the job ran again [56] min later")
        self.assertRegex(output, r"Time, summed over the copies: - [\d.]+ s for \d+ starts")

    def test_a_command_cannot_write_a_shared_file(self):
        output = self.parallel("touch shared; false", "--unprotected")
        self.assertIn("runs serially, because the --enqueue command writes to", output)


class RealTime(Trials):
    def test_an_unknown_wait_keeps_its_verdict(self):
        self.assertNotIn("later", self.trial(0, "unknown_wait", LEASE="15 s"))
        self.assertIn("waits in a way that Ackboard cannot shorten", self.notes)

    def test_a_busy_process_is_named(self):
        self.trial(0, "", WAIT="bash -c 'while ((SECONDS < 15)); do :; done'")
        self.assertIn("did not become idle", self.notes)

    def test_a_runtime_that_shows_after_a_skip_restarts_the_trial(self):
        self.assertNotIn("later", self.trial(0, "", WAIT="perl -e 'sleep 12'"))
        self.assertIn("perl is none of", self.notes)

    def test_a_purge_is_no_loss(self):
        self.trial(3, "purges", job=2, LEASE="10 min")
        self.assertIn("changed the result of a run without faults", self.notes)

    def test_a_purge_hides_no_duplicate(self):
        self.trial(3, "purges finishes_late", commit="3rd", LEASE="10 min")
        self.assertIn("changed the result of a run without faults", self.notes)

    def test_the_user_can_ask_for_real_time(self):
        self.assertNotIn("later", self.trial(0, "", "--real-time", LEASE="12 s"))
        self.assertNotIn("real time", self.notes)


class Runtimes(Trials):
    """Each program sleeps for ten minutes, and fails unless its own clock agrees."""

    def check(self, *command):
        self.assertRegex(self.trial(0, "", WAIT=shlex.join(command)), r"the job ran again 1[01] min later")

    def test_node(self):
        self.check("node", "-e", "const t = Date.now(); setTimeout(() => process.exit(+(Date.now() < t + 599e3)), 6e5)")

    def test_each_alarm_wakes_the_main_thread(self):
        self.check(sys.executable, "-c", """if True:
            import signal, threading, time
            threading.Thread(target=threading.Event().wait, daemon=True).start()
            signal.signal(signal.SIGALRM, lambda *_: None)
            end = time.time() + 600
            while time.time() < end:
                signal.alarm(1)
                signal.pause()""")

    def test_ruby(self):
        self.check("ruby", "-e", "t = Time.now; Thread.new { sleep 600 }.join; exit Time.now > t + 599")

    def test_php(self):
        self.check("php", str(WORKER.with_name("waits.php")), "php")
        self.assertEqual([each.read_text() for each in self.folder.glob("wrong_waits")], [])

    def test_the_timeouts_of_nginx_and_php_fpm(self):
        """The first request ends with nginx's 504, and the second with a 502 when PHP-FPM ends its worker."""
        (self.folder / "slow.php").write_text("<?php sleep(3600);")
        (self.folder / "ask.sh").write_text(f"""
            ask() {{
              PORT=$(php -r 'echo parse_url(stream_socket_get_name(stream_socket_server("127.0.0.1:0"), false), 2);')
              export PORT
              mkdir "$1" && cd "$1" && env "$2" "$3" sh {WORKER.with_name("php_fpm.sh")} {self.folder}/slow.php &
              php -d default_socket_timeout=3600 -r 'while (!($got = @get_headers($argv[1]))) usleep(100000);
                exit(+!strpos($got[0], $argv[2]));' "http://127.0.0.1:$PORT" "$1"
            }}
            ask 504 NGINX_TIMEOUT=590 FPM_TIMEOUT=0 && ask 502 NGINX_TIMEOUT=3600 FPM_TIMEOUT=30""")
        self.check("sh", "ask.sh")

    def test_a_library_is_still_found_beside_its_caller(self):
        """The preload replaces dlopen() for PHP, and the loader searches the RUNPATH of that function's caller."""
        (self.folder / "lib").mkdir()
        (self.folder / "load.c").write_text('#include <dlfcn.h>\nint main(void) { return !dlopen("libown.so", 1); }')
        subprocess.run("cc -shared -o lib/libown.so -xc /dev/null && cc -o load load.c -ldl '-Wl,-rpath,$ORIGIN/lib'",
                       shell=True, cwd=self.folder, check=True)
        self.check("sh", "-c", "./load && sleep 600")

    def test_java(self):
        (self.folder / "Wait.java").write_text("""class Wait { public static void main(String[] a) throws Exception {
            long t = System.currentTimeMillis();
            Thread.sleep(200_000);
            java.util.concurrent.locks.LockSupport.parkNanos(200_000_000_000L);
            java.nio.channels.Selector.open().select(200_000);
            System.exit(System.currentTimeMillis() > t + 599_000 ? 0 : 1); } }""")
        subprocess.run(["javac", "Wait.java"], cwd=self.folder, check=True)
        self.check("java", "Wait")

    def build_go(self, *flags):
        (self.folder / "wait.go").write_text("""package main
            import ("os"; "time")
            func main() {
                if len(os.Args) > 1 { maps, _ := os.ReadFile("/proc/self/maps"); os.Stdout.Write(maps); return }
                t := time.Now().Unix()
                <-time.After(10 * time.Minute)
                if time.Now().Unix() < t+599 { os.Exit(1) }
            }""")
        subprocess.run(["go", "build", *flags, "wait.go"], cwd=self.folder, check=True,
                       env={**os.environ, "CGO_ENABLED": "0"})
        return self.folder / "wait"

    def test_go(self):
        self.check(str(self.build_go()))

    def test_go_without_a_build_id(self):
        self.check(str(self.build_go("-ldflags=-s -w -buildid=")))

    def test_go_without_free_memory_near_the_vdso(self):
        """A new segment fills the 2 GiB below the vDSO, so that no jump reaches another mapping."""
        program = self.build_go()
        maps = subprocess.check_output(["setarch", "-R", program, "maps"], text=True)
        end = min(int(line.split("-")[0], 16) for line in maps.splitlines() if re.search(r"\[(vdso|vvar)", line))
        image = bytearray(program.read_bytes())
        (start,), (size, count) = struct.unpack_from("<Q", image, 0x20), struct.unpack_from("<HH", image, 0x36)
        load, readable, length = 1, 4, 2**31 + 2**20
        struct.pack_into("<IIQQQQQQ", image, start + size * (count - 1), load, readable, 0, end - length, 0, 0,
                         length, 4096)
        program.write_bytes(image)
        self.check("setarch", "-R", str(program))


class Mysql(Trials):
    def test_every_kind_of_wait_takes_its_time(self):
        """After a crash, the worker takes its job over only when waits.php has ended."""
        (self.folder / "worker.sh").write_text(f"""
            sql() {{ mariadb --no-defaults -BN -uroot -h127.0.0.1 -P"$MYSQL_PORT" ackboard_test -e "$1"; }}
            test -z "$(sql 'select id from jobs where taken')" || php {WORKER.with_name("waits.php")} mysql
            while sleep 1; do
              for id in $(sql 'select id from jobs'); do
                sql "update jobs set taken = true where id = '$id'"
                sql "begin; insert into ledger values ('$id'); delete from jobs where id = '$id'; commit"
              done
            done""")
        result = subprocess.run(
            [ACKBOARD, "try", "--database", "temporary:mysql", "--jobs", "1", "--watch", "0s", "--compare", "ledger",
             "--migrate", "create table jobs (id text, taken bool); create table ledger (payment text)",
             "--enqueue", """mariadb -uroot ackboard_test -e "insert into jobs values ('{id}', false)" """,
             "--fault", "kill before the 2nd commit of job 1", "--", "sh", "worker.sh"],
            cwd=self.folder, text=True, timeout=900, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertRegex(" ".join(result.stdout.split()), r"PASS.* the job ran again 1[01] min later")
        self.assertEqual([each.read_text() for each in self.folder.glob("wrong_waits")], [])

    def test_a_server_that_cannot_load_the_clock_gets_a_remedy(self):
        """AppArmor can forbid the server to map the clock's library. The loader then starts it without."""
        self.folder.chmod(0o755)  # under root, the server runs as another user
        for name in "mysqld", "mariadbd":
            (self.folder / name).write_text('#!/bin/sh\nexec env -u LD_PRELOAD /usr/sbin/mariadbd "$@"\n')
            (self.folder / name).chmod(0o755)
        (self.folder / "worker.sh").write_text("""
            sql() { mariadb --no-defaults -BN -uroot -h127.0.0.1 -P"$MYSQL_PORT" ackboard_test -e "$1"; }
            while sleep 1; do
              for id in $(sql 'select id from jobs where not taken'); do
                sql "update jobs set taken = true where id = '$id'"
                sql "begin; insert into ledger values ('$id'); delete from jobs where id = '$id'; commit"
              done
            done""")
        result = subprocess.run(
            [ACKBOARD, "try", "--database", "temporary:mysql", "--jobs", "1", "--watch", "0s", "--compare", "ledger",
             "--migrate", "create table jobs (id text, taken bool); create table ledger (payment text)",
             "--enqueue", """mariadb -uroot ackboard_test -e "insert into jobs values ('{id}', false)" """,
             "--wait", "3s", "--fault", "kill before the 2nd commit of job 1", "--", "sh", "worker.sh"],
            cwd=self.folder, text=True, timeout=900, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            env={**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}"})
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertIn("If AppArmor confines that program, put a copy of it first", " ".join(result.stdout.split()))


if __name__ == "__main__":
    suite.main()
