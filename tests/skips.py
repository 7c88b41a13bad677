#!/usr/bin/env -S python3 -B
"""skips.py REPORT: lists the skipped tests in CTest's JUnit report, and fails if a skip is not expected."""
import re
import sys
import xml.etree.ElementTree as xml

# No package can change this: a container or the kernel's settings may forbid namespaces.
EXPECTED = {"this system forbids network namespaces"}


def main(report):
    status = 0
    for test in xml.parse(report).iter("testcase"):
        if test.get("status") not in ("run", "fail"):
            reasons = set(re.findall(r"^SKIPPED: (.*)", test.findtext("system-out", ""), re.MULTILINE))
            is_expected = bool(reasons) and reasons <= EXPECTED
            print(f"{'Expected' if is_expected else 'UNEXPECTED'} skip: {test.get('name')}:",
                  "; ".join(sorted(reasons)) or "no reason was given")
            status |= not is_expected
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
