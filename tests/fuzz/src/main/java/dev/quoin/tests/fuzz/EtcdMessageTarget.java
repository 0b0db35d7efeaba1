package dev.quoin.tests.fuzz;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.peer.EtcdCodec;
import dev.quoin.protocol.raft.Message;
import java.util.List;
import java.util.function.UnaryOperator;

/** Decodes one of etcd's Raft messages. An accepted message must survive a round trip through protobuf-java. */
final class EtcdMessageTarget implements Target {
    @Override
    public List<byte[]> seeds() {
        return PeerTarget.messages().stream().map(EtcdMessageTarget::encode).toList();
    }

    private static byte[] encode(PeerMessage message) {
        return Inputs.concat(EtcdCodec.encode(message, UnaryOperator.identity(), new byte[0]));
    }

    @Override
    public void run(byte[] input) throws InvalidProtocolBufferException {
        PeerMessage message;
        try {
            message = EtcdCodec.decode(input);
        } catch (IllegalArgumentException e) {
            return;
        }
        byte[] encoded = encode(message);
        Message reference = Message.parseFrom(encoded);
        requireEqual(
                List.of(message.type().code(), message.from(), message.to(), message.term()),
                List.of(reference.getType().getNumber(), reference.getFrom(), reference.getTo(), reference.getTerm()),
                "the header that protobuf-java reads");
        requireEqual(encoded, encode(EtcdCodec.decode(reference.toByteArray())), "the round trip");
    }
}
