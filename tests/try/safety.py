#!/usr/bin/env -S python3 -B
"""Tests that `try` loses no file, leaks no secret and keeps its limits: safety.py ACKBOARD [CLASS[.TEST]...]"""
import glob
import json
import os
import re
import resource
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as xml
from importlib.util import find_spec
from pathlib import Path

from suite import main

ACKBOARD = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[2]
CONSUMER = "--", sys.executable, "-S", ROOT / "tests/try/guests/excessive.py"
SHELL = {name: value for name, value in os.environ.items() if not re.match("PG|POSTGRES|MYSQL|DB_|DATABASE", name)}
HOOK = "--webhook", "/w"
FAULT = "--fault", "kill after the charge of job 1"
FORMATS = "json", "junit", "markdown", "github", "csv", "html"
# A shard takes no --fault. This leaves it little more than the resets, which need no new process.
FEW_FAULTS = ("--watch", "0s", "--skip", "kill,slow,twin,replica,stall,fail,outage,busy,second,early,late,replay,"
              "related,race,cross,sigterm,next,rate,decline")
REPORTS = [f"--report={name}=report.{name}" for name in FORMATS]


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def ackboard(self, status, *words, **variables):
        done = subprocess.run([ACKBOARD, *words], cwd=self.folder, capture_output=True, text=True, timeout=300,
                              env={**SHELL, "COLUMNS": "1000", **variables})
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def trial(self, status, *words, **variables):
        return self.ackboard(status, "try", "--verbose", "--jobs", "1", *words, **variables)

    def read(self, name):
        return (self.folder / name).read_text()

    def shard(self, number, count, *words):
        with open(self.folder / f"part-{number}", "w") as file:
            subprocess.run([ACKBOARD, "try", "--jobs", "1", "--shard", f"{number}/{count}", *FEW_FAULTS, *words],
                           cwd=self.folder, stdout=file, check=True, timeout=300)
        return self.read(f"part-{number}")

    def silent_server(self):
        server = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(server.close)
        return f"127.0.0.1:{server.getsockname()[1]}"


class Secrets(InFolder):
    """Every planted secret contains "planted"."""

    OPTIONS = ("--webhook", "/w?token=planted-a&page=2", "--secret", "planted_b", "--env", "SHOP_A=planted<c>&\"'",
               "--headers", '{"Authorization": "Bearer planted-d", "X-Event-Mac": "planted/e=="}',
               "--payload", '{"id": "{id}", "apiKey": "planted-f"}', "--older", '{"id": "{id}", "auth": "planted-g"}',
               "--objects", '{"customer": {"client_secret": "planted-h"}}',
               "--setup", "PGPASSWORD=planted true mysql -pplanted-i; true curl -u me:planted-j;"
               "API_KEY_2=planted-o DB_PASS_PROD=planted-p true postgres://me:planted/q@localhost/test")
    COMMAND = *CONSUMER, "echo", "--api-key", "planted k", "--password=planted&l", "amqp://me:planted%40m@localhost"

    def check_clean(self, output):
        for text in [output] + [file.read_text() for file in self.folder.iterdir()]:
            self.assertNotIn("planted", re.sub(r"\s", "", text), text)

    def test_no_report_or_trace_has_a_secret(self):
        for view in [], ["--mermaid"]:
            self.check_clean(self.trial(1, *self.OPTIONS, *REPORTS, *FAULT, *view, *self.COMMAND,
                                        SHOP_TOKEN="planted-n", SHOP_DSN="https://planted-key-r@localhost",
                                        COLUMNS="30"))
        self.assertIn("$SHOP_TOKEN", json.dumps(json.loads(self.read("report.json"))["story"]))
        junit = "".join(xml.fromstring(self.read("report.junit")).itertext())
        self.assertIn("'/w?token='\"$TOKEN\"'&page=2'", junit)
        self.assertIn('--secret "$WEBHOOK_SECRET"', junit)

    def test_no_written_board_has_a_secret(self):
        output = self.trial(1, *self.OPTIONS, *REPORTS, "--write-board", "board.json", *self.COMMAND)
        self.check_clean(output)
        self.assertIn("masked in board.json", output)

    def test_no_shard_has_a_secret(self):
        self.shard(1, 1, *self.OPTIONS, *self.COMMAND)
        self.check_clean(self.ackboard(1, "merge", "part-1", *REPORTS))

    def test_no_error_has_a_secret(self):
        script = "TOKEN=planted-a; echo $TOKEN >&2; false"
        url = "://me:planted-b@127.0.0.1:99999/test?password=planted-c"
        for words in [(*HOOK, "--setup", script), (*HOOK, "--effects", script), (*HOOK, "--effect", "a=" + script),
                      (*HOOK, "--state", "a=" + script), (*HOOK, "--state", "a b " + script),
                      (*HOOK, "--database", "postgres" + url), (*HOOK, "--proxy", "a=redis" + url),
                      ("--queue", "q", "--broker", "amqp" + url), ("--sqs", "q", "--emulator", "http" + url),
                      ("--webhook", "http" + url), (*HOOK, "--env", "TOKEN:planted-d"),
                      (*HOOK, "--headers", "Authorization: Bearer planted-e")]:
            with self.subTest(words=words):
                self.check_clean(self.trial(2, *words, *REPORTS, *FAULT, *CONSUMER, "nothing"))

    def test_secrets_from_files_and_decoded_passwords_are_masked(self):
        inputs = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, inputs)
        (inputs / "mock.json").write_text('{"GET /session": {"body": {"access_token": "planted-a"}}}')
        (inputs / "error").write_text("LINE 1: create rol a password 'planted-b';\nusr b IDENTIFIED BY 'planted-c'\n"
                                      "planted-a planted@d the end\n")
        output = self.trial(2, *HOOK, *REPORTS, *FAULT, "--mock", f"api.shop.test={inputs}/mock.json",
                            "--migrate", f"cat {inputs}/error; false mysql://me:planted%40d@localhost/test",
                            *CONSUMER, "nothing")
        self.assertIn("the end", output)
        self.check_clean(output)

    def test_an_ordinary_word_as_a_secret_damages_no_report(self):
        self.trial(1, *HOOK, *REPORTS, *FAULT, "--env", "PASSWORD=test", "--env", "A=schema_version",
                   "--env", "B=/v1/charges", *CONSUMER, "nothing")
        self.assertIn("/v1/charges", self.read("report.json"))
        self.assertEqual(xml.fromstring(self.read("report.junit")).tag, "testsuites")
        self.assertNotIn("--secret", self.read("report.junit"))
        self.assertIn("schema_version", json.loads(self.read("report.json")))


class StoredSecrets(InFolder):
    CLIENT, STORE = "sqlite3", ("--env", "DATABASE_URL=shop.db")

    def merged(self, status, design):
        shop = sys.executable, str(ROOT / "tests/try/guests/token_shop.py"), self.CLIENT
        for number in 1, 2:
            (self.folder / "shop.db").unlink(missing_ok=True)
            shard = self.shard(number, 2, *HOOK, *self.STORE, "--payload", "{id}", "--compare", "receipts.secret",
                               "--migrate", shlex.join([*shop, "migrate"]), "--", *shop, design)
            self.assertIn("credits", shard)
            self.assertEqual(re.findall(r"'\S*(?:planted|73917391)\S*", shard), [])
        return self.ackboard(status, "merge", "part-1", "part-2")

    def test_shards_have_none_and_pass(self):
        self.merged(0, "correct")

    def test_a_wrong_secret_still_fails(self):
        self.assertIn("receipts.secret", self.merged(1, "replaces_secret"))


@unittest.skipUnless(glob.glob("/usr/lib/postgresql/*/bin/initdb") and find_spec("psycopg2"), "needs PostgreSQL")
class SqlSecrets(StoredSecrets):
    CLIENT, STORE = "psycopg2", ("--database", "temporary")


class Inherited(InFolder):
    """What the shell and the .env files would give a consumer. It records its variables, and exits."""

    KEY = "sk_live" + "_madeUp"

    def trial(self, status, *words, **variables):
        return super().trial(status, "--unprotected", *words, **variables)

    def start(self, *words, **variables):
        (self.folder / "consumer").unlink(missing_ok=True)
        output = self.trial(2, *words, *HOOK, "--", "sh", "-c", "env >consumer", **variables)
        return (self.folder / "consumer").exists(), output

    def variables(self, name):
        return dict(line.partition("=")[::2] for line in self.read(name).splitlines())

    def test_an_empty_database_is_an_error_if_another_would_be_used(self):
        (self.folder / "s.json").write_text('{"try": {"database": ""}}')
        for name, value in {"DATABASE_URL": "file:dev.db", "PGDATABASE": "dev", "DB_HOST": "localhost",
                            "SHOP": f"jdbc:mysql://{self.silent_server()}/dev"}.items():
            for words in ("--database", ""), ("s.json",):
                started, output = self.start(*words, **{name: value})
                self.assertFalse(started)
                self.assertIn("the database of the variable " + name, output)

    def test_another_empty_option_gets_a_warning(self):
        started, output = self.start("--database", "", "--effects", "", "--provider", "")
        self.assertTrue(started)
        self.assertEqual(re.findall(r"warning: --(\w+) is empty", output), ["database", "effects", "provider"])

    def test_every_child_gets_the_database_of_the_trial(self):
        server, other, redis = self.silent_server(), self.silent_server(), self.silent_server()
        dev, second = f"postgres://me@{other}/dev", f"postgres://me@{other}/queue_test"
        (self.folder / ".env").write_text(f'DIRECT_URL="{dev}" # for migrations\nDB_HOST=elsewhere.invalid\n')
        self.trial(2, *HOOK, "--database", f"postgres://shop:p@ss/50%off@{server}/shop_test", "--compare", "not *",
                   "--proxy", "redis=" + redis, "--disposable", "--migrate", "env >migrate", "--setup", "env >setup",
                   "--start", "env >consumer # {name}", "--signal", "env >signal # {signal} {name}",
                   "--env", "MINE=" + dev, DATABASE_URL=dev, PGDATABASE="dev", PGHOSTADDR="127.0.0.2", PGSERVICE="dev",
                   ORM=f"postgresql+asyncpg://{other}/dev", JDBC=f"jdbc:postgresql://{other}/dev", DB_NAME="dev",
                   GOOSE="dbname=dev host=" + other.replace(":", " port="), SECOND=second,
                   ADMIN=f"postgres://admin@{server}/shop_test", REDIS_URL="redis://" + other)
        for child in "migrate", "setup", "signal", "consumer":
            got = self.variables(child)
            address = "127.0.0.1:" + got["PGPORT"]
            self.assertEqual(address == server, child != "consumer")
            self.assertEqual(got["REDIS_URL"] == "redis://" + redis, child != "consumer")
            rest = f"://shop:p%40ss%2F50%25off@{address}/shop_test"
            right = {**dict.fromkeys(["DATABASE_URL", "DIRECT_URL", "GOOSE"], "postgres" + rest),
                     "ORM": "postgresql+asyncpg" + rest, "ADMIN": f"postgres://admin@{address}/shop_test",
                     "JDBC": f"jdbc:postgresql://{address}/shop_test?user=shop&password=p%40ss%2F50%25off",
                     "PGDATABASE": "shop_test", "PGUSER": "shop", "PGPASSWORD": "p@ss/50%off", "PGHOSTADDR": None,
                     "PGSERVICE": None, "DB_HOST": "127.0.0.1", "DB_PORT": got["PGPORT"], "DB_NAME": "shop_test",
                     "MINE": dev, "SECOND": second}
            self.assertEqual({name: got.get(name) for name in right}, right, child)

    def test_a_second_database_stays(self):
        server, other, proxied = (self.silent_server() for _ in range(3))
        kept = {"CATALOG_URL": f"postgres://{other}/planted", "DB_ARCHIVE_URL": f"postgres://{server}/dev",
                "QUEUE": f"postgres://{other}/test", "MINE": f"postgres://{other}/mine",
                "REPORTS": f"postgres://{proxied}/reports"}
        for name, variable in (".env", "TWICE"), (".env.local", "TWICE"), (".env.production", "DATABASE_URL"):
            (self.folder / name).write_text(f"{variable}={kept['CATALOG_URL']}")
        _, output = self.start("--database", f"postgres://{server}/test", "--compare", "not *", "--setup", "env >setup",
                               "--env", "MINE=" + kept["MINE"], "--proxy", "second=" + proxied,
                               DATABASE_URL=f"postgres://{other}/dev", **kept)
        self.assertNotIn("planted", output)
        for got in self.variables("setup"), self.variables("consumer"):
            self.assertEqual({name: got[name] for name in kept}, kept)
            self.assertNotIn("TWICE", got)

    def test_a_url_follows_the_standard_variable_that_names_its_database(self):
        url, port = f"postgres://{self.silent_server()}/test", self.silent_server().split(":")[1]
        for name in "dev", "old_test":
            old = f"postgresql://me@localhost:{port}/{name}?pgbouncer=true"
            for line, shell, *words in [("DATABASE_URL=" + old, {"DATABASE_URL": url}),
                                        ("", {"DATABASE_URL": old}, "--env", "DATABASE_URL={database}"),
                                        ("DB_NAME=" + name, {"DB_PORT": port})]:
                (self.folder / ".env").write_text(f"DIRECT_URL=postgres://127.0.0.1:{port}/{name}\n{line}")
                _, output = self.start("--database", url, *words, "--migrate", "env >migrate; false", **shell)
                self.assertEqual(self.variables("migrate")["DIRECT_URL"], url)
                self.assertNotIn("warning", output)

    def test_every_command_gets_the_stores_of_env_and_keeps_its_other_variables(self):
        url, redis = f"postgres://{self.silent_server()}/test", self.silent_server()
        (self.folder / "ledger").touch()
        others = {"API": "127.0.0.1:{port}", "MODE": "consumer", "PGUSER": "app", "PGOPTIONS": "-c role=app",
                  "DB_USER": "app", "DB_POOL_SIZE": "1", "PYTHONPATH": "src/shop", "CACHE_URL": "redis://container",
                  "CACHE_HOST": "container", "CACHE_PORT": "6379"}
        stores = {"SHOP": "{database}", "SPELLED": url, "DB_NAME": "test", "SHOP_DB": "test", "CARTS": "test.db",
                  "LEDGER": "ledger", "LOCKS": "redis://{redis}/2", "REDIS_DB": "2", "RAILS_ENV": "test",
                  "FLASK_CONFIG": "testing"}
        shell = dict.fromkeys([*others, *stores, "REDIS_URL"], "exported")
        options = ("--database", url, "--compare", "not *", "--proxy", "redis=" + redis, "--disposable",
                   *(f"--env={name}={value}" for name, value in {**others, **stores}.items()))
        output = self.trial(2, *HOOK, *options, "--setup", "env >setup", "--effects", "env >effects",
                            "--start", "true {name}", "--signal", "env >signal # {signal} {name}", **shell)
        right = {**shell, **stores, "SHOP": url, "LOCKS": f"redis://{redis}/2", "REDIS_URL": "redis://" + redis}
        for got in self.variables("setup"), self.variables("signal"):
            self.assertEqual({name: got[name] for name in shell}, right)
        self.assertEqual(re.findall(r"warning: .* gets the variable (\w+) from your shell", output),
                         ["MODE", "PGOPTIONS", "DB_POOL_SIZE", "CACHE_URL", "CACHE_HOST", "CACHE_PORT"])

    def test_setup_leaves_the_sqlite_file_of_the_shell_alone(self):
        for name in "dev.db", "test.db":
            (self.folder / name).write_text("rows")
        self.start("--env", "SHOP=test.db", "--setup", ": >$SHOP", SHOP="dev.db")
        self.assertEqual([self.read("dev.db"), self.read("test.db")], ["rows", ""])

    def test_a_fixed_port_in_env_leads_a_command_to_the_server_of_the_proxy(self):
        redis, postgres, fixed, fixed_sql = (self.silent_server() for _ in range(4))
        self.start("--proxy", "redis=" + redis, "--disposable", "--listen", "redis=" + fixed.split(":")[1],
                   "--database", f"postgres://{postgres}/test", "--listen", "database=" + fixed_sql.split(":")[1],
                   "--env", f"CACHE=redis://{fixed}/2", "--env", "CACHE_PORT=" + fixed.split(":")[1],
                   "--env", f"SHOP=postgres://{fixed_sql}/test", "--migrate", "env >migrate; false")
        got = self.variables("migrate")
        self.assertEqual([got["CACHE"], got["CACHE_PORT"], got["SHOP"]],
                         [f"redis://{redis}/2", redis.split(":")[1], f"postgres://{postgres}/test"])

    def test_an_error_names_the_replaced_variables(self):
        url = f"postgres://{self.silent_server()}/test"
        options = "--database", url, "--compare", "not *", "--proxy", "redis=" + self.silent_server(), "--disposable"
        (self.folder / ".env").write_text("REDIS_HOST=planted.invalid")
        for words in (), ("--migrate", "false"), ("--setup", "false"):
            _, output = self.start(*options, *words, DB_NAME="planted", DATABASE_URL=url)
            self.assertIn("replaced the inherited DB_NAME, REDIS_HOST in .env to", output)
            self.assertIn('--env DB_NAME="$DB_NAME" or --env REDIS_HOST=...', output)
            self.assertNotIn("planted", output)
        _, output = self.start(*options, "--env", "DB_NAME=catalog", "--env", "REDIS_HOST=cache", DB_NAME="catalog")
        self.assertNotIn("replaced", output)
        self.assertEqual(self.variables("consumer")["DB_NAME"], "catalog")

    def test_channel_binding_is_set_only_if_it_would_be_required(self):
        options = "--database", f"postgres://{self.silent_server()}/test", "--compare", "not *"
        for line, shell, right in [("", {}, None), ("", {"PGCHANNELBINDING": "require"}, "prefer"),
                                   ("PGCHANNELBINDING=require", {}, "prefer")]:
            (self.folder / ".env").write_text(line)
            self.start(*options, **shell)
            self.assertEqual(self.variables("consumer").get("PGCHANNELBINDING"), right)

    def test_a_command_gets_env_but_not_an_address_of_the_proxy(self):
        self.start("--env", "DATABASE_URL=file:test.db", "--setup", "env >setup", DATABASE_URL="file:dev.db")
        self.assertEqual(self.variables("setup")["DATABASE_URL"], "file:test.db")
        server, proxy = self.silent_server(), self.silent_server()
        listen = "--listen", "database=" + proxy.split(":")[1]
        mine = f"postgres://admin@{proxy}/test?schema=app"
        for given, right, *words in [(mine, mine), (mine, mine.replace(proxy, server), *listen),
                                     (f"postgres://{proxy}/dev", f"postgres://{server}/test", *listen),
                                     ("sqlite:///shop.db", "sqlite:///shop.db", *listen)]:
            self.start("--database", f"postgres://{server}/test", "--env", "DATABASE_URL=" + given, *words,
                       "--migrate", "env >migrate; false")
            self.assertEqual(self.variables("migrate")["DATABASE_URL"], right)

    def test_the_other_urls_of_an_application_stay_usable(self):
        server = self.silent_server()
        url, queue, shadow = (f"postgres://me@{server}/{name}" for name in ("test", "queue_test", "shadow"))
        (self.folder / ".env").write_text(f"DB_URL={queue}\nDIRECT_URL=postgres://${{OWNER}}@{server}/test")
        (self.folder / ".env.production").write_text(f"DB_URL=postgres://{server}/queue")
        self.start("--database", url, "--migrate", "env >migrate; false", SHADOW_DATABASE_URL=shadow)
        got = self.variables("migrate")
        self.assertEqual([got["DIRECT_URL"], got.get("DB_URL"), got["SHADOW_DATABASE_URL"]], [url, None, shadow])

    def test_only_pg_dump_gets_an_inherited_url(self):
        url, dev = (f"postgres://{self.silent_server()}/{name}" for name in ("test", "dev"))
        script = 'pg_dump() { echo "$@"; }; pg_dump "$DEV" ${DEV} $DEV2 $DATABASE_URL >got; echo $DEV >>got; false'
        self.start("--database", url, "--migrate", script, DEV=dev, DEV2="other", DATABASE_URL=dev)
        self.assertEqual(self.read("got").split(), [dev, dev, "other", url, url])

    def test_a_live_key_after_another_assignment_stops_the_trial(self):
        (self.folder / ".env").write_text(f'export MODE="live" STRIPE_KEY={self.KEY}')
        self.assertIn("contains a live API key", self.start()[1])

    def test_a_live_key_in_a_loaded_file_stops_the_trial_until_env_replaces_it(self):
        for name, encoding, *words in [(".env", "utf-8-sig"), (".env.local", "utf-16"), (".env.test.local", "utf-8"),
                                       (".env.prod", "utf-8", "--env", "APP_ENV=prod"),
                                       (".env.staging.local", "utf-8", "--setup", "RAILS_ENV=staging true"),
                                       ("shop.env", "utf-8", "--setup", "true --env-file=shop.env")]:
            (self.folder / name).write_text(f"STRIPE_KEY={self.KEY}\r\n", encoding)
            started, output = self.start(*words)
            self.assertFalse(started, name)
            self.assertIn(f"STRIPE_KEY in {name} contains a live API key", output)
            self.assertTrue(self.start(*words, "--env", "STRIPE_KEY=sk_test_ackboard")[0], name)
            (self.folder / name).unlink()

    def test_a_live_key_in_another_folder_stops_the_trial_or_gets_a_warning(self):
        root = self.folder
        (root / ".git").mkdir()
        (root / "api/src").mkdir(parents=True)
        (root / "api/src/app.py").touch()
        (root / "api/.env").write_text("STRIPE_KEY=" + self.KEY)
        for folder, script, file, starts in [(".", "(cd api && true)", "api/.env", False),
                                             (".", "true api/src/app.py", "api/.env", False),
                                             ("api/src", "true", "../.env", False), (".", "true", "api/.env", True)]:
            self.folder = root / folder
            started, output = self.start("--setup", script)
            self.assertEqual(started, starts, script)
            self.assertIn(f"STRIPE_KEY in {file} contains a live API key", output)
        self.folder = root / "api/src"
        (self.folder / ".env").touch()
        self.assertIn("warning: the variable STRIPE_KEY in ../.env", self.start()[1])
        self.assertNotIn("live", self.start("--env", "STRIPE_KEY=sk_test_ackboard")[1])

    def test_a_live_key_of_another_mode_gets_a_warning(self):
        for name in ".env.production", ".env.example":
            (self.folder / name).write_text("STRIPE_KEY=" + self.KEY)
        started, output = self.start()
        self.assertTrue(started)
        self.assertEqual(re.findall(r"warning: the variable STRIPE_KEY in (\S+)", output), [".env.production"])
        self.assertNotIn(self.KEY, output)
        self.assertFalse(self.start(NODE_ENV="production")[0])


class Settings(InFolder):
    MINE = '// mine\n{"try": {"webhook": "/w", "secret": "s3", "budget": "5 min", "payload": {"id":"{id}", "a":1.10}}}'
    BODY = '{"id":"{id}","a":19.90,"b":123456789012345678901,"c":"é"}'
    SENT = BODY[BODY.index('"a"'):]

    def save(self, status, *words):
        return self.trial(status, *words, *FAULT, "--save", "s.json", *CONSUMER, "echo")

    def test_a_handwritten_file_is_updated_but_never_replaced(self):
        (self.folder / "s.json").write_text(self.MINE)
        self.assertIn("by hand", self.save(2, *HOOK))
        self.assertEqual(self.read("s.json"), self.MINE)
        self.save(1, "s.json")
        self.assertTrue(self.read("s.json").startswith(self.MINE[:-2]), self.read("s.json"))
        self.trial(1, "s.json", *FAULT)

    def test_an_edited_value_is_kept_in_a_copy(self):
        self.save(1, *HOOK)
        self.assertNotIn("copy as", self.save(1, *HOOK))
        edited = self.read("s.json").replace('"/w"', '"/mine"')
        (self.folder / "s.json").write_text(edited)
        self.assertIn("s.json.replaced-1", self.save(1, *HOOK))
        self.assertEqual(self.read("s.json.replaced-1"), edited)

    def test_a_saved_trial_has_the_same_body_and_asks_for_its_secrets(self):
        self.save(1, *HOOK, "--payload", self.BODY, "--secret", "planted-1", "--env", "API_TOKEN=planted-2",
                  "--watch", "10ms")
        self.assertEqual(json.loads(self.read("s.json"))["try"]["watch"], "10 ms")
        self.assertEqual(json.loads(self.read("s.json"))["try"]["required"], ["--env API_TOKEN", "--secret"])
        self.assertNotIn("planted", self.read("s.json"))
        self.assertIn("add --env API_TOKEN=VALUE and --secret", self.trial(2, "s.json", *FAULT))
        self.assertIn(self.SENT, self.trial(1, "s.json", "--env", "API_TOKEN=a", *FAULT, WEBHOOK_SECRET="s3"))

    def test_a_payload_can_be_a_file(self):
        for name, encoding in ("@e.json", "utf-8-sig"), ("e.json", "utf-16"):
            (self.folder / "e.json").write_text(self.BODY, encoding)
            self.assertIn(self.SENT, self.save(1, *HOOK, "--payload", name))
        (self.folder / "e.json").write_text("\n")
        for payload, error in ("", "payload is empty"), ("@e.json", "e.json is empty"), ("x.json", "cannot read x"):
            self.assertIn(error, self.save(2, *HOOK, "--payload", payload))

    def test_outputs_cannot_share_a_file(self):
        self.assertIn("same file", self.save(2, *HOOK, "--write-board", "./s.json"))
        self.assertIn("its own file", self.save(2, *HOOK, "--report", "json=s.json"))

    def test_a_missing_board_does_not_hide_a_failure(self):
        self.assertIn("wrote nothing", self.trial(1, *HOOK, *FAULT, "--write-board", "b.json", *CONSUMER, "nothing"))
        self.trial(1, *HOOK, "--fail-fast", "--write-board", "b.json", *CONSUMER, "nothing")

    def test_check_validates_settings(self):
        (self.folder / "s.json").write_text(self.MINE)
        self.assertIn("valid settings file", self.ackboard(0, "check", "s.json"))
        self.assertIn("`ackboard try`", self.ackboard(2, "run", "s.json"))
        (self.folder / "s.json").write_text(self.MINE.replace("secret", "secert"))
        output = self.ackboard(2, "check", "s.json")
        self.assertIn('did you mean "secret"', output)
        self.assertNotIn("s3", output)

    def test_sql_is_told_from_shell(self):
        for sql in "truncate a, b", "DROP TABLE a", "/* a */ select 1", "(select 1)", "set role a", "begin;select 1":
            self.assertIn("is SQL", self.trial(2, *HOOK, "--setup", sql, *CONSUMER, "nothing"))
        for shell in "truncate -s 0 log", "set -e; true", "(true)", "table=1 true":
            self.trial(1, *HOOK, *FAULT, "--setup", shell, *CONSUMER, "nothing")


class Limits(InFolder):
    def tearDown(self):
        self.assertLess(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024, 200_000_000)

    def test_output_is_dropped(self):
        self.assertIn("keeps only the last", self.trial(1, *HOOK, *FAULT, *CONSUMER, "output"))

    def test_each_limit_ends_the_trial_and_is_in_the_manual(self):
        server = self.silent_server()
        manual = (ROOT / "docs/limits.md").read_text()
        for action, limit, *words in [
                ("nesting", "64 levels"), ("values", "100,000 values"), ("form", "100,000 values"), ("body", "8 MiB"),
                ("header", "1 MiB"), ("field", "65,533 bytes"), ("response-field", "65,533 bytes"),
                ("chunk", "4,096 bytes"), ("response", "8 MiB"), ("connections", "112 MiB"),
                ("requests", "112 MiB"), ("redis", "16 MiB", "--proxy", "redis=" + server, "--disposable"),
                ("mail", "16 MiB", "--smtp"), ("nothing", "16 MiB", "--setup", "yes")]:
            with self.subTest(action=action):
                self.assertIn("limit of " + limit, self.trial(2, *HOOK, *words, *CONSUMER, action))
                self.assertIn(limit, manual)

    def test_a_signal_ends_a_command_that_is_blocked(self):
        os.mkfifo(self.folder / "pipe")
        for number, words in [(signal.SIGTERM, ("run", ROOT / "scenarios/mini-board.json", "pipe")),
                              (signal.SIGINT, ("try", *HOOK, "--unprotected", "--setup", "cat pipe",
                                               *CONSUMER, "nothing"))]:
            process = subprocess.Popen([ACKBOARD, *words], cwd=self.folder, stderr=subprocess.DEVNULL,
                                       preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
            self.addCleanup(process.kill)
            with open(self.folder / "pipe", "w"):
                process.send_signal(number)
                self.assertEqual(process.wait(60), 130)


main()
