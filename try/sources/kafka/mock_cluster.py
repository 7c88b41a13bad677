"""Runs librdkafka's mock cluster with the topic in argv[1], and prints its address.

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
library.rd_kafka_mock_topic_create(cluster, sys.argv[1].encode(), 2, 1)  # a partition for each of two members
print("kafka://" + library.rd_kafka_mock_cluster_bootstraps(cluster).decode(), flush=True)
signal.pause()
