#!/usr/bin/env -S python3 -B
"""stored_files.py ACKBOARD [CLASS]: tests that a stored trial means what its command did, on any machine."""
import json
import os
import subprocess
import sys
from unittest import mock

import suite
from folder_trials import ACKBOARD, GUESTS, FolderTrials

HOOK = ("--webhook", "/hook", "--jobs", "1", "--watch", "0s", "--payload", '{"order": "{id}"}')
CHECKOUT = ("--", sys.executable, "-S", str(GUESTS / "order_events.py"), "checkout", "unlocked_GET")
RACE = ("--fault", "sequence race 2+1 before the SQLite write of job 1")
CUT = ("--fault", "cut at the delivery of job 1")
LOGIN = '[{}, {"method": "GET", "path": "/return?order={id}", "headers": {"Cookie": "session=planted-1"}}]'
NOTIFIER = """
import http.server, json, os, urllib.request

class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        for name in "CHAT", "ALERTS", "BOT":
            text = json.dumps(body | {"room": os.environ["ROOM"], "color": "green"})
            urllib.request.urlopen(os.environ[name], text.encode())
        self.send_response(200)
        self.end_headers()

http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
"""


class Stored(FolderTrials):
    def setUp(self):
        self.new_folder()
        self.file = self.folder / "trial.json"

    def stored(self):
        self.assertNotIn("planted", self.file.read_text())
        return json.loads(self.file.read_text())["try"]

    def check(self, status, **members):
        if members:
            self.file.write_text(json.dumps({"try": members}))
        result = subprocess.run([ACKBOARD, "check", self.file], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(result.returncode, status, f"{members}\n{result.stderr}")
        return " ".join(result.stderr.split())


class Secrets(Stored):
    def test_the_file_asks_for_an_option_until_it_can_hold_it(self):
        self.run_try(1, "--review", self.file, *HOOK, "--sequence", LOGIN, *RACE, *CHECKOUT)
        self.assertEqual(self.stored()["required"], ["--sequence"])
        self.check(0)
        for words in [self.file], [self.file, "--sequence", ""], ["--review", self.file], [self.file, "--shard", "1/2"]:
            self.assertIn("add --sequence", self.run_try(2, *words))
        self.run_try(1, self.file, "--sequence", LOGIN, *RACE)
        (self.folder / "login.json").write_text(LOGIN)
        self.run_try(1, "--review", self.file, "--sequence", "@login.json", *RACE)
        self.assertNotIn("required", self.stored())

    def test_an_older_value_does_not_stand_for_one_that_is_left_out(self):
        self.file.write_text(json.dumps({"try": {"environment": {"API_TOKEN": "old"}, "command": ["false"]}}))
        flags = ("--env", "API_TOKEN=planted-2", "--secret", "planted-3", "--env", "OTHER_TOKEN=",
                 "--state", "n=TOKEN=planted-4 sqlite3 shop.db 'select count(*) from ledger'",
                 *CUT, *CHECKOUT, "--password=planted-5")
        self.run_try(0, "--review", self.file, *HOOK, *flags)
        self.assertEqual(self.stored()["required"], ["--env API_TOKEN", "--secret", "--state n", "command"])
        with mock.patch.dict(os.environ, API_TOKEN="planted-2", WEBHOOK_SECRET="planted-3"):
            self.assertIn("add --env API_TOKEN=VALUE, --state n=VALUE and the command", self.run_try(2, self.file))
        reviewed = self.file.read_text()
        self.run_try(0, self.file, "--save", self.file, *flags)
        self.assertEqual(self.file.read_text(), reviewed)

    def test_a_scenario_keeps_its_waits_and_asks_for_what_is_masked(self):
        naive = ("--", sys.executable, "-S", GUESTS.parents[2] / "examples/webhook_naive.py")
        self.run_try(1, "--webhook", "/webhook", "--jobs", "1", "--watch", "10ms", "--skip", "kill,twin,many",
                     "--headers", '{"Authorization": "Bearer planted-6"}', "--env", "MODE=fast",
                     "--write-board", self.file, *naive)
        self.assertEqual(self.stored()["watch"], "10 ms")
        self.assertIn("add --env MODE=VALUE and --headers", self.run_try(2, self.file, *naive))
        self.check(0)
        self.file.write_text(self.file.read_text().replace("/webhook", "webhook"))
        self.assertIn("try.webhook", self.check(2))

    def test_the_contract_has_no_part_of_a_developers_addresses(self):
        def developer(token, number, room):
            return mock.patch.dict(os.environ, CHAT=f"http://chat.example/services/T01/B01/{token}", ROOM=room,
                                   ALERTS=f"http://chat.example/alerts/k{number}", SHOP="http://shop.example/?a=green",
                                   BOT=f"http://chat.example/send?chat_id={number}")

        (self.folder / "notifier.py").write_text(NOTIFIER)
        with developer("aB3dE6gH9jK2mN5pQ8sT1vW4", 81734, "anna"):
            self.run_try(0, "--review", self.file, *HOOK, "--mock", "chat.example", *CUT,
                         "--", sys.executable, "notifier.py")
        self.assertIn("chat.example/send.color", self.stored()["contract"]["effects"])
        with developer("zY7xW4vU1tS8rQ5pN2mL9kJ6", 90215, "bruno"):
            self.run_try(0, self.file, *CUT)


class Values(Stored):
    def test_a_period_has_one_form(self):
        for period in "{now}+30 days", "{now}+2h", "{old}+1y", "{now} + 30d", "{NOW}+30d", "{now+30d}", "{today}":
            contract = {"effects": {"permits.ends": period}}
            self.assertIn('"{now}+30d"', self.check(2, contract=contract))
            self.assertIn('"{now}+30d"', self.run_try(2, *HOOK, "--contract", json.dumps(contract), "--", "true"))
        self.check(0, contract={"effects": {"a.b": "{old}-1.5d", "a.c": "{id}-1", "a.d": "{old}", "a.e": "{old-plan}",
                                            "a.f": "Paid on {today}"}})

    def test_check_refuses_what_a_trial_refuses(self):
        of_webhook = [{"horizon": "soon"}, {"horizon": "30d"}, {"outage": "0s"}, {"startup": "x"},
                      {"stripe-version": "31/03/2025"}, {"sequence": [{"bdy": 1}]}, {"sequence": [{}, {"bdy": 1}]},
                      {"event": "invoice.payd"}, {"provider": "strip"}, {"objects": {"custmer": {}}},
                      {"webhook": "w"}, {"payload": {"order": 7}}, {"payload": "@none.json"}, {"github": "issues"},
                      {"headers": {"A": "{x}"}}, {"contract": '{"acept": {}}'}, {"exercise": "none"},
                      {"environment": {"API": "{providr}"}}, {"mock": {"a.example": "none.json"}},
                      {"effect": {"a": "echo {id}"}}, {"required": ["--sequnce"]}, {"database": "temporay"},
                      {"proxy": {"redis": "temporay"}}, {"listen": {"provider": "any"}}]
        others = [{"kafka": "a", "topics": "b:0"}, {"queue": "a", "message": {"priority": 256}},
                  {"kafka": "a", "broker": "mine"}, {"queue": "a", "broker": "mine"},
                  {"lambda": "a.b", "trigger": "s3"}, {"lambda": "a.b", "function": {"Timeout": "long"}}]
        for members in [{"webhook": "/w"} | each for each in of_webhook] + others:
            with self.subTest(members):
                self.check(2, command=["touch", "started"], **members)
                self.run_try(2, self.file, "--unprotected")
                self.assertFalse((self.folder / "started").exists())

    def test_errors_come_together_with_their_members(self):
        output = self.check(2, **{"horizon": "soon", "stripe-version": "new", "sequence": [{}]})
        self.assertRegex(output, "try.horizon.*try.stripe-version.*try.sequence")

    def test_the_command_line_may_add_the_rest(self):
        self.check(0, setup="insert into orders values ('{id}')", sequence=[{}, {"path": "/paid/{id}"}])
        self.check(0, webhook="/w", id="order.id", required=["--payload"])


if __name__ == "__main__":
    suite.main()
