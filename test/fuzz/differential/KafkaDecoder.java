// Decodes bodies with Kafka's generated classes. Writes one tab-separated line per input line:
//
//   MESSAGE VERSION BASE64  ->  rejected ERROR
//                           or  accepted BYTES_CONSUMED JSON BASE64_REENCODED
//
// If the conversion to JSON or the re-encoding fails, that column is "!" followed by the error.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;

public class KafkaDecoder {
  static final List<String> PACKAGES = List.of(
      "common.message", "common.metadata", "coordinator.group.generated", "coordinator.share.generated",
      "coordinator.transaction.generated", "raft.generated", "server.log.remote.metadata.storage.generated");

  record MessageClass(Class<?> type, Method toJson) {}

  public static void main(String[] args) throws Exception {
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8), 1 << 16);
    var out = new OutputStreamWriter(System.out, StandardCharsets.UTF_8);
    Map<String, MessageClass> classes = new HashMap<>();
    for (String line; (line = in.readLine()) != null; ) {
      String[] parts = line.split("\t", -1);
      MessageClass messageClass = classes.computeIfAbsent(parts[0], KafkaDecoder::findClass);
      out.write(decode(messageClass, Short.parseShort(parts[1]), Base64.getDecoder().decode(parts[2])) + "\n");
      if (!in.ready()) out.flush();
    }
    out.flush();
  }

  /** Throws for an unknown message, so that it is not mistaken for a rejected body. */
  static MessageClass findClass(String message) {
    for (String prefix : PACKAGES) {
      for (String suffix : List.of("Data", "")) {
        String name = "org.apache.kafka." + prefix + "." + message + suffix;
        try {
          Class<?> type = Class.forName(name);
          return new MessageClass(type, Class.forName(name + "JsonConverter").getMethod("write", type, short.class));
        } catch (ReflectiveOperationException notFound) {
          // try the next name
        }
      }
    }
    throw new IllegalArgumentException("Cannot find the class of " + message);
  }

  static String decode(MessageClass messageClass, short version, byte[] bytes) throws Exception {
    Message message = (Message) messageClass.type().getConstructor().newInstance();
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    try {
      message.read(new ByteBufferAccessor(buffer), version);
    } catch (RuntimeException | OutOfMemoryError error) {
      return "rejected\t" + oneLine(error);
    }
    String json = attempt(() -> messageClass.toJson().invoke(null, message, version).toString());
    return "accepted\t" + buffer.position() + "\t" + json + "\t" + attempt(() -> encode(message, version));
  }

  static String encode(Message message, short version) {
    ByteBuffer buffer = MessageUtil.toByteBufferAccessor(message, version).buffer();
    return Base64.getEncoder().encodeToString(MessageUtil.byteBufferToArray(buffer));
  }

  static String attempt(Callable<String> step) {
    try {
      return step.call();
    } catch (InvocationTargetException error) {
      return "!" + oneLine(error.getCause());
    } catch (Exception error) {
      return "!" + oneLine(error);
    }
  }

  static String oneLine(Throwable error) {
    return error.toString().replace('\t', ' ').replace('\n', ' ');
  }
}
