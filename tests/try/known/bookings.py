"""Handlers without a charge: bookings.py HANDLER"""
import sys

from mailers import send
from shop import BUG, serve, sql


def two_tables(name):
    """Bug: nothing is deduplicated, and no name shows which table has business data."""
    for table in ("projects", "boards"):
        sql(f"insert into {table} select ?1 where ?2 or not exists (select 1 from {table} where name = ?1)",
            name, bool(BUG))


def two_listeners(name):
    """Bug: both listeners send the same mail. Otherwise, only the subject is the same."""
    if not sql("select 1 from processed where id = ?", name):
        for seat in (1, 1 if BUG else 2):
            send(name, f"Your ticket\r\n\r\nSeat {seat}")
        sql("insert into processed values (?)", name)


sql("create table if not exists projects (name)")
sql("create table if not exists boards (name)")
serve(lambda event: globals()[sys.argv[1]](event["data"]["object"]["metadata"]["order_id"]))
