// Decodes bodies with Kafka's generated classes. Writes one tab-separated line per input line:
//
//   MESSAGE VERSION         ->  true or false, for whether Kafka has that version
//   MESSAGE VERSION BASE64  ->  rejected ERROR
//                           or  accepted BYTES_CONSUMED JSON BASE64_REENCODED
//   MESSAGE VERSION BASE64 frame  ->  the error with which FrameJudge rejects it, or an empty line
//
// If the conversion to JSON or the re-encoding fails, that column is "!" followed by the error.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.common.protocol.Message;

public class KafkaDecoder {
  public static void main(String[] args) throws Exception {
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8), 1 << 16);
    var out = new OutputStreamWriter(System.out, StandardCharsets.UTF_8);
    Map<String, Optional<MessageClass>> classes = new HashMap<>();
    for (String line; (line = in.readLine()) != null; ) {
      String[] parts = line.split("\t", -1);
      Optional<MessageClass> found = classes.computeIfAbsent(parts[0], MessageClass::find);
      short version = Short.parseShort(parts[1]);
      if (parts.length == 2) {
        out.write((found.isPresent() && found.get().hasVersion(version)) + "\n");
      } else if (parts.length == 4) {
        out.write(judge(found.orElseThrow(), version, Base64.getDecoder().decode(parts[2])) + "\n");
      } else {
        // Throws for an unknown message, so that it is not mistaken for a rejected body.
        out.write(decode(found.orElseThrow(), version, Base64.getDecoder().decode(parts[2])) + "\n");
      }
      if (!in.ready()) out.flush();
    }
    out.flush();
  }

  static String decode(MessageClass messageClass, short version, byte[] bytes) throws Exception {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    Message message;
    try {
      message = messageClass.decode(buffer, version);
    } catch (RuntimeException | OutOfMemoryError error) {
      return "rejected\t" + oneLine(error);
    }
    String json = attempt(() -> messageClass.toJson(message, version).toString());
    String reencoded = attempt(() -> Base64.getEncoder().encodeToString(MessageClass.encode(message, version)));
    return "accepted\t" + buffer.position() + "\t" + json + "\t" + reencoded;
  }

  static String judge(MessageClass messageClass, short version, byte[] frame) throws Exception {
    try {
      FrameJudge.read(messageClass.create(), version, ByteBuffer.wrap(frame));
      return "";
    } catch (RuntimeException | OutOfMemoryError error) {
      return oneLine(error);
    }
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
