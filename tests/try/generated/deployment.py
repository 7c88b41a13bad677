"""Prepares the files and stores of a generated consumer, and the options of its trial."""
import compileall
import contextlib
import json
import shlex
import shutil
import sqlite3
import sys
from pathlib import Path

from .consumer.services import CARRIER
from .designs import has_step

LISTS = ("ledger", "audit", "comments")
JOBS = """create table {name} (id serial primary key, payment text, body text, state text default 'waiting',
                               {counter} int default 0, {lease} timestamptz default now());"""
PAYLOAD = {"payment_id": "{id}", "customer_id": "cus_{id}", "amount": 999, "state": "succeeded"}


def install(folder):
    """Copies and compiles the consumer, so that no start compiles it. Returns its script."""
    shutil.copytree(Path(__file__).parent / "consumer", folder / "consumer", dirs_exist_ok=True)
    compileall.compile_dir(folder / "consumer", quiet=1)
    (folder / "shop.py").write_text("from consumer.main import main\nmain()\n")
    return folder / "shop.py"


def schema(handler):
    serial = "serial" if handler["store"] == "postgres" else "integer"
    statements = []
    for role, table in handler["tables"].items():
        key = f"id {serial} primary key, {table['key']} text" if role in LISTS else f"{table['key']} text primary key"
        statements.append(f"create table {table['name']} ({key}, {table['value']} {table['type']}, "
                          "created_at timestamp default current_timestamp);")
    stock = "insert into {name} ({key}, {value}) values ('mug', 100000);".format_map(handler["tables"]["stock"])
    return "\n".join([*statements, stock])


def setup_command(handler, redis_port):
    orders = handler["tables"]["orders"]
    if handler["store"] == "redis":
        return f"redis-cli -p {redis_port} set {orders['name']}:{{id}} new nx"
    insert = "insert into {name} ({key}, {value}) values ('{{id}}', 'new') on conflict do nothing".format_map(orders)
    if handler["store"] == "postgres":
        return insert
    code = "import _sqlite3, sys; _sqlite3.connect('shop.db').executescript(sys.argv[1])"
    return shlex.join([sys.executable, "-ESc", code, "pragma synchronous = off; " + insert])


def database_options(handler, site, is_temporary):
    """A polling worker has its jobs in PostgreSQL, whichever store its handler uses."""
    tables = schema(handler) if handler["store"] == "postgres" else ""
    tables += JOBS.format_map(handler["jobs"]) if handler["source"] == "polling" else ""
    if not tables:
        return []
    url = "$DATABASE_URL" if is_temporary else site.database(tables)
    options = ["--database", "temporary", "--migrate", tables] if is_temporary else ["--database", url]
    if handler["source"] != "polling":
        return options
    jobs = handler["jobs"]["name"]
    return [*options,
            "--enqueue", f"psql {url} -Xqc \"insert into {jobs} (payment, body) values ('{{id}}', '$PAYLOAD')\"",
            "--unfinished", f"psql {url} -XAtc \"select payment from {jobs} where state <> 'done'\""]


def store_options(handler, site, is_temporary):
    options, redis_port = database_options(handler, site, is_temporary), None
    if handler["store"] == "sqlite":
        with contextlib.closing(sqlite3.connect(site.folder / "shop.db")) as database:
            journal = "wal" if handler["keeps_connections"] else "delete"
            database.executescript(f"pragma synchronous = off; pragma journal_mode = {journal};" + schema(handler))
    if handler["store"] == "redis" or has_step(handler, "lease"):
        redis_port = "$REDIS_PORT" if is_temporary else site.redis()
        options += ["--proxy", "redis=temporary" if is_temporary else f"redis=127.0.0.1:{redis_port}"]
    if handler["has_setup"]:
        options += ["--setup", setup_command(handler, redis_port)]
    return options


def mock_options(handler):
    carrier = ["--mock", CARRIER + '={"idempotency_keys": true}']
    return ["--smtp"] * has_step(handler, "mail", "mail_once") + carrier * has_step(handler, "ship")


def source_options(handler, site, skips_time):
    if handler["source"] == "webhook":
        return ["--webhook", "/webhook"]
    options = ["--payload", json.dumps(PAYLOAD)]
    if handler["older_steps"]:
        options += ["--older", json.dumps({**PAYLOAD, "state": "pending"})]
    if handler["source"] == "polling":
        return options
    if handler["source"] == "lambda":
        return ["--lambda", "main", "--function", "ReportBatchItemFailures=true", *options]
    options += ["--env", "QUEUE=" + site.name]
    if handler["source"] == "kafka":
        return ["--kafka", site.name, *options]
    return ["--queue", site.name, *([] if skips_time else ["--broker", site.rabbitmq()]), *options]


def deploy(handler, script, site, is_temporary=False):
    """Returns the arguments of `ackboard try`. They connect the consumer, and name no effect and no fault."""
    (site.folder / "handler.json").write_text(json.dumps(handler, indent=1))
    flags = "-E" if handler["source"] == "kafka" else "-ES"
    stores = store_options(handler, site, is_temporary)
    skips_time = "temporary" in stores or "redis=temporary" in stores
    return [*source_options(handler, site, skips_time), *stores, *mock_options(handler),
            "--", sys.executable, flags, str(script)]
