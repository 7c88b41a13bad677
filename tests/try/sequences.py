#!/usr/bin/env -S python3 -B
"""sequences.py ACKBOARD [CLASS]: tests --sequence with correct and broken endpoints."""
import json
import sys

import suite
from folder_trials import GUESTS, STRICT, FolderTrials

ONLY_SEQUENCES = ("--skip", "kill,cut,fail,second,late,replay,rel,early,many")
SHOPIFY = ("--shopify", "orders/cancelled", "--sequence", "shopify-order")
REFUNDS = ("--sequence", "stripe-refunds")
CHECKOUT = ("--payload", '{"order": "{id}"}', "--sequence", '[{}, {"method": "GET", "path": "/return?order={id}"}]')
SWAP = ("--fault", "sequence order 2-1 of job 1")


def versions(*states):
    return "--sequence", json.dumps([{"path": "/orders", "headers": {"X-State": state},
                                      "body": {"order": "{id}", "version": number}}
                                     for number, state in enumerate(states, 1)])


class Trials(FolderTrials):
    def trial(self, status, habits, *options, watch="0s"):
        self.new_folder()
        return self.run_try(status, "--webhook", "/hook", "--jobs", "1", "--watch", watch, *ONLY_SEQUENCES, *options,
                            "--", sys.executable, "-S", GUESTS / "order_events.py", *habits.split())


class BuiltIn(Trials):
    def test_a_late_create_must_not_reopen_the_order(self):
        self.trial(1, "shopify overwrites", *SHOPIFY)
        self.assertEqual(self.faults("lost"), {"sequence order 2-1", "sequence repeat 1-2-1"})
        self.assertIn("adds nothing to changes", self.trial(3, "shopify logs", *SHOPIFY, *STRICT))

    def test_refunds_must_add_up(self):
        self.assertIn("300 instead of 700", self.trial(1, "refunds books_once", *REFUNDS, "--quick"))
        self.assertIn("refunds 30%", self.trial(0, "refunds", *REFUNDS, *STRICT))
        self.assertFalse([each for each in self.faults("holds") if "kill" in each], "--skip covers the sequence")

    def test_bad_input(self):
        for sequence, error in (("stripe-refund", '"stripe-refunds"?'), ("shopify-order", "--shopify"),
                                ("[{}]", "2 to 4"), ('[{},{"optional":1}]', "true or false"),
                                ('[{"optional":true},{"optional":true}]', "not optional"),
                                ("[{},{},{},{},{}]", "2 to 4"), ("[{},", "JSON"), ("[{},1]", "message 2"),
                                ('[{},{"header":{}}]', '"headers"?'), ('[{},{"body":{}}]', "no payment ID"),
                                ('[{},{"path":"x"}]', "start with /"), ('[{},{"body":"@none"}]', "cannot read none"),
                                ('[{},{"event":"invoice.payd"}]', "invoice.paid"),
                                ('[{},{"headers":{"A":"{x}"}}]', "{x}")):
            self.assertIn(error, self.trial(2, "versions", "--sequence", sequence))


class Rules(Trials):
    def test_no_sequence_runs_unasked(self):
        self.assertIn("--sequence shopify-order", self.trial(0, "shopify overwrites", *SHOPIFY[:2]))
        self.assertIn("--sequence stripe-refunds", self.trial(0, "refunds books_once", "--event", "charge.refunded"))

    def test_the_time_in_a_header_orders_the_topics(self):
        self.trial(0, "shopify by_header", *SHOPIFY, *STRICT)

    def test_the_time_in_the_body_does_not(self):
        self.trial(1, "shopify by_body", *SHOPIFY)
        self.assertEqual(self.faults("lost"), {"same second 1-2"})

    def test_the_provider_knows_the_refunds_so_far(self):
        self.trial(0, "refunds fetches", *REFUNDS, *STRICT)
        self.assertIn("1000 instead of 700", self.trial(1, "refunds fetches books_total", *REFUNDS, *STRICT, "--quick"))

    def test_three_messages_run_in_every_order_also_from_a_settings_file(self):
        self.trial(0, "versions logs", *versions("new", "paid", "sent"), *STRICT, "--save", "trial.json")
        orders = {name.split()[2] for name in self.faults("holds") if name.startswith(("sequence o", "sequence r"))}
        self.assertEqual(orders, set("1-3-2 2-1-3 2-3-1 3-1-2 3-2-1 1-2-3-1 1-2-3-2 1-2-3-3 "
                                     "1+2-3 2+1-3 1+3-2 3+1-2 1-2+3 1-3+2".split()))
        self.assertEqual(len(json.loads((self.folder / "trial.json").read_text())["try"]["sequence"]), 3)
        self.run_try(0, "trial.json", "--fault", "sequence race 1-3+2 before the 2nd SQLite write of job 1")

    def test_a_message_may_work_later_than_the_usual_one(self):
        self.trial(1, "versions defers_update overwrites", *versions("new", "paid"), *SWAP, watch="3s")
        self.trial(0, "versions defers_update", *versions("new", "paid"), watch="3s")

    def test_a_counted_record_must_not_be_missing(self):
        count = ("--effect", "change=sqlite3 shop.db 'select id, count(*) from changes group by 1'")
        self.trial(1, "versions logs", *versions("new", "paid"), *count, *SWAP)

    def test_a_missing_amount_is_more_than_a_record(self):
        self.assertIn("ledger", self.trial(1, "versions books", *versions("new", "refunded"), *SWAP))

    def test_an_early_message_may_be_rejected_but_not_dropped(self):
        self.trial(0, "versions books rejects_early", *versions("new", "refunded"), *STRICT)
        self.trial(0, "versions rejects_early throws", *versions("new", "refunded"), *SWAP)
        self.trial(1, "versions drops_early", *versions("new", "refunded"), *SWAP)

    def test_only_the_race_with_the_browser_fails(self):
        self.trial(1, "checkout unlocked_GET", *CHECKOUT)
        self.assertEqual(self.faults("twice", "lost"), {"sequence race 2+1 before the SQLite write"})

    def test_a_message_that_is_never_accepted_is_no_pass(self):
        option, messages = versions("new", "paid")
        self.assertIn("status 404", self.trial(3, "versions", option, "/typo".join(messages.rsplit("/orders", 1))))

    def test_a_state_command_is_compared_with_the_listed_order(self):
        state = ("--state", "order=sqlite3 shop.db 'select id, state from orders'", "--compare", "not *")
        self.trial(0, "versions", *versions("new", "paid"), *state, *SWAP)
        self.trial(1, "versions overwrites", *versions("new", "paid"), *state, *SWAP)


@suite.needs("python3 -c 'import psycopg2'")
class Customers(FolderTrials):
    def test_a_pass_says_if_related_payments_shared_no_row(self):
        known = GUESTS.parent / "known"
        for account in "{id}", "{customer_id}", "everyone":
            self.new_folder()
            (self.folder / "seed.sql").write_text(f"insert into accounts values ('{account}') on conflict do nothing;"
                                                  f"insert into purchases values ('{{id}}', '{account}');")
            output = self.run_try(0, "--webhook", "/", "--payload", '{"id": "{id}", "user": "{id}"}', "--jobs", "1",
                                  "--database", "temporary", "--migrate", known / "purchases.sql",
                                  "--setup", "seed.sql", "--fault", "related after the answer of job 1",
                                  "--verbose", "--", "python3", known / "purchases.py", "extension")
            self.assertEqual("shared no row;" in output, account == "{id}", output)


@suite.needs("python3 -c 'import confluent_kafka, pika, psycopg2' && which rabbitmq-server")
class Queues(FolderTrials):
    def check(self, source, *options):
        messages = [{"body": {"order": "{id}", "version": number, "state": state}}
                    for number, state in enumerate(("new", "paid"), 1)]
        tables = ("create table orders (id text primary key, version int, state text);"
                  "create table jobs (id serial primary key, body text)")
        for status, habit in (0, "checks"), (1, "overwrites"):
            self.new_folder()
            self.run_try(status, *options, "--database", "temporary", "--migrate", tables, "--jobs", "1", *STRICT,
                         "--sequence", json.dumps(messages),
                         "--skip", "kill,cut,fail,sigterm,slow,twin,unreadable,long,many",
                         "--", "python3", GUESTS / "order_worker.py", source, habit)
            self.assertLessEqual({"sequence order 2-1", "sequence repeat 1-2-1"},
                                 self.faults("lost", "twice") if status else self.faults("holds"))
        self.run_try(0, *options, "--database", "temporary", "--migrate", tables, "--jobs", "1", *STRICT,
                     "--sequence", json.dumps(messages), "--fault", "sequence kill 1-2 before the 2nd commit of job 1",
                     "--", "python3", GUESTS / "order_worker.py", source, "checks")

    def test_kafka(self):
        self.check("kafka", "--kafka", "orders")

    def test_rabbitmq(self):
        self.check("rabbitmq", "--queue", "orders")

    def test_a_table_of_jobs(self):
        self.check("table", "--enqueue", "psql -qc \"insert into jobs (body) values ('$PAYLOAD')\"")


if __name__ == "__main__":
    suite.main()
