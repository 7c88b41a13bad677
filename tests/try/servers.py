#!/usr/bin/env -S python3 -B
"""Temporary servers on loopback for trials that run side by side. Each starts when a trial first needs it.

  servers.py share COMMAND...        runs the command; all tests below it use the same servers
  servers.py lend database|rabbitmq  prints the URL of an empty database or virtual host, which lasts until the
                                     reader closes the pipe
"""
import contextlib
import glob
import itertools
import os
import select
import shutil
import signal
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

# Debian's wrappers on the PATH are slow, or change the user.
PROGRAM_PATH = os.pathsep.join([*sorted(glob.glob("/usr/lib/postgresql/*/bin"), reverse=True), "/usr/lib/rabbitmq/bin",
                                os.environ["PATH"], "/usr/sbin"])
QUIET = {"stdin": subprocess.DEVNULL, "stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
START_SECONDS = 240
SHARED_SOCKET = "ACKBOARD_TEST_SERVERS"  # the variable that `share` sets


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
    return lambda: f"postgres://postgres@127.0.0.1:{port}/"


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
    return lambda: port


def start_rabbitmq(stack, folder):
    port, names_port, node_port = (reserve_port(stack) for _ in range(3))
    Path(folder, "plugins").write_text("[].\n")
    erlang = "-kernel inet_dist_use_interface {127,0,0,1} +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none"
    settings = {"NODENAME": f"trials{port}@localhost", "NODE_PORT": port, "DIST_PORT": node_port,
                "NODE_IP_ADDRESS": "127.0.0.1", "MNESIA_BASE": folder + "/data", "LOG_BASE": folder + "/log",
                "ENABLED_PLUGINS_FILE": folder + "/plugins", "CONFIG_FILE": folder + "/none",
                "SERVER_ADDITIONAL_ERL_ARGS": erlang, "CTL_ERL_ARGS": erlang,
                "SERVER_START_ARGS": "-rabbit channel_max 16"}  # Ackboard's own client must respect a low limit.
    environment = {**os.environ, "HOME": folder, "ERL_EPMD_PORT": names_port, "ERL_EPMD_ADDRESS": "127.0.0.1",
                   **{"RABBITMQ_" + name: value for name, value in settings.items()}}
    start(stack, [program("epmd"), "-port", names_port, "-address", "127.0.0.1"], lambda: is_listening(names_port))
    start(stack, [program("rabbitmq-server")], lambda: is_listening(port), env=environment, cwd=folder)
    numbers = itertools.count(1)

    def add_virtual_host():
        name = f"test{next(numbers)}"
        # One call, because each start of rabbitmqctl takes about a second.
        code = (f'Host = <<"{name}">>, User = <<"guest">>, All = <<".*">>, ok = rabbit_vhost:add(Host, User), '
                "ok = rabbit_auth_backend_internal:set_permissions(User, Host, All, All, All, User).")
        subprocess.run([program("rabbitmqctl"), "eval", code], check=True, env=environment, cwd=folder,
                       stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        return f"amqp://guest:guest@127.0.0.1:{port}/{name}"
    return add_virtual_host


# By the server's program. Each starter returns a function that gives the address for one more test process.
STARTERS = {"postgres": start_postgres, "mariadbd": start_mariadb, "rabbitmq-server": start_rabbitmq}


def shared_address(path, kind):
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(path)
        connection.sendall(kind.encode() + b"\n")
        with connection.makefile() as reply:
            address = reply.read()
    if not address:
        raise RuntimeError(f"the shared {kind} failed; `servers.py share` has printed the error")
    return address


class Servers(contextlib.ExitStack):
    """The servers of one test process. A test that reads or changes a whole server needs private ones."""

    def __init__(self, is_private=False):
        super().__init__()
        self.shared = None if is_private else os.environ.get(SHARED_SOCKET)
        self.started, self.addresses = {}, {}
        self.locks = {kind: threading.RLock() for kind in STARTERS}

    def new_address(self, kind):
        with self.locks[kind]:
            if kind not in self.started:
                folder = self.enter_context(tempfile.TemporaryDirectory(prefix="server-"))
                self.started[kind] = STARTERS[kind](self, folder)
            return self.started[kind]()

    def address(self, kind):
        program(kind)
        with self.locks[kind]:
            if kind not in self.addresses:
                self.addresses[kind] = shared_address(self.shared, kind) if self.shared else self.new_address(kind)
            return self.addresses[kind]


class Site(contextlib.ExitStack):
    """What one trial has for itself: an empty folder, a database, a Redis server, and a name for its queue."""

    def __init__(self, servers, folder):
        super().__init__()
        self.servers, self.folder, self.name = servers, folder, "test_" + os.urandom(6).hex()
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)

    def database(self, schema=""):
        server = self.servers.address("postgres")
        subprocess.run([program("psql"), "-Xq", "-v", "ON_ERROR_STOP=1", server], text=True, check=True,
                       input=f"create database {self.name};\n\\connect {self.name}\n{schema}")
        return server + self.name

    def mysql(self, schema=""):
        port = self.servers.address("mariadbd")
        subprocess.run([program("mariadb"), "--no-defaults", "-h127.0.0.1", "-P" + port, "-ushop", "-ps3cret-pw"],
                       text=True, check=True, input=f"create database {self.name}; use {self.name};\n{schema}")
        return f"mysql://shop:s3cret-pw@127.0.0.1:{port}/{self.name}"

    def redis(self):
        port = reserve_port(self)
        start(self, [program("redis-server"), "--bind", "127.0.0.1", "--port", port, "--save", ""],
              lambda: is_listening(port), cwd=self.folder)
        return port

    def rabbitmq(self):
        return self.servers.address("rabbitmq-server")


def share(folder, *command):
    class Request(socketserver.StreamRequestHandler):
        def handle(self):
            self.wfile.write(servers.new_address(self.rfile.readline().decode().strip()).encode())

    path = str(folder / "socket")
    with Servers(is_private=True) as servers, socketserver.ThreadingUnixStreamServer(path, Request) as listener:
        threading.Thread(target=listener.serve_forever).start()
        try:
            return subprocess.run(command, env={**os.environ, SHARED_SOCKET: path}).returncode
        finally:
            listener.shutdown()


def lend(folder, what):
    with Servers() as servers, Site(servers, folder) as site:
        print({"database": site.database, "rabbitmq": site.rabbitmq}[what](), flush=True)
        closed = select.poll()
        closed.register(sys.stdout, select.POLLERR)
        closed.poll()
    return 0


def main():
    commands = {"share": share, "lend": lend}
    if len(sys.argv) < 3 or sys.argv[1] not in commands:
        return __doc__
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    try:
        with tempfile.TemporaryDirectory(prefix="servers-") as folder:
            return commands[sys.argv[1]](Path(folder), *sys.argv[2:])
    except NotInstalled as missing:
        return f"{missing} is not installed"
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main())
