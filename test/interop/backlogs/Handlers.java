import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads a backlog with a thread pool, and pauses each partition while a thread handles its records.
 * It has the same arguments as handlers.ts, and prints the same report.
 */
public class Handlers {
  /** A partition can only be resumed between polls, so a long timeout would leave threads idle. */
  static final Duration POLL_TIMEOUT = Duration.ofMillis(20);

  public static void main(String[] args) throws Exception {
    String bootstrapServers = args[0], topic = args[1];
    int partitions = Integer.parseInt(args[2]), records = Integer.parseInt(args[3]);
    int sleepMs = Integer.parseInt(args[4]);
    Map<String, Object> config = Map.of(
      "bootstrap.servers", bootstrapServers, "group.id", topic + "-java", "auto.offset.reset", "earliest");

    var offsets = new ArrayList<List<Long>>();
    for (int i = 0; i < partitions; i++) offsets.add(new ArrayList<>());
    var unfinishedPartitions = new CountDownLatch(partitions);
    var resumable = new ConcurrentLinkedQueue<TopicPartition>();
    var pool = Executors.newFixedThreadPool(partitions);
    long receivedBytes;
    try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (unfinishedPartitions.getCount() > 0) {
        var polled = consumer.poll(POLL_TIMEOUT);
        consumer.pause(polled.partitions());
        for (var partition : polled.partitions()) {
          pool.submit(() -> {
            for (var it : polled.records(partition)) {
              Thread.sleep(sleepMs);
              offsets.get(it.partition()).add(it.offset());
              if (it.offset() == records - 1) unfinishedPartitions.countDown();
            }
            resumable.add(partition);
            return null; // Unlike a Runnable, a Callable may throw InterruptedException.
          });
        }
        while (!resumable.isEmpty()) consumer.resume(List.of(resumable.remove()));
      }
      receivedBytes = getReceivedBytes(consumer);
    } finally {
      pool.shutdown();
    }

    long cpuMs = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    System.out.printf(Locale.ROOT,
      "{\"offsets\": %s, \"receivedBytes\": %d, \"cpuMs\": %d, \"peakResidentBytes\": %d}%n",
      offsets, receivedBytes, cpuMs, readPeakResidentBytes());
  }

  static long getReceivedBytes(Consumer<?, ?> consumer) {
    var metric = consumer.metrics().values().stream()
      .filter(it -> it.metricName().group().equals("consumer-metrics"))
      .filter(it -> it.metricName().name().equals("incoming-byte-total"))
      .findFirst().orElseThrow();
    return ((Number) metric.metricValue()).longValue();
  }

  static long readPeakResidentBytes() throws Exception {
    var line = Files.readAllLines(Path.of("/proc/self/status")).stream()
      .filter(it -> it.startsWith("VmHWM:")).findFirst().orElseThrow();
    return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
  }
}
