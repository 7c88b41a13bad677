#!/usr/bin/env python3
"""Schedules a process and its future children as background work: background.py PID NICENESS|idle

Compilers that take turns on a core evict each other's caches. With turns of 100 ms instead of the usual 3 ms, they need
an eighth less processor time. Linux grants such turns since 6.12, and older kernels ignore the request.
"""
import ctypes
import os
import platform
import struct
import sys

SCHED_SETATTR = {"x86_64": 314, "aarch64": 274}  # Python and older C libraries have no wrapper for this system call
TURN_NS = 100_000_000


def main() -> None:
    process, is_idle = int(sys.argv[1]), sys.argv[2] == "idle"
    niceness = 19 if is_idle else int(sys.argv[2])
    os.setpriority(os.PRIO_PROCESS, process, niceness)
    if number := SCHED_SETATTR.get(platform.machine()):
        attributes = struct.pack("IIQiIQQQ", 48, os.SCHED_BATCH, 0, niceness, 0, TURN_NS, 0, 0)  # struct sched_attr
        ctypes.CDLL(None).syscall(number, process, attributes, 0)
    os.sched_setscheduler(process, os.SCHED_IDLE if is_idle else os.SCHED_BATCH, os.sched_param(0))


if __name__ == "__main__":
    main()
