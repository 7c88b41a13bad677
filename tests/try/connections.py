#!/usr/bin/env -S python3 -B
"""connections.py ACKBOARD [CLASS...]: a trial reaches no server that its options do not name.

The class Remote runs in a network namespace, where decoys have an address that is reserved for documentation.
"""
import os
import re
import socket
import subprocess
import sys
import tempfile
import unittest

import servers
import suite
from folder_trials import ACKBOARD
from workspace_case import DATABASE, JOB, PROBED, REDIS, RUN, SKIPS, Workspace, was_reached

REMOTE = "192.0.2.10"
HOSTS = "other.example api.sms.example smtp.mail.example db.shop.example o1.ingest.sentry.io"


def connect(host, port):
    return f"socket.create_connection(({host!r}, {port})).close()"


def ignoring_errors(code):
    return f"try: {code}\nexcept OSError: pass"


def remedy(output, option):
    return option, re.search(option + r" (\S+?)\.?( |$)", output)[1]


class Local(Workspace):
    def test_a_server_is_denied_with_its_line_until_an_option_names_it(self):
        decoy, port = self.listener()
        (self.folder / "credits.py").write_text("import socket\n" + ignoring_errors(connect("localhost", port)))
        output = self.probe(2, "import credits")
        self.assertRegex(output, f"connection to 127.0.0.1:{port}, at credits.py:2. .*--proxy NAME=127.0.0.1:{port}")
        self.assertFalse(was_reached(decoy))
        for options in (remedy(output, "--allow-host"), remedy(output, "--stateless"), ("--allow-host", "localhost")):
            with self.subTest(options):
                self.probe(PROBED, "import credits", *options)
                self.assertTrue(was_reached(decoy))
                while was_reached(decoy):
                    decoy.accept()[0].close()

    def test_other_options_open_nothing(self):
        decoy, port = self.listener()
        for options in (("--unprotected",), ("--allow-host", f"127.0.0.1:{port + 1}"),
                        ("--env", "CACHE_HOST=127.0.0.1"), ("--migrate", f"echo 127.0.0.1:{port}")):
            self.start(*JOB, "--probe", *options, *RUN, ALWAYS=ignoring_errors(connect("127.0.0.1", port)),
                       CACHE_URL=f"redis://localhost:{port}")
            self.assertIn("the server of CACHE_URL", self.finish(2))
        self.assertFalse(was_reached(decoy))

    def test_a_variable_of_env_opens_nothing(self):
        decoy, port = self.listener()
        attempt = ignoring_errors(connect("127.0.0.1", port))
        (self.folder / "seed.py").write_text("import socket\n" + attempt)
        for variables in ((f"CRM_URL=http://localhost:{port}/a",), ("CRM_HOST=127.0.0.1", f"CRM_PORT={port}")):
            options = [word for each in variables for word in ("--env", each)]
            self.assertRegex(self.probe(2, attempt, *options), "your consumer's connection .* CRM_[A-Z]+ in --env")
            self.assertIn("your --migrate command's connection",
                          self.probe(2, "", *options, "--migrate", "python3 seed.py"))
        self.assertFalse(was_reached(decoy))

    def test_a_later_run_is_denied_too(self):
        decoy, port = self.listener()
        output = self.run_try(2, *JOB, *REDIS, *SKIPS, *RUN, REDIS_HOST="localhost", REDIS_PORT=str(port),
                              ALWAYS="import redis; redis.from_url(os.environ['REDIS_URL']).ping()",
                              LATER=connect("127.0.0.1", port))
        self.assertRegex(output, "denied .*REDIS_HOST.* The trial has its own server")
        self.assertFalse(was_reached(decoy))

    def test_each_command_is_denied_too(self):
        decoy, port = self.listener()
        (self.folder / "seed.py").write_text("import socket\n" + ignoring_errors(connect("127.0.0.1", port)))
        for option in ("--setup", "--migrate", "--effects"):
            options = {"--setup": "python3 tidy_job.py {id}", option: "python3 seed.py"}
            output = self.run_try(2, "--cron", "--probe", *sum(options.items(), ()), *RUN)
            self.assertIn(f"denied your {option} command's connection", output)
        self.assertFalse(was_reached(decoy))
        self.probe(PROBED, "", "--migrate", f"python3 seed.py 127.0.0.1:{port}")
        self.assertTrue(was_reached(decoy))

    def test_a_closed_port_stops_the_trial_unless_the_consumer_opens_it(self):
        port = int(servers.reserve_port(self.place))
        attempt = ignoring_errors(connect("127.0.0.1", port))
        self.assertIn(f"connection to 127.0.0.1:{port}", self.probe(2, attempt))
        self.probe(PROBED, f"{attempt}\nwith socket.create_server(('127.0.0.1', {port})): {connect('localhost', port)}")

    def test_a_port_that_the_consumer_fails_to_bind_is_not_its_own(self):
        decoy, port = self.listener()
        bind = ignoring_errors(f"socket.create_server(('127.0.0.1', {port}))")
        self.probe(2, bind + "\n" + connect("127.0.0.1", port))
        self.assertFalse(was_reached(decoy))

    def test_a_unix_socket_counts_unless_it_is_the_consumers_own(self):
        for name in (str(self.home / ".s.PGSQL.5432"), str(self.folder / "tmp.sock"), f"\0{self.home}"):
            with self.subTest(name):
                decoy = self.enterContext(socket.create_server(name, family=socket.AF_UNIX))
                code = f"socket.socket(socket.AF_UNIX).connect({name!r})"
                output = self.probe(2, code)
                self.assertEqual("--database temporary" in output, "PGSQL" in name)
                self.assertFalse(was_reached(decoy))
                self.probe(PROBED, code, "--allow-host", remedy(output, "--allow-host")[1].strip("'"))
                self.assertTrue(was_reached(decoy))
        self.probe(PROBED, """
with socket.create_server('own', family=socket.AF_UNIX): socket.socket(socket.AF_UNIX).connect('own')
os.remove('own')""")

    def test_a_datagram_is_denied_but_a_connect_alone_is_harmless(self):
        decoy = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        decoy.bind(("127.0.0.1", 0))
        start = f"client, server = socket.socket(type=socket.SOCK_DGRAM), {decoy.getsockname()}\n"
        self.probe(PROBED, start + "client.connect(server); assert client.getsockname()[0] == '127.0.0.1'")
        for send in ("client.sendto(b'1', server)", "client.sendmsg([b'1'], [], 0, server)",
                     "client.connect(server); os.write(client.fileno(), b'1')"):
            self.assertIn("denied", self.probe(2, start + ignoring_errors(send)))
        self.assertFalse(was_reached(decoy))

    def test_telemetry_is_refused_quietly(self):
        decoy, port = self.listener()
        counters = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        counters.bind(("127.0.0.1", 0))
        code = ignoring_errors(connect("127.0.0.1", port)) + f"""
assert socket.socket(type=socket.SOCK_DGRAM).sendto(b'paid:1|c', {counters.getsockname()}) == 8
assert os.environ['npm_config_update_notifier'] == 'false'"""
        self.run_try(0, *JOB, *SKIPS, *RUN, ALWAYS=code, OTEL_EXPORTER_OTLP_ENDPOINT=f"http://127.0.0.1:{port}",
                     STATSD_ADDRESS="127.0.0.1:%d" % counters.getsockname()[1])
        self.assertEqual((was_reached(decoy), was_reached(counters)), (False, False))


class Servers(Workspace):
    def test_a_worker_touches_neither_the_developers_redis_nor_their_database(self):
        site = self.enterContext(servers.Site(self.enterContext(servers.Servers()), self.home / "site"))
        schema = "create table ledger (payment text primary key)"
        database, port = site.database(), site.redis()
        self.move_in(database, "redis://127.0.0.1:" + port)

        def connections():
            sql = f"select sessions from pg_stat_database where datname = '{site.name}'"
            sessions = subprocess.check_output([servers.program("psql"), "-XAtc", sql, database.rpartition("/")[0]])
            statistics = subprocess.check_output(["redis-cli", "-p", port, "info", "stats"], text=True)
            return int(sessions), int(re.search(r"total_connections_received:(\d+)", statistics)[1])

        self.until(lambda: connections()[0] == 1)
        sessions, clients = connections()
        options = (*DATABASE, *REDIS, "--migrate", schema, "--jobs", "1", "--enqueue", "python3 dotenv_tasks.py {id}",
                   "--fault", "kill after the commit of job 1",
                   "--", "python3", "-m", "celery", "-A", "dotenv_tasks", "worker", "-c", "1", "--without-mingle")
        self.run_try(0, *options)
        for name in ("DATABASE_URL", "CELERY_BROKER_URL"):
            self.assertRegex(self.run_try(2, *options, OVERRIDE=name), f"denied .*{name} in .env")
        self.assertEqual(connections(), (sessions, clients + 1))  # redis-cli counts itself
        self.assertEqual(self.place.damage(), [])

    def test_the_consumer_reaches_the_server_of_a_test_database_only_through_the_proxy(self):
        site = self.enterContext(servers.Site(self.enterContext(servers.Servers()), self.home / "site"))
        database = site.database()
        code = f"import psycopg2; psycopg2.connect({database!r})"
        output = self.probe(2, code, "--database", database, "--migrate", "psql -c 'select 1' $DATABASE_URL")
        self.assertRegex(output, "denied your consumer's .* read DATABASE_URL")

    def test_nothing_reaches_another_database_on_a_running_server(self):
        site = self.enterContext(servers.Site(self.enterContext(servers.Servers()), self.home / "site"))
        database = site.database()
        server, own = database.rpartition("/")[0], f"shop_{os.getpid()}"

        def ask(name, sql):
            return subprocess.check_output([servers.program("psql"), "-XAtc", sql, f"{server}/{name}"], text=True)

        ask("postgres", f"create database {own}")
        self.addCleanup(ask, "postgres", f"drop database {own} with (force)")
        ask(own, "create table orders as select 1")
        (self.folder / "reset.py").write_text("""import os, psycopg2
with psycopg2.connect(os.environ['ADDRESS']) as link: link.cursor().execute('truncate orders')""")
        for address in (f"{server}/{own}", f"dbname={own} sslmode=require", f"dbname={own} sslmode=disable"):
            output = self.probe(2, "", "--database", database, "--migrate", "python3 reset.py", ADDRESS=address)
            self.assertIn(f"denied your --migrate command's use of the database {own},", output)
        output = self.probe(2, "import reset", "--database", database, ADDRESS=f"dbname={own}")
        self.assertIn(f"denied your consumer's use of the database {own},", output)
        for command in (f"psql -c 'drop database if exists {own}'", f"until psql -d {own} -c ''; do sleep 1; done"):
            self.assertIn(f"database {own},", self.probe(2, "", "--database", database, "--migrate", command))
        others = ("--env", f"REPORTS={server}/{own}")
        self.assertIn(f"command's use of the database {own},",
                      self.probe(2, "", "--database", database, *others, "--migrate", 'psql "$REPORTS" -c ""'))
        self.assertIn("denied your consumer's connection to",
                      self.probe(2, "import reset", "--database", database, *others, ADDRESS=f"{server}/{own}"))
        copy = f"pg_dump {server}/{own} | PGSSLMODE=require psql -v ON_ERROR_STOP=1"
        self.probe(PROBED, "import psycopg2; psycopg2.connect('').close()", "--database", database, "--migrate", copy)
        self.assertEqual([ask(name, "select count(*) from orders") for name in (own, site.name)], ["1\n", "1\n"])
        self.probe(PROBED, "import reset", "--database", database, *remedy(output, "--allow-host"),
                   ADDRESS=f"dbname={own}")
        self.assertEqual(ask(own, "select count(*) from orders"), "0\n")

    def test_nothing_reaches_another_database_of_a_running_mariadb(self):
        site = self.enterContext(servers.Site(self.enterContext(servers.Servers()), self.home / "site"))
        own = f"shop_{os.getpid()}"
        database = site.mysql(f"create database {own}; create table {own}.orders as select 1 as id")
        client = "mariadb --no-defaults -BN -h127.0.0.1 -P$MYSQL_PORT -u$MYSQL_USER -p$MYSQL_PASSWORD"
        for arguments in (f"{own} -e 'truncate orders'", f"-e 'use {own}; truncate orders'",
                          f"-e 'delete from {own}.orders'", f"-e 'drop table if exists `{own}`.orders'",
                          f"-e '/*!40000 drop database {own}*/'", f"-e 'drop table if exists a, {own}.orders'"):
            output = self.probe(2, "", "--database", database, "--migrate", f"{client} {arguments}")
            self.assertIn(f"denied your --migrate command's use of the database {own},", output)
            output = self.probe(2, f"os.system({client + ' ' + arguments!r})", "--database", database)
            self.assertIn(f"denied your consumer's use of the database {own},", output)
        read = f"{client} $MYSQL_DATABASE -e 'create table copy as select * from {own}.orders; select * from copy'"
        (self.folder / "dump").write_text("create table a (n int); insert into a values (0)" + ",(1)" * 200_000)
        read = f"{client} $MYSQL_DATABASE <dump && {read}"
        self.probe(PROBED, f"assert os.system({client + ' </dev/null'!r}) == 0", "--database", database,
                   "--migrate", f'test "$({read})" = 1')

    def test_nothing_reaches_another_database_of_a_running_redis(self):
        site = self.enterContext(servers.Site(self.enterContext(servers.Servers()), self.home / "site"))
        port = site.redis()
        subprocess.run(["redis-cli", "-p", port, "set", "session", "1"], check=True, capture_output=True)
        proxy, client = ("--proxy", f"redis=redis://127.0.0.1:{port}/5"), "redis-cli -e -p $REDIS_PORT"
        (self.folder / "seed").write_text("SELECT 5\r\nSELECT 0\r\nFLUSHDB\r\n")
        for command in ("flushdb", "-n 5 flushall", "--pipe <seed"):
            output = self.probe(2, "", *proxy, "--migrate", f"{client} {command}")
            self.assertIn("your --migrate command leaves the database of the URL", output)
        output = self.probe(2, f"import redis; redis.Redis(port={port}).flushdb()", *proxy)
        self.assertIn("That bypasses the trial's proxy", output)
        self.probe(PROBED, "import redis; redis.from_url(os.environ['REDIS_URL']).ping()", *proxy,
                   "--migrate", f"{client} -n 5 set seed 1")
        keys = subprocess.check_output(["redis-cli", "-p", port, "info", "keyspace"], text=True)
        self.assertEqual(re.findall(r"db\d:keys=\d", keys), ["db0:keys=1", "db5:keys=1"])

    def test_a_command_gets_the_trials_broker(self):
        decoy, port = self.listener()
        ask = "import os, confluent_kafka as k; print(*k.Producer({'bootstrap.servers': os.environ['KAFKA_BROKER']})"
        self.run_try(2, "--kafka", "pay", "--probe", "--keep-files", self.kept,
                     "--setup", f'python3 -c "{ask}.list_topics(None, 60).topics)" >a',
                     "--migrate", "echo $KAFKA_BROKER >b", "--", "true", KAFKA_BROKER=f"localhost:{port}")
        self.assertEqual([(self.kept / name).read_text() for name in "ab"], ["pay\n", "127.0.0.1:1\n"])
        self.assertFalse(was_reached(decoy))

    def test_temporary_servers_accept_any_login_and_tls(self):
        logins = "".join(f"redis-cli -e -p $REDIS_PORT {login} && "
                         for login in ("auth word", "auth shop word", "hello 3 auth shop word"))
        self.run_try(PROBED, "--cron", "--probe", *DATABASE, *REDIS, "--setup", logins + "touch command",
                     "--keep-files", self.kept,
                     "--migrate", "PGSSLMODE=require psql -c 'select 1'", "--", "sh", "-c", logins + "touch consumer")
        self.assertTrue((self.kept / "command").exists() and (self.kept / "consumer").exists())


@unittest.skipUnless("IN_NETWORK" in os.environ, suite.NO_NAMESPACES)
class Remote(Workspace):
    def test_the_error_has_the_host_the_line_and_the_option(self):
        for host, port, option in (("api.sms.example", 80, "--mock api.sms.example."),
                                   ("smtp.mail.example", 587, "--smtp"),
                                   ("db.shop.example", 5432, "--database temporary")):
            decoy, _ = self.listener(REMOTE, port)
            (self.folder / "client.py").write_text("import socket\n" + ignoring_errors(connect(host, port)))
            output = self.probe(2, "import client")
            self.assertIn(f"connection to {host}:{port} ({REMOTE}), at client.py:2.", output)
            self.assertIn("add " + option, output)
            self.probe(2, "import client", "--allow-host", "other.example")
            self.assertFalse(was_reached(decoy))
            self.probe(PROBED, "import client", *remedy(output, "--allow-host"))
            self.assertTrue(was_reached(decoy))

    def test_node_gives_its_line_too(self):
        decoy, _ = self.listener(REMOTE, 8080)
        (self.folder / "send.js").write_text(
            "async function send() {\n  await fetch('http://api.sms.example:8080');\n}\nsend()")
        output = self.run_try(2, *JOB, "--", "node", "send.js")
        self.assertIn("at send.js:2. To mock that API, add --mock api.sms.example:8080.", output)
        self.assertFalse(was_reached(decoy))

    def test_a_mock_is_never_bypassed_and_serves_no_other_host(self):
        decoy, _ = self.listener(REMOTE, 80)
        mock = ("--mock", "api.sms.example", "--env", "SMS=http://api.sms.example")
        direct = "assert os.system('bash -c \":>/dev/tcp/api.sms.example/80\"') == 0"
        self.assertIn("add --isolate", self.probe(2, direct, *mock))
        self.probe(PROBED, direct, *mock, "--isolate")
        request = "import urllib.request\n" + ignoring_errors("urllib.request.urlopen('http://other.example')")
        self.assertIn("add --mock other.example",
                      self.run_try(2, *JOB, "--provider", "stripe", "--", "python3", "-c", request))
        self.assertFalse(was_reached(decoy))

    def test_a_migration_is_denied(self):
        decoy, _ = self.listener(REMOTE, 5432)
        (self.folder / "reset.sh").write_text("psql -h db.shop.example -c 'drop table ledger' -p 5432")
        output = self.probe(2, "", *DATABASE, "--migrate", "sh reset.sh")
        self.assertIn("--migrate command's connection to db.shop.example:5432", output)
        self.assertFalse(was_reached(decoy))

    def test_the_host_of_a_remote_test_server_opens_no_other_port(self):
        decoy, _ = self.listener(REMOTE, 9200)
        self.listener(REMOTE, 7000)
        output = self.probe(2, connect("db.shop.example", 9200), "--proxy", "SEARCH=db.shop.example:7000",
                            "--allow-host", "db.shop.example")
        self.assertIn("add --allow-host db.shop.example:9200", output)
        self.assertFalse(was_reached(decoy))

    def test_a_collector_in_the_code_is_refused_quietly_and_a_route_can_be_asked_for(self):
        decoy, _ = self.listener(REMOTE, 443)
        self.probe(PROBED, ignoring_errors(connect("o1.ingest.sentry.io", 443)) + f"""
client = socket.socket(type=socket.SOCK_DGRAM); client.connect(('{REMOTE}', 80))
assert client.getsockname()[0] == '{REMOTE}'""")
        self.assertFalse(was_reached(decoy))


def enter_network():
    """Runs this script again in new namespaces, if it may."""
    if os.geteuid() != 0 or subprocess.run(["unshare", "--net", "--mount", "true"], capture_output=True).returncode:
        return
    with tempfile.NamedTemporaryFile("w") as hosts:
        print(f"127.0.0.1 localhost {socket.gethostname()}\n{REMOTE} {HOSTS}", file=hosts, flush=True)
        os.chmod(hosts.name, 0o644)
        setup = f'ip link set lo up && ip address add {REMOTE}/32 dev lo && mount --bind "$0" /etc/hosts && exec "$@"'
        sys.exit(subprocess.run(["unshare", "--net", "--mount", "sh", "-c", setup, hosts.name, __file__, ACKBOARD,
                                 *sys.argv[1:]], env={**os.environ, "IN_NETWORK": "1"}).returncode)


if __name__ == "__main__":
    if any(each.startswith("Remote") for each in sys.argv) and "IN_NETWORK" not in os.environ:
        enter_network()
    suite.main()
