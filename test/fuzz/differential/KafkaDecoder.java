// What Kafka's own generated classes make of bytes (reliability R-04). One line in, one line out, tabs between:
//
//   MESSAGE VERSION BASE64  ->  refused ERROR
//                           or  accepted BYTES_CONSUMED JSON BASE64_WRITTEN_AGAIN
//
// Where Kafka reads a message and cannot show or write it, that part is "!" and the error.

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

  record Kind(Class<?> type, Method toJson) {}

  public static void main(String[] args) throws Exception {
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8), 1 << 16);
    var out = new OutputStreamWriter(System.out, StandardCharsets.UTF_8);
    Map<String, Kind> kinds = new HashMap<>();
    for (String line; (line = in.readLine()) != null; ) {
      String[] parts = line.split("\t", -1);
      Kind kind = kinds.computeIfAbsent(parts[0], KafkaDecoder::kindOf);
      out.write(answer(kind, Short.parseShort(parts[1]), Base64.getDecoder().decode(parts[2])) + "\n");
      if (!in.ready()) out.flush();
    }
    out.flush();
  }

  /** A message that is not found ends the program: it must not pass for a refusal. */
  static Kind kindOf(String message) {
    for (String where : PACKAGES) {
      for (String suffix : List.of("Data", "")) {
        String name = "org.apache.kafka." + where + "." + message + suffix;
        try {
          Class<?> type = Class.forName(name);
          return new Kind(type, Class.forName(name + "JsonConverter").getMethod("write", type, short.class));
        } catch (ReflectiveOperationException elsewhere) {
          // try the next name
        }
      }
    }
    throw new IllegalArgumentException("Cannot find the class of " + message);
  }

  static String answer(Kind kind, short version, byte[] bytes) throws Exception {
    Message message = (Message) kind.type().getConstructor().newInstance();
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    try {
      message.read(new ByteBufferAccessor(buffer), version);
    } catch (RuntimeException | OutOfMemoryError error) {
      return "refused\t" + oneLine(error);
    }
    String json = attempt(() -> kind.toJson().invoke(null, message, version).toString());
    return "accepted\t" + buffer.position() + "\t" + json + "\t" + attempt(() -> written(message, version));
  }

  static String written(Message message, short version) {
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
