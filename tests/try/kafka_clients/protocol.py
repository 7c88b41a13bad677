"""Talks to a broker with the message definitions in Kafka's own jar: protocol.py JAR TRANSCRIPT [versions]

It writes what the coordinators at $KAFKA_BROKERS answer, so that the proxy can be compared with Apache Kafka.
With `versions`, it also sends each version of each request that the proxy offers, and then ends the trial.
"""
import io
import json
import os
import re
import socket
import struct
import sys
import time
import zipfile

JAR = zipfile.ZipFile(sys.argv[1])
DEFINITIONS = {each["name"]: each for each in (
    json.loads(re.sub(r"(?m)^\s*//.*", "", JAR.read(name).decode()))
    for name in JAR.namelist() if name.endswith(("Request.json", "Response.json")))}
INTEGERS = {"bool": ">b", "int8": ">b", "int16": ">h", "int32": ">i", "int64": ">q"}
REFUSED = {"SaslHandshake", "ShareGroupHeartbeat", "StreamsGroupHeartbeat"}
NOT_READY = {3, 6, 14, 15, 16, 51}  # a real broker is loading, or still writing the markers of a transaction
TOPIC = "protocol"
transcript = []


def has(versions, version):
    if versions == "none":
        return False
    first, _, last = versions.replace("+", "-999").partition("-")
    return int(first) <= version <= int(last or first)


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def read_varint(stream):
    byte = stream.read(1)[0]
    return byte if byte < 128 else byte & 127 | read_varint(stream) << 7


def read_integer(stream, form):
    return struct.unpack(form, stream.read(struct.calcsize(form)))[0]


class Message:
    def __init__(self, name, version):
        self.root, self.version = DEFINITIONS[name], version
        self.is_flexible = has(self.root["flexibleVersions"], version)

    def children(self, field, kind):
        shared = {each["name"]: each["fields"] for each in self.root.get("commonStructs", [])}
        return [each for each in field.get("fields", shared.get(kind))
                if has(each["versions"], self.version) and "tag" not in each]

    def is_nullable(self, field):
        return has(field.get("nullableVersions", "none"), self.version)

    def write(self, field, kind, value):
        if kind in INTEGERS:
            default = str(field.get("default", 0)).replace("true", "1").replace("false", "0")
            return struct.pack(INTEGERS[kind], int(default, 0) if value is None else value)
        if kind == "uuid":
            return value or bytes(16)
        if kind[0].isupper():
            return b"".join(self.write(each, each["type"], value.get(each["name"]))
                            for each in self.children(field, kind)) + bytes(self.is_flexible)
        count = -1 if value is None and self.is_nullable(field) else len(value or "")
        head = varint(count + 1) if self.is_flexible else struct.pack(">h" if kind == "string" else ">i", count)
        if kind.startswith("[]"):
            return head + b"".join(self.write(field, kind[2:], each) for each in value or [])
        return head + (value.encode() if isinstance(value, str) else value or b"")

    def read(self, field, kind, stream):
        if kind in INTEGERS:
            return read_integer(stream, INTEGERS[kind])
        if kind == "uuid":
            return stream.read(16)
        if kind[0].isupper():
            if kind == field["type"] and self.is_nullable(field) and read_integer(stream, ">b") < 0:
                return None
            value = {each["name"]: self.read(each, each["type"], stream) for each in self.children(field, kind)}
            for _ in range(read_varint(stream) if self.is_flexible else 0):
                read_varint(stream)
                stream.read(read_varint(stream))
            return value
        form = ">h" if kind == "string" else ">i"
        count = read_varint(stream) - 1 if self.is_flexible else read_integer(stream, form)
        if count < 0:
            assert self.is_nullable(field), f"{self.root['name']} {self.version}: {field['name']} is null"
            return None
        if kind.startswith("[]"):
            return [self.read(field, kind[2:], stream) for _ in range(count)]
        return stream.read(count)


def send(name, version, **fields):
    """Returns a function that waits for the response."""
    request, response = Message(name + "Request", version), Message(name + "Response", version)
    body = (struct.pack(">hhih2s", request.root["apiKey"], version, 1, 2, b"%02d" % version)
            + bytes(request.is_flexible) + request.write(request.root, "Root", fields))
    connection = socket.create_connection(os.environ["KAFKA_BROKERS"].split(":"), 60)
    connection.sendall(struct.pack(">i", len(body)) + body)

    def receive():
        with connection, connection.makefile("rb") as file:
            stream = io.BytesIO(file.read(read_integer(file, ">i"))[4 + response.is_flexible:])
        value = response.read(response.root, "Root", stream)
        assert not stream.read(), f"{name} {version}: the response is too long"
        return value
    return receive


def find(value, ending):
    """All values, at any depth, of the fields whose names have this ending."""
    if isinstance(value, dict):
        return [each for name, each in value.items() if name.endswith(ending)] + find(list(value.values()), ending)
    return [found for each in value for found in find(each, ending)] if isinstance(value, list) else []


def call(name, version, **fields):
    for _ in range(300):
        response = send(name, version, **fields)()
        if not NOT_READY & set(find(response, "ErrorCode")):
            return response
        time.sleep(0.1)
    raise TimeoutError(response)


def note(step, response, ending="none"):
    transcript.append(f"{step}: error {max(find(response, 'ErrorCode'))} {find(response, ending) or ''}")
    return response


def offsets(offset, indexes=(0,)):
    return [{"Name": TOPIC, "Partitions": [{"PartitionIndex": each, "CommittedOffset": offset} for each in indexes]}]


def commit(group, member, generation, indexes=(0,)):
    return call("OffsetCommit", 9, GroupId=group, MemberId=member, GenerationIdOrMemberEpoch=generation,
                Topics=offsets(0, indexes))


def record_batch(producer=-1, epoch=-1, sequence=-1):
    checked = struct.pack(">hiqqqhii", 16 * (producer >= 0), 0, 0, 0, producer, epoch, sequence, 1)
    checked += b"\x0e\0\0\0\1\2x\0"
    crc = 0xFFFFFFFF
    for byte in checked:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return struct.pack(">qiibI", 0, len(checked) + 9, -1, 2, crc ^ 0xFFFFFFFF) + checked


class Producer:
    def __init__(self):
        response = call("InitProducerId", 4, TransactionalId="billing", TransactionTimeoutMs=60000)
        self.id, self.epoch = response["ProducerId"], response["ProducerEpoch"]
        self.fields = {"TransactionalId": "billing", "ProducerId": self.id, "ProducerEpoch": self.epoch}

    def add(self):
        return call("AddPartitionsToTxn", 3, V3AndBelowTopics=[{"Name": TOPIC, "Partitions": [0]}],
                    **{"V3AndBelow" + name: value for name, value in self.fields.items()})

    def produce(self, sequence):
        data = [{"Name": TOPIC, "PartitionData": [{"Records": record_batch(self.id, self.epoch, sequence)}]}]
        return call("Produce", 7, Acks=-1, TimeoutMs=9000, TopicData=data, **self.fields)

    def commit_offset(self, group, offset, member="", generation=-1):
        call("AddOffsetsToTxn", 3, GroupId=group, **self.fields)
        return call("TxnOffsetCommit", 3, GroupId=group, MemberId=member, GenerationIdOrMemberEpoch=generation,
                    Topics=offsets(offset), **self.fields)

    def end(self, commits, version=3):
        return call("EndTxn", version, Committed=commits, **self.fields)


def transactions():
    def read(step, offset):
        for isolation in 0, 1:
            response = call("Fetch", 11, IsolationLevel=isolation, Topics=[
                {"Topic": TOPIC, "Partitions": [{"FetchOffset": offset, "PartitionMaxBytes": 1}]}])
            is_visible = any(find(response, "Records")) and offset not in find(response, "FirstOffset")
            transcript.append(f"{step}, isolation {isolation}: visible {is_visible}")
        note(step + ", stable offset", call("OffsetFetch", 7, GroupId="plain", RequireStable=1,
                                            Topics=[{"Name": TOPIC, "PartitionIndexes": [0]}]), "CommittedOffset")

    first = Producer()
    note("end without a transaction", first.end(1))
    first.add()
    [offset] = find(note("produce", first.produce(0)), "BaseOffset")
    note("offset in a transaction", first.commit_offset("plain", 7))
    read("open", offset)
    note("commit", first.end(1))
    note("commit again", first.end(1))
    note("abort after the commit", first.end(0))
    read("committed", offset)
    note("produce outside a transaction", first.produce(1))
    first.add()
    [offset] = find(first.produce(1), "BaseOffset")
    first.commit_offset("plain", 8)
    Producer()
    read("fenced", offset)
    note("fenced add", first.add())
    note("fenced produce", first.produce(2))
    note("fenced offset", first.commit_offset("plain", 9))
    note("fenced commit", first.end(1))
    note("fenced commit, old version", first.end(1, 1))
    note("fenced recovery", call("InitProducerId", 4, TransactionTimeoutMs=60000, **first.fields))


def classic_group():
    def join(member=""):
        return send("JoinGroup", 3, GroupId="classic", MemberId=member, SessionTimeoutMs=45000, ProtocolType="test",
                    RebalanceTimeoutMs=45000, Protocols=[{"Name": "range"}])

    def tell(name, member, generation):
        return call(name, 2, GroupId="classic", MemberId=member, GenerationId=generation)

    def check(step, generation):
        note(step + ", heartbeat", tell("Heartbeat", first, generation))
        note(step + ", commit", commit("classic", first, generation))
        note(step + ", transaction", producer.commit_offset("classic", 0, first, generation))

    producer, first = Producer(), note("join", join()(), "GenerationId")["MemberId"]
    tell("SyncGroup", first, 1)
    check("stable", 1)
    second = join()
    while not tell("Heartbeat", first, 1)["ErrorCode"]:
        time.sleep(0.05)
    check("another member joins", 1)
    note("rejoin", join(first)(), "GenerationId")
    leader = second()["Leader"]
    check("before the assignment", 2)
    tell("SyncGroup", leader, 2)
    check("old generation", 1)
    note("commit without a member", commit("classic", "", -1))
    tell("LeaveGroup", first, 2)
    check("removed", 2)


def partitions_of(assignment):
    return [index for topics in find(assignment, "TopicPartitions") for each in topics for index in each["Partitions"]]


def consumer_group():
    def beat(step, member, epoch, **fields):
        if epoch == 0:
            fields = {"RebalanceTimeoutMs": 45000, "SubscribedTopicNames": [TOPIC], "TopicPartitions": []}
        response = call("ConsumerGroupHeartbeat", 1, GroupId="new", MemberId=member, MemberEpoch=epoch, **fields)
        transcript.append(f"{step}: error {response['ErrorCode']}, new epoch {response['MemberEpoch'] > epoch}, "
                          f"{len(partitions_of(response))} partitions")
        return response["MemberEpoch"], response["Assignment"]

    producer = Producer()
    old, both = beat("first joins", "a", 0)
    beat("first confirms", "a", old, **both)
    new, _ = beat("second joins", "b", 0)
    _, kept = beat("first must revoke", "a", old)
    beat("second waits", "b", new)
    note("commit during the revocation", commit("new", "a", old, (0, 1)))
    beat("first has revoked", "a", old, **kept)
    beat("second takes over", "b", new)
    note("old epoch, kept partition", commit("new", "a", old, partitions_of(kept)))
    note("old epoch, lost partition", commit("new", "a", old, (0, 1)))
    note("wrong epoch in a transaction", producer.commit_offset("new", 0, "a", 99))
    beat("wrong epoch", "b", 99)
    beat("first leaves", "a", -1)
    beat("after leaving", "a", new)
    note("commit after leaving", commit("new", "a", new))


def sample(message, field, kind, group):
    """A value that has one element in each array."""
    if kind.startswith("[]"):
        return [sample(message, field, kind[2:], group)]
    if kind[0].isupper():
        return {each["name"]: sample(message, each, each["type"], group) for each in message.children(field, kind)}
    special = {"GroupId": group, "Name": TOPIC, "Topic": TOPIC, "SubscribedTopicNames": TOPIC, "Acks": 1,
               "NumPartitions": 2, "Records": record_batch()}
    return special.get(field["name"])


def all_versions():
    names = {each["apiKey"]: name.removesuffix("Request") for name, each in DEFINITIONS.items()
             if name.endswith("Request")}
    for offer in call("ApiVersions", 2)["ApiKeys"]:
        name = names[offer["ApiKey"]]
        for version in range(offer["MinVersion"], offer["MaxVersion"] + 1):
            message = Message(name + "Request", version)
            if name not in REFUSED and has(message.root["validVersions"], version):
                request = sample(message, message.root, "Root", f"{name}{version}")
                assert set(find(send(name, version, **request)(), "Name")) <= {TOPIC.encode()}, (name, version)


call("CreateTopics", 4, Topics=[{"Name": TOPIC, "NumPartitions": 2, "ReplicationFactor": 1}])
call("FindCoordinator", 2, Key="plain")
call("FindCoordinator", 2, Key="billing", KeyType=1)
transactions()
classic_group()
consumer_group()
if "versions" in sys.argv:
    all_versions()
with open(sys.argv[2], "w") as output:
    print(*transcript, sep="\n", file=output)
if "versions" in sys.argv:
    send("SaslHandshake", 1)()
