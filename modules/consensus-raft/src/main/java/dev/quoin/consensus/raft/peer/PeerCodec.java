package dev.quoin.consensus.raft.peer;

import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.MessageType;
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
import dev.quoin.consensus.raft.algorithm.wire.WireReader;
import dev.quoin.consensus.raft.algorithm.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes peer messages in Quoin's wire format.
 *
 * <p>Earlier releases reject unknown message types and additional fields. A bound proposal therefore has a type of its
 * own, which they cannot mistake for a proposal to forward. A leader announces that it accepts this type by padding the
 * term of its appends and heartbeats, which earlier releases read as the same number. Padding the commit index of a
 * heartbeat announces that followers may repeat such proposals.
 */
public final class PeerCodec {
    /** The first byte of every message. */
    public static final int VERSION = 1;

    private static final int MIN_ENTRY_BYTES = 4;
    private static final int BOUND_PROPOSAL = 64;

    private static final List<MessageType> TYPES = List.of(MessageType.values());

    private PeerCodec() {}

    /**
     * A decoded message with its proposal number.
     *
     * @param message the message
     * @param number the unique number of a proposal, used to detect duplicates; 0 for other messages, whose duplicates
     *     are harmless
     * @param acceptsBound true if the sender leads the term of the message, and accepts proposals that are bound to it
     * @param acceptsRepeats true if that leader also accepts each proposal number at most once
     */
    public record Numbered(PeerMessage message, long number, boolean acceptsBound, boolean acceptsRepeats) {}

    /**
     * Encodes a message as parts to be sent in order. Large payloads are not copied.
     *
     * @param number the proposal number; ignored for other messages
     */
    public static List<byte[]> encode(PeerMessage message, long number) {
        WireWriter out = new WireWriter();
        out.octet(VERSION);
        long boundTerm = message instanceof Propose proposal ? proposal.boundTerm() : 0;
        out.octet(boundTerm != 0 ? BOUND_PROPOSAL : message.type().code());
        out.fixed(message.from());
        out.fixed(message.to());
        if (isFromLeader(message.type())) {
            out.paddedVarint(message.term());
        } else {
            out.varint(boundTerm != 0 ? boundTerm : message.term());
        }
        switch (message) {
            case Propose m -> {
                out.fixed(number);
                putEntries(m.entries(), out);
            }
            case Append m -> {
                put(out, m.prevIndex(), m.prevTerm(), m.commit());
                putEntries(m.entries(), out);
                putFlag(m.quiet(), out);
            }
            case AppendResponse m -> {
                put(out, m.index(), m.hintIndex(), m.hintTerm());
                putFlag(m.reject(), out);
            }
            case VoteRequest m -> {
                put(out, m.lastIndex(), m.lastTerm());
                putFlag(m.transfer(), out);
            }
            case VoteResponse m -> {
                putFlag(m.reject(), out);
                put(out, m.commit(), m.commitTerm());
            }
            case InstallSnapshot m -> putSnapshot(m.snapshot(), out);
            case Heartbeat m -> {
                out.paddedVarint(m.commit());
                out.varint(m.readContext());
            }
            case HeartbeatResponse m -> put(out, m.readContext());
            case ReadIndex m -> {
                out.fixed(m.requestId());
                put(out, m.followedTerm());
            }
            case ReadIndexResponse m -> {
                put(out, m.index());
                out.fixed(m.requestId());
            }
            case TransferLeader m -> {}
            case TimeoutNow m -> {}
        }
        return out.parts();
    }

    /**
     * Decodes a message.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Numbered decode(byte[] bytes) {
        return decode(ByteBuffer.wrap(bytes));
    }

    /**
     * Decodes a message in place, without retaining the buffer.
     *
     * @param bytes an array-backed buffer
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Numbered decode(ByteBuffer bytes) {
        int start = bytes.arrayOffset() + bytes.position();
        WireReader in = new WireReader(
                bytes.array(),
                start,
                start + bytes.remaining(),
                problem -> new IllegalArgumentException("damaged peer message: " + problem));
        int version = in.octet();
        if (version != VERSION) {
            throw new IllegalArgumentException("peer message of version " + version + ", this member knows " + VERSION);
        }
        int code = in.octet();
        MessageType type = code == BOUND_PROPOSAL ? MessageType.PROPOSE : typeOf(code);
        long from = in.fixed();
        long to = in.fixed();
        long term = in.varint();
        boolean acceptsBound = isFromLeader(type) && term != 0 && in.wasPadded();
        long number = type == MessageType.PROPOSE ? in.fixed() : 0;
        long commit = type == MessageType.HEARTBEAT ? in.varint() : 0;
        boolean acceptsRepeats = commit != 0 && in.wasPadded();
        PeerMessage message = code == BOUND_PROPOSAL
                ? new Propose(from, to, entries(in), term)
                : decode(type, from, to, term, commit, in);
        in.end();
        return new Numbered(message, number, acceptsBound, acceptsRepeats);
    }

    private static boolean isFromLeader(MessageType type) {
        return type == MessageType.APPEND || type == MessageType.HEARTBEAT;
    }

    private static PeerMessage decode(
            MessageType type, long from, long to, long term, long heartbeatCommit, WireReader in) {
        return switch (type) {
            case PROPOSE -> new Propose(from, to, entries(in));
            case APPEND -> new Append(from, to, term, in.varint(), in.varint(), in.varint(), entries(in), in.flag());
            case APPEND_RESPONSE -> appendResponse(from, to, term, in);
            case VOTE, PRE_VOTE ->
                new VoteRequest(from, to, term, type == MessageType.PRE_VOTE, in.varint(), in.varint(), in.flag());
            case VOTE_RESPONSE, PRE_VOTE_RESPONSE ->
                new VoteResponse(
                        from, to, term, type == MessageType.PRE_VOTE_RESPONSE, in.flag(), in.varint(), in.varint());
            case SNAPSHOT -> new InstallSnapshot(from, to, term, snapshot(in));
            case HEARTBEAT -> new Heartbeat(from, to, term, heartbeatCommit, in.varint());
            case HEARTBEAT_RESPONSE -> new HeartbeatResponse(from, to, term, in.varint());
            case TRANSFER_LEADER -> new TransferLeader(from, to, term);
            case TIMEOUT_NOW -> new TimeoutNow(from, to, term);
            case READ_INDEX -> new ReadIndex(from, to, in.fixed(), in.varint());
            case READ_INDEX_RESPONSE -> new ReadIndexResponse(from, to, term, in.varint(), in.fixed());
            case STORAGE_APPEND, STORAGE_APPENDED, STORAGE_APPLY, STORAGE_APPLIED ->
                throw in.damaged("unexpected local message type " + type);
        };
    }

    private static AppendResponse appendResponse(long from, long to, long term, WireReader in) {
        long index = in.varint();
        long hintIndex = in.varint();
        long hintTerm = in.varint();
        return new AppendResponse(from, to, term, index, in.flag(), hintIndex, hintTerm);
    }

    private static MessageType typeOf(int code) {
        for (MessageType type : TYPES) {
            if (type.code() == code) {
                return type;
            }
        }
        throw new IllegalArgumentException("damaged peer message: unknown kind " + code);
    }

    private static void put(WireWriter out, long... numbers) {
        for (long number : numbers) {
            out.varint(number);
        }
    }

    private static void putFlag(boolean flag, WireWriter out) {
        out.octet(flag ? 1 : 0);
    }

    private static void putEntries(List<Entry> entries, WireWriter out) {
        out.varint(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            put(out, entry.term(), entry.index());
            out.octet(entry.type().code());
            out.data(entry.data());
        }
    }

    private static List<Entry> entries(WireReader in) {
        int count = in.count(MIN_ENTRY_BYTES);
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(new Entry(in.varint(), in.varint(), EntryType.ofCode(in.octet()), in.data()));
        }
        return entries;
    }

    private static void putSnapshot(Snapshot snapshot, WireWriter out) {
        put(out, snapshot.index(), snapshot.term());
        ConfState members = snapshot.confState();
        putIds(members.voters(), out);
        putIds(members.votersOutgoing(), out);
        putIds(members.learners(), out);
        putIds(members.learnersNext(), out);
        putFlag(members.autoLeave(), out);
    }

    private static Snapshot snapshot(WireReader in) {
        long index = in.varint();
        long term = in.varint();
        ConfState members = new ConfState(ids(in), ids(in), ids(in), ids(in), in.flag());
        return new Snapshot(index, term, members, Entry.NO_DATA);
    }

    private static void putIds(IdSet ids, WireWriter out) {
        out.varint(ids.size());
        for (int i = 0; i < ids.size(); i++) {
            out.fixed(ids.get(i));
        }
    }

    private static IdSet ids(WireReader in) {
        long[] ids = new long[in.count(Long.BYTES)];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = in.fixed();
        }
        return IdSet.of(ids);
    }
}
