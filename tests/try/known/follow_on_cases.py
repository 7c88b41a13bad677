"""Known consumers that hand work on without a readable payment ID: in a batch's message, or in an encoded job."""
from known.cases import FAIL, PASS, QUESTION, Case, pair, temporary


def batch_announcer(*options):
    return temporary("members.sql", *options, "--horizon", "1min", "--kafka", "payments",
                     "--", "python3", "batch_announcer.py")


def follow_ups(*options):
    return temporary("follow_ups.sql", *options, "--horizon", "1min", "--fault", "kill after the commit of job 1",
                     "--enqueue", "python3 follow_ups.py {id}", "--", "python3", "follow_ups.py")


CASES = {
    "batch_message": Case(batch_announcer(), PASS, says=("stands for a whole batch",), is_quick=False),
    "batch_message_in_one_fault": Case(batch_announcer("--fault", "batch after the offset commit of job 1"), PASS,
                                       says=("stands for a whole batch",)),
    "batch_message:bug": Case(batch_announcer("--fault", "fail at the publish of job 1"), FAIL,
                              says=("a lost message",)),
    **pair("encoded_follow_up", follow_ups("--compare", "jobs"), says=("jobs",)),
    "encoded_follow_up:original": Case(follow_ups("--compare", "jobs"), FAIL, says=("jobs",)),
    "guessed_follow_up": Case(follow_ups(), PASS, never_says=("new rows",)),
    "guessed_follow_up:bug": Case(follow_ups(), QUESTION, says=("jobs: new rows: 2",)),
}
