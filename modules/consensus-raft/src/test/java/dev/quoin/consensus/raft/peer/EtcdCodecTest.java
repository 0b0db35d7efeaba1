package dev.quoin.consensus.raft.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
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
import dev.quoin.protocol.raft.Message;
import dev.quoin.protocol.raft.MessageType;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the etcd codec against the protobuf library's parsing of etcd's message definition. */
class EtcdCodecTest {
    private static final long A = 0x8e9e05c52164694dL;
    private static final long B = 0x91bc3c398fb3c146L;
    private static final byte[] LARGE = new byte[5000];
    private static final List<Entry> ENTRIES = List.of(
            new Entry(300, 70000, EntryType.NORMAL, new byte[] {1, 2, 3}),
            new Entry(300, 70001, EntryType.CONF_CHANGE, LARGE),
            new Entry(301, 70002, EntryType.NORMAL, Entry.NO_DATA));

    /** Returns a message of every type, without Quoin's extensions. */
    static Stream<PeerMessage> messages() {
        ConfState members = new ConfState(IdSet.of(A, B), IdSet.of(A), IdSet.of(5), IdSet.of(6, 7), true);
        return Stream.of(
                new Propose(A, B, List.of(Entry.proposal(LARGE))),
                new Append(A, B, 301, 69999, 299, 69000, ENTRIES),
                new Append(A, B, 301, 1, 2, 3, List.of()),
                AppendResponse.accepted(A, B, 9, 10),
                new AppendResponse(A, B, 9, 10, true, 11, 12),
                new VoteRequest(A, B, 9, false, 10, 11, true),
                new VoteRequest(A, B, 9, true, 10, 11, false),
                new VoteResponse(A, B, 9, false, true, 0, 0),
                new VoteResponse(A, B, 9, true, false, 0, 0),
                new InstallSnapshot(A, B, 9, new Snapshot(10, 11, members, Entry.NO_DATA)),
                new Heartbeat(A, B, 9, 10, 11),
                new Heartbeat(A, B, 9, 10, 0),
                new HeartbeatResponse(A, B, 9, -10),
                new TransferLeader(A, B, 9),
                new TimeoutNow(A, B, 9),
                new ReadIndex(A, B, -1),
                new ReadIndexResponse(A, B, 9, 10, Long.MIN_VALUE));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void everyMessageTypeRoundTrips(PeerMessage message) throws Exception {
        byte[] encoded = encode(message);
        Message read = Message.parseFrom(encoded);
        assertThat(read.getType().getNumber()).isEqualTo(message.type().code());
        assertThat(read.getUnknownFields().asMap()).isEmpty();
        assertThat(read.getEntriesList())
                .allMatch(entry -> entry.getUnknownFields().asMap().isEmpty());
        assertThat(text(EtcdCodec.decode(encoded))).isEqualTo(text(message));
        // Also decode the message as the protobuf library encodes it. etcd may write all fields, and it orders them as
        // that library does.
        assertThat(text(EtcdCodec.decode(read.toByteArray()))).isEqualTo(text(message));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void corruptInputIsRejectedOrDecodesToAnotherMessage(PeerMessage message) {
        byte[] bytes = encode(message);
        for (int at = 0; at < Math.min(bytes.length, 300); at++) {
            byte[] cut = Arrays.copyOf(bytes, at);
            byte[] flipped = bytes.clone();
            flipped[at] ^= 0x40;
            for (byte[] damaged : new byte[][] {cut, flipped}) {
                try {
                    assertThat(EtcdCodec.decode(damaged)).isNotNull();
                } catch (IllegalArgumentException e) {
                    assertThat(e.getMessage()).isNotEmpty();
                }
            }
        }
    }

    @Test
    void encodesFieldsThatEtcdRequires() throws Exception {
        Message transfer = Message.parseFrom(encode(new VoteRequest(A, B, 9, false, 10, 11, true)));
        assertThat(transfer.getContext().toStringUtf8()).isEqualTo("CampaignTransfer");
        Message refused = Message.parseFrom(encode(new AppendResponse(A, B, 9, 10, true, 11, 12)));
        assertThat(refused.getRejectHint()).isEqualTo(11);
        assertThat(refused.getLogTerm()).isEqualTo(12);
        InstallSnapshot install = new InstallSnapshot(A, B, 9, new Snapshot(10, 11, ConfState.ofVoters(A), LARGE));
        byte[] announced = join(EtcdCodec.encode(install, UnaryOperator.identity(), "members".getBytes(US_ASCII)));
        assertThat(Message.parseFrom(announced).getSnapshot().getData().toStringUtf8())
                .isEqualTo("members");
    }

    @Test
    void entriesAreTranslated() throws InvalidProtocolBufferException {
        Append append = new Append(A, B, 301, 69999, 299, 69000, ENTRIES);
        UnaryOperator<Entry> json = entry -> entry.type().changesMembership()
                ? new Entry(entry.term(), entry.index(), entry.type(), new byte[] {'{'})
                : entry;
        Message read = Message.parseFrom(join(EtcdCodec.encode(append, json, Entry.NO_DATA)));
        assertThat(read.getEntries(0).getData().size()).isEqualTo(3);
        assertThat(read.getEntries(1).getData().toStringUtf8()).isEqualTo("{");
        assertThat(read.getEntries(1).getIndex()).isEqualTo(70001);
    }

    @Test
    void rejectsEtcdLocalMessageTypes() {
        for (MessageType type : List.of(MessageType.MsgHup, MessageType.MsgForgetLeader, MessageType.MsgStorageApply)) {
            byte[] bytes = Message.newBuilder().setType(type).build().toByteArray();
            assertThatThrownBy(() -> EtcdCodec.decode(bytes)).isInstanceOf(IllegalArgumentException.class);
        }
        byte[] read = Message.newBuilder()
                .setType(MessageType.MsgReadIndex)
                .addEntries(dev.quoin.protocol.raft.Entry.newBuilder().setData(ByteString.copyFromUtf8("x")))
                .build()
                .toByteArray();
        assertThatThrownBy(() -> EtcdCodec.decode(read)).hasMessage("etcd read index message has no request ID");
    }

    private static byte[] encode(PeerMessage message) {
        return join(EtcdCodec.encode(message, UnaryOperator.identity(), Entry.NO_DATA));
    }

    private static byte[] join(List<byte[]> parts) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        parts.forEach(joined::writeBytes);
        return joined.toByteArray();
    }

    /** Formats a message for comparison, because records compare arrays by identity. */
    private static String text(PeerMessage message) {
        String entries = message instanceof Append append ? data(append.entries()) : "";
        return message.toString().replaceAll("\\[B@[0-9a-f]+", "bytes") + entries;
    }

    private static String data(List<Entry> entries) {
        return entries.stream()
                .map(entry -> Arrays.toString(entry.data()))
                .toList()
                .toString();
    }
}
