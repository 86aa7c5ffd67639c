// Runs the commands of steps.ts on Kafka's clients. Each line of input and of output is JSON.
// A client has a thread of its own, so the commands of different clients run concurrently.

import com.fasterxml.jackson.databind.*;
import com.fasterxml.jackson.databind.node.*;
import java.io.*;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionAbortedException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.*;

public class Driver {
  static final ObjectMapper JSON = new ObjectMapper();
  static final Map<String, Client> CLIENTS = new ConcurrentHashMap<>();

  public static void main(String[] args) throws IOException {
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var output = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    var threads = new HashMap<String, ExecutorService>();
    for (String line; (line = input.readLine()) != null; ) {
      JsonNode command = JSON.readTree(line);
      threads.computeIfAbsent(command.get("client").asText(), name -> createThread())
          .execute(() -> output.println(reply(command)));
    }
    System.exit(0);
  }

  /** Returns an executor with one thread, which ends while it has nothing to do. */
  static ExecutorService createThread() {
    return new ThreadPoolExecutor(0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  }

  static JsonNode reply(JsonNode command) {
    ObjectNode reply = JSON.createObjectNode().set("id", command.get("id"));
    try {
      return reply.set("result", JSON.valueToTree(run(command)));
    } catch (Throwable error) {
      return reply.put("error", classify(error)).put("message", error + ", " + error.getCause());
    }
  }

  static Object run(JsonNode command) throws Exception {
    String name = command.get("client").asText();
    switch (command.get("do").asText()) {
      case "listProperties" -> {
        return Map.of("producer", ProducerConfig.configNames(), "consumer", ConsumerConfig.configNames());
      }
      case "openProducer" -> CLIENTS.put(name, new ProducerClient(command));
      case "openConsumer" -> {
        // The consumer exists even if it rejects its subscription.
        var client = new ConsumerClient(command);
        CLIENTS.put(name, client);
        if (command.has("partitions")) client.assign(command);
        else client.subscribe(command);
      }
      case "openAdmin" -> CLIENTS.put(name, new AdminClient(command));
      case "openShareConsumer" -> CLIENTS.put(name, new ShareClient(command));
      default -> {
        return CLIENTS.get(name).run(command);
      }
    }
    return null;
  }

  /** Returns the kind of an error. `classify` in our_driver.ts has the same kinds. */
  static String classify(Throwable error) {
    String message = String.valueOf(error.getMessage());
    if (error instanceof ApplicationError) return "APPLICATION";
    if (error instanceof ConfigException) return "CONFIG";
    if (error instanceof InvalidGroupIdException) return "CONFIG";
    if (error.getClass() == InvalidConfigurationException.class) return "CONFIG";
    if (error instanceof NoOffsetForPartitionException) return "NO_OFFSET";
    if (error instanceof OffsetOutOfRangeException) return "NO_OFFSET";
    if (error instanceof CommitFailedException) return "NOT_ASSIGNED";
    if (error instanceof TimeoutException) return "TIMEOUT";
    if (error instanceof RecordTooLargeException) return "TOO_LARGE";
    if (error instanceof TransactionAbortedException) return "TRANSACTION_ABORTED";
    if (error instanceof ApiException) return Errors.forException(error).name();
    if (error.getCause() != null) return classify(error.getCause());
    if (error instanceof IllegalArgumentException) return "INVALID_ARGUMENT";
    if (message.contains("non-transactional producer")) return "CONFIG";
    if (message.contains("mutually exclusive")) return "CONFIG";
    if (message.contains("closed")) return "CLOSED";
    if (message.matches("No current assignment.*|.*partitions assigned to this.*")) return "NOT_ASSIGNED";
    if (error instanceof IllegalStateException) return "ILLEGAL_STATE";
    return error.getClass().getSimpleName();
  }

  static class ApplicationError extends RuntimeException {}

  interface Client {
    Object run(JsonNode command) throws Exception;
  }

  static class ProducerClient implements Client {
    final Producer<String, String> producer;
    final List<Future<RecordMetadata>> sends = new ArrayList<>();

    ProducerClient(JsonNode command) {
      var properties = toProperties(command);
      producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
      if (properties.containsKey("transactional.id")) producer.initTransactions();
    }

    public Object run(JsonNode command) throws Exception {
      switch (command.get("do").asText()) {
        case "startSending" -> command.get("records").forEach(record -> sends.add(send(record)));
        case "awaitSent" -> {
          var results = sends.stream().map(ProducerClient::awaitResult).toList();
          sends.clear();
          return results;
        }
        case "flush" -> producer.flush();
        case "beginTransaction" -> {
          producer.beginTransaction();
          if (command.has("input")) {
            var input = (ConsumerClient) CLIENTS.get(command.get("input").asText());
            producer.sendOffsetsToTransaction(input.getNextOffsets(), input.consumer.groupMetadata());
          }
        }
        case "commitTransaction" -> {
          try {
            producer.commitTransaction();
          } catch (KafkaException error) {
            abortIfPossible();
            throw error;
          }
        }
        case "abortTransaction" -> producer.abortTransaction();
        case "close" -> producer.close(getTimeout(command));
        default -> throw new UnsupportedOperationException(command.toString());
      }
      return null;
    }

    /** Does what an application must do after a failed commit. A fenced producer cannot. */
    void abortIfPossible() {
      try {
        producer.abortTransaction();
      } catch (KafkaException | IllegalStateException fatal) {
        // The step shows the error of the commit.
      }
    }

    Future<RecordMetadata> send(JsonNode json) {
      try {
        var record = new ProducerRecord<>(
            json.get("topic").asText(),
            json.has("partition") ? json.get("partition").asInt() : null,
            json.has("timestamp") ? json.get("timestamp").asLong() : null,
            json.path("key").textValue(),
            json.get("value").textValue());
        for (JsonNode header : json.path("headers")) {
          String value = header.get(1).textValue();
          record.headers().add(header.get(0).asText(), value == null ? null : value.getBytes(StandardCharsets.UTF_8));
        }
        return producer.send(record);
      } catch (RuntimeException error) {
        return CompletableFuture.failedFuture(error);
      }
    }

    static Object awaitResult(Future<RecordMetadata> send) {
      try {
        var sent = send.get();
        return Map.of("partition", sent.partition(), "offset", sent.offset(), "timestamp", sent.timestamp());
      } catch (ExecutionException | InterruptedException error) {
        return Map.of("error", classify(error));
      }
    }
  }

  static class ConsumerClient implements Client, ConsumerRebalanceListener {
    final Consumer<String, String> consumer;
    final JsonNode listeners;
    final List<Object> listenerCalls = new ArrayList<>();
    ConsumerRecords<String, String> inProgress = ConsumerRecords.empty();
    /** The partitions that `idle` has paused, or null if it is not running. */
    Set<TopicPartition> pausedWhileIdle;

    ConsumerClient(JsonNode command) {
      consumer = new KafkaConsumer<>(toProperties(command), new StringDeserializer(), new StringDeserializer());
      listeners = command.path("listeners");
    }

    void assign(JsonNode command) {
      var partitions = new ArrayList<TopicPartition>();
      String topic = command.get("topic").asText();
      command.get("partitions").forEach(it -> partitions.add(new TopicPartition(topic, it.asInt())));
      consumer.assign(partitions);
    }

    void subscribe(JsonNode command) {
      if (command.has("unsubscribesFirst")) consumer.unsubscribe();
      if (command.has("pattern")) consumer.subscribe(Pattern.compile(command.get("pattern").asText()), this);
      else consumer.subscribe(getTopics(command), this);
    }

    public Object run(JsonNode command) {
      var partition = getPartition(command);
      switch (command.get("do").asText()) {
        case "poll" -> {
          inProgress = consumer.poll(getTimeout(command));
          return describe(inProgress);
        }
        case "subscribe" -> subscribe(command);
        case "idle" -> idle();
        case "finish", "fail" -> inProgress = ConsumerRecords.empty();
        case "seek" -> seek(partition, command.get("to"));
        case "position" -> {
          try {
            return consumer.position(partition, getTimeout(command));
          } catch (TimeoutException unknown) {
            return null;
          }
        }
        case "committed" -> {
          var committed = consumer.committed(Set.of(partition)).get(partition);
          return committed == null ? null : committed.offset();
        }
        case "metadata" -> {
          var committed = consumer.committed(Set.of(partition)).get(partition);
          return committed == null ? null : committed.metadata();
        }
        case "lag" -> {
          var lag = consumer.currentLag(partition);
          return lag.isPresent() ? lag.getAsLong() : null;
        }
        case "assignment" -> {
          var paused = new HashSet<>(consumer.paused());
          if (pausedWhileIdle != null) paused.removeAll(pausedWhileIdle);
          return consumer.assignment().stream()
              .map(it -> Map.of("topic", it.topic(), "partition", it.partition(), "isPaused", paused.contains(it)))
              .toList();
        }
        case "pause" -> consumer.pause(Set.of(partition));
        case "resume" -> consumer.resume(Set.of(partition));
        case "commit" -> consumer.commitSync();
        case "commitRecords" -> consumer.commitSync(getNextOffsets());
        case "commitFirstRecord" -> {
          long offset = inProgress.records(partition).get(0).offset();
          consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset + 1)));
        }
        case "commitOffset" -> {
          var offset = new OffsetAndMetadata(command.get("offset").asLong(), command.path("metadata").asText(""));
          consumer.commitSync(Map.of(partition, offset));
        }
        case "awaitCommitFailure" -> {}
        case "listenerCalls" -> {
          var calls = List.copyOf(listenerCalls);
          listenerCalls.clear();
          return calls;
        }
        case "throw" -> throw new ApplicationError();
        case "close" -> consumer.close(CloseOptions.timeout(getTimeout(command)));
        default -> throw new UnsupportedOperationException(command.toString());
      }
      return null;
    }

    /** Depending on timing, `nextOffsets` also has partitions without records. This leaves them out. */
    Map<TopicPartition, OffsetAndMetadata> getNextOffsets() {
      var offsets = new HashMap<>(inProgress.nextOffsets());
      offsets.keySet().retainAll(inProgress.partitions());
      return offsets;
    }

    void seek(TopicPartition partition, JsonNode to) {
      if (to.isNumber()) consumer.seek(partition, to.asLong());
      else if (to.asText().equals("start")) consumer.seekToBeginning(Set.of(partition));
      else if (to.asText().equals("end")) consumer.seekToEnd(Set.of(partition));
      else {
        var found = consumer.offsetsForTimes(Map.of(partition, to.get("time").asLong())).get(partition);
        if (found == null) consumer.seekToEnd(Set.of(partition));
        else consumer.seek(partition, found.offset());
      }
    }

    /** Only `poll` takes part in a rebalance, so this pauses the partitions for one call of it. */
    void idle() {
      pausedWhileIdle = new HashSet<>();
      try {
        pauseIfIdle();
        consumer.poll(Duration.ofMillis(30));
      } finally {
        pausedWhileIdle.retainAll(consumer.assignment());
        consumer.resume(pausedWhileIdle);
        pausedWhileIdle = null;
      }
    }

    void pauseIfIdle() {
      if (pausedWhileIdle == null) return;
      var running = new HashSet<>(consumer.assignment());
      running.removeAll(consumer.paused());
      consumer.pause(running);
      pausedWhileIdle.addAll(running);
    }

    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      runListener("assigned", partitions);
      pauseIfIdle();
    }

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      runListener("revoked", partitions);
    }

    public void onPartitionsLost(Collection<TopicPartition> partitions) {
      if (listeners.has("lost")) runListener("lost", partitions);
      else ConsumerRebalanceListener.super.onPartitionsLost(partitions);
    }

    void runListener(String name, Collection<TopicPartition> partitions) {
      if (!listeners.has(name)) return;
      var results = new ArrayList<Object>();
      var names = partitions.stream().map(TopicPartition::toString).toList();
      listenerCalls.add(Map.of("listener", name, "partitions", names, "results", results));
      if (partitions.isEmpty()) return;
      for (JsonNode command : listeners.get(name)) {
        try {
          results.add(run(command));
        } catch (KafkaException | IllegalStateException error) {
          results.add(classify(error));
        }
      }
    }
  }

  static class ShareClient implements Client {
    final ShareConsumer<String, String> consumer;
    final Map<Long, ConsumerRecord<String, String>> received = new HashMap<>();

    ShareClient(JsonNode command) {
      consumer = new KafkaShareConsumer<>(toProperties(command), new StringDeserializer(), new StringDeserializer());
      consumer.subscribe(List.of(command.get("topic").asText()));
    }

    public Object run(JsonNode command) {
      switch (command.get("do").asText()) {
        case "poll" -> {
          var records = consumer.poll(getTimeout(command));
          records.forEach(record -> received.put(record.offset(), record));
          return describe(records);
        }
        case "subscribe" -> consumer.subscribe(getTopics(command));
        case "acknowledge" -> {
          var type = AcknowledgeType.valueOf(command.get("outcome").asText().toUpperCase(Locale.ROOT));
          consumer.acknowledge(received.get(command.get("offset").asLong()), type);
        }
        case "finish" -> {
          for (var error : consumer.commitSync().values()) if (error.isPresent()) throw error.get();
        }
        case "fail" -> {}
        case "close" -> consumer.close(getTimeout(command));
        default -> throw new UnsupportedOperationException(command.toString());
      }
      return null;
    }
  }

  static class AdminClient implements Client {
    final Admin admin;

    AdminClient(JsonNode command) {
      admin = Admin.create(toProperties(command));
    }

    public Object run(JsonNode command) throws Exception {
      switch (command.get("do").asText()) {
        case "listOffset" -> {
          var partition = getPartition(command);
          var time = OffsetSpec.forTimestamp(command.get("time").asLong());
          return admin.listOffsets(Map.of(partition, time)).partitionResult(partition).get().offset();
        }
        case "resetOffset" -> {
          var offsets = Map.of(getPartition(command), new OffsetAndMetadata(command.get("offset").asLong()));
          admin.alterConsumerGroupOffsets(command.get("group").asText(), offsets).all().get();
        }
        case "describeOffset" -> {
          var offsets = admin.listConsumerGroupOffsets(command.get("group").asText());
          var found = offsets.partitionsToOffsetAndMetadata().get().get(getPartition(command));
          return found == null ? null : Map.of("offset", found.offset(), "metadata", found.metadata());
        }
        case "close" -> admin.close(getTimeout(command));
        default -> throw new UnsupportedOperationException(command.toString());
      }
      return null;
    }
  }

  static ArrayNode describe(ConsumerRecords<String, String> records) {
    ArrayNode list = JSON.createArrayNode();
    for (var record : records) {
      ArrayNode headers = list.addObject()
          .put("topic", record.topic())
          .put("partition", record.partition())
          .put("offset", record.offset())
          .put("timestamp", record.timestamp())
          .put("key", record.key())
          .put("value", record.value())
          .put("deliveryCount", record.deliveryCount().orElse((short) 1))
          .putArray("headers");
      for (var header : record.headers()) {
        byte[] value = header.value();
        headers.addArray().add(header.key()).add(value == null ? null : new String(value, StandardCharsets.UTF_8));
      }
    }
    return list;
  }

  static Properties toProperties(JsonNode command) {
    var properties = new Properties();
    command.get("properties").properties().forEach(it -> properties.put(it.getKey(), it.getValue().asText()));
    return properties;
  }

  static TopicPartition getPartition(JsonNode command) {
    return new TopicPartition(command.get("topic").asText(), command.get("partition").asInt());
  }

  static List<String> getTopics(JsonNode command) {
    return List.of(JSON.convertValue(command.get("topics"), String[].class));
  }

  static Duration getTimeout(JsonNode command) {
    return Duration.ofMillis(command.path("timeoutMs").asLong(30_000));
  }
}
