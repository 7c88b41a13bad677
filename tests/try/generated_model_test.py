#!/usr/bin/python3 -B
"""Checks the model that judges generated handlers against designs whose verdicts are well known."""
import unittest
from random import Random

from generated import designs, model, population
from generated.designs import paid, step, transaction

CHARGE, CLAIM, MARK = (step(name, key="payment") for name in ("charge", "claim", "mark"))
CHECK, LEDGER = step("check", key="payment", locks=True), step("ledger")
LEASE = step("lease", key="payment", expiry="atomic")


def verdict(steps, source="webhook", store="postgres", errors=(), batch=(), **settings):
    handler = designs.correct_handler(Random(0), source)
    handler.update({"steps": steps, "older_steps": [], "store": store, **settings})
    handler["errors"] = dict.fromkeys(handler["errors"], "redeliver") | dict(errors)
    handler["batch"].update(batch)
    return model.violation(handler) or "correct"


class Model(unittest.TestCase):
    def test_only_a_key_of_the_payment_protects_a_charge(self):
        self.assertEqual(verdict([CHARGE]), "correct")
        self.assertIn("wrong charges", verdict(transaction(CLAIM, step("charge", key="none"))))
        self.assertIn("next day", verdict([{**CHARGE, "suffix": "date"}]))

    def test_a_partition_keeps_two_events_apart(self):
        steps = [CHECK, step("charge", key="event"), MARK]
        self.assertEqual(verdict(steps), "two events for one payment: wrong charges")
        self.assertEqual(verdict(steps, "kafka", batch={"after_failure": "fail_rest"}), "correct")

    def test_a_claim_must_commit_with_its_work(self):
        self.assertEqual(verdict(transaction(CLAIM, LEDGER)), "correct")
        self.assertIn("wrong ledger", verdict([CLAIM, LEDGER]))

    def test_only_postgres_cannot_lock_a_missing_row(self):
        steps = transaction(CHECK, LEDGER, MARK)
        self.assertIn("wrong ledger", verdict(steps))
        self.assertEqual(verdict(steps, store="sqlite"), "correct")
        self.assertEqual(verdict(steps, store="redis"), "correct")

    def test_a_lease_must_expire_and_may_expire_early(self):
        self.assertEqual(verdict([LEASE, CHARGE]), "correct")
        self.assertIn("no progress", verdict([{**LEASE, "expiry": "separate"}, CHARGE]))
        self.assertIn("outlasts the lease", verdict([LEASE, CHECK, *transaction(LEDGER, MARK)]))

    def test_a_decline_is_final_and_a_rate_limit_is_not(self):
        for reaction in "drop", "record", "redeliver":
            self.assertEqual(verdict([CHARGE, paid()], errors={"declined": reaction}), "correct")
        self.assertEqual(verdict([CHARGE, paid()], errors={"declined": "ignore"}), "a declined charge: wrong orders")
        self.assertIn("'limited'", verdict([CHARGE], errors={"limited": "drop"}))

    def test_work_continues_after_an_acknowledged_decline(self):
        self.assertEqual(verdict([step("mutex", leaks_after=["declined"]), CHARGE], errors={"declined": "drop"}),
                         "a payment beside a declined one: no progress")

    def test_an_unreadable_message_may_block_but_not_lose_its_neighbours(self):
        self.assertEqual(verdict([CHARGE], "kafka", batch={"unreadable": "fail"}), "correct")
        self.assertIn("an unreadable message", verdict([CHARGE], "kafka", batch={"unreadable": "drop_rest"}))

    def test_a_retry_is_published_before_the_acknowledgment(self):
        self.assertEqual(verdict([CHARGE], "rabbitmq", requeue="publish_then_acknowledge"), "correct")
        self.assertIn("a crash before 'source republish'",
                      verdict([CHARGE], "rabbitmq", requeue="acknowledge_then_publish"))

    def test_bookkeeping_may_repeat(self):
        self.assertEqual(verdict([step("audit", note="received"), step("count_attempt"), CHARGE]), "correct")

    def test_each_mutation_is_generated(self):
        names = {name.split(":")[0] for number in range(500) for name in population.generate(0, number)["mutations"]}
        self.assertEqual(names, {mutation.__name__ for mutation in population.MUTATIONS})


unittest.main()
