"""Prepares the files and stores of a generated consumer, and the options of its trial."""
import compileall
import contextlib
import json
import shutil
import sqlite3
import sys
from pathlib import Path

LISTS = ("ledger", "audit")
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


def store_options(handler, site):
    options = []
    if handler["store"] == "postgres":
        options += ["--database", site.database(schema(handler))]
    if handler["store"] == "sqlite":
        with contextlib.closing(sqlite3.connect(site.folder / "shop.db")) as database:
            journal = "wal" if handler["keeps_connections"] else "delete"
            database.executescript(f"pragma synchronous = off; pragma journal_mode = {journal};" + schema(handler))
    if handler["store"] == "redis" or any(step["do"] == "lease" for step in handler["steps"]):
        options += ["--proxy", f"redis=127.0.0.1:{site.redis()}"]
    return options


def source_options(handler, site):
    if handler["source"] == "webhook":
        return ["--webhook", "/webhook"]
    options = ["--payload", json.dumps(PAYLOAD)]
    if handler["older_steps"]:
        options += ["--older", json.dumps({**PAYLOAD, "state": "pending"})]
    if handler["source"] == "lambda":
        return ["--lambda", "main", *options]
    options += ["--env", "QUEUE=" + site.name]
    if handler["source"] == "kafka":
        return ["--kafka", site.name, *options]
    return ["--queue", site.name, "--broker", site.rabbitmq(), *options]


def deploy(handler, script, site):
    """Returns the arguments of `ackboard try`. They connect the consumer, and name no effect and no fault."""
    (site.folder / "handler.json").write_text(json.dumps(handler, indent=1))
    flags = "-E" if handler["source"] == "kafka" else "-ES"
    return [*source_options(handler, site), *store_options(handler, site), "--", sys.executable, flags, str(script)]
