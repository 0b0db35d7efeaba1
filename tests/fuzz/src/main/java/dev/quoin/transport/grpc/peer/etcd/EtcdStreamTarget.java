package dev.quoin.transport.grpc.peer.etcd;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.Message;
import dev.quoin.protocol.raft.MessageType;
import dev.quoin.tests.fuzz.Inputs;
import dev.quoin.tests.fuzz.Target;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes a stream from an etcd member. The first byte selects the append stream or the message stream. The messages
 * and the error must not depend on how the stream is cut.
 */
public final class EtcdStreamTarget implements Target {
    private static final int MAX_MESSAGE_BYTES = 1 << 12;

    @Override
    public List<byte[]> seeds() {
        Entry entry = Entry.newBuilder()
                .setTerm(3)
                .setIndex(5)
                .setData(ByteString.copyFromUtf8("a"))
                .build();
        byte[] append = sized(Message.newBuilder()
                .setType(MessageType.MsgApp)
                .setFrom(1)
                .setTo(2)
                .setTerm(3)
                .setIndex(4)
                .addEntries(entry)
                .build()
                .toByteArray());
        byte[] shortForm = Inputs.concat(List.of(new byte[] {1}, number(1), sized(entry.toByteArray()), number(5)));
        return List.of(
                Inputs.prefixed(0, Inputs.concat(List.of(append, sized(new byte[] {8, 8})))),
                Inputs.prefixed(1, Inputs.concat(List.of(new byte[] {0, 2}, append, shortForm, shortForm))));
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static byte[] sized(byte[] message) {
        return Inputs.concat(List.of(number(message.length), message));
    }

    @Override
    public void run(byte[] input) {
        boolean appends = Inputs.first(input) % 2 == 1;
        byte[] stream = Inputs.rest(input);
        requireEqual(decode(appends, stream, input.length + 1), decode(appends, stream, 7), "the messages of a stream");
    }

    private static List<String> decode(boolean appends, byte[] stream, int chunkSize) {
        EmbeddedChannel channel = new EmbeddedChannel(new StreamMessages(appends, 1, 2, MAX_MESSAGE_BYTES));
        channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        List<String> result = new ArrayList<>();
        try {
            Inputs.chunks(stream, chunkSize).forEach(chunk -> channel.writeInbound(Unpooled.wrappedBuffer(chunk)));
        } catch (CorruptedFrameException e) {
            result.add(String.valueOf(e.getMessage()));
        }
        channel.inboundMessages().forEach(message -> result.add(Inputs.hex((byte[]) message)));
        return result;
    }
}
