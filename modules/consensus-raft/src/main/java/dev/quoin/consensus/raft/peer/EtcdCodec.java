package dev.quoin.consensus.raft.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.MessageType;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Propose;
import dev.quoin.consensus.raft.algorithm.message.ReadIndex;
import dev.quoin.consensus.raft.algorithm.message.ReadIndexResponse;
import dev.quoin.consensus.raft.algorithm.message.TimeoutNow;
import dev.quoin.consensus.raft.algorithm.message.TransferLeader;
import dev.quoin.consensus.raft.algorithm.message.VoteRequest;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Converts messages to and from etcd's {@code raftpb.Message}. Quoin's extensions are omitted. The omission has only
 * two effects, and both are safe: a quiet append gets a response like any other append, and a vote rejection carries no
 * commit index.
 */
public final class EtcdCodec {
    /** The context that marks a vote request as part of a leadership transfer. */
    private static final byte[] TRANSFER = "CampaignTransfer".getBytes(US_ASCII);

    private EtcdCodec() {}

    /**
     * Encodes a message as parts to be sent in order. Large payloads are not copied.
     *
     * @param forEtcd converts entries to the form that etcd reads
     * @param announcement the data that accompanies a snapshot
     */
    public static List<byte[]> encode(PeerMessage message, UnaryOperator<Entry> forEtcd, byte[] announcement) {
        WireWriter out = new WireWriter();
        out.optionalVarintField(EtcdFields.TYPE, message.type().code());
        out.optionalVarintField(EtcdFields.TO, message.to());
        out.optionalVarintField(EtcdFields.FROM, message.from());
        out.optionalVarintField(EtcdFields.TERM, message.term());
        switch (message) {
            case Propose m -> entries(out, m.entries(), forEtcd);
            case Append m -> {
                out.optionalVarintField(EtcdFields.LOG_TERM, m.prevTerm());
                out.optionalVarintField(EtcdFields.INDEX, m.prevIndex());
                entries(out, m.entries(), forEtcd);
                out.optionalVarintField(EtcdFields.COMMIT, m.commit());
            }
            case AppendResponse m -> {
                out.optionalVarintField(EtcdFields.LOG_TERM, m.hintTerm());
                out.optionalVarintField(EtcdFields.INDEX, m.index());
                out.optionalFlagField(EtcdFields.REJECT, m.reject());
                out.optionalVarintField(EtcdFields.REJECT_HINT, m.hintIndex());
            }
            case VoteRequest m -> {
                out.optionalVarintField(EtcdFields.LOG_TERM, m.lastTerm());
                out.optionalVarintField(EtcdFields.INDEX, m.lastIndex());
                out.optionalBytesField(EtcdFields.CONTEXT, m.transfer() ? TRANSFER : Entry.NO_DATA);
            }
            case VoteResponse m -> out.optionalFlagField(EtcdFields.REJECT, m.reject());
            case InstallSnapshot m ->
                out.optionalBytesField(EtcdFields.SNAPSHOT, SnapshotFields.encode(m.snapshot(), announcement));
            case Heartbeat m -> {
                out.optionalVarintField(EtcdFields.COMMIT, m.commit());
                out.optionalBytesField(EtcdFields.CONTEXT, EtcdFields.toEightBytesOrEmpty(m.readContext()));
            }
            case HeartbeatResponse m ->
                out.optionalBytesField(EtcdFields.CONTEXT, EtcdFields.toEightBytesOrEmpty(m.readContext()));
            case ReadIndex m -> entry(out, Entry.proposal(EtcdFields.toEightBytes(m.requestId())));
            case ReadIndexResponse m -> {
                out.optionalVarintField(EtcdFields.INDEX, m.index());
                entry(out, Entry.proposal(EtcdFields.toEightBytes(m.requestId())));
            }
            case TransferLeader m -> {}
            case TimeoutNow m -> {}
        }
        return out.parts();
    }

    private static void entries(WireWriter out, List<Entry> entries, UnaryOperator<Entry> forEtcd) {
        for (int i = 0; i < entries.size(); i++) {
            entry(out, forEtcd.apply(entries.get(i)));
        }
    }

    private static void entry(WireWriter out, Entry entry) {
        out.beginMessageField(EtcdFields.ENTRIES, entry.encodedSize());
        out.varintField(EtcdFields.ENTRY_TYPE, entry.type().code());
        out.varintField(EtcdFields.ENTRY_TERM, entry.term());
        out.varintField(EtcdFields.ENTRY_INDEX, entry.index());
        out.optionalBytesField(EtcdFields.ENTRY_DATA, entry.data());
    }

    /**
     * Decodes a message from etcd.
     *
     * @throws IllegalArgumentException if the bytes are malformed or the type is not a peer message
     */
    public static PeerMessage decode(byte[] bytes) {
        EtcdFields m = new EtcdFields(bytes);
        return switch (m.type) {
            case PROPOSE -> new Propose(m.from, m.to, m.entries);
            case APPEND -> new Append(m.from, m.to, m.term, m.index, m.logTerm, m.commit, m.entries);
            case APPEND_RESPONSE ->
                m.reject
                        ? new AppendResponse(m.from, m.to, m.term, m.index, true, m.rejectHint, m.logTerm)
                        : AppendResponse.accepted(m.from, m.to, m.term, m.index);
            case VOTE, PRE_VOTE ->
                new VoteRequest(
                        m.from,
                        m.to,
                        m.term,
                        m.type == MessageType.PRE_VOTE,
                        m.index,
                        m.logTerm,
                        Arrays.equals(m.context, TRANSFER));
            case VOTE_RESPONSE, PRE_VOTE_RESPONSE ->
                new VoteResponse(m.from, m.to, m.term, m.type == MessageType.PRE_VOTE_RESPONSE, m.reject, 0, 0);
            case SNAPSHOT -> new InstallSnapshot(m.from, m.to, m.term, m.snapshot);
            case HEARTBEAT -> new Heartbeat(m.from, m.to, m.term, m.commit, m.contextNumber());
            case HEARTBEAT_RESPONSE -> new HeartbeatResponse(m.from, m.to, m.term, m.contextNumber());
            case TRANSFER_LEADER -> new TransferLeader(m.from, m.to, m.term);
            case TIMEOUT_NOW -> new TimeoutNow(m.from, m.to, m.term);
            case READ_INDEX -> new ReadIndex(m.from, m.to, m.readId());
            case READ_INDEX_RESPONSE -> new ReadIndexResponse(m.from, m.to, m.term, m.index, m.readId());
            case STORAGE_APPEND, STORAGE_APPENDED, STORAGE_APPLY, STORAGE_APPLIED ->
                throw new IllegalArgumentException("unexpected local message type " + m.type);
        };
    }
}
