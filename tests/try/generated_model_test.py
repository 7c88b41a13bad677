#!/usr/bin/env -S python3 -B
"""Checks the model that judges generated handlers against designs whose verdicts are well known."""
import unittest
from random import Random

from generated import contracts, designs, model, population, variety
from generated.designs import paid, step, transaction

CHARGE, CLAIM, MARK = (step(name, key="payment") for name in ("charge", "claim", "mark"))
CHECK, LEDGER = step("check", key="payment", locks=True), step("ledger")
LEASE = step("lease", key="payment", expiry="atomic")
MAIL, MAIL_ONCE = (step(name, subject="Receipt") for name in ("mail", "mail_once"))


def handler_with(steps, source="webhook", store="postgres", errors=(), batch=(), **settings):
    handler = designs.correct_handler(Random(0), source)
    handler.update({"steps": steps, "older_steps": [], "store": store, **settings})
    handler["errors"] = dict.fromkeys([*handler["errors"], "mail"], "redeliver") | dict(errors)
    handler["batch"].update(batch)
    for role, table in handler["tables"].items():
        table["name"] = role
    return handler


def verdict(*arguments, **settings):
    return model.violation(handler_with(*arguments, **settings)) or "correct"


def damage(steps, **settings):
    return set(model.damaged_places(handler_with(steps, **settings)))


def report(*entries):
    questions = [{"place": entry.split("[")[0], "accept": {entry: [kind]}} for entry, kind in entries]
    return {"effects": {"ledger": 1}, "questions": questions, "wrong_effects": [], "faults": [], "pairs": []}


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

    def test_a_trial_cannot_inject_an_error_at_a_sqlite_commit(self):
        def is_beyond_limits(steps, store):
            return model.is_beyond_limits(handler_with(steps, store=store))

        remembers = transaction(step("claim_in_memory", key="payment"), CLAIM, LEDGER)
        self.assertTrue(is_beyond_limits(remembers, "sqlite"))
        self.assertFalse(is_beyond_limits(remembers, "postgres"))
        self.assertFalse(is_beyond_limits(transaction(CLAIM, LEDGER), "sqlite"))
        self.assertFalse(is_beyond_limits([CLAIM, LEDGER], "sqlite"))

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

    def test_an_unreadable_message_may_neither_block_nor_lose_its_neighbours(self):
        alone = {"unreadable": "fail", "after_failure": "continue"}
        self.assertEqual(verdict([CHARGE], "lambda", batch=alone), "correct")
        self.assertEqual(verdict([CHARGE], "kafka", batch=alone | {"after_failure": "fail_rest"}),
                         "an unreadable message: no progress")
        self.assertIn("an unreadable message", verdict([CHARGE], "kafka", batch={"unreadable": "drop_rest"}))

    def test_a_retry_is_published_before_the_acknowledgment(self):
        self.assertEqual(verdict([CHARGE], "rabbitmq", requeue="publish_then_acknowledge"), "correct")
        self.assertIn("a crash before 'source republish'",
                      verdict([CHARGE], "rabbitmq", requeue="acknowledge_then_publish"))

    def test_bookkeeping_may_repeat(self):
        self.assertEqual(verdict([step("audit", note="received"), step("count_attempt"), CHARGE]), "correct")

    def test_a_mail_may_repeat_only_until_the_next_call_or_mail(self):
        self.assertEqual(damage(transaction(CLAIM, CHARGE, MAIL, LEDGER)), set())
        self.assertEqual(damage([MAIL_ONCE, CHARGE]), set())
        self.assertEqual(damage(transaction(CLAIM, MAIL, CHARGE)), {"mail"})
        self.assertEqual(damage(transaction(CLAIM, MAIL, {**MAIL, "subject": "Welcome"})), {"mail"})

    def test_a_mail_needs_a_record_that_commits_after_it(self):
        self.assertEqual(verdict([MAIL]), "two events for one payment: wrong mail")
        self.assertEqual(damage([{**MAIL_ONCE, "records_first": True}]), {"mail"})

    def test_setup_creates_the_row_that_is_locked(self):
        steps = transaction(step("check_order", locks=True), step("comment"), paid())
        self.assertEqual(damage(steps, has_setup=True), set())
        self.assertEqual(damage(steps), {"comments"})

    def test_the_damage_includes_what_follows_the_first_excess(self):
        self.assertEqual(damage([step("charge", key="none"), LEDGER, paid()]), {"charges", "ledger"})
        self.assertEqual(damage([step("charge", key="none"), *transaction(CLAIM, LEDGER)]), {"charges"})
        self.assertEqual(damage([{**LEASE, "expiry": "never"}, CHARGE]), {model.PROGRESS, "charges"})


class Contracts(unittest.TestCase):
    HANDLER = handler_with([CHARGE, LEDGER])

    def test_a_review_accepts_no_extra_or_missing_business_effect(self):
        review = contracts.answer(self.HANDLER, report(("audit", "extra"), ("orders[status=declined]", "declined"),
                                                       ("ledger:*", "extra"), ("mail", "missing")))
        self.assertEqual(review["contract"]["accept"], {"audit": ["extra"], "orders[status=declined]": ["declined"]})
        self.assertEqual(review["refused"], {"ledger:*": ["extra"], "mail": ["missing"]})

    def test_only_a_failure_at_a_damaged_place_is_found(self):
        self.assertTrue(contracts.is_found(self.HANDLER, report(("ledger", "extra")), {}))
        self.assertFalse(contracts.is_found(self.HANDLER, report(("ledger", "extra")), {"ledger": ["extra"]}))
        for entry in ("audit", "extra"), ("/v1/charges", "extra"), ("ledger_log", "extra"), ("ledger", "unread"):
            self.assertFalse(contracts.is_found(self.HANDLER, report(entry), {}))

    def test_a_failure_without_a_question_concerns_progress(self):
        self.assertFalse(contracts.is_found(self.HANDLER, report(), {}))
        self.assertTrue(contracts.is_found(handler_with([{**LEASE, "expiry": "never"}, CHARGE]), report(), {}))


class Population(unittest.TestCase):
    def test_each_feature_is_generated_and_no_two_tables_share_a_name(self):
        originals = [population.family_member(0, family * population.FAMILY_SIZE) for family in range(200)]
        for handler in originals:
            names = [*contracts.names(handler).values(), handler.get("jobs", {}).get("name")]
            self.assertCountEqual(names, set(names))
            self.assertTrue(model.fault_free_result(handler))
        self.assertEqual(len({feature for handler in originals for feature in handler["features"]}),
                         len(variety.feature_chances(originals[0])) + len(variety.JOB_NAMES))

    def test_each_mutation_is_generated(self):
        names = {name.split(":")[0] for number in range(500) for name in population.generate(0, number)["mutations"]}
        self.assertEqual(names, {mutation.__name__ for mutation in population.MUTATIONS})


unittest.main()
