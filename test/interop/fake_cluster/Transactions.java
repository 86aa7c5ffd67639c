import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/**
 * Writes a committed and an aborted transaction to partition 0 of a topic, and prints what a
 * read_committed consumer receives. Arguments: the bootstrap servers and the topic.
 */
public class Transactions {
  public static void main(String[] args) {
    String topic = args[1];
    var partition = new TopicPartition(topic, 0);
    try (
      var producer = new KafkaProducer<>(
        Map.of("bootstrap.servers", args[0], "transactional.id", topic),
        new StringSerializer(), new StringSerializer());
      var consumer = new KafkaConsumer<>(
        Map.of("bootstrap.servers", args[0], "group.id", topic, "enable.auto.commit", false,
          "isolation.level", "read_committed"),
        new StringDeserializer(), new StringDeserializer())
    ) {
      producer.initTransactions();
      long count = 0;
      for (String value : List.of("committed", "aborted")) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, 0, null, value));
        producer.sendOffsetsToTransaction(
          Map.of(partition, new OffsetAndMetadata(++count)), consumer.groupMetadata());
        producer.flush();
        if (value.equals("aborted")) producer.abortTransaction();
        else producer.commitTransaction();
      }

      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      while (consumer.position(partition) < 2 * count) { // Each transaction has a marker.
        for (var record : consumer.poll(Duration.ofMillis(100))) System.out.println(record.value());
      }
    }
  }
}
