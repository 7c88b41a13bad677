"""Temporary servers on loopback for trials that run side by side. Each starts when a trial first needs it."""
import contextlib
import glob
import itertools
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import threading
import time
from pathlib import Path

# Debian's wrappers on the PATH are slow, or change the user.
PROGRAM_PATH = os.pathsep.join([*sorted(glob.glob("/usr/lib/postgresql/*/bin"), reverse=True), "/usr/lib/rabbitmq/bin",
                                os.environ["PATH"], "/usr/sbin"])
QUIET = {"stdin": subprocess.DEVNULL, "stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
START_SECONDS = 240


class NotInstalled(Exception):
    pass


def program(name):
    found = shutil.which(name, path=PROGRAM_PATH)
    if not found:
        raise NotInstalled(name)
    return found


def reserve_port(stack):
    """A bound socket that does not listen keeps the port from others, and lets a server with SO_REUSEADDR have it."""
    holder = stack.enter_context(socket.socket())
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    return str(holder.getsockname()[1])


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", int(port))) == 0


def start(stack, command, is_ready, stop_signal=signal.SIGKILL, **options):
    process = subprocess.Popen(command, start_new_session=True, **QUIET, **options)
    stack.callback(process.wait)
    stack.callback(lambda: process.poll() is None and os.killpg(process.pid, stop_signal))
    deadline = time.monotonic() + START_SECONDS
    while not is_ready():
        if process.poll() is not None or time.monotonic() > deadline:
            raise RuntimeError(f"{command[0]} did not start")
        time.sleep(0.1)


def start_postgres(stack, folder):
    owner, port = {"cwd": folder}, reserve_port(stack)
    if os.geteuid() == 0:  # PostgreSQL does not run as root.
        shutil.chown(folder, "nobody")
        owner["user"] = "nobody"
    subprocess.run([program("initdb"), "-D", "data", "-U", "postgres", "-A", "trust", "-N", "--no-locale", "-EUTF8"],
                   check=True, **QUIET, **owner)
    probe = [program("pg_isready"), "-h", "127.0.0.1", "-p", port]
    start(stack, [program("postgres"), "-D", "data", "-F", "-h", "127.0.0.1", "-p", port, "-k", "", "-N", "500",
                  "-c", "autovacuum=off"],
          lambda: subprocess.run(probe, **QUIET).returncode == 0, signal.SIGQUIT, **owner)
    return f"postgres://postgres@127.0.0.1:{port}/"


def start_mariadb(stack, folder):
    port = reserve_port(stack)
    options = ["--no-defaults", f"--datadir={folder}/data", "--innodb-log-file-size=4M",
               "--innodb-buffer-pool-size=16M", "--innodb-flush-log-at-trx-commit=0", "--skip-name-resolve",
               *(["--user=root"] if os.geteuid() == 0 else [])]
    subprocess.run([program("mariadb-install-db"), *options, "--skip-test-db"], check=True, **QUIET)
    Path(folder, "users.sql").write_text("create user shop@'127.0.0.1' identified by 's3cret-pw';\n"
                                         "grant all on *.* to shop@'127.0.0.1';\n")
    start(stack, [program("mariadbd"), *options, "--bind-address=127.0.0.1", "--port=" + port,
                  f"--socket={folder}/socket", f"--init-file={folder}/users.sql"], lambda: is_listening(port))
    return port


def start_rabbitmq(stack, folder):
    port, names_port, node_port = (reserve_port(stack) for _ in range(3))
    Path(folder, "plugins").write_text("[].\n")
    settings = {"NODENAME": f"trials{port}@localhost", "NODE_PORT": port, "DIST_PORT": node_port,
                "NODE_IP_ADDRESS": "127.0.0.1", "MNESIA_BASE": folder + "/data", "LOG_BASE": folder + "/log",
                "ENABLED_PLUGINS_FILE": folder + "/plugins", "CONFIG_FILE": folder + "/none",
                "SERVER_ADDITIONAL_ERL_ARGS": "-kernel inet_dist_use_interface {127,0,0,1} "
                                              "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none"}
    environment = {**os.environ, "HOME": folder, "ERL_EPMD_PORT": names_port, "ERL_EPMD_ADDRESS": "127.0.0.1",
                   **{"RABBITMQ_" + name: value for name, value in settings.items()}}
    start(stack, [program("epmd"), "-port", names_port, "-address", "127.0.0.1"], lambda: is_listening(names_port))
    start(stack, [program("rabbitmq-server")], lambda: is_listening(port), env=environment, cwd=folder)
    return f"amqp://guest:guest@127.0.0.1:{port}/"


class Servers(contextlib.ExitStack):
    """The servers that all trials share."""

    def __init__(self):
        super().__init__()
        self.urls, self.locks, self.numbers = {}, {}, itertools.count(1)

    def url(self, starter):
        with self.locks.setdefault(starter, threading.Lock()):
            if starter not in self.urls:
                self.urls[starter] = starter(self, self.enter_context(tempfile.TemporaryDirectory(prefix="server-")))
            return self.urls[starter]


class Site(contextlib.ExitStack):
    """What one trial has for itself: an empty folder, a database, a Redis server, and a name for its queue."""

    def __init__(self, servers, folder):
        super().__init__()
        self.servers, self.folder, self.name = servers, folder, f"test{next(servers.numbers)}"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)

    def database(self, schema=""):
        server = self.servers.url(start_postgres)
        subprocess.run([program("psql"), "-Xq", "-v", "ON_ERROR_STOP=1", server], text=True, check=True,
                       input=f"create database {self.name};\n\\connect {self.name}\n{schema}")
        return server + self.name

    def mysql(self, schema=""):
        port = self.servers.url(start_mariadb)
        subprocess.run([program("mariadb"), "--no-defaults", "-h127.0.0.1", "-P" + port, "-ushop", "-ps3cret-pw"],
                       text=True, check=True, input=f"create database {self.name}; use {self.name};\n{schema}")
        return f"mysql://shop:s3cret-pw@127.0.0.1:{port}/{self.name}"

    def redis(self):
        port = reserve_port(self)
        start(self, [program("redis-server"), "--bind", "127.0.0.1", "--port", port, "--save", ""],
              lambda: is_listening(port), cwd=self.folder)
        return port

    def rabbitmq(self):
        return self.servers.url(start_rabbitmq)
