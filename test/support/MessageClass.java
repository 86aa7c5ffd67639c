import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** The class that Kafka generates for a message, and the `write` method of its JSON converter. */
record MessageClass(Class<?> type, Method jsonWriter) {
  private static final List<String> PACKAGES = List.of(
      "common.message", "common.metadata", "coordinator.group.generated", "coordinator.share.generated",
      "coordinator.transaction.generated", "raft.generated", "server.log.remote.metadata.storage.generated");

  /** Finds a message by the name in its schema, such as "MetadataRequest". */
  static Optional<MessageClass> find(String message) {
    for (String prefix : PACKAGES) {
      for (String suffix : List.of("Data", "")) {
        String name = "org.apache.kafka." + prefix + "." + message + suffix;
        try {
          Class<?> type = Class.forName(name);
          Method jsonWriter = Class.forName(name + "JsonConverter").getMethod("write", type, short.class);
          return Optional.of(new MessageClass(type, jsonWriter));
        } catch (ReflectiveOperationException notFound) {
          // try the next name
        }
      }
    }
    return Optional.empty();
  }

  static byte[] encode(Message message, short version) {
    var cache = new ObjectSerializationCache();
    ByteBuffer buffer = ByteBuffer.allocate(message.size(cache, version));
    message.write(new ByteBufferAccessor(buffer), cache, version);
    return buffer.array();
  }

  /** Returns a message in which every field has its default value. */
  ApiMessage create() throws ReflectiveOperationException {
    return (ApiMessage) type.getConstructor().newInstance();
  }

  boolean hasVersion(short version) throws ReflectiveOperationException {
    ApiMessage message = create();
    return message.lowestSupportedVersion() <= version && version <= message.highestSupportedVersion();
  }

  /** Reads one message, and leaves the rest of the buffer. */
  ApiMessage decode(ByteBuffer buffer, short version) throws ReflectiveOperationException {
    ApiMessage message = create();
    message.read(new ByteBufferAccessor(buffer), version);
    return message;
  }

  JsonNode toJson(Message message, short version) throws ReflectiveOperationException {
    return (JsonNode) jsonWriter.invoke(null, message, version);
  }
}
