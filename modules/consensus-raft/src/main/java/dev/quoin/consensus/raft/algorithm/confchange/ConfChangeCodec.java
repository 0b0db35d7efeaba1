package dev.quoin.consensus.raft.algorithm.confchange;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.wire.WireReader;
import dev.quoin.consensus.raft.algorithm.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes membership change entries, byte for byte as etcd writes them, so that a log can be read by etcd's
 * users and tools. There are two forms: the older form ({@link EntryType#CONF_CHANGE}) holds one change, and the newer
 * form holds any number of changes.
 */
public final class ConfChangeCodec {
    private ConfChangeCodec() {}

    /**
     * Creates a proposal in the newer form. A proposal to leave a joint configuration is encoded with empty data, so
     * that no size limit can block it.
     */
    public static Entry proposal(ConfChange change) {
        byte[] data = change.leavesJoint() && change.context().length == 0 ? Entry.NO_DATA : encode(change);
        return new Entry(0, 0, EntryType.CONF_CHANGE_V2, data);
    }

    /**
     * Creates a proposal in the older form, which etcd uses for single-member changes.
     *
     * @param id the ID by which the proposer recognizes the entry
     */
    public static Entry singleProposal(long id, SingleChange change, byte[] context) {
        WireWriter out = new WireWriter();
        // etcd writes the fields in field number order. It writes zero values too, but omits an empty context.
        out.varintField(1, id);
        out.varintField(2, change.type().code());
        out.varintField(3, change.nodeId());
        out.optionalBytesField(4, context);
        return new Entry(0, 0, EntryType.CONF_CHANGE, out.toByteArray());
    }

    /**
     * Decodes an entry of either form.
     *
     * @throws ConfChangeException if the data is damaged
     */
    public static ConfChange decode(Entry entry) {
        return switch (entry.type()) {
            case CONF_CHANGE -> decodeSingle(entry.data());
            case CONF_CHANGE_V2 -> decodeAny(entry.data());
            case NORMAL -> throw new ConfChangeException("entry " + entry.index() + " does not change the membership");
        };
    }

    /** Returns the proposal ID of an entry in the older form, or 0 if it has none. */
    public static long proposalId(Entry entry) {
        WireReader in = reader(entry.data());
        long id = 0;
        while (nextField(in)) {
            id = in.field() == 1 ? in.requireValue() : id;
        }
        return id;
    }

    private static byte[] encode(ConfChange change) {
        WireWriter out = new WireWriter();
        out.varintField(1, change.transition().code());
        for (SingleChange single : change.changes()) {
            WireWriter inner = new WireWriter();
            inner.varintField(1, single.type().code());
            inner.varintField(2, single.nodeId());
            out.optionalBytesField(2, inner.toByteArray());
        }
        out.optionalBytesField(3, change.context());
        return out.toByteArray();
    }

    private static ConfChange decodeSingle(byte[] data) {
        WireReader in = reader(data);
        ChangeType type = ChangeType.ADD_NODE;
        long nodeId = 0;
        byte[] context = Entry.NO_DATA;
        while (nextField(in)) {
            switch (in.field()) {
                // Checked here, so that the leader appends no entry on which proposalId fails.
                case 1 -> in.requireValue();
                case 2 -> type = ChangeType.ofCode(in.requireValue());
                case 3 -> nodeId = in.requireValue();
                case 4 -> context = in.requireBytes();
                default -> {}
            }
        }
        return new ConfChange(Transition.AUTO, List.of(new SingleChange(type, nodeId)), context);
    }

    private static ConfChange decodeAny(byte[] data) {
        WireReader in = reader(data);
        Transition transition = Transition.AUTO;
        List<SingleChange> changes = new ArrayList<>();
        byte[] context = Entry.NO_DATA;
        while (nextField(in)) {
            switch (in.field()) {
                case 1 -> transition = Transition.ofCode(in.requireValue());
                case 2 -> changes.add(decodeOne(in.requireBytes()));
                case 3 -> context = in.requireBytes();
                default -> {}
            }
        }
        return new ConfChange(transition, changes, context);
    }

    private static SingleChange decodeOne(byte[] data) {
        WireReader in = reader(data);
        ChangeType type = ChangeType.ADD_NODE;
        long nodeId = 0;
        while (nextField(in)) {
            switch (in.field()) {
                case 1 -> type = ChangeType.ofCode(in.requireValue());
                case 2 -> nodeId = in.requireValue();
                default -> {}
            }
        }
        return new SingleChange(type, nodeId);
    }

    private static WireReader reader(byte[] data) {
        return new WireReader(
                data, 0, data.length, problem -> new ConfChangeException("damaged membership change: " + problem));
    }

    /**
     * Advances to the next field. A membership change has no fixed-width fields, so a fixed-width field indicates
     * corruption. Any other unknown field is skipped, regardless of its field number, because a stored log may contain
     * such fields.
     */
    private static boolean nextField(WireReader in) {
        boolean found = in.nextFieldWithAnyNumber();
        if (found && in.isFixedWidthField()) {
            throw in.damaged("fixed-width field " + in.field());
        }
        return found;
    }
}
