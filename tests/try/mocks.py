#!/usr/bin/env -S python3 -B
"""Tests --mock and --isolate through the command: mocks.py ACKBOARD [CLASS[.TEST]...]

The consumers name outside hosts, so the script first moves into a network that has only a loopback interface.
"""
import datetime
import json
import os
import shutil
import socketserver
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path

from suite import NO_NAMESPACES, main, needs, skip

if "ACKBOARD_TEST_NETWORK" not in os.environ:
    UNSHARE = ["unshare", "--map-root-user", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
    if not shutil.which("unshare") or subprocess.run([*UNSHARE, "true"], capture_output=True).returncode:
        skip(NO_NAMESPACES)
    variables = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    os.execvpe("unshare", [*UNSHARE, sys.executable, "-B", *sys.argv], {**variables, "ACKBOARD_TEST_NETWORK": "1"})

ACKBOARD = Path(sys.argv.pop(1)).resolve()
GUESTS = Path(__file__).resolve().parent / "guests"
CLIENTS = GUESTS / "clients"
HOST = "api.example.test"
MOCK = "--mock", HOST
COMMENTS = HOST + "/repos/shop/issues/*/comments"
KILL = "kill after the API call"
PASS, FAIL, ERROR, INCONCLUSIVE = range(4)


def mock(**responses):
    return "--mock", f"{HOST}={json.dumps(responses)}"


def caller(*words):
    return "--", sys.executable, GUESTS / "api_caller.py", *words


class Trials(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def ackboard(self, status, *words, before=()):
        done = subprocess.run([*before, ACKBOARD, *words], cwd=self.folder, capture_output=True, text=True, timeout=600,
                              env={**os.environ, "COLUMNS": "1000"})
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split())

    def trial(self, status, fault, *words, says=(), before=()):
        """Runs one fault on job 1, or a whole trial. The output must contain each text in `says`."""
        selection = ["--fault", fault + " of job 1"] if fault else []
        output = self.ackboard(status, "try", "--webhook", "/w", "--jobs", "1", "--watch", "0s", *selection, *words,
                               before=before)
        for text in says:
            self.assertIn(text, output)
        return output


class Effects(Trials):
    def test_a_repeated_comment_fails_and_is_no_charge(self):
        output = self.trial(FAIL, KILL, *MOCK, *caller("plain"),
                            says=["a duplicate API call", f"sent to {COMMENTS} twice", "once unless interrupted"])
        self.assertNotRegex(output, "(?i)charge|card")

    def test_a_key_counts_unless_the_api_has_none(self):
        self.trial(PASS, KILL, *MOCK, *caller("keyed"), says=["assumed", "the header Idempotency-Key"])
        self.trial(FAIL, KILL, *mock(idempotency_keys=False), *caller("keyed"))
        self.trial(FAIL, KILL, *mock(key_header="X-Request-Id"), *caller("keyed"))
        self.trial(FAIL, KILL, "--mock", "api.github.com", "--env", "API=https://api.github.com", *caller("keyed"))

    def test_the_name_of_a_method_says_whether_it_writes(self):
        output = self.trial(FAIL, KILL, *MOCK, *caller("uses_rpc"), says=[f"{HOST}/*/sendMessage (GET) twice"])
        self.assertNotRegex(output, "sent to [^ ]*(history|getUser)|aBcDeF")

    def test_a_lookup_finds_the_earlier_write(self):
        self.trial(PASS, KILL, *MOCK, *caller("looks_first"))

    def test_texts_tell_requests_to_one_path_apart(self):
        self.trial(PASS, "kill after the 2nd API call", *MOCK, *caller("two_messages"))
        self.trial(FAIL, "fail before the 2nd API call", *MOCK, *caller("loses_second_message"), says=["shipped"])

    def test_expiries_quantities_and_recipients_are_compared(self):
        user = mock(**{"GET /users/*": {"body": {"expires_at": str(datetime.date.today()), "tokens": 5}}})
        self.trial(FAIL, KILL, *user, *caller("extends_licence"), says=["days from now"])
        self.trial(PASS, "next day after the API call", *user, *caller("sets_expiry"))
        self.trial(FAIL, KILL, *user, *caller("adds_tokens"), says=["tokens 25"])
        self.trial(PASS, KILL, *MOCK, *caller("two_channels"), says=["the field variables.idempotencyKey"])

    def test_any_field_with_a_wrong_value_fails(self):
        self.trial(FAIL, "fail at the lookup", *MOCK, *caller("hides_failed_lookup"),
                   says=['payload.remark "nothing found" instead of "0 cards"', "other values after an error"])

    def test_a_put_may_be_repeated_with_the_same_values(self):
        self.trial(PASS, KILL, *MOCK, *caller("sets_status"))
        wallets = mock(**{"GET /wallets/*": {"body": {"balance": 5}}})
        self.trial(FAIL, KILL, *wallets, *caller("adds_to_balance"), says=["balance 25"])

    def test_at_least_once_allows_only_the_repeat_that_nobody_can_avoid(self):
        like_mail = mock(effect="at least once")
        self.trial(PASS, KILL, *like_mail, *caller("records_afterwards"), says=["no lost API call"])
        self.trial(FAIL, "kill before the answer", *like_mail, *caller("plain"), says=["the payment was finished"])
        self.trial(FAIL, "fail before the API call", *like_mail, *caller("swallows_errors"), says=["never sent"])

    def test_a_cached_login_is_no_effect(self):
        self.trial(PASS, KILL, *MOCK, *caller("caches_login"))
        self.trial(PASS, "kill after the charge", "--env", "AT_PROVIDER=1", *caller("caches_login"))


class Files(Trials):
    RESPONSES = """\ufeff{\r\n  // as an editor on Windows saves it
      "GET /users/*": {"body": {"id": "{path.2}", "name": "user of {id}", "price": 250}},
      "POST /audit": {"status": 204, "effect": "none"},
      "POST /payouts": [{"contains": "nobody", "status": 400},
                        {"status": 201, "body": {"payout": {"id": "po_{new}", "amount": "{request.amount}"}}}]}"""

    def test_responses_come_from_the_file_and_options_are_saved(self):
        (self.folder / "api.json").write_text(self.RESPONSES)
        quiet = "--mock", '*.example.test={"effect": "none"}'
        knows_keys = "--contract", '{"accept": {"deduplicates:%s": ["assumed"]}}' % HOST
        self.trial(PASS, KILL, "--mock", f"{HOST}=api.json", "--mock", "b.test", *quiet, *knows_keys, "--isolate",
                   "--save", "t.json", *caller("reads_plan"))
        saved = json.loads((self.folder / "t.json").read_text())["try"]
        self.assertEqual(saved["mock"], {HOST: "api.json", "b.test": True, "*.example.test": {"effect": "none"}})
        self.assertIs(saved["isolate"], True)
        self.ackboard(PASS, "try", "t.json", "--fault", KILL + " of job 1", "--report", "json=report.json")
        report = json.loads((self.folder / "report.json").read_text())
        self.assertEqual(report["compared"], [f"in what it sends: {HOST}/payouts"])

    def test_numbers_are_sent_as_written_and_a_rejected_key_gets_advice(self):
        (self.folder / "api.json").write_text('{"GET /a": {"body": {"prices": [19.90, 1e2, "{path.1}"]}}}')
        code = ("import os, urllib.request; "
                f"exit(urllib.request.urlopen('https://{HOST}/a').read().decode() + os.environ['STRIPE_API_KEY'])")
        self.trial(ERROR, "", "--mock", f"{HOST}=api.json", "--provider", "stripe", "--", sys.executable, "-c", code,
                   says=['{"prices":[19.90,1e2,"a"]}', "STRIPE_SECRET_KEY=sk_test_"])

    def test_errors_have_a_place_and_the_nearest_name(self):
        (self.folder / "api.json").write_text('{"efect": "none",\n "GET /a": {"stats": 200}, "/b": {"status": 99}}')
        self.trial(ERROR, "", "--mock", f"{HOST}=api.json", "--", "true",
                   says=["api.json, line 1, column 2", '"effect"?', "line 2, column 13", '"status"?', "200 to 599"])
        self.trial(ERROR, "", "--mock", f"{HOST}=none.json", "--", "true", says=["cannot read the file none.json"])
        self.trial(ERROR, "", "--mock", f"https://{HOST}/v1", "--", "true", says=["only the host"])
        self.trial(ERROR, "", "--mock", "127.0.0.1", "--", "true", says=["--proxy"])
        self.trial(ERROR, "", *MOCK, *MOCK, "--", "true", says=["twice"])
        (self.folder / "t.json").write_text('{"try": {"webhook": "/w", "mock": {"a.test": {"effect": "twice"}}}}')
        self.assertIn("t.json:1:57", self.ackboard(ERROR, "check", "t.json"))


class FirstRun(Trials):
    def test_a_host_that_is_not_mocked_is_named(self):
        for network in (), ["--isolate"]:
            self.trial(ERROR, "", "--mock", "b.test", *network, *caller("swallows_errors"), says=[f"add --mock {HOST}"])
            self.trial(ERROR, KILL, *MOCK, *network, *caller("also_reports"),
                       says=["--stateless telemetry.example.test"])
            self.trial(PASS, KILL, *MOCK, *network, "--stateless", "telemetry.example.test", *caller("also_reports"))

    def test_a_rejected_certificate_is_named(self):
        self.trial(ERROR, "", *MOCK, *caller("pins_certificate"), says=[f"rejected Ackboard's certificate for {HOST}"])

    def test_a_request_without_a_response_is_named(self):
        self.trial(ERROR, "", *MOCK, *caller("reads_plan"),
                   says=["Its response was: <HTTPError 404", '"GET /users/*" (404)', f"--mock {HOST}=FILE"])


class Echo(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.sendall(self.request.recv(100))


class Isolation(Trials):
    def test_only_the_servers_of_the_trial_are_reachable(self):
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Echo)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        threading.Thread(target=server.serve_forever).start()
        port = server.server_address[1]
        consumer = "--env", f"SERVER_PORT={port}", *caller("uses_own_server")
        self.trial(PASS, KILL, *MOCK, *consumer)
        self.trial(ERROR, KILL, *MOCK, "--isolate", *consumer, says=["ConnectionRefusedError", "--proxy"])
        self.trial(PASS, KILL, *MOCK, "--isolate", "--proxy", f"echo=127.0.0.1:{port}", *consumer)

    def test_it_needs_no_privileges(self):
        as_user = "unshare", "--map-user=1000", "--map-group=1000"
        self.trial(PASS, KILL, *mock(effect="at least once"), "--isolate", *caller("records_afterwards"),
                   says=["SQLite commits"], before=as_user)

    def test_it_stops_where_namespaces_are_forbidden(self):
        forbid = "unshare", "-r", "sh", "-c", 'echo 0 >/proc/sys/user/max_user_namespaces && exec "$@"', "sh"
        if subprocess.run([*forbid, "true"], capture_output=True).returncode:
            self.skipTest("cannot set the limit of a namespace")
        self.trial(ERROR, "", "--isolate", "--unprotected", "--", "touch", "started", before=forbid,
                   says=["--isolate cannot work here", "user.max_user_namespaces"])
        self.assertFalse((self.folder / "started").exists())

    def test_a_container_cannot_be_isolated(self):
        self.trial(ERROR, "", "--isolate", "--unprotected", "--start", "true {name}",
                   "--signal", "true {name} {signal}", says=["--isolate cannot confine"])


class Clients(Trials):
    """Each client charges at Stripe's own address, and must reach the mock provider."""

    def check(self, *client, needs_isolation=False):
        stripe = "--provider", "stripe", "--env", "API=https://api.stripe.com"
        consumer = caller("runs_client", *client)
        self.trial(PASS, "kill after the charge", *stripe, "--isolate", "--env", "KEY=1", *consumer)
        if not needs_isolation:
            self.trial(FAIL, "kill after the charge", *stripe, *consumer, says=["payment 1 charged twice"])

    def test_python(self):
        self.check(sys.executable, CLIENTS / "post.py")

    @needs("node --version")
    def test_node(self):
        self.check("node", CLIENTS / "post.cjs", "fetch")
        self.check("node", CLIENTS / "post.cjs", "https")

    @needs("ruby --version")
    def test_ruby(self):
        self.check("ruby", CLIENTS / "post.rb", "plain")
        self.check("ruby", CLIENTS / "post.rb", "sdk")

    @needs("php -r 'curl_init();'")
    def test_php(self):
        self.check("php", CLIENTS / "post.php", "curl")
        self.check("php", CLIENTS / "post.php", "stream", needs_isolation=True)

    @needs("go version")
    def test_go(self):
        subprocess.run(["go", "build", "-o", self.folder / "post", CLIENTS / "post.go"], check=True,
                       env={**os.environ, "GOCACHE": str(self.folder / "cache")})
        self.check(self.folder / "post", "default")
        self.check(self.folder / "post", "own", needs_isolation=True)


class WholeTrials(Trials):
    def test_a_keyed_call_passes(self):
        output = self.trial(PASS, "", *MOCK, "--isolate", *caller("keyed"), says=["no duplicate or missing API call"])
        self.assertNotRegex(output, "(?i)charge|card")

    def test_a_plain_call_fails(self):
        self.assertNotRegex(self.trial(FAIL, "", *MOCK, "--isolate", *caller("plain")), "(?i)charge|card")

    def test_a_recorded_call_passes_at_least_once(self):
        self.trial(PASS, "", *mock(effect="at least once"), "--isolate", *caller("records_afterwards"))

    def test_a_cached_login_passes(self):
        self.trial(PASS, "", *MOCK, *caller("caches_login"))


if __name__ == "__main__":
    main()
