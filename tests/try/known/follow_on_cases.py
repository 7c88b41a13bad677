"""Known consumers that hand work on without a readable payment ID: in a batch's message, or in an encoded job."""
from known.cases import FAIL, PASS, Case, temporary


def batch_announcer(*options):
    return temporary("members.sql", *options, "--horizon", "1min", "--kafka", "payments",
                     "--", "python3", "batch_announcer.py")


CASES = {
    "batch_message": Case(batch_announcer(), PASS, says=("stands for a whole batch",), is_quick=False),
    "batch_message:bug": Case(batch_announcer("--fault", "fail at the unnamed publish of job 1"), FAIL,
                              says=("a lost message",)),
}
