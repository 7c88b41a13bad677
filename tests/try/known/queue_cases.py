"""Known consumers on queues that have no entry in known_queues.jsonc, and the errors of Redis scripts."""
from known.cases import FAIL, OWN_REDIS, PASS, Case, pair, temporary


def own_queue(queue, fault, *options):
    return temporary("own_queues.sql", *options, "--horizon", "3min", "--fault", fault + " of job 1", "--enqueue-stdin",
                     "--enqueue", f"python3 own_queues.py {queue} add", "--", "python3", "own_queues.py", queue)


def order_states(*options):
    return temporary("order_states.sql", *options, *OWN_REDIS, "--payload", '{"order": "{id}", "state": "paid"}',
                     "--older", '{"order": "{id}", "state": "pending"}', "--enqueue", "python3 order_states.py {id}",
                     "--fault", "early event race at the 2nd query of job 1",
                     "--", "python3", "-m", "celery", "-A", "order_states", "worker", "-c", "1", "--without-mingle")


def script(text, error):
    """The errors are those of Redis 7.0 with maxmemory, as a replica, and while it loads its data."""
    words = ("--jobs", "1", "--watch", "0s", *OWN_REDIS, "--webhook", "/", "--payload", '{"id": "{id}"}',
             "--fault", "fail before the request of job 1", "--", "python3", "redis_scripts.py", text)
    return Case(words, PASS, says=(rf"\({error}\)",))


GET, DEL, SET = (f"redis.call({each}) " for each in ("'get', KEYS[1]", "'del', KEYS[1]", "'setex', KEYS[1], 60, 1"))

CASES = {
    **pair("state_table", own_queue("Split", "kill after the 2nd commit"), says=("ledger twice",)),
    **pair("receipt_table", own_queue("Receipts", "kill after the commit"), says=("ledger twice",)),
    **pair("stream_group", own_queue("Stream", "kill after the commit", *OWN_REDIS), says=("ledger twice",)),
    "stream_group:wallet": Case(own_queue("Stream", "kill after the commit", *OWN_REDIS), FAIL,
                                says=("another store",), never_says=("before its COMMIT",)),
    **pair("order_states", order_states()),
    **pair("early_order_states", order_states("--env", "EARLY=1")),
    "script_reads": script(GET, "LOADING"),
    "script_deletes": script(GET + DEL, "READONLY"),
    "script_deletes_first": script(DEL + SET, "READONLY"),
    "script_skips_write": script(f"if {GET} then {DEL} end {SET}", "OOM"),
    "script_with_shebang": script("#!lua\n" + GET, "OOM"),
}
