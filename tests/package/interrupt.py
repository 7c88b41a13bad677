#!/usr/bin/env python3
"""Checks that SIGINT stops a trial when standard input is a terminal: interrupt.py ACKBOARD"""
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

signal.signal(signal.SIGINT, signal.default_int_handler)  # The trials would inherit an ignored signal.
for send in os.kill, os.killpg:  # Ctrl-C signals the whole process group.
    with tempfile.TemporaryDirectory() as folder:
        started = Path(folder, "started")
        trial = subprocess.Popen([sys.argv[1], "try", "--webhook", "/w", "--",
                                  "sh", "-c", 'touch "$0"; exec sleep 60', started],
                                 stdin=os.openpty()[1], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                                 start_new_session=True)
        while not started.exists() and trial.poll() is None:
            time.sleep(0.05)
        send(trial.pid, signal.SIGINT)
        output = trial.communicate()[0]
        assert trial.returncode == 130 and "ackboard: stopping" in output, (send, trial.returncode, output)
