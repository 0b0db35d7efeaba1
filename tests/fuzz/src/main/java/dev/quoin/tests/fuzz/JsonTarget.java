package dev.quoin.tests.fuzz;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.transport.http.json.JsonException;
import dev.quoin.transport.http.json.RequestJson;
import dev.quoin.transport.http.json.ResponseJson;
import dev.quoin.transport.http.json.ValueSplitter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses JSON as the request of the method that the first byte selects. An accepted request must survive a round trip,
 * and the splitter for streams must find the end of its JSON form.
 */
final class JsonTarget implements Target {
    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (EtcdMethods method : EtcdMethods.values()) {
            seeds.add(seed(method, write(Samples.filled(method.request()))));
        }
        seeds.add(seed(EtcdMethods.MEMBER_UPDATE, "{\"ID\":10e-1,\"peerURLs\":[\"\\u0041\\\"\"],\"a\":[null,{}]}"));
        seeds.add(seed(EtcdMethods.KV_RANGE, "{\"limit\":\"-1.0E+2\",\"sortOrder\":7,\"key\":\"-_\\n8\"}"));
        return seeds;
    }

    private static byte[] seed(EtcdMethods method, String json) {
        return Inputs.prefixed(method.ordinal(), json.getBytes(UTF_8));
    }

    @Override
    public void run(byte[] input) throws JsonException {
        Message prototype = Samples.method(Inputs.first(input)).request();
        byte[] json = Inputs.rest(input);
        Message request;
        try {
            request = read(new String(json, UTF_8), prototype);
        } catch (JsonException e) {
            return;
        }
        String written = write(request);
        requireEqual(request, read(written, prototype), "the request after a round trip");
        List<String> values = new ArrayList<>();
        new ValueSplitter(Integer.MAX_VALUE).add(Unpooled.copiedBuffer(written + written, UTF_8), values::add);
        requireEqual(2, values.size(), "the number of values in a stream");
    }

    private static Message read(String json, Message prototype) throws JsonException {
        try {
            return prototype.getParserForType().parseFrom(RequestJson.encode(new StringReader(json), prototype));
        } catch (InvalidProtocolBufferException e) {
            throw new JsonException(String.valueOf(e.getMessage()));
        }
    }

    private static String write(Message message) {
        ByteBuf json = Unpooled.buffer();
        new ResponseJson(message.getDescriptorForType(), message.getSerializedSize())
                .convert(ByteBuffer.wrap(message.toByteArray()), json, Integer.MAX_VALUE);
        return json.toString(UTF_8);
    }
}
