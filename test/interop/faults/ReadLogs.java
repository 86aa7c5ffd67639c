// Prints the records of topics with Kafka's own consumer, once for each isolation level.
// Usage: ReadLogs.java BOOTSTRAP_SERVERS TOPIC...
// Each line is "ISOLATION_LEVEL TOPIC PARTITION OFFSET VALUE".

import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

public class ReadLogs {
  public static void main(String[] args) {
    var output = new StringBuilder();
    var ends = new HashMap<TopicPartition, Long>();
    for (var level : List.of("read_uncommitted", "read_committed")) {
      Map<String, Object> config =
          Map.of("bootstrap.servers", args[0], "isolation.level", level, "auto.offset.reset", "earliest");
      try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
        // Both passes read to the high watermarks, so the second waits for open transactions to end.
        if (ends.isEmpty()) {
          ends.putAll(consumer.endOffsets(Arrays.stream(args).skip(1)
              .flatMap(topic -> consumer.partitionsFor(topic).stream())
              .map(info -> new TopicPartition(info.topic(), info.partition()))
              .toList()));
        }
        consumer.assign(ends.keySet());
        while (ends.keySet().stream().anyMatch(it -> consumer.position(it) < ends.get(it))) {
          for (var it : consumer.poll(Duration.ofMillis(100))) {
            output.append("%s %s %s %s %s\n".formatted(level, it.topic(), it.partition(), it.offset(), it.value()));
          }
        }
      }
    }
    System.out.print(output);
  }
}
