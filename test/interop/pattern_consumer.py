# Subscribes to a pattern with librdkafka, prints each record's topic and value, and exits.
# Arguments: BOOTSTRAP_SERVERS PATTERN RECORD_COUNT

import sys

from confluent_kafka import Consumer

servers, pattern, count = sys.argv[1:]
consumer = Consumer(
    {"bootstrap.servers": servers, "group.id": "pattern", "auto.offset.reset": "earliest"}
)
consumer.subscribe([pattern])
for record in consumer.consume(int(count), timeout=30):
    print(record.error() or f"{record.topic()} {record.value().decode()}")
consumer.close()
