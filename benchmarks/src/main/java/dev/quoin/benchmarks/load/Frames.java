package dev.quoin.benchmarks.load;

import com.google.protobuf.MessageLite;
import dev.quoin.benchmarks.http2.GrpcCall;
import java.nio.ByteBuffer;
import java.util.List;

/** Encodes messages in gRPC's wire format. */
public final class Frames {
    private Frames() {}

    /** Concatenates the messages, each with its gRPC prefix. */
    public static byte[] of(List<? extends MessageLite> messages) {
        int size = 0;
        for (MessageLite message : messages) {
            size += GrpcCall.PREFIX_BYTES + message.getSerializedSize();
        }
        ByteBuffer frames = ByteBuffer.allocate(size);
        for (MessageLite message : messages) {
            frames.put((byte) 0).putInt(message.getSerializedSize()).put(message.toByteArray());
        }
        return frames.array();
    }
}
