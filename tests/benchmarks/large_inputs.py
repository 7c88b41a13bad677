"""The inputs of growth.py."""


def shop(jobs=1000, services=2, keyed=True, subscribers=0):
    """A chain of services, each with a queue, a database and an outbox. The last one charges."""
    board = {"web": {"kind": "producer", "jobs": jobs, "arrivals": "poisson 5/s"},
             "bank": {"kind": "payment_provider", "handling_time": {"p50": "200 ms", "p99": "900 ms"}}}
    links = []

    def link(one, other, protocol, **more):
        links.append({"from": one, "to": other, "protocol": protocol, **more})

    link("web", "q1", "sqs")
    for n in range(1, services + 1):
        work = {"step": "call", "key": "business_id" if keyed else "none"} if n == services else "publish"
        board[f"q{n}"] = {"kind": "broker", "product": "sqs-standard", "lease": "60 s", "max_attempts": 10,
                          "dead_letter_queue": True}
        board[f"w{n}"] = {"kind": "worker", "replicas": 2, "concurrency": 4,
                          "handler": ["begin", "record", {"step": "effect", "name": f"row{n}_0"}, work,
                                      "commit", "ack"]}
        board[f"db{n}"] = {"kind": "database"}
        link(f"q{n}", f"w{n}", "sqs")
        link(f"w{n}", f"db{n}", "sql")
        if n == services:
            link(f"w{n}", "bank", "http1")
        else:
            board[f"relay{n}"] = {"kind": "relay", "every": "500 ms"}
            link(f"relay{n}", f"db{n}", "sql")
            link(f"relay{n}", f"q{n + 1}", "sqs")
    for n in range(subscribers):
        board[f"sub{n}"] = {"kind": "worker",
                            "handler": ["begin", "record", {"step": "effect", "name": f"view{n}"}, "commit", "ack"]}
        board[f"subdb{n}"] = {"kind": "database"}
        link(f"q{services}", f"sub{n}", "sqs", queue=f"sub{n}")
        link(f"sub{n}", f"subdb{n}", "sql")
    return {"version": 1, "name": "shop", "board": board, "links": links,
            "faults": [{"kind": "lose", "what": "response", "link": f"w{services}->bank", "every": 50},
                       {"kind": "crash", "part": f"w{services}", "after": "call", "job": 7}],
            "goals": {"duplicates": "none", "lost_writes": "none"},
            "variants": {f"v{n}": {"board": {"q1": {"lease": f"{60 + n} s"}}} for n in range(2)}}


def stack(queues):
    """A CloudFormation template, in which each queue has a dead-letter queue and a Lambda consumer."""
    resources = {}
    for n in range(queues):
        resources[f"D{n}"] = {"Type": "AWS::SQS::Queue"}
        resources[f"Q{n}"] = {"Type": "AWS::SQS::Queue", "Properties": {"VisibilityTimeout": 180, "RedrivePolicy": {
            "maxReceiveCount": 5, "deadLetterTargetArn": {"Fn::GetAtt": [f"D{n}", "Arn"]}}}}
        resources[f"F{n}"] = {"Type": "AWS::Lambda::Function", "Properties": {"Timeout": 30}}
        resources[f"M{n}"] = {"Type": "AWS::Lambda::EventSourceMapping", "Properties": {
            "FunctionName": {"Ref": f"F{n}"}, "EventSourceArn": {"Fn::GetAtt": [f"Q{n}", "Arn"]}}}
    return {"Resources": resources}


def two_producers():
    """The payments of scenarios/idempotent-consumer.json from two producers, with 1,003 dead letters."""
    producer = {"kind": "producer", "jobs": 500_000, "arrivals": "every 10 ms"}
    return {"version": 1, "name": "two-producers",
            "board": {"web": producer, "app": producer,
                      "broker": {"kind": "broker", "redelivery": "lease", "lease": "30 s", "max_attempts": 5,
                                 "dead_letter_queue": True},
                      "payments": {"kind": "payment_provider", "workers": 100, "handling_time": "150 ms",
                                   "handler": "id_check"}},
            "links": [{"from": "web", "to": "broker", "protocol": "amqp"},
                      {"from": "app", "to": "broker", "protocol": "amqp"},
                      {"from": "broker", "to": "payments", "protocol": "http2"}],
            "faults": [{"kind": "lose", "what": "acknowledgment", "link": "broker->payments", "every": 10},
                       {"kind": "fail", "part": "payments", "step": "effect", "every": 997, "delivery": "any"}],
            "goals": {"duplicates": "none", "lost_writes": "none", "dead_lettered": "any", "applied": "any"}}
