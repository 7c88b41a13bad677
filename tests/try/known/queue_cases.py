"""Known consumers on queues that have no entry in known_queues.jsonc, and the errors of Redis scripts."""
from known.cases import FAIL, OWN_REDIS, PASS, Case, pair, temporary


def own_queue(queue, fault, *options):
    return temporary("own_queues.sql", *options, "--horizon", "3min", "--fault", fault + " of job 1", "--enqueue-stdin",
                     "--enqueue", f"python3 own_queues.py {queue} add", "--", "python3", "own_queues.py", queue)


def order_states(queue, *options):
    worker = (("-m", "celery", "-A", "order_states", "worker", "-c", "1", "--without-mingle") if queue == "celery"
              else ("order_states.py", "work"))
    return temporary("order_states.sql", *options, *(OWN_REDIS if queue == "celery" else ()),
                     "--payload", '{"order": "{id}", "state": "paid"}',
                     "--enqueue", f"python3 order_states.py {queue} {{id}}", "--", "python3", *worker)


def order_receipts(*options):
    return temporary("order_receipts.sql", *options, "--payload", '{"order": "{id}", "sender": "provider"}',
                     "--sequence", '[{}, {"body": {"order": "{id}", "sender": "browser"}, "optional": true}]',
                     "--enqueue", "python3 order_receipts.py add {id}", "--", "python3", "order_receipts.py", "work")


def script(text, error):
    """The errors are those of Redis 7.0 with maxmemory, as a replica, and while it loads its data."""
    words = ("--jobs", "1", "--watch", "0s", *OWN_REDIS, "--webhook", "/", "--payload", '{"id": "{id}"}',
             "--fault", "fail before the request of job 1", "--", "python3", "redis_scripts.py", text)
    return Case(words, PASS, says=(rf"\({error}\)",))


PENDING = '{"order": "{id}", "state": "pending"}'
OLDER_RACE = ("--older", PENDING, "--fault", "early event race at the 2nd query of job 1")
SEQUENCE = ("--sequence", f'[{{"body": {PENDING}}}, {{}}]', "--quick",
            "--skip", "kill,cut,fail,outage,long,republish,batch,related,sequence kill,sequence fail")
RECEIPT_RACE = order_receipts("--fault", "sequence race 1+2 at the 2nd query of job 1")
GET, DEL, SET = (f"redis.call({each}) " for each in ("'get', KEYS[1]", "'del', KEYS[1]", "'setex', KEYS[1], 60, 1"))

CASES = {
    **pair("state_table", own_queue("Split", "kill after the 2nd commit"), says=("ledger twice",)),
    **pair("receipt_table", own_queue("Receipts", "kill after the commit"), says=("ledger twice",)),
    **pair("stream_group", own_queue("Stream", "kill after the commit", *OWN_REDIS), says=("ledger twice",)),
    "stream_group:wallet": Case(own_queue("Stream", "kill after the commit", *OWN_REDIS), FAIL,
                                says=("another store",), never_says=("before its COMMIT",)),
    **pair("order_states", order_states("celery", *OLDER_RACE)),
    **pair("order_states_early_ack", order_states("table", *OLDER_RACE), says=("An older event is applied",)),
    **pair("order_states_listed", order_states("celery", *SEQUENCE), is_quick=False, says=("sequence race",)),
    **pair("order_receipts", order_receipts("--fault", "sequence kill 2-1 after the 2nd commit of job 1"),
           says=("The redelivery is skipped",)),
    "order_receipts:one_worker": Case(RECEIPT_RACE, ("inconclusive",), leaves_out=("no process received the second",)),
    "order_receipts:short_lease": Case(RECEIPT_RACE, ("inconclusive",), leaves_out=("took over the paused job",)),
    "script_reads": script(GET, "LOADING"),
    "script_deletes": script(GET + DEL, "READONLY"),
    "script_deletes_first": script(DEL + SET, "READONLY"),
    "script_skips_write": script(f"if {GET} then {DEL} end {SET}", "OOM"),
    "script_with_shebang": script("#!lua\n" + GET, "OOM"),
}
