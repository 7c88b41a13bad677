#!/usr/bin/env -S python3 -B
"""Tests --database, --migrate and the places of a failure through the command: databases.py ACKBOARD [CLASS...]"""
import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import servers
from suite import main, needs

ACKBOARD = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[2]
GUESTS = ROOT / "tests/try/guests"
TABLES = ("create table seen (id varchar(40) primary key); create table credits (id varchar(40)); "
          "create table orders (id varchar(40), status varchar(10))")
LOST, TWICE = "payment 1 never written to credits", "payment 1 written to credits twice"
SERVERS = servers.Servers()
os.environ["PYTHONDONTWRITEBYTECODE"] = "1"


def shop(client, design):
    if client == "php":
        return "--", "php", "-S", "127.0.0.1:{port}", GUESTS / "sql_shop.php"
    if client == "ruby":
        return "--", "ruby", GUESTS / "sql_shop.rb"
    if client == "node":
        return "--", "node", GUESTS / "sdk/sql_shop.js", design
    return "--", sys.executable, GUESTS / "sql_shop.py", client, design


def line_of(client, name):
    lines = next(word for word in shop(client, "") if isinstance(word, Path)).read_text().splitlines()
    return 1 + next(number for number, line in enumerate(lines) if line.endswith("place: " + name))


class Trials(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.folder)
        self.site = servers.Site(SERVERS, self.folder / "site")
        self.addCleanup(self.site.close)

    def trial(self, status, fault, *words, **variables):
        """Runs one fault on job 1, or a whole trial. Returns the JSON report, with the text as "text"."""
        selection = ["--fault", fault + " of job 1"] if fault else []
        trial = subprocess.run([ACKBOARD, "try", "--webhook", "/", "--jobs", "1", "--watch", "0s", "--report", "json=-",
                                *([] if "--payload" in words else ["--payload", "{id}"]), *selection, *words],
                               cwd=self.folder, env={**os.environ, "COLUMNS": "300", **variables},
                               capture_output=True, text=True)
        self.assertEqual(trial.returncode, status, trial.stderr)
        return {**json.loads(trial.stdout), "text": trial.stderr}

    def found(self, fault, *words):
        return self.trial(1, fault, *words)["faults"][0]["found"]

    def check_lines(self, client, fault, *words, fault_line="first commit"):
        """A kill after the first of two commits must name that commit, and the write that never came."""
        places = self.trial(1, fault, *words, *shop(client, "two_commits"))["causes"][0]["places"]
        self.assertEqual([(place["role"], place.get("line")) for place in places],
                         [("missing", line_of(client, "credit")), ("fault", line_of(client, fault_line))], client)
        self.assertEqual(places[0]["request"], "insert into credits (id) values (?)")
        return places


class Migrations(Trials):
    def test_a_database_that_a_trial_may_not_use_is_not_migrated(self):
        closed = servers.reserve_port(self.site)
        for database, message in {f"postgres://127.0.0.1:{closed}/shop": "does not look like a test database",
                                  f"mysql://127.0.0.1:{closed}/shop_test?socket=s": "would bypass Ackboard's proxy",
                                  "temprary": "Did you mean --database temporary?",
                                  "temporary:msql": "Did you mean --database temporary:mysql?"}.items():
            report = self.trial(2, "", "--database", database, "--migrate", "touch ran", "--unprotected", "--", "true")
            self.assertIn(message, report["answer"])
        self.assertFalse((self.folder / "ran").exists())

    def test_a_failure_shows_its_output_without_secrets_and_the_options_are_saved(self):
        script = "echo no table for $API_TOKEN; exit 3"
        report = self.trial(2, "", "--migrate", script, "--env", "API_TOKEN=abc123def456", "--save", "s.json",
                            "--", "true")
        self.assertEqual(report["answer"], "the --migrate command failed: " + script)
        self.assertIn("| no table for $API_TOKEN\n", report["text"])
        self.assertEqual(json.loads((self.folder / "s.json").read_text())["try"]["migrate"], script)


NEEDS_POSTGRES = needs(f"ls /usr/lib/postgresql/*/bin/initdb && {sys.executable} -c 'import psycopg2'")


@NEEDS_POSTGRES
class Temporary(Trials):
    def test_it_is_migrated_once_and_removed_and_a_failure_names_its_lines(self):
        migrate = f"psql -p $SHOP_PORT -c '{TABLES}' && psql -At $DATABASE_URL -c 'show data_directory' >>data"
        places = self.check_lines("psycopg2", "kill after the commit", "--database", "temporary", "--migrate", migrate,
                                  "--keep-files", "kept",
                                  "--env", "SHOP_PORT={database_port}", "--setup", "psql $DATABASE_URL -c 'table seen'")
        self.assertEqual(places[1]["request"], "the commit of insert into seen")
        [data] = (self.folder / "kept/data").read_text().splitlines()
        self.assertFalse(Path(data).exists())

    def test_it_inherits_no_settings_and_its_exit_is_reported_with_its_output(self):
        migrate = "cp \"$(psql -Atc 'show data_directory')/postmaster.pid\" state"
        report = self.trial(4, "", "--database", "temporary", "--migrate", migrate,
                            "--", "sh", "-c", "kill -QUIT $(head -1 state); sleep 600", PGPORT="none")
        self.assertIn("exited during the trial", report["text"])
        self.assertIn("immediate shutdown", report["text"])

    def test_the_server_takes_settings_but_not_another_address(self):
        report = self.trial(2, "", "--database", "temporary", "--database-setting", "shop.quota=7MB",
                            "--migrate", "psql -Atc 'show shop.quota'; exit 1", "--", "true")
        self.assertIn("| 7MB", report["text"])
        for name, value in {"listen_addresses": "*", "loose-log-error": "x", "log_directory": "/nowhere"}.items():
            report = self.trial(2, "", "--database", "temporary", "--database-setting", f"{name}={value}", "--", "true")
            self.assertIn("cannot set " + name, report["answer"])


def rows_of(url, query):
    return subprocess.check_output([servers.program("psql"), "-XAtq", url, "-c", query], text=True).split()


@NEEDS_POSTGRES
class NoDamage(Trials):
    def prepare(self, *words, **variables):
        """Runs --migrate and --setup for a consumer that exits at once."""
        report = self.trial(2, "", *words, "--", "true", **variables)
        self.assertNotIn("command failed", report["text"])

    def test_every_session_uses_the_schema_of_the_url(self):
        url = self.site.database("""create table orders as select 'kept' id; create schema "My Shop";
                                    create table "My Shop".orders (id text)""")
        insert = "insert into orders values ('new')"
        (self.folder / "seed.sql").write_text(insert)
        for query, setup in [("schema=My%20Shop", insert), ("search_path=%22My+Shop%22,public", "seed.sql"),
                             ("sslmode=disable&currentSchema=%22My%20Shop%22", f'psql -c "{insert}"'),
                             ("options=-csearch_path%3D%22My%5C%20Shop%22", insert)]:
            self.prepare("--database", f"{url}?{query}", "--migrate", "truncate orders", "--setup", setup,
                         PGOPTIONS="-c search_path=public", PGSERVICE="dev")
            self.assertEqual(rows_of(url, 'table public.orders; select distinct id from "My Shop".orders'),
                             ["kept", "new"], query)

    def test_a_password_with_signs_works_and_is_never_shown(self):
        url = self.site.database()
        for password in "m@planted77", "12/planted==", 'a "planted" b', "a?b#planted", "50%planted'":
            report = self.trial(2, "", "--database", url.replace("@", f":{password}@"), "--report", "junit=r.xml",
                                "--migrate", "select 1 / 0", "--", "true")
            self.assertIn("division by zero", report["text"])
            self.assertNotIn("planted", json.dumps(report) + (self.folder / "r.xml").read_text())

    def test_a_down_migration_runs_only_if_its_file_is_named(self):
        sections = [("-- +goose Up", "-- +goose Down"), ("-- migrate:up", "--migrate:down transaction:false"),
                    ("-- +migrate Up", "-- +migrate Down"), ("-- Up Migration", "-- Down Migration"),
                    ("-- Up", "-- Down"), ("", "---- create above / drop below ----"), ("", "-- //@UNDO")]
        up, down = "insert into ran values ('up');", "insert into ran values ('down');"
        files = {f"a/{number}.sql": "\r\n".join([first, up, second, down])
                 for number, (first, second) in enumerate(sections)}
        files.update(dict.fromkeys(["b/1.up.sql", "b/2-up.sql", "b/3_thumbs_down.sql"], "-- rollback\n" + up))
        files.update(dict.fromkeys(["b/1.down.sql", "b/2-down.sql", "b/down.sql", "b/U1__a.sql", "revert/a.sql"], down))
        for name, text in files.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)
        url = self.site.database("create table ran (direction text)")
        for script, right in {"*/*.sql": ["up"] * 10, files["a/0.sql"]: ["up"], "$PLACE/1.down.sql": ["down"]}.items():
            self.prepare("--database", url, "--migrate=" + script, PLACE="b")
            self.assertEqual(rows_of(url, "delete from ran returning *"), right)

    def test_a_list_of_files_gets_the_variables_of_its_option(self):
        for place in "my test", "dev":
            (self.folder / place).mkdir()
            (self.folder / place / "1.sql").write_text(f"insert into ran values ('{place}')")
        url = self.site.database("create table ran (place text)")
        for option, gets_env in ("--migrate", "t"), ("--setup", "f"):
            self.prepare("--database", url, "--env", "PLACE=my test", option, '"$PLACE"/${UNSET}*.sql', PLACE="dev")
            self.assertEqual(set(rows_of(url, "delete from ran returning place = 'my test'")), {gets_env})

    def test_setup_gets_all_of_env_with_a_temporary_database(self):
        (self.folder / "seed.sql").write_text("select 1")
        for copies in "1", "2":
            self.prepare("--database", "temporary", "--parallel", copies, "--env", "NAME=seed", "--setup", "$NAME.sql",
                         NAME="missing")

    def test_a_file_with_a_down_section_includes_its_neighbors(self):
        place = self.folder / "Ann's db"
        place.mkdir()
        for file in place / "a.inc", place / "b c.inc", self.folder / "d.inc":
            file.write_text(f"insert into ran values ('{file.name[0]}');")
        (place / "1.sql").write_text("\\ir a.inc\n  \\include_relative 'b c.inc'\n\\ir ../d.inc\n"
                                     f"\\ir '{self.folder}/d.inc'\n-- +goose Down\n\\ir a.inc")
        url = self.site.database("create table ran (name text)")
        self.prepare("--database", url, "--migrate", "*/1.sql")
        self.assertEqual(rows_of(url, "table ran"), list("abdd"))

    def test_sql_that_leaves_the_database_is_refused_before_anything_runs(self):
        other = servers.Site(SERVERS, self.folder / "other")
        dev, url = other.database("create table orders as select 'mine' id"), self.site.database()
        (self.folder / "db").mkdir()
        (self.folder / "db/switch.inc").write_text(f"\n\\connect {other.name}\n")
        (self.folder / "first.sql").write_text("create table ran ()")
        for text, place in {
                f"\\c {other.name}": "line 1 of db/init.sql",
                f"select E'\\'', $a$ ' $a$, '\\' /* /* */ ' */;\nselect 1; \\c {other.name}": "line 2 of db/init.sql",
                f"create temp table t (a text); copy t from stdin;\nit's\n\\.\n\\c {dev}": "line 4 of db/init.sql",
                f"\\c {self.site.name} - - {self.closed_port()}": "line 1 of db/init.sql",
                "\\ir switch.inc": "line 2 of db/switch.inc", "\\i db/switch.inc": "line 2 of db/switch.inc",
                "DROP DATABASE IF EXISTS shop_dev;": "line 1 of db/init.sql drops the database shop_dev"}.items():
            (self.folder / "db/init.sql").write_text(text + "\ndrop table orders;")
            for words in ("--migrate", "first.sql db"), ("--migrate", "first.sql", "--setup", "db/init.sql"):
                self.assertIn(place, self.trial(2, "", "--database", url, *words, "--", "true")["answer"])
        self.assertEqual(rows_of(dev, "table orders") + rows_of(url, "select to_regclass('ran')"), ["mine"])

    def closed_port(self):
        return servers.reserve_port(self.site)

    def test_sql_that_stays_in_the_database_or_on_a_temporary_server_runs(self):
        url = self.site.database("create table ran (id text)")
        (self.folder / "own.sql").write_text(f"\\c {self.site.name};\n\\c - postgres\n-- \\c dev\n"
                                             "insert into ran values ('\n\\c');\ncopy ran from stdin;\n\\c\n\\.\n")
        self.prepare("--database", url, "--migrate", "own.sql")
        self.assertEqual(rows_of(url, "table ran"), ["\\c", "c"])
        (self.folder / "two.sql").write_text("create database catalog;\n\\c catalog\ncreate table plans ();")
        self.prepare("--database", "temporary", "--migrate", "two.sql", "--setup", "touch ran", "--keep-files", "kept")
        self.assertTrue((self.folder / "kept/ran").exists())
        for target in url, f"catalog postgres 127.0.0.1 {self.closed_port()}":
            (self.folder / "two.sql").write_text(f"\\c {target}\ndrop table ran;")
            report = self.trial(2, "", "--database", "temporary", "--migrate", "two.sql", "--", "true")
            self.assertIn("line 1 of two.sql leaves", report["answer"])

    def test_a_plain_comment_begins_a_down_section_only_if_that_undoes_something(self):
        url = self.site.database()
        plans = "create table plans (id text); insert into plans values ('up');"
        for up, down, undoes in [
                (plans, "drop table if exists downgrades; create table downgrades ();", False),
                (plans, "insert into plans values ('down'); create index on plans (id);", False),
                (plans + "\ndo $$ begin", "delete from plans; end $$;", False),
                (plans, "drop table plans;", True), (plans, "alter table plans rename to old;", True),
                (plans, "do $$ begin drop table plans; end $$;", True),
                (plans, "do $$ begin raise exception 'irreversible'; end $$;", True),
                (plans + "alter table plans drop constraint if exists k;", "create unique index k on plans (id);",
                 True),
                (plans + "alter table plans drop id;", "alter table plans add id text;", True)]:
            (self.folder / "1.sql").write_text(f"-- Upgrade\n{up}\n-- Downgrade\n{down}\n"
                                               "-- Ledger\ncreate table ledger ()")
            text = self.trial(2, "", "--database", url, "--migrate", "1.sql", "--", "true")["text"]
            self.assertNotIn("command failed", text)
            self.assertEqual("--migrate leaves out 1 down migration: 1.sql from line 3." in text, undoes, down)
            self.assertEqual(rows_of(url, "select to_regclass('ledger')"), [] if undoes else ["ledger"], down)
            rows_of(url, "set client_min_messages = error; drop schema public cascade; create schema public")

    def test_a_pattern_with_only_down_files_gets_a_warning(self):
        for name in "1.up.sql", "1.down.sql":
            (self.folder / name).write_text("select 1")
        text = self.trial(2, "", "--database", self.site.database(), "--migrate", "*.down.sql *.sql",
                          "--", "true")["text"]
        self.assertIn("warning: the pattern *.down.sql of --migrate matches only down migrations", text)
        self.assertNotIn("the pattern *.sql", text)
        self.assertIn("--migrate leaves out 1 down migration: 1.down.sql.", text)


@NEEDS_POSTGRES
class OwnFiles(Trials):
    prepare = NoDamage.prepare

    def write(self, name, text, encoding="utf-8"):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text, encoding=encoding)

    def test_folders_and_patterns_run_by_version_and_lists_as_given(self):
        flyway = ["my db/V1__a", "my db/z/V1_1__a", "my db/V1.2__a", "my db/V2__a", "my db/V10__a", "my db/R__a"]
        for number, name in enumerate([*flyway, "db/9_a/up", "db/10_a/up", "db/10_a/down", "create it",
                                       "db/revert/tables/a", "dated/20240101120000_a", "dated/20240102_a"]):
            self.write(name + ".sql", f"insert into ran (n) values ({number}) -- ä", "utf-16")
        url = self.site.database("create table ran (n int)")
        for script, order in {"my db": "012345", "my\\ db/V*.sql db": "023467", "create it.sql": "9",
                              "@db/10_a/up.sql @db/9_a/up.sql": "76", "dated/*.sql": "1112",
                              "db/*/*/*.sql db/9_a": "6"}.items():
            self.prepare("--database", url, "--migrate", script)
            self.assertEqual("".join(rows_of(url, "table ran; truncate ran")), order, script)

    def test_the_folders_of_prisma_run_as_text(self):
        for number, name in enumerate(["00000000000000_setup", "1_init", "20231201120000_a.sql", "20240115_b",
                                       "20240201120000_c"]):
            self.write(f"prisma/{name}/migration.sql", f"insert into ran values ({number})")
        url = self.site.database("create table ran (n int)")
        for script in "prisma", "prisma/*/migration.sql", "@prisma/*":
            self.prepare("--database", url, "--migrate", script)
            self.assertEqual("".join(rows_of(url, "table ran; truncate ran")), "01234", script)

    def test_an_error_names_the_command_of_the_migration_tool(self):
        lock = "create table if not exists orders (id text);\nlock table orders;"
        self.write("flyway/beforeMigrate.sql", "create schema shop")
        url = self.site.database()
        for name, text, advice in [
                ("goose/1.sql", "-- +goose Up\n" + lock,
                 """--migrate 'goose -dir goose postgres "$DATABASE_URL" up'"""),
                ("dbmate/1.sql", "-- migrate:up\n" + lock, "dbmate -u"),
                ("flyway/V1__a.sql", "create table shop.orders ()", "-locations=filesystem:flyway migrate"),
                ("prisma/1_a/migration.sql", lock, "npx prisma migrate deploy"),
                ("changes/a.sql", "--liquibase formatted sql\n--changeset a:1\ncreate table a ()\n"
                 "--changeset a:2\ncreate table b ()", "liquibase update --changelog-file=changes/a.sql"),
                ("auth/a.sql", "create table customers (id uuid references auth.users)", "supabase start"),
                ("plain/a.sql", lock, "give its command to --migrate")]:
            self.write(name, text)
            report = self.trial(2, "", "--database", url, "--migrate", name.split("/")[0], "--", "true")
            self.assertIn(advice, report["answer"])
            self.assertIn("ERROR", report["text"])

    def test_only_the_files_of_setup_are_templates(self):
        self.write("Ann's rows.sql", "insert into ran values (json_build_object('id', '{id}:ORD-1042') #>> '{id}')")
        url = self.site.database("create table ran (id text)")
        self.prepare("--database", url, "--migrate", "Ann's rows.sql", "--setup", "Ann's rows.sql",
                     "--payload", '{"order": "ORD-1042"}', "--id", "order")
        self.assertRegex(" ".join(rows_of(url, "table ran")), r"^{id}:ORD-1042( (ORD-\d{9}):\2)+$")

    def test_a_dump_that_cannot_load_names_the_option_of_pg_dump(self):
        source, url = self.site.database(TABLES), servers.Site(SERVERS, self.folder / "other").database()
        for flag, name, advice in ("-Fc", "shop.dump", "--format=plain"), ("-cC", "shop.sql", "without --create"):
            subprocess.run([servers.program("pg_dump"), flag, "-f", self.folder / name, source], check=True)
            self.assertIn(advice, self.trial(2, "", "--database", url, "--migrate", name, "--", "true")["text"])

    def test_a_temporary_server_gets_the_roles_of_a_dump_and_needs_no_tls(self):
        self.write("dump.sql", 'create role own; create table t (); alter table t owner to "My Shop"')
        self.prepare("--database", "temporary", "--migrate", "dump.sql", PGSSLMODE="require")

    def test_other_forms_of_an_address_work_or_name_the_cause(self):
        server = self.site.database().split("@")[1]
        for url in f"jdbc:postgresql://{server}?user=postgres", f"postgis://postgres@{server}":
            self.trial(2, "", "--database", url, "--migrate", "select 1", "--env", "MINE={database}",
                       "--unprotected", "--", "sh", "-c", "echo $MINE >seen")
            self.assertEqual((self.folder / "seen").read_text().split("//")[0], url.split("//")[0])
        for url, cause in {"sqlite:///test.db": "SQLite needs no", "host=localhost dbname=test": "not keywords",
                           "mongodb+srv://localhost/test": "neither TLS",
                           "cassandra://localhost/test": "--proxy"}.items():
            self.assertIn(cause, self.trial(2, "", "--database", url, "--", "true")["text"])


@NEEDS_POSTGRES
class TemporaryRules(Trials):
    def test_it_does_not_outlive_a_killed_trial(self):
        migrate = "cp \"$(psql -Atc 'show data_directory')/postmaster.pid\" state; kill -KILL $PPID"
        trial = subprocess.run([ACKBOARD, "try", "--webhook", "/", "--database", "temporary", "--migrate", migrate,
                                "--unprotected", "--", "true"], cwd=self.folder, **servers.QUIET)
        self.assertEqual(trial.returncode, -9)
        _, data, _, port, _, _, memory, *_ = (self.folder / "state").read_text().splitlines()
        deadline = time.monotonic() + 30
        while Path(data).exists() and time.monotonic() < deadline:
            time.sleep(0.05)
        self.assertFalse(Path(data).exists())
        self.assertFalse(servers.is_listening(port))
        segments = Path("/proc/sysvipc/shm").read_text().splitlines()
        self.assertNotIn(memory.split()[1], [line.split()[1] for line in segments])

    def test_a_first_run_that_fails_names_the_query_that_found_no_row(self):
        (self.folder / "a schema.sql").write_text(f"\ufeff{TABLES};\r\n")
        report = self.trial(2, "", "--database", "temporary", "--migrate", "'a schema.sql'",
                            *shop("psycopg2", "ignores_unknown_order"))
        self.assertRegex(report["text"], r"(?s)EMPTY database +update orders .*'{id}' -> 0 rows.* with --setup")


@needs(f"ls /usr/lib/postgresql/*/bin/initdb {GUESTS}/sdk/node_modules/postgres && "
       f"{sys.executable} -c 'import psycopg, uvloop'")
class PostgresClients(Trials):
    def test_the_relay_of_an_idle_process_meets_faults(self):
        for name in ("order", "hash"):
            with self.subTest(name):
                self.trial(0, "replica before the 2nd commit", "--payload", '{"id": "{id}"}', "--database",
                           "temporary", "--", sys.executable, GUESTS / "shared_outbox.py", name,
                           PYTHONPATH=str(ROOT / "examples/lessons"))

    def test_migrations_find_the_database_on_a_fixed_port(self):
        with contextlib.ExitStack() as holder:
            port = servers.reserve_port(holder)
        self.check_lines("psycopg", "kill after the commit", "--database", "temporary", "--listen", "database=" + port,
                         "--migrate", f"psql -p {port} -c '{TABLES}'")

    def test_lines_are_found_behind_a_pool_and_behind_fetch(self):
        database = "--database", self.site.database(TABLES)
        self.check_lines("node", "kill after the commit", *database, fault_line="mark")
        report = self.trial(1, "kill after the charge", *database, *shop("node", "charge"))
        self.assertEqual(report["causes"][0]["places"][0]["line"], line_of("node", "charge"))

    def test_a_lazy_query_has_the_line_that_wrote_it(self):
        (self.folder / "app.js").write_text(LAZY)
        report = self.trial(1, "cut before the answer", "--database", self.site.database(TABLES),
                            "--", "node", "app.js", NODE_PATH=str(GUESTS / "sdk/node_modules"))
        self.assertEqual(report["causes"][0]["places"][0]["line"], 4)

    def test_lines_are_found_under_uvloop(self):
        (self.folder / "app.py").write_text(UVLOOP)
        report = self.trial(1, "kill after the charge", "--", sys.executable, "app.py")
        self.assertEqual(report["causes"][0]["places"][0]["line"], 6)

    def test_a_missing_table_and_a_missing_row_are_named(self):
        for schema, hint in {"": r'(?s)ERROR .* relation "orders" does not exist.*Create your tables with --migrate',
                             TABLES: "EMPTY database +select id from orders where id = '{id}' -> 0 rows"}.items():
            report = self.trial(2, "", "--database", "temporary", "--migrate", schema, *shop("psycopg", "needs_order"))
            self.assertRegex(report["text"], hint)
            self.assertIn("Its response was: Server Error.", report["answer"])


LIBRARY = """exports.charge = async (order) => {
  await new Promise(setImmediate);
  const headers = {"Idempotency-Key": `<script>${process.env.API_TOKEN} ${order} ${process.pid}`};
  await fetch(process.env.PAYMENTS_URL + "/v1/charges", {method: "POST", headers, body: `amount=999&order=${order}`});
};"""
COMPILED = """require("http").createServer((request, response) => {
  request.on("data", helper(async (order) => {
    await require("pay").charge(order);
    response.end();
  }));
}).listen(process.env.PORT);
function helper(handle) { return (order) => handle(order); }
//# sourceMappingURL=app.js.map"""
# Line N comes from line N + 10 of the source. The helper has no mapping.
SOURCE_MAP = {"version": 3, "sources": ["../src/app.ts"], "names": [], "mappings": "AAUA" + ";AACA" * 5}
LAZY = """const sql = require("postgres")(process.env.DATABASE_URL);
async function credit(id) {
  await sql`select * from seen where id = ${id}`;
  return sql`insert into credits values (${id})`;
}
require("http").createServer((request, response) => request.on("data", (id) => {
  credit(String(id)).then(() => response.end());
})).listen(process.env.PORT);"""
UVLOOP = r"""import asyncio, os, uvloop
async def handle(request, response):
    await request.readuntil(b"try-")
    order = await request.readexactly(9)
    answer, provider = await asyncio.open_connection("127.0.0.1", os.environ["PAYMENTS_URL"].split(":")[2])
    provider.write(b"POST /v1/charges HTTP/1.1\r\nContent-Length: 24\r\n\r\namount=9&order=" + order)
    await answer.readline()
    response.write(b"HTTP/1.1 204 OK\r\n\r\n")
loop = uvloop.new_event_loop()
loop.run_until_complete(asyncio.start_server(handle, "127.0.0.1", os.environ["PORT"]))
loop.run_forever()"""
COUNTER = r"""const redis = require("net").connect(process.env.REDIS_PORT, "127.0.0.1");
require("http").createServer((request, response) => request.on("data", (id) => {
  const key = `credits:${id}:f3a9c1d2e4b5a6978`;
  redis.write(`*2\r\n$4\r\nINCR\r\n$${key.length}\r\n${key}\r\n`);
  redis.once("data", () => response.end());
})).listen(process.env.PORT);"""


@needs("node --version && redis-server --version && sqlite3 --version")
class Places(Trials):
    def test_every_report_points_through_a_library_and_a_source_map(self):
        for name, text in {"node_modules/pay.js": LIBRARY, "dist/app.js": COMPILED,
                           "dist/app.js.map": json.dumps(SOURCE_MAP)}.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_text(text)
        report = self.trial(1, "kill after the charge", "--env", "API_TOKEN=abc123def456", "--report", "github=r.txt",
                            "--report", "html=r.html", "--", "node", "dist/app.js",
                            GITHUB_WORKSPACE=str(self.folder.parent))
        self.assertIn("\n  Repeated at src/app.ts:13: /v1/charges\n", report["text"])
        self.assertIn(" [src/app.ts:13]\n", report["text"])
        self.assertEqual(report["causes"][0]["places"][0],
                         {"role": "repeated", "request": "/v1/charges", "file": "src/app.ts", "line": 13})
        self.assertIn(f"::error file={self.folder.name}/src/app.ts,line=13,", (self.folder / "r.txt").read_text())
        page = (self.folder / "r.html").read_text()
        for part in ("<svg", "Repeated at src/app.ts:13", "Delivery 2", "&lt;script&gt;$API_TOKEN"):
            self.assertIn(part, page)
        for part in ("<script", "abc123"):
            self.assertNotIn(part, page)

    def test_a_minified_bundle_and_a_cleared_environment_get_advice(self):
        (self.folder / "node_modules").mkdir()
        (self.folder / "node_modules/pay.js").write_text(LIBRARY)
        (self.folder / "261.js").write_text("0;" * 300 + "".join(COMPILED.splitlines()[:-1]))
        for launcher, advice in ([], "build with source maps"), (["env", "-u", "NODE_OPTIONS"], "pass NODE_OPTIONS"):
            report = self.trial(1, "kill after the charge", "--", *launcher, "node", "261.js")
            self.assertIn(advice, " ".join(report["not_seen"]))

    def test_a_redis_command_has_its_key_but_no_token(self):
        (self.folder / "app.js").write_text(COUNTER)
        report = self.trial(1, "kill after the request", "--proxy", "redis=127.0.0.1:" + self.site.redis(),
                            "--", "node", "app.js")
        self.assertEqual(report["faults"][0]["places"][-1],
                         {"role": "fault", "request": "INCR credits:{id}:* to redis", "file": "app.js", "line": 4})

    def test_sqlite_has_lines(self):
        self.check_lines("sqlite3", "kill after the SQLite commit", "--env", "SHOP_DB=shop.db",
                         "--migrate", f"sqlite3 $SHOP_DB '{TABLES}'")

    def test_a_consumer_that_breaks_under_the_preload_keeps_its_verdict(self):
        script = f'case $ACKBOARD_PYTHON_PRELOADS in *locate*) touch broke; exit 1;; esac; exec {sys.executable} "$0"'
        report = self.trial(1, "kill after the charge", "--payload",
                            '{"data": {"object": {"metadata": {"order_id": "{id}"}}}}',
                            "--keep-files", "kept", "--", "/bin/sh", "-c", script, ROOT / "examples/webhook_naive.py")
        self.assertTrue((self.folder / "kept/broke").exists())
        self.assertEqual(report["faults"][0]["found"], "payment 1 charged twice")
        self.assertEqual(report["faults"][0]["places"], [{"role": "fault", "request": "/v1/charges"}])


NEEDS_MYSQL = needs(f"which mariadb-install-db && ls {GUESTS}/sdk/node_modules/mysql2 && "
                    f"{sys.executable} -c 'import pymysql'")


class MysqlTrials(Trials):
    def setUp(self):
        super().setUp()
        self.database = "--database", self.site.mysql(TABLES)


@NEEDS_MYSQL
class Mysql(MysqlTrials):
    def test_a_kill_between_two_commits_loses_a_payment(self):
        self.check_lines("pymysql", "kill after the commit", *self.database)


@needs(f"which mariadb-install-db && {sys.executable} -c 'import pymysql'")
class TemporaryMysql(Trials):
    def test_it_takes_settings_runs_files_and_is_removed(self):
        (self.folder / "schema.sql").write_text(TABLES)
        setup = """mariadb -BN -uroot -e 'select @@max_connections, @@datadir' >server"""
        self.check_lines("pymysql", "kill after the commit", "--database", "temporary:mysql", "--migrate", "schema.sql",
                         "--database-setting", "max_connections=77", "--setup", setup, "--keep-files", "kept")
        connections, data = (self.folder / "kept/server").read_text().split()
        self.assertEqual(connections, "77")
        self.assertFalse(Path(data).exists())

    def test_an_unknown_setting_is_named_also_in_a_folder_with_a_space(self):
        with tempfile.TemporaryDirectory(" tmp") as folder:
            os.chmod(folder, 0o755)
            report = self.trial(2, "", "--database", "temporary:mysql", "--database-setting", "colour=red",
                                "--", "true", TMPDIR=folder)
        self.assertIn("unknown variable 'colour=red'", report["text"])


@needs("ruby -rpg -rmysql2 -rsqlite3 -rwebrick -e '' && "
       "php --ri pdo_mysql && php --ri pdo_pgsql && php --ri pdo_sqlite")
class PhpAndRuby(Trials):
    def test_each_database_gives_lines(self):
        for client in "php", "ruby":
            for database in "temporary", "temporary:mysql":
                with self.subTest(client=client, database=database):
                    self.check_lines(client, "kill after the commit", "--database", database, "--migrate", TABLES)

    def test_sqlite_gives_lines_beside_an_idle_process(self):
        (self.folder / "idle.php").write_text("<?php while (true) usleep(500000);")
        for client in "php", "ruby":
            places = self.trial(1, "kill after the SQLite commit", "--env", f"SHOP_DB={client}.db", "--migrate",
                                f"sqlite3 $SHOP_DB '{TABLES}'", "--", "sh", "-c", 'php idle.php & exec "$@"', "sh",
                                *shop(client, "")[1:])["causes"][0]["places"]
            self.assertEqual(places[-1].get("line"), line_of(client, "first commit"), client)


@needs("which mariadb-install-db")
class MysqlFiles(MysqlTrials):
    def answer(self, text, option="--migrate"):
        (self.folder / "init.sql").write_text(text)
        return self.trial(2, "", *self.database, option, "init.sql", "--", "true")["answer"]

    def test_sql_that_leaves_the_database_is_refused(self):
        (self.folder / "more.inc").write_text("use dev;")
        for text in ("USE `dev`;", "use dev\n", "select 'it\\'s'; # it's\nuse dev;", "/*!40000 use dev */;", "\\u dev",
                     "connect dev", "source more.inc", "delimiter //\nselect 1//use dev//"):
            self.assertIn("leaves the trial's database", self.answer(text, "--setup"), text)
        self.assertIn("drops the database dev", self.answer("drop schema dev"))
        for sql in "select 1; use dev", "use dev; select 1":
            self.assertIn("line 1 of --setup leaves",
                          self.trial(2, "", *self.database, "--setup", sql, "--", "true")["answer"])

    def test_other_uses_of_the_word_run(self):
        self.assertIn("your consumer fails", self.answer(f"USE `{self.site.name}`;\nselect ';\nuse dev' from seen\n"
                                                         "use index (primary); -- ; use dev\n"))

    def test_an_error_names_the_command_of_goose(self):
        self.assertIn("goose -dir . mysql", self.answer(
            "-- +goose Up\n-- +goose StatementBegin\ncreate trigger t before insert on seen for each row\n"
            "begin set new.id = 1; end;\n-- +goose StatementEnd\n"))


@NEEDS_MYSQL
class MysqlRules(MysqlTrials):
    def test_prepared_statements_with_autocommit_do_too(self):
        self.check_lines("node", "kill after the commit", *self.database, fault_line="mark")

    def test_a_transaction_goes_on_after_an_error(self):
        report = self.trial(1, "fail at the 2nd query", *self.database, *shop("pymysql", "swallows_error"))
        self.assertEqual(report["faults"][0]["found"], LOST)
        self.assertIn("prints: error 1205", report["text"])

    def test_one_transaction_passes_a_whole_trial(self):
        for client in ("pymysql", "node"):
            report = self.trial(0, "", *self.database, *shop(client, "one_commit"))
            self.assertIn("in MySQL: credits", " ".join(report["compared"]))
            self.assertIn("twin after the commit of job 1", [each["fault"] for each in report["faults"]])

    def test_autocommit_and_a_second_begin_are_commits(self):
        for design in ("autocommit", "second_begin"):
            self.assertEqual(self.found("kill after the commit", *self.database, *shop("pymysql", design)), LOST)

    def test_a_binary_number_names_its_payment(self):
        self.assertEqual(self.found("kill after the commit", *self.database, "--payload", "{number}",
                                    *shop("node", "number")), TWICE)

    def test_a_connection_and_a_commit_fail_with_their_errors(self):
        for fault, code in {"fail at the connection": 1040, "fail before the commit": 1213}.items():
            report = self.trial(0, fault, *self.database, *shop("pymysql", "serializable"))
            self.assertIn(f"prints: error {code}", report["text"])

    def test_options_run_sql(self):
        (self.folder / "more.sql").write_text("create table kept (id int);")
        self.trial(0, "kill after the commit", *self.database, "--migrate", "more.sql",
                   "--setup", "replace into orders values ('{id}', 'new')",
                   "--effects", "select credits.id, count(*) from credits left join kept on false group by 1",
                   *shop("pymysql", "needs_order"))

    def test_a_large_table_is_compared_in_parts(self):
        rows = "insert into credits select seq from seq_1_to_60000"
        self.assertEqual(self.found("kill after the commit", *self.database, "--migrate", rows,
                                    *shop("pymysql", "two_commits")), LOST)

    def test_a_missing_row_is_named(self):
        report = self.trial(2, "", *self.database, *shop("pymysql", "ignores_unknown_order"))
        self.assertRegex(report["text"], "EMPTY database +update orders .*'{id}' -> 0 rows")

    def test_a_procedure_that_commits_is_inconclusive(self):
        (self.folder / "credit.sql").write_text(
            "delimiter //\ncreate procedure credit(payment varchar(40)) begin insert ignore into seen values (payment);"
            " if row_count() > 0 then commit; insert into credits values (payment); end if; end//")
        report = self.trial(3, "kill after the commit", *self.database, "--migrate", "credit.sql",
                            *shop("pymysql", "procedure"))
        self.assertIn("can commit where Ackboard cannot inject a fault", report["answer"])


if __name__ == "__main__":
    with SERVERS:
        main()
