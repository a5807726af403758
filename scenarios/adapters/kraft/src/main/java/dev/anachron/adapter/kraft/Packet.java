package dev.anachron.adapter.kraft;

import dev.anachron.base.Description;
import dev.anachron.spi.Message;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;

/**
 * A request or response in Kafka's wire format, which other releases can read, too.
 *
 * @param process the process that sent the request
 */
@SuppressWarnings("ArrayRecordComponent") // the bytes are never changed or compared
record Packet(
        long process,
        int correlationId,
        boolean isRequest,
        short apiKey,
        short version,
        byte[] bytes)
        implements Message {

    static Packet request(long process, int correlationId, ApiMessage data) {
        return of(process, correlationId, true, data.highestSupportedVersion(), data);
    }

    Packet response(ApiMessage data) {
        return of(process, correlationId, false, version, data);
    }

    private static Packet of(
            long process, int correlationId, boolean isRequest, short version, ApiMessage data) {
        byte[] bytes = MessageUtil.toByteBufferAccessor(data, version).buffer().array();
        return new Packet(process, correlationId, isRequest, data.apiKey(), version, bytes);
    }

    ApiMessage data() {
        ApiMessageType api = ApiMessageType.fromApiKey(apiKey);
        ApiMessage data = isRequest ? api.newRequest() : api.newResponse();
        data.read(new ByteBufferAccessor(ByteBuffer.wrap(bytes)), version);
        return data;
    }

    @Override
    public String type() {
        return ApiMessageType.fromApiKey(apiKey).name + (isRequest ? "Request" : "Response");
    }

    @Override
    public void describe(Description to) {
        to.word(type());
        String summary = Summaries.of(data());
        if (!summary.isEmpty()) {
            to.value(summary);
        }
    }
}
