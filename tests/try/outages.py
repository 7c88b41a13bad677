#!/usr/bin/env -S python3 -B
"""Tests the fault `long outage`: outages.py ACKBOARD [TEST...]"""
import subprocess
import sys
import time
import unittest
from pathlib import Path

from suite import main, needs

ACKBOARD = Path(sys.argv.pop(1)).resolve()
FOLDER = Path(__file__).resolve().parent / "guests/outages"
SOURCES = {"kafka": ["--kafka", "payments"], "rabbitmq": ["--queue", "payments"],
           "table": ["--enqueue", "psql -qc \"insert into jobs (payment) values ('{id}')\""]}
DATABASE, PROVIDER = "long outage at the query of job 1", "long outage before the charge of job 1"
PASS, FAIL, BAD_INPUT, INCONCLUSIVE = 0, 1, 2, 3


class Trials(unittest.TestCase):
    def trial(self, consumer, status, pattern, *options, fault=DATABASE):
        words, began = consumer.split(), time.monotonic()
        result = subprocess.run(
            [ACKBOARD, "try", "--database", "temporary", "--migrate", "schema.sql", "--jobs", "1", "--horizon", "3min",
             "--verbose", *SOURCES[words[0]], *(["--fault", fault] if fault else []), *options,
             "--", "python3", "consumer.py", *words], cwd=FOLDER, capture_output=True, text=True)
        print(f"==== {self.id()}: {time.monotonic() - began:.0f} s\n{result.stdout}", flush=True)
        text = " ".join((result.stdout + result.stderr).split())
        self.assertEqual(result.returncode, status, result.stderr)
        self.assertRegex(text, pattern)
        return text


@needs("python3 -c 'import confluent_kafka, psycopg2'")
class Kafka(Trials):
    def test_a_parked_record_gets_a_note_under_a_contract(self):
        self.trial("kafka 4 3 park", PASS, "stays in the topic payments-dlt", "--contract", "{}")

    def test_the_length_is_checked(self):
        self.trial("kafka 1 0 drop", BAD_INPUT, "--outage: give a time from 1s to 2h", "--outage", "0s")


@needs("python3 -c 'import confluent_kafka, pika, psycopg2' && which rabbitmq-server")
class Brokers(Trials):
    def test_a_parked_record_is_lost_after_another_fault(self):
        self.trial("kafka 1 0 park", FAIL, "went to the topic payments-dlt", fault="fail at the query of job 1")

    def test_the_next_commit_covers_a_skipped_record(self):
        self.trial("kafka 4 3 skip", FAIL, "retries run out after 4 failed requests")

    def test_a_dead_letter_topic_may_have_a_listener(self):
        self.trial("kafka 4 3 log", PASS, "parked in the topic payments-dlt")

    def test_a_longer_outage_outlasts_more_retries(self):
        self.trial("kafka 9 25 drop", FAIL, "9 failed requests in 3 min", "--outage", "5min")

    def test_real_time_has_a_shorter_outage(self):
        self.trial("kafka 9 3 drop", PASS, "outlasted an outage of 15 s", "--real-time")

    def test_a_loop_without_pauses_passes_with_a_short_trace(self):
        self.trial("kafka 1000000 0 drop", PASS, r"outlasted .* 1\d{3} more requests have received that error",
                   "--outage", "5min")  # Each error after the first 1,000 is delayed.

    def test_a_loop_that_ends_in_a_living_process_is_named(self):
        self.trial("kafka 1 0 stop", FAIL, "keeps running, but handles no more", fault="cut after the commit of job 1")

    def test_a_migration_that_waits_for_the_paused_copy_is_named(self):
        self.trial("kafka 9 1 exit", INCONCLUSIVE, "waits for the paused transaction.* --migrate",
                   "--env", "MIGRATES=1", fault="twin before the commit of job 1")

    def test_an_exit_ends_the_outage(self):
        self.trial("kafka 2 1 exit", PASS, "went back to its queue")

    def test_a_quick_trial_has_one_for_each_dependency(self):
        text = self.trial("kafka 1000 1 drop", PASS, "outlasted an outage of 60 s", "--quick",
                          "--skip", "kill,slow,cut,twin,cross,related,unreadable,decline", fault=None)
        self.assertRegex(text, r"long outage \(2\)")

    def test_heartbeats_continue_while_time_is_skipped(self):
        self.trial("rabbitmq 100 2 drop", PASS, "outlasted an outage of 60 s", fault=PROVIDER)

    def test_a_requeue_ends_the_outage(self):
        self.trial("rabbitmq 3 1 requeue", PASS, "went back to its queue")

    def test_a_rejection_needs_a_dead_letter_queue(self):
        self.trial("rabbitmq 3 4 drop", FAIL, "retries run out after 3 failed requests")
        self.trial("rabbitmq 3 4 park", PASS, "stays in the dead-letter queue")


@needs("python3 -c 'import psycopg2'")
class Jobs(Trials):
    def test_a_failed_job_gets_a_note(self):
        self.trial("table 3 5 park", PASS, "stays in jobs", fault=PROVIDER)
        self.trial("table 3 5 park", PASS, "stays in jobs", "--contract", "{}", fault=PROVIDER)

    def test_a_failed_job_needs_no_status(self):
        self.trial("table 3 5 skip", PASS, "parked in jobs", fault=PROVIDER)

    def test_a_job_that_is_marked_as_done_fails(self):
        self.trial("table 3 5 drop", FAIL, "retries run out after 3 failed requests", fault=PROVIDER)


if __name__ == "__main__":
    main()
