import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/**
 * Runs many Java clients in one JVM, whose argument is the bootstrap servers. Each line of input is
 * a command that runs in its own thread:
 *
 * <pre>
 * ID join TOPIC NAME=VALUE...    consumes in the group named TOPIC
 * ID leave TOPIC                 closes that consumer
 * ID work TOPIC GROUP NAME MS N  consumes in GROUP, and sleeps MS after every Nth offset
 * ID leave NAME                  closes that consumer, which prints how many bytes it has received
 * ID read TOPIC NAME=VALUE...    prints the records of partition 0
 * ID send TOPIC KEY...           prints the partition of each key
 * </pre>
 *
 * A line of output starts with its command's ID. The last is "ID done" or "ID failed EXCEPTION".
 * Bytes are written as "0x" and hexadecimal digits.
 */
public class Clients {
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
  static final Set<String> leaving = ConcurrentHashMap.newKeySet();
  static String bootstrapServers;

  public static void main(String[] args) {
    bootstrapServers = args[0];
    new BufferedReader(new InputStreamReader(System.in)).lines()
      .forEach(line -> new Thread(() -> run(List.of(line.split(" ")))).start());
  }

  static void run(List<String> words) {
    String id = words.get(0), topic = words.get(2);
    var args = words.subList(3, words.size());
    try {
      switch (words.get(1)) {
        case "join" -> join(id, topic, args);
        case "work" -> work(id, topic, args);
        case "leave" -> leaving.add(topic);
        case "read" -> read(id, topic, args);
        case "send" -> send(id, topic, args);
        default -> throw new IllegalArgumentException(words.get(1));
      }
      print(id, "done");
    } catch (Exception exception) {
      print(id, "failed " + exception);
    }
  }

  static void join(String id, String topic, List<String> properties) {
    try (var consumer = createConsumer(properties)) {
      consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
          for (var it : partitions) print(id, "assigned " + it.partition());
        }

        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
          for (var it : partitions) print(id, "revoked " + it.partition());
        }

        public void onPartitionsLost(Collection<TopicPartition> partitions) {
          for (var it : partitions) print(id, "lost " + it.partition());
        }
      });
      while (!leaving.remove(topic)) {
        for (var it : consumer.poll(POLL_TIMEOUT)) print(id, "record " + it.partition() + " " + it.offset());
      }
    }
  }

  static void work(String id, String topic, List<String> args) throws InterruptedException {
    int sleepMs = Integer.parseInt(args.get(2)), interval = Integer.parseInt(args.get(3));
    try (var consumer = createConsumer(List.of("group.id=" + args.get(0)))) {
      consumer.subscribe(List.of(topic));
      while (!leaving.remove(args.get(1))) {
        for (var it : consumer.poll(POLL_TIMEOUT)) {
          print(id, "record " + it.partition() + " " + it.offset());
          if (it.offset() % interval == 0) Thread.sleep(sleepMs);
        }
      }
      // bytes-consumed-total would leave out the records that were fetched and then discarded.
      consumer.metrics().forEach((name, metric) -> {
        if (name.group().equals("consumer-metrics") && name.name().equals("incoming-byte-total")) {
          print(id, "received " + metric.metricValue());
        }
      });
    }
  }

  static void read(String id, String topic, List<String> properties) {
    var partition = new TopicPartition(topic, 0);
    try (var consumer = createConsumer(properties)) {
      consumer.assign(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        for (var it : consumer.poll(POLL_TIMEOUT)) {
          var line = it.offset() + " " + it.timestamp() + " " + format(it.key()) + " " + format(it.value());
          for (var header : it.headers()) {
            line += " " + format(header.key().getBytes(UTF_8)) + "=" + format(header.value());
          }
          print(id, line);
        }
      }
    }
  }

  static void send(String id, String topic, List<String> keys) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", bootstrapServers);
    try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      var results = new ArrayList<Future<RecordMetadata>>();
      for (var key : keys) {
        results.add(producer.send(new ProducerRecord<>(topic, HexFormat.of().parseHex(key.substring(2)), null)));
      }
      for (var result : results) print(id, "" + result.get().partition());
    }
  }

  static KafkaConsumer<byte[], byte[]> createConsumer(List<String> properties) {
    var config = new HashMap<String, Object>(
      Map.of("bootstrap.servers", bootstrapServers, "auto.offset.reset", "earliest"));
    for (var property : properties) config.put(property.split("=")[0], property.split("=")[1]);
    return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  static String format(byte[] bytes) {
    return bytes == null ? "null" : "0x" + HexFormat.of().formatHex(bytes);
  }

  static void print(String id, String line) {
    System.out.println(id + " " + line);
  }
}
