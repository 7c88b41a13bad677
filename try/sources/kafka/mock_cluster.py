"""Runs librdkafka's mock cluster, and prints its address.

For each line "NAME PARTITIONS" in the named pipe argv[1], if one is given, it creates a topic and prints its name.
This is a script because a statically linked Ackboard cannot load a library.
"""
import ctypes
import glob
import os
import signal
import sys


def load() -> ctypes.CDLL:
    """Tries $ACKBOARD_LIBRDKAFKA, or else the system's library and the one in the wheel of confluent-kafka."""
    names = ["librdkafka.so.1", "librdkafka.1.dylib"]
    for folder in sys.path:
        names += glob.glob(os.path.join(glob.escape(folder), "confluent_kafka.libs", "librdkafka*"))
    if os.environ.get("ACKBOARD_LIBRDKAFKA"):
        names = [os.environ["ACKBOARD_LIBRDKAFKA"]]
    errors = []
    for name in names:
        try:
            return ctypes.CDLL(name)
        except OSError as error:
            errors.append(str(error))
    sys.exit(errors[0])


library = load()
library.rd_kafka_new.restype = library.rd_kafka_mock_cluster_new.restype = ctypes.c_void_p
library.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
client = ctypes.c_void_p(library.rd_kafka_new(0, None, None, ctypes.c_size_t(0)))
cluster = ctypes.c_void_p(library.rd_kafka_mock_cluster_new(client, 1))
print("kafka://" + library.rd_kafka_mock_cluster_bootstraps(cluster).decode(), flush=True)
if sys.argv[1:]:
    for line in open(os.open(sys.argv[1], os.O_RDWR)):  # a pipe with a writer never ends
        topic, partitions = line.split()
        library.rd_kafka_mock_topic_create(cluster, topic.encode(), int(partitions), 1)
        print(topic, flush=True)
signal.pause()
