import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/** Reads a whole frame as a broker or a client does, and throws if they could not parse it. */
class FrameJudge {
  /** A client knows which message and version to expect. A broker takes both from the header. */
  static void read(ApiMessage expected, short version, ByteBuffer frame) {
    if (frame.getInt() != frame.remaining()) throw new IllegalArgumentException("Wrong size prefix");
    if (expected.getClass().getName().endsWith("RequestData")) {
      readRequest(frame);
      return;
    }
    ApiKeys api = ApiKeys.forId(expected.apiKey());
    ResponseHeader.parse(frame, api.responseHeaderVersion(version));
    // A client falls back to version 0 of this response (KIP-511).
    if (api == ApiKeys.API_VERSIONS) ApiVersionsResponse.parse(new ByteBufferAccessor(frame), version);
    else expected.read(new ByteBufferAccessor(frame), version);
  }

  private static void readRequest(ByteBuffer frame) {
    RequestHeader header = RequestHeader.parse(frame);
    if (!header.isApiVersionSupported()) throw new IllegalArgumentException("Unsupported version");
    ApiMessage body = header.apiKey().messageType.newRequest();
    body.read(new ByteBufferAccessor(frame), header.apiVersion());
    if (!(body instanceof ProduceRequestData produce)) return;
    for (var topic : produce.topicData()) {
      for (var partition : topic.partitionData()) {
        // Null or empty records can be parsed, and many golden bodies have them.
        if (!(partition.records() instanceof MemoryRecords records) || records.sizeInBytes() == 0) continue;
        ProduceRequest.validateRecords(header.apiVersion(), records);
        for (var batch : records.batches()) {
          batch.ensureValid();
          batch.forEach(record -> record.ensureValid());
        }
      }
    }
  }
}
