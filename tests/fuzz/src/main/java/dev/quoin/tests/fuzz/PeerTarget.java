package dev.quoin.tests.fuzz;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import dev.quoin.consensus.raft.algorithm.confchange.ChangeType;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChange;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException;
import dev.quoin.consensus.raft.algorithm.confchange.SingleChange;
import dev.quoin.consensus.raft.algorithm.confchange.Transition;
import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import dev.quoin.consensus.raft.algorithm.message.ReadIndex;
import dev.quoin.consensus.raft.algorithm.message.ReadIndexResponse;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.message.TimeoutNow;
import dev.quoin.consensus.raft.algorithm.message.TransferLeader;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.peer.PeerCodec;
import dev.quoin.transport.grpc.peer.stream.MessageAssembler;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Decodes a message of Quoin's peer protocol and the membership changes in it, which must survive a round trip. Also
 * reads the input as a stream of framed messages, which must not depend on how the stream is cut.
 */
final class PeerTarget implements Target {
    private static final int MAX_MESSAGE_BYTES = 1 << 16;

    /** Returns a message of each type. */
    static List<PeerMessage> messages() {
        SingleChange single = new SingleChange(ChangeType.ADD_NODE, 4);
        List<Entry> entries = List.of(
                Entry.proposal(Inputs.bytes("command")).at(3, 5),
                ConfChangeCodec.singleProposal(7, single, Inputs.bytes("context"))
                        .at(3, 6),
                ConfChangeCodec.proposal(new ConfChange(Transition.AUTO, List.of(single), new byte[1]))
                        .at(3, 7));
        ConfState members = new ConfState(IdSet.of(1, 2), IdSet.of(2, 3), IdSet.of(4), IdSet.of(3), true);
        return List.of(
                new Propose(1, 2, entries),
                new Append(1, 2, 3, 4, 3, 4, entries),
                new AppendResponse(1, 2, 3, 4, true, 2, 1),
                new VoteRequest(1, 2, 3, true, 4, 2, true),
                new VoteResponse(1, 2, 3, false, true, 4, 2),
                new InstallSnapshot(1, 2, 3, new Snapshot(4, 3, members, Entry.NO_DATA)),
                new Heartbeat(1, 2, 3, 4, 5),
                new HeartbeatResponse(1, 2, 3, 5),
                new TransferLeader(1, 2, 3),
                new TimeoutNow(1, 2, 3),
                new ReadIndex(1, 2, 9, 3),
                new ReadIndexResponse(1, 2, 3, 4, 9));
    }

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        messages().forEach(message -> seeds.add(Inputs.concat(PeerCodec.encode(message, 1))));
        seeds.add(HexFormat.of().parseHex("00000000026162" + "0000000000"));
        return seeds;
    }

    @Override
    public void run(byte[] input) {
        requireEqual(assemble(input, Math.max(1, input.length)), assemble(input, 3), "the messages of a stream");
        PeerCodec.Numbered decoded;
        try {
            decoded = PeerCodec.decode(input);
        } catch (IllegalArgumentException e) {
            return;
        }
        byte[] encoded = Inputs.concat(PeerCodec.encode(decoded.message(), decoded.number()));
        PeerCodec.Numbered again = PeerCodec.decode(encoded);
        requireEqual(encoded, Inputs.concat(PeerCodec.encode(again.message(), again.number())), "the round trip");
        if (decoded.message() instanceof Propose propose) {
            propose.entries().forEach(PeerTarget::checkChange);
        }
    }

    private static void checkChange(Entry entry) {
        ConfChange change;
        try {
            change = ConfChangeCodec.decode(entry);
        } catch (ConfChangeException e) {
            return;
        }
        // The leader appends any change that it can decode, so no later step may fail on it.
        if (entry.type() == EntryType.CONF_CHANGE) {
            ConfChangeCodec.proposalId(entry);
        }
        requireEqual(
                change.changes(),
                ConfChangeCodec.decode(ConfChangeCodec.proposal(change)).changes(),
                "the changes");
    }

    private static List<String> assemble(byte[] stream, int chunkSize) {
        List<String> messages = new ArrayList<>();
        MessageAssembler assembler = new MessageAssembler(MAX_MESSAGE_BYTES);
        try {
            for (byte[] chunk : Inputs.chunks(stream, chunkSize)) {
                assembler.add(Unpooled.wrappedBuffer(chunk), message -> messages.add(Inputs.hex(message)));
            }
        } catch (IOException e) {
            messages.add(String.valueOf(e.getMessage()));
        }
        return messages;
    }
}
