#!/usr/bin/env -S python3 -B
"""Tests what try knows about APIs, senders and servers through the command: known_apis.py ACKBOARD [CLASS[.TEST]...]

Each trial whose consumer names an outside host runs with --isolate.
"""
import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from base64 import b64encode
from pathlib import Path

import servers
from suite import NO_NAMESPACES, main, needs

ACKBOARD = Path(sys.argv.pop(1)).resolve()
GUEST = Path(__file__).resolve().parent / "guests/known_apis.py"
SERVERS = servers.Servers()
PASS, FAIL, ERROR, INCONCLUSIVE = range(4)
REDELIVERY, SIBLINGS = "cut before the answer", "second event type after the answer"
KEY, CONTRACT = {"Idempotency-Key": "ORDER"}, ("--contract", "{}")
SHOPIFY = "shop.myshopify.com/admin/api/2026-04/graphql.json"
REFUND = 'refundCreate(input: {orderId: "ORDER"}) %s { userErrors { code } }'
INLINE_KEY = {"query": "mutation { %s }" % (REFUND % '@idempotent(key: "ORDER")')}
TABLES = "create table ledger (id varchar(40), amount int); create table credits (id varchar(40), amount int)"
ISOLATED = unittest.skipIf(subprocess.run("unshare -rn true", shell=True, capture_output=True).returncode,
                           NO_NAMESPACES)


def handler(*words):
    return "--", sys.executable, GUEST, *words


def post(url, body, headers=None, **more):
    return {"url": "https://" + url, "body": body, "headers": headers, **more}


def stripe(path, body, headers=None, **more):
    return post("api.stripe.com/v1/" + path, body, headers, form=True, **more)


class Trials(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.site = servers.Site(SERVERS, self.folder / "site")
        self.addCleanup(self.site.close)

    def trial(self, status, fault, *words, says=(), source=("--webhook", "/")):
        """Runs one fault on job 1, or a whole trial. The output must contain each text in `says`."""
        selection = ["--fault", fault + " of job 1"] if fault else []
        done = subprocess.run([ACKBOARD, "try", *source, "--jobs", "1", "--watch", "0s", *selection, *words],
                              cwd=self.folder, capture_output=True, text=True, timeout=900)
        output = " ".join((done.stdout + done.stderr).split())
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        for text in says:
            self.assertIn(text, output)
        return output

    def sends(self, status, *requests, fault=REDELIVERY, file=None, options=(), says=(), design="sends"):
        mock = requests[0]["url"].split("/")[2] + "=" + json.dumps(file or {})
        return self.trial(status, fault, "--isolate", "--mock", mock, *options,
                          *handler(design, *map(json.dumps, requests)), says=says)


@ISOLATED
class Keys(Trials):
    def test_a_key_counts_only_where_the_api_reads_it(self):
        self.sends(FAIL, post("api.twilio.com/2010-04-01/Accounts/AC1/Messages.json", {"Body": "ORDER"}, KEY),
                   says=["the header Idempotency-Key, which that API ignores"])
        self.sends(PASS, post(SHOPIFY, INLINE_KEY))

    def test_keys_in_fields(self):
        self.sends(FAIL, post("api.eu.sendgrid.com/v3/mail/send", {"subject": "ORDER"}, KEY))
        self.sends(FAIL, post("connect.squareup.com/v2/customers", {"note": "ORDER"}, KEY), says=["idempotency_key"])
        for status, route in ((PASS, "emails"), (FAIL, "broadcasts")):
            self.sends(status, post("api.resend.com/" + route, {"text": "ORDER"}, KEY))
        self.sends(PASS, post("connect.squareup.com/v2/customers", {"idempotency_key": "ORDER"}), options=CONTRACT)
        for status, enforces in (PASS, True), (FAIL, False):
            self.sends(status, post("discord.com/api/v10/channels/1/messages",
                                    {"nonce": "ORDER", "enforce_nonce": enforces}))

    def test_each_mutation_needs_a_key(self):
        keyed, plain = REFUND % "@idempotent(key: $k)", REFUND % '# @idempotent(key: "ORDER")\n'
        for status, fields in (PASS, "a: " + keyed), (FAIL, plain), (FAIL, f"a: {keyed} b: {plain}"):
            self.sends(status, post(SHOPIFY, {"query": "mutation R($k: String!) { %s }" % fields,
                                              "variables": {"k": "ORDER", "idempotencyKey": "ORDER"}}))

    def test_a_key_at_an_unknown_host_is_a_question(self):
        request = post("api.example.test/notes", {"text": "ORDER"}, KEY)
        self.sends(INCONCLUSIVE, request, says=["api.example.test deduplicates requests by the header Idempotency-Key"])
        self.sends(INCONCLUSIVE, request, options=CONTRACT, says=['"idempotency_keys": true'])
        self.sends(PASS, request, options=CONTRACT, file={"idempotency_keys": True})

    def test_shopify_promises_keys_for_only_some_mutations(self):
        self.sends(PASS, post(SHOPIFY, INLINE_KEY), options=CONTRACT)
        self.sends(INCONCLUSIVE, post(SHOPIFY, {"query": INLINE_KEY["query"].replace("refund", "giftCard")}),
                   options=CONTRACT)
        fields = (REFUND % f'@idempotent(key: "{key}")' for key in ("ORDER", "NOW"))
        self.sends(FAIL, post(SHOPIFY, {"query": "mutation { a: %s b: %s }" % tuple(fields)}))

    def test_the_users_file_wins(self):
        self.sends(PASS, post("api.sendgrid.com/v3/mail/send", {}, KEY), file={"key_header": "Idempotency-Key"})
        self.sends(PASS, post("a.test/b", {"ref": "ORDER"}, {"Id": "NOW"}),
                   file={"key_header": "Id", "key_field": "ref"})
        self.sends(PASS, stripe("subscription_items/si_ORDER", {"quantity": 5}), file={"/v1/*/*": {"body": {}}})
        self.sends(FAIL, post(SHOPIFY, INLINE_KEY), file={"idempotency_keys": False})
        self.sends(ERROR, post(SHOPIFY, {}), file={"key_lifetim": 1, "unique": "id", "/a": {"on_decline": {}}},
                   says=['"key_lifetime"?', "{request.order}", 'a "status" or a "body"'])

    def test_the_scope_of_a_key(self):
        adyen = "checkout-test.adyen.com/v71/payments"
        self.sends(INCONCLUSIVE, post(adyen, {}, KEY), post(adyen + "/ORDER/captures", {}, KEY), says=["not executed"])
        first, second = (stripe("payouts", {"amount": n}, {**KEY, "Stripe-Account": f"acct_{n}"}) for n in (4, 5))
        self.sends(PASS, first, second)
        self.sends(FAIL, first, stripe("payouts", {"amount": 4}, KEY), design="falls_back",
                   fault="fail before the charge", says=["Stripe-Account none instead of acct_4"])

    def test_the_rules_of_a_key_depend_on_the_route(self):
        self.sends(PASS, *(stripe("payouts", {"amount": n}, {**KEY, "Stripe-Context": f"acct_{n}"}) for n in (4, 5)))
        self.assertNotIn("may expire", self.sends(PASS, post("api.stripe.com/v2/core/accounts", {}, KEY)))
        key = {"Cko-Idempotency-Key": "ORDER"}
        for host in "api.checkout.com", "shop.api.sandbox.checkout.com":
            self.sends(PASS, post(host + "/payments", {}, key), options=CONTRACT)
            self.sends(INCONCLUSIVE, post(host + "/payment-links", {}, key), options=CONTRACT)
        self.sends(ERROR, post("api.paypal.com/v1/payments/sale/ORDER/refund", {}, {"PayPal-Request-Id": "k" * 79}),
                   says=["at most 78"])

    def test_a_key_that_is_the_only_guard_may_expire(self):
        transfer = stripe("transfers", {"amount": 900}, KEY)
        self.sends(PASS, transfer, says=["may expire after"])
        self.assertNotIn("may expire", self.sends(PASS, transfer, design="sends_once"))
        self.assertNotIn("may expire", self.sends(PASS, transfer, file={"key_lifetime": "4 d"}))


@ISOLATED
class Routes(Trials):
    def test_a_repeat_gets_the_error_of_the_api(self):
        paypal = "api-m.sandbox.paypal.com"
        refund = paypal + "/v2/payments/captures/ORDER/refund"
        self.sends(PASS, post(paypal + "/v1/payments/payouts", {"sender_batch_header": {"sender_batch_id": "ORDER"}},
                              ignores="SENDER_BATCH_ID"), post(refund, {}, ignores="CAPTURE_FULLY_REFUNDED"))
        self.sends(FAIL, post(refund, {"amount": {"value": "1.00"}}))
        self.sends(PASS, post("api.resend.com/emails", {"text": "NOW"}, KEY, ignores="invalid_idempotent_request"))
        self.sends(PASS, stripe("billing/meter_events", {"identifier": "ORDER"}, ignores="already exists"))
        self.sends(FAIL, stripe("billing/meter_events", {"payload[order]": "ORDER"}))

    def test_a_route_sets_or_appends(self):
        self.sends(PASS, post("api.github.com/repos/a/b/issues/ORDER/labels", {"labels": ["paid"]}))
        self.sends(PASS, stripe("subscription_items/si_ORDER", {"quantity": 5}))
        self.trial(FAIL, REDELIVERY, "--isolate", "--provider", "stripe", "--event", "invoice.paid",
                   *handler("adds_seat"))
        self.sends(FAIL, stripe("subscriptions/sub_ORDER", {"add_invoice_items[0][price]": "price_1"}))
        self.sends(FAIL, stripe("customers/cus_ORDER", {"name": "A"}),
                   file={"POST /v1/customers/*": {"effect": "once"}})

    def test_an_invoice_has_its_payments(self):
        self.sends(PASS, stripe("invoices/in_ORDER?expand[]=payments", None, needs="inpay_ORDER"),
                   stripe("invoice_payments?invoice=in_ORDER", None, needs="pi_ORDER"),
                   design="sends_once", options=["--event", "invoice.paid"])

    def test_a_rate_limit_has_the_form_of_the_api(self):
        fault = "rate limit before the API call"
        self.sends(FAIL, post(SHOPIFY, INLINE_KEY), fault=fault, says=["in the body of a 200"])
        self.sends(PASS, post(SHOPIFY, INLINE_KEY, needs='"refundCreate": {"userErrors": []}'), fault=fault)
        self.sends(FAIL, post("api.github.com/a/ORDER", {}, method="PUT", ignores="403"), fault=fault, says=["A 403"])
        self.sends(FAIL, post("slack.com/api/chat.postMessage", {"text": "ORDER"}, ignores="Retry-After: 1"),
                   fault=fault)

    def test_an_error_can_have_the_status_200(self):
        for fault, url, body, success in (
                ("fail", "slack.com/api/chat.postMessage", {"text": "ORDER"}, '"ok": true'),
                ("rate limit", "api.github.com/graphql", {"query": 'mutation { add(id: "ORDER") }'}, '"ok": true')):
            self.sends(FAIL, post(url, body), fault=fault + " before the API call", says=["in the body of a 200"])
            self.sends(PASS, post(url, body, needs=success), fault=fault + " before the API call")

    def test_paypal_promises_a_key_for_only_some_routes(self):
        for status, route in (PASS, "checkout/orders"), (INCONCLUSIVE, "invoicing/invoices/ORDER/payments"):
            self.sends(status, post("api-m.paypal.com/v2/" + route, {}, {"PayPal-Request-Id": "ORDER"}),
                       options=CONTRACT)

    def test_a_subscription_gains_each_item_without_an_id(self):
        path, new_price = "subscriptions/sub_ORDER", {"items[0][price_data][unit_amount]": 500}
        self.sends(FAIL, stripe(path, new_price))
        self.sends(PASS, stripe(path, {"items[0][id]": "si_ORDER", "items[0][quantity]": 2}))
        self.sends(PASS, stripe(path, {"items[0][price]": "price_2"}, ignores="the same plan"))

    def test_a_preview_is_no_effect(self):
        self.sends(PASS, stripe("invoices/create_preview", {"customer": "cus_ORDER"}, needs="upcoming_in_"),
                   stripe("transfers", {"amount": 5}, KEY), says=["One message: sends 1 request to /v1/transfers"])

    def test_a_preview_has_the_points_of_a_charge(self):
        for route in "invoices/create_preview", "tax/calculations":
            requests = stripe(route, {"customer": "cus_ORDER"}), stripe("transfers", {"amount": 5})
            self.sends(PASS, *requests, fault="kill after the charge")
            self.sends(FAIL, *requests, fault="kill after the 2nd charge")

    def test_a_lookup_without_a_payment_id_gets_an_error(self):
        price, transfer = stripe("prices/price_1Ackboard", None), stripe("transfers", {"amount": 5}, KEY)
        self.sends(PASS, price, transfer, fault="fail at the lookup", options=["--event", "invoice.paid"],
                   says=["responds with status 500"])

    def test_a_decline_has_the_form_of_the_api(self):
        declined = {"fault": "decline before the API call", "design": "sends_once"}
        self.sends(FAIL, post("checkout-test.adyen.com/v71/payments", {}, KEY), **declined, says=["body of a 200"])
        self.sends(PASS, post("checkout-test.adyen.com/v71/payments", {}, KEY, needs="Authorised"), **declined)
        self.sends(FAIL, post("api.checkout.com/payments", {}), fault="decline before the charge", design="sends_once")
        self.sends(FAIL, post("bank.test/debit", {}, KEY), **declined, file={"/debit": {"on_decline": {"body": {}}}})


class Declines(Trials):
    def test_a_write_before_the_charge_is_not_blamed_on_the_error_handling(self):
        for status, cause in ("pending", "the contract does not accept"), ("paid", "comes before the charge"):
            self.trial(FAIL, "decline before the charge", *CONTRACT, *handler("records_first", status), says=[cause])

    def test_a_preview_is_not_the_declined_request(self):
        self.trial(PASS, "decline before the 2nd charge", *handler("previews_first"))


class Siblings(Trials):
    def test_two_types_must_not_repeat_a_credit(self):
        self.trial(FAIL, SIBLINGS, *handler("credits", "object", "row"), says=["credits twice", "Two types"])
        self.trial(PASS, SIBLINGS, *CONTRACT, *handler("credits", "purchase", "row"))

    def test_each_kind_of_effect(self):
        for effect in "wallet", "total", "charge":
            for contract in (), ("--contract", '{"accept": {"seen": ["extra"]}}'):
                with self.subTest(effect=effect, contract=contract):
                    self.trial(FAIL, SIBLINGS, *contract, *handler("credits", "object", effect))
                    self.trial(PASS, SIBLINGS, *contract, *handler("credits", "purchase", effect))

    def test_rows_that_are_not_equal(self):
        self.trial(FAIL, SIBLINGS, "--objects", '{"payment_intent": {"amount": 5000}}',
                   *handler("credits", "object", "ledger"), says=["ledger twice"])
        self.trial(PASS, SIBLINGS, *handler("credits", "object", "license"), says=["rightly add to licenses"])
        self.trial(INCONCLUSIVE, SIBLINGS, "--contract", "{}", *handler("credits", "object", "license"),
                   says=["add to licenses"])

    def test_a_copy_of_each_object_beside_one_credit_is_a_question(self):
        self.trial(INCONCLUSIVE, SIBLINGS, *handler("credits", "purchase", "mirror"), says=["- credits"])
        self.trial(FAIL, SIBLINGS, *CONTRACT, *handler("credits", "purchase", "mirror"))
        self.trial(FAIL, SIBLINGS, *handler("credits", "object", "mirror"), says=["wallets twice"])

    def test_a_contract_can_allow_a_change_for_each_type(self):
        for status, effect in (FAIL, "row"), (INCONCLUSIVE, "license"):
            consumer = handler("credits", "object", effect)
            self.trial(status, SIBLINGS, *CONTRACT, "--report", "json=r.json", *consumer)
            question, = json.loads((self.folder / "r.json").read_text())["questions"]
            self.assertEqual(list(question["accept"].values()), [["each type"]])
            output = self.trial(PASS, SIBLINGS, "--contract", json.dumps({"accept": question["accept"]}), *consumer)
            self.assertNotIn("no difference matched", output)
        self.assertEqual(list(question["accept"]), ["licenses[new]"])
        self.trial(FAIL, SIBLINGS, "--contract", '{"accept": {"credits[new]": ["each type"]}}',
                   *handler("credits", "object", "row"))
        self.trial(FAIL, REDELIVERY, "--contract", '{"accept": {"licenses[*]": ["each type"]}}',
                   *handler("credits", "delivery", "license"), says=["licenses twice"])

    def test_an_invoice_has_siblings_too(self):
        self.trial(FAIL, SIBLINGS, "--event", "invoice.paid", *handler("credits", "object", "row"))
        self.trial(FAIL, SIBLINGS, "--event", "checkout.session.completed", "--objects",
                   '{"checkout.session": {"mode": "subscription"}}', *handler("credits", "object", "wallet"),
                   says=["2997 instead of 999"])

    def test_other_work_and_a_rejection_are_no_failure(self):
        self.trial(PASS, SIBLINGS, *CONTRACT, *handler("credits", "object", "status"))
        for others in "rejects", "exits":
            self.trial(PASS, SIBLINGS, *handler("credits", "object", "row", others))

    def test_whole_trials(self):
        self.trial(FAIL, "", "--quick", *handler("credits", "object", "row"), says=[SIBLINGS])
        self.trial(PASS, "", "--quick", "--skip", "second event", *handler("credits", "object", "row"))
        self.trial(PASS, "", "--quick", *handler("credits", "object", "row", "accepts"), says=["an unrelated type"])


class Databases(Trials):
    DEADLOCK = "deadlock at the 2nd query"

    @needs(f"which mariadb-install-db && {sys.executable} -c 'import pymysql'")
    def test_a_deadlock_in_mysql_rolls_back(self):
        database = "--database", self.site.mysql(TABLES)
        self.trial(FAIL, self.DEADLOCK, *database, *handler("transaction", "repeats"),
                   says=["never written to ledger", "repeat the whole transaction"])
        self.trial(PASS, self.DEADLOCK, *database, *handler("transaction", "restarts"))

    def test_a_deadlock_in_postgres_aborts(self):
        database = "--database", self.site.database(TABLES)
        self.trial(FAIL, self.DEADLOCK, *database, *handler("transaction", "commits"), says=["never written to ledger"])
        self.trial(PASS, self.DEADLOCK, *database, *handler("transaction", "restarts"))

    def test_a_lost_record_is_followed_by_a_redelivery(self):
        url = self.site.database(TABLES + "; create table seen (id text primary key)")
        self.trial(FAIL, "", "--quick", "--database", url, *handler("retries_credit"),
                   says=[f"{self.DEADLOCK} of job 1, then {REDELIVERY}", "credits twice"])

    def test_channel_binding(self):
        url, consumer = self.site.database(TABLES), handler("transaction", "restarts")
        self.trial(PASS, self.DEADLOCK, "--database", url + "?sslmode=require&channel_binding=require", *consumer)
        output = self.trial(ERROR, "", "--database", url, "--env", 'LOGIN={"channel_binding": "require"}', *consumer,
                            says=["channel_binding=require"])
        self.assertNotIn("Stripe", output)


class Shop(Trials):
    url = ""

    def shop(self, status, fault, *words, **more):
        self.url = self.url or self.site.database(
            "create table payments (id text primary key, amount int); create table seen (id text primary key); "
            "create table plans as select 50 as bonus")
        return self.trial(status, fault, "--database", self.url, *words, **more)


class Steps(Shop):
    def test_a_read_without_a_payment_id_gets_an_error(self):
        self.shop(FAIL, "fail at the query", *handler("adds_bonus", "swallows"), says=["999 instead of 1049"])

    def test_all_queries_share_one_numbering(self):
        self.shop(PASS, "fail at the query", *handler("adds_bonus", "raises"))
        self.shop(PASS, "fail at the 2nd query", *handler("adds_bonus", "swallows"), says=["(the 2nd query): insert"])

    def test_a_stored_skip_keeps_the_former_name_of_a_query_without_a_payment_id(self):
        words = "--skip", "fail at the unnamed query", *handler("adds_bonus", "swallows")
        self.shop(ERROR, "fail at the query", *words)
        self.shop(PASS, "fail at the 2nd query", *words)

    @needs(f"which mariadb-install-db && {sys.executable} -c 'import pymysql'")
    def test_a_locking_read_gets_a_deadlock(self):
        self.trial(FAIL, "deadlock at the 2nd query", "--database", self.site.mysql(TABLES),
                   *handler("locks_wallet"), says=["repeat the whole transaction"])

    def loses(self, statement, *options):
        fault, listed = "kill after the commit", ("--contract", '{"effects": {"channel:paid": 1}}')
        self.shop(PASS, fault, *options, *CONTRACT, *handler("notifies", "once", statement),
                  says=["if a notification to the channel paid may be lost", '"channel:paid": 1'])
        self.shop(FAIL, fault, *options, *listed, *handler("notifies", "once", statement), says=["a lost message"])
        self.shop(PASS, fault, *options, *listed, *handler("notifies", "always", statement))

    def test_a_lost_notify_fails_if_it_is_listed(self):
        self.loses("select pg_notify('paid', 'ORDER')")
        self.loses("NOTIFY paid")

    @needs(f"which redis-server && {sys.executable} -c 'import redis'")
    def test_a_lost_publish_fails_if_it_is_listed(self):
        proxy = "--proxy", f"redis=127.0.0.1:{self.site.redis()}", "--disposable"
        self.loses("publish paid ORDER", *proxy)
        self.loses("publish paid news", *proxy)

    def test_a_notification_that_is_not_sent_is_no_effect(self):
        for statement in "notify paid; rollback", "select pg_notify('paid', 'ORDER') where false":
            self.assertNotIn("channel", self.shop(PASS, REDELIVERY, *handler("notifies", "once", statement)))

    def test_a_rollback_to_a_savepoint_drops_later_notifications(self):
        script = "notify kept; savepoint a; notify undone; savepoint a; release a; rollback to savepoint a"
        output = self.shop(PASS, REDELIVERY, *handler("notifies", "once", script), says=["channel kept"])
        self.assertNotIn("channel undone", output)

    def test_a_keep_alive_replaces_no_notification(self):
        for status, payload in (FAIL, "ping"), (PASS, "changed 2"):
            self.shop(status, "kill after the commit", "--contract", '{"effects": {"channel:paid": 1}}',
                      *handler("notifies_later", payload))

    def test_a_burst_has_a_name(self):
        burst = "--fault", "many payments at once", "--report", "html=r.html", "--report", "json=r.json", "--verbose"
        self.trial(FAIL, "", *burst, *handler("credits", "delivery", "charge"), says=["Fault: many payments at once"])
        self.trial(PASS, "", *burst, *handler("renews", "id"), says=["PASS: this fault"])


class Orders(Shop):
    FIRST = "second event type first at the delivery"
    RACES = "second event type race at the 2nd query", "second event type first race at the 2nd query"

    def test_another_type_can_come_first(self):
        self.shop(FAIL, self.FIRST, *handler("two_types", "order"), says=["payments twice"])

    def test_two_types_can_come_at_once(self):
        self.shop(PASS, self.FIRST, *handler("two_types", "race"))
        for race in self.RACES:
            self.shop(FAIL, race, *handler("two_types", "race"), says=["payments twice"])

    def test_an_earlier_type_must_not_prevent_a_listed_effect(self):
        self.shop(PASS, self.FIRST, *handler("two_types", "marks"), says=["may prevent the effect on payments"])
        self.shop(FAIL, self.FIRST, "--contract", '{"effects": {"payments": 1}}', *handler("two_types", "marks"))

    def test_a_skip_covers_all_orders(self):
        for fault in self.FIRST, self.RACES[0]:
            self.shop(ERROR, fault, "--skip", SIBLINGS, *handler("two_types", "race"), says=["there is no fault"])

    def test_a_shared_key_passes(self):
        self.shop(PASS, "", "--quick", "--verbose", "--contract", '{"effects": {"payments": 1}}',
                  *handler("two_types", "none"), says=["second event type race (", "second event type first race ("])


class Versions(Trials):
    INVOICE = "--event", "invoice.paid"

    def test_a_version_has_only_its_fields(self):
        for status, version in (PASS, "2024-06-20"), (FAIL, "2025-03-31.basil"):
            self.trial(status, SIBLINGS, *self.INVOICE, "--stripe-version", version, *handler("renews", "id"))

    def test_a_pass_names_the_removed_field_that_it_needs(self):
        for field, removed in ("subscription", "invoice.subscription."), ("id", "payment_intent.invoice."):
            self.trial(PASS, "", "--quick", *CONTRACT, *self.INVOICE, *handler("renews", field),
                       says=["older than 2025-03-31, which removed " + removed])
        self.assertNotIn("removed", self.trial(PASS, "", "--quick", *self.INVOICE, *handler("renews", "parent")))


class Senders(Trials):
    def test_a_rest_api_checks_the_members_of_a_result(self):
        shutil.copy(GUEST, self.folder)
        gateway = "--lambda", "known_apis.gateway", "--trigger", "rest-api"
        self.trial(FAIL, "fail before the charge", source=gateway, says=["never charged"])
        self.trial(ERROR, "", "--env", 'MEMBERS={"message": "ok"}', source=gateway, says=["502", "no other members"])
        for fault in "after the acknowledgment", "first at the delivery", "race after the charge":
            self.trial(FAIL, "second event type " + fault, source=gateway, says=["charged twice"])

    def test_a_body_has_the_state_of_its_event(self):
        self.trial(ERROR, "", "--shopify", "orders/cancelled", *handler("shows", "cancelled_at"), says=["2025-01-01"])
        self.trial(ERROR, "", "--github", "pull_request.closed", *handler("shows", "pull_request", "state"),
                   says=["value: closed"])

    def test_an_id_inside_base64_is_renewed(self):
        push = {"message": {"data": b64encode(b'{"order_id": "order-1234"}').decode(), "messageId": "2070443601311540"}}
        for name in "order-1234", "message.data.order_id":
            self.trial(PASS, REDELIVERY, "--payload", json.dumps(push), "--id", name, *handler("reads_push"))


@needs(f"which redis-server && {sys.executable} -c 'import redis'")
class BlockingPop(Trials):
    def setUp(self):
        super().setUp()
        port = self.site.redis()
        self.proxy = "--proxy", f"redis=127.0.0.1:{port}"
        self.queue = ("--enqueue", f"redis-cli -p {port} lpush jobs {{id}}",
                      "--unfinished", f"redis-cli -p {port} lrange jobs 0 -1")

    def test_a_crash_loses_the_job(self):
        self.trial(FAIL, "kill before the charge", *self.proxy, *handler("pop_jobs"), source=self.queue,
                   says=["BLMOVE"])

    def test_the_worker_is_blamed_and_not_the_endpoint(self):
        self.trial(FAIL, "kill before the charge", *self.proxy, "--worker", f"{sys.executable} {GUEST} pop_jobs",
                   *handler("pushes"), says=["BRPOP", "BLMOVE"])

    def test_the_loss_can_be_accepted(self):
        self.trial(PASS, "", "--skip", "pop", "--quick", *self.proxy, *handler("pop_jobs"), source=self.queue)


if __name__ == "__main__":
    with SERVERS:
        main()
