// Does what client_worker.ts does at full speed and at a distance, with Kafka's own client.
// It prints a port. Each connection to that port sends a job as properties, and gets its outcome.

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

public class ClientWorker {
  static final int ID_START = "{\"id\":\"".length();
  static final int ID_DIGITS = 8;

  final Properties job = new Properties();
  int sent;
  /** The records that were acknowledged or received, and when the last of them was. */
  volatile int done;
  volatile long doneAtMs;
  volatile Exception sendError;

  public static void main(String[] args) throws IOException {
    var server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    System.out.println(server.getLocalPort());
    new Thread(() -> {
      new Scanner(System.in).hasNext(); // Returns when the benchmark has exited.
      System.exit(0);
    }).start();
    while (true) {
      var socket = server.accept();
      new Thread(() -> new ClientWorker().serve(socket)).start();
    }
  }

  void serve(Socket socket) {
    try (socket) {
      job.load(socket.getInputStream());
      String output;
      try {
        output = "{%s,\"sent\":%s}".formatted(run(), sent);
      } catch (Exception error) {
        output = error.toString();
      }
      socket.getOutputStream().write(output.getBytes());
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  String run() throws Exception {
    long startedAtMs = now();
    switch (get("workload.kind")) {
      case "produce":
        try (var sender = new Sender("all")) {
          sender.sendFor(getInt("warmUpMs"));
          return measure(() -> sender.sendFor(getInt("sampleMs")));
        }
      case "consume":
        readFor(getInt("warmUpMs"), "backlogs.0.");
        return measure(() -> readFor(getInt("sampleMs"), "backlogs.1."));
      case "sendBacklog":
        try (var sender = new Sender(get("workload.acks"))) {
          sender.sendBacklog(getInt("workload.count"), startedAtMs + getInt("workload.limitMs"));
          return describeProgress(startedAtMs);
        }
      case "readBacklog":
        read(get("topics.0"), getInt("workload.count"), startedAtMs + getInt("workload.limitMs"));
        return describeProgress(startedAtMs);
      default:
        throw new IllegalArgumentException("Unknown workload " + get("workload.kind"));
    }
  }

  /** A producer that has as many records outstanding as the usage allows. */
  class Sender implements AutoCloseable {
    final String topic = get("topics.0");
    final String[] keys = IntStream.range(0, Math.max(1_000, 10 * getInt("partitions")))
        .mapToObj(Integer::toString).toArray(String[]::new);
    final String[] values = IntStream.range(0, 1_000).mapToObj(ClientWorker.this::createValue).toArray(String[]::new);
    final KafkaProducer<String, String> producer;
    final Semaphore permits;
    final Callback onAcknowledged;

    Sender(String acks) {
      var config = configure("usage.producer.");
      config.put("acks", acks);
      config.put("enable.idempotence", acks.equals("all"));
      producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
      permits = new Semaphore(
          job.containsKey("usage.calls.0") ? getInt("usage.calls.0") * getInt("usage.calls.1") : Integer.MAX_VALUE);
      onAcknowledged = (metadata, error) -> {
        if (error == null) addDone(1);
        else sendError = error;
        permits.release();
      };
    }

    int sendFor(int ms) throws Exception {
      int start = sent;
      for (long endMs = now() + ms; now() < endMs;) send(100);
      producer.flush();
      if (sendError != null) throw sendError;
      return sent - start;
    }

    void sendBacklog(int count, long endMs) throws Exception {
      while (sent < count && now() < endMs) send(1);
      while (done < count && now() < endMs && sendError == null) Thread.sleep(20);
      if (sendError != null) throw sendError;
    }

    void send(int count) throws InterruptedException {
      permits.acquire(count);
      for (int end = sent + count; sent < end; sent++) {
        producer.send(new ProducerRecord<>(topic, keys[sent % keys.length], values[sent % values.length]), onAcknowledged);
      }
    }

    public void close() {
      producer.close(Duration.ZERO);
    }
  }

  /** Reads a whole backlog again and again, until `ms` have passed. */
  int readFor(int ms, String backlog) {
    int start = done;
    for (long endMs = now() + ms; now() < endMs;) read(get(backlog + "topic"), getInt(backlog + "count"), Long.MAX_VALUE);
    return done - start;
  }

  /** Joins a new group, and verifies that each record arrives once and with its size. */
  void read(String topic, int count, long endMs) {
    var config = configure("usage.consumer.");
    config.put("group.id", UUID.randomUUID().toString());
    config.put("auto.offset.reset", "earliest");
    config.put("auto.commit.interval.ms", get("commitIntervalMs"));
    var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    var seen = new boolean[count];
    int valueBytes = getInt("valueBytes");
    try {
      consumer.subscribe(List.of(topic));
      for (int end = done + count; done < end && now() < endMs;) {
        var records = consumer.poll(Duration.ofSeconds(1));
        for (var it : records) {
          int id = 0;
          for (int i = ID_START; i < ID_START + ID_DIGITS; i++) id = id * 10 + it.value()[i] - '0';
          if (it.key().length == 0 || it.value().length != valueBytes || seen[id]) {
            throw new IllegalStateException("Record " + id + " is damaged or was delivered twice");
          }
          seen[id] = true;
        }
        if (!records.isEmpty()) addDone(records.count());
      }
    } finally {
      new Thread(consumer::close).start(); // It first waits for the response to its last fetch.
    }
  }

  /** Only one thread of a job calls this. */
  void addDone(int count) {
    doneAtMs = now();
    done += count;
  }

  /** Times `work`, which returns its number of records. The CPU time is that of all threads. */
  String measure(Callable<Integer> work) throws Exception {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long startNanos = System.nanoTime(), startCpuNanos = system.getProcessCpuTime();
    int count = work.call();
    return "\"samples\":[{\"cpuMicros\":%s,\"wallMicros\":%s}]".formatted(
        (system.getProcessCpuTime() - startCpuNanos) / 1e3 / count, (System.nanoTime() - startNanos) / 1e3 / count);
  }

  String describeProgress(long startedAtMs) {
    return "\"samples\":[],\"progress\":{\"done\":%s,\"startedAtMs\":%s,\"endedAtMs\":%s}"
        .formatted(done, startedAtMs, doneAtMs);
  }

  /** Returns the target, and the options of the job whose names start with `prefix`. */
  Map<String, Object> configure(String prefix) {
    var config = new HashMap<String, Object>();
    config.put("bootstrap.servers", get("target.brokers.0"));
    config.put("client.id", get("target.clientId"));
    for (var name : job.stringPropertyNames()) {
      if (name.startsWith(prefix)) config.put(name.substring(prefix.length()), get(name));
    }
    return config;
  }

  String createValue(int id) {
    int size = getInt("valueBytes");
    var start = "{\"id\":\"%08d\",\"total\":%d,\"note\":\"".formatted(id, id % 997);
    return (start + "ring twice, ".repeat(size / 10)).substring(0, size - 2) + "\"}";
  }

  String get(String name) {
    return Objects.requireNonNull(job.getProperty(name), name);
  }

  int getInt(String name) {
    return Integer.parseInt(get(name));
  }

  static long now() {
    return System.currentTimeMillis();
  }
}
