#!/usr/bin/env -S python3 -B
"""without_namespaces.py COMMAND...: runs a command for which unshare() fails, as under Docker's default profile."""
import ctypes
import os
import platform
import struct
import sys

UNSHARE, SECCOMP = {"x86_64": (272, 317), "aarch64": (97, 277)}[platform.machine()]
LOAD, IF_EQUAL, RETURN = 0x20, 0x15, 0x06
FAIL_WITH_EPERM, ALLOW, NO_NEW_PRIVILEGES = 0x00050001, 0x7fff0000, 38


def refuse(call):
    """Makes that system call fail in this process and its children."""
    rows = [(LOAD, 0, 0, 0), (IF_EQUAL, 0, 1, call), (RETURN, 0, 0, FAIL_WITH_EPERM), (RETURN, 0, 0, ALLOW)]
    instructions = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *row) for row in rows))
    library = ctypes.CDLL(None, use_errno=True)
    if os.geteuid() != 0:
        library.prctl(NO_NEW_PRIVILEGES, 1, 0, 0, 0)
    # The flag 4 keeps the processor's speculation on, as Ackboard's own filter does.
    if library.syscall(SECCOMP, 1, 4, struct.pack("HP", len(rows), ctypes.addressof(instructions))):
        raise OSError(ctypes.get_errno(), "cannot install a seccomp filter")


if __name__ == "__main__":
    refuse(UNSHARE)
    os.execvp(sys.argv[1], sys.argv[1:])
