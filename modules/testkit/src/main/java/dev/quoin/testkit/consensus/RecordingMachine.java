package dev.quoin.testkit.consensus;

import dev.quoin.api.consensus.AheadOfLog;
import dev.quoin.api.consensus.EngineNotes;
import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.consensus.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A state machine whose state is the list of all commands. It fails the test when an engine applies entries out of
 * order, applies one twice, or applies one while a snapshot is being installed.
 */
public final class RecordingMachine implements StateMachine {
    /**
     * The prefix that marks data as converted for an etcd member. The conversion adds this prefix to every membership
     * change, and to each command that starts with {@link #FORMER}.
     */
    public static final String FOR_ETCD = "for etcd: ";
    /** The prefix of commands that must be converted before they are sent to an etcd member. */
    public static final String FORMER = "former: ";
    /** Marks a snapshot in etcd's format. It precedes the number of commands. */
    private static final int ETCD_FORMAT_MARKER = -1;

    /** Precedes each note in a snapshot. */
    private static final int NOTE_MARKER = -2;

    private final Durable durable;
    private final List<String> leaders = new ArrayList<>();
    private final List<MemberChange> changes = new ArrayList<>();
    private final Map<Long, byte[]> previews = new HashMap<>();
    private final Map<Integer, byte[]> unwrittenNotes = new HashMap<>();
    private Map<Integer, byte[]> notes;
    private State state;
    private Consumer<String> onCommand = command -> {};
    private Predicate<MemberChange> veto = change -> false;
    private volatile long preferredSuccessor;
    private boolean installing;
    private boolean stateForEtcd;
    private long progress;
    private int snapshotsToDamage;

    /**
     * The state that survives a restart. It is updated by each call to {@link RecordingMachine#persist} and by each
     * snapshot installation.
     */
    public static final class Durable {
        private State state = new State(0, 0, Membership.empty(), List.of());

        private Map<Integer, byte[]> notes = Map.of();
        private boolean stages;
        private boolean runsAhead;
        private long logDurableIndex;
        private long announcedIndex;
        private long restoreId;

        /** Creates the state of a machine that has applied no entries. */
        public Durable() {}
    }

    /** @param commands all commands, each with its index */
    private record State(long index, long term, Membership membership, List<String> commands) {}

    /** Creates the state machine of a new process from the durable state of the previous one. */
    public RecordingMachine(Durable durable) {
        this.durable = durable;
        this.state = durable.state;
        this.notes = new TreeMap<>(durable.notes);
    }

    /**
     * Sets a listener that is called after each non-empty command is applied. At that point the command may be
     * acknowledged to a client.
     */
    public void onCommand(Consumer<String> listener) {
        onCommand = listener;
    }

    /** Sets the predicate that selects the membership changes to reject. */
    public void veto(Predicate<MemberChange> which) {
        veto = which;
    }

    /** Sets the member that {@link #chooseSuccessor} returns whenever it is a candidate. */
    public void preferSuccessor(long memberId) {
        preferredSuccessor = memberId;
    }

    @Override
    public long chooseSuccessor(List<Long> candidates) {
        long preferred = preferredSuccessor;
        return candidates.contains(preferred) ? preferred : candidates.getFirst();
    }

    /** Returns all commands in order, in the form {@code index:command}. */
    public List<String> commands() {
        return state.commands;
    }

    /** Returns the membership changes passed to this instance, including rejected ones. */
    public List<MemberChange> changes() {
        return changes;
    }

    /** Returns true if the state was installed from a snapshot in etcd's format. */
    public boolean hasStateForEtcd() {
        return stateForEtcd;
    }

    /** Returns the reported leader changes, each as {@code term:leader}. */
    public List<String> leaders() {
        return leaders;
    }

    /** Sets the result of {@link #restoreId} for this and future processes. */
    public void restoreId(long id) {
        durable.restoreId = id;
    }

    @Override
    public long restoreId() {
        return durable.restoreId;
    }

    /** Makes the state durable and returns its index. */
    public long persist() {
        durable.notes = Map.copyOf(notes);
        durable.state = state;
        return state.index;
    }

    /** Makes {@link #stagesSnapshots} return true in future processes, and in this one if it has not started. */
    public void stageSnapshots() {
        durable.stages = true;
    }

    /** Drops the last byte of each of the next {@code count} snapshots. */
    public void damageSnapshots(int count) {
        snapshotsToDamage = count;
    }

    @Override
    public boolean stagesSnapshots() {
        return durable.stages;
    }

    /** Offers {@link AheadOfLog} to the engine, from the member's next start. */
    public void runAheadOfLog() {
        durable.runsAhead = true;
    }

    @Override
    public Optional<AheadOfLog> aheadOfLog() {
        return !durable.runsAhead
                ? Optional.empty()
                : Optional.of(new AheadOfLog() {
                    @Override
                    public void announce(long durableIndex, long lastIndex) {
                        check(lastIndex > state.index, "an announcement of entries that are already applied");
                        durable.logDurableIndex = durableIndex;
                        durable.announcedIndex = lastIndex;
                    }

                    @Override
                    public OptionalLong termIfAheadOf(long lastLogIndex) {
                        return lastLogIndex >= durable.logDurableIndex && state.index <= durable.announcedIndex
                                ? OptionalLong.of(state.term)
                                : OptionalLong.empty();
                    }
                });
    }

    @Override
    public Optional<EngineNotes> notes() {
        return Optional.of(new EngineNotes() {
            @Override
            public void put(int slot, byte[] note) {
                check(slot >= 0 && slot < SLOTS && note.length <= 1024, "a note beyond the limits, in slot " + slot);
                unwrittenNotes.put(slot, note);
            }

            @Override
            public byte[] get(int slot) {
                return notes.getOrDefault(slot, new byte[0]);
            }
        });
    }

    /** Increments the counter that {@link #progress} returns. */
    public void makeProgress() {
        progress++;
    }

    @Override
    public long progress() {
        return progress;
    }

    @Override
    public long appliedIndex() {
        return state.index;
    }

    @Override
    public Membership membership() {
        return state.membership;
    }

    @Override
    public void apply(List<Entry> entries) {
        check(!entries.isEmpty(), "an empty batch");
        for (Entry entry : entries) {
            beginEntry(entry.index(), entry.term());
            List<String> commands = new ArrayList<>(state.commands);
            String command = new String(entry.command(), StandardCharsets.UTF_8);
            if (!command.isEmpty()) {
                commands.add(entry.index() + ":" + command);
            }
            state = new State(entry.index(), entry.term(), state.membership, commands);
            if (!command.isEmpty()) {
                onCommand.accept(command);
            }
        }
    }

    @Override
    public String applyChange(long index, long term, MemberChange change, Membership after) {
        beginEntry(index, term);
        boolean accepted = !veto.test(change);
        changes.add(change);
        state = new State(index, term, accepted ? after : state.membership, state.commands);
        return accepted ? "" : "vetoed: " + change.kind();
    }

    @Override
    public void applyMembership(long index, long term, Membership after) {
        beginEntry(index, term);
        state = new State(index, term, after, state.commands);
    }

    @Override
    public byte[] contextForEtcd(MemberChange change) {
        String context = new String(change.context(), StandardCharsets.UTF_8);
        return context.isEmpty() || context.startsWith(FOR_ETCD)
                ? change.context()
                : (FOR_ETCD + context).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] commandForEtcd(byte[] command, long member) {
        String text = new String(command, StandardCharsets.UTF_8);
        return text.startsWith(FORMER)
                ? (FOR_ETCD + member + " " + text.substring(FORMER.length())).getBytes(StandardCharsets.UTF_8)
                : command;
    }

    @Override
    public SnapshotSource openSnapshot() {
        check(!installing || durable.stages, "a snapshot opened while another one is being installed");
        Source source = new Source(state, notes, false);
        if (snapshotsToDamage > 0) {
            snapshotsToDamage--;
            source.bytes.limit(source.bytes.limit() - 1);
        }
        return source;
    }

    @Override
    public SnapshotSink beginInstall(SnapshotMeta meta) {
        check(!installing, "two snapshots installed at once");
        installing = true;
        return new Sink(meta);
    }

    @Override
    public void appended(long index, byte[] command) {
        previews.put(index, command);
    }

    /** Returns the commands that the engine has previewed, by index. */
    Map<Long, byte[]> previews() {
        return previews;
    }

    @Override
    public void leaderChanged(long term, long leaderId) {
        leaders.add(term + ":" + leaderId);
    }

    private void beginEntry(long index, long term) {
        check(!installing || durable.stages, "applied while a snapshot is being installed");
        check(index > state.index, "applied index " + index + " after " + state.index);
        check(term >= state.term, "applied term " + term + " after " + state.term);
        notes.putAll(unwrittenNotes);
        unwrittenNotes.clear();
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError("the engine violated the state machine contract: " + otherwise);
        }
    }

    /** A snapshot that serializes the state. */
    private static final class Source implements SnapshotSource {
        private final State state;
        private final SnapshotMeta meta;
        private final ByteBuffer bytes;
        private boolean open = true;

        Source(State state, Map<Integer, byte[]> notes, boolean forEtcd) {
            this.state = state;
            meta = new SnapshotMeta(state.index, state.term, state.membership);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (DataOutputStream data = new DataOutputStream(out)) {
                if (forEtcd) {
                    data.writeInt(ETCD_FORMAT_MARKER);
                }
                for (Map.Entry<Integer, byte[]> note : notes.entrySet()) {
                    data.writeInt(NOTE_MARKER);
                    data.writeInt(note.getKey());
                    data.writeInt(note.getValue().length);
                    data.write(note.getValue());
                }
                data.writeInt(state.commands.size());
                for (String command : state.commands) {
                    data.writeUTF(command);
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            bytes = ByteBuffer.wrap(out.toByteArray());
        }

        @Override
        public SnapshotMeta meta() {
            return meta;
        }

        @Override
        public SnapshotSource forEtcd() {
            return new Source(state, Map.of(), true);
        }

        @Override
        public int read(ByteBuffer target) {
            check(open, "read from a closed snapshot");
            if (!bytes.hasRemaining()) {
                return -1;
            }
            int length = Math.min(target.remaining(), bytes.remaining());
            target.put(bytes.slice(bytes.position(), length));
            bytes.position(bytes.position() + length);
            return length;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() {
            open = false;
        }
    }

    /** Receives a snapshot and replaces the state with it. */
    private final class Sink implements SnapshotSink {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final SnapshotMeta meta;

        private final Map<Integer, byte[]> received = new TreeMap<>();
        private List<String> commands = List.of();
        private boolean forEtcd;

        Sink(SnapshotMeta meta) {
            this.meta = meta;
        }

        @Override
        public void write(ByteBuffer part) {
            byte[] copy = new byte[part.remaining()];
            part.get(copy);
            bytes.writeBytes(copy);
        }

        @Override
        public void prepare() throws IOException {
            commands = new ArrayList<>();
            try (DataInputStream data = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
                int count = data.readInt();
                forEtcd = count == ETCD_FORMAT_MARKER;
                if (forEtcd) {
                    count = data.readInt();
                }
                for (; count == NOTE_MARKER; count = data.readInt()) {
                    received.put(data.readInt(), data.readNBytes(data.readInt()));
                }
                for (int i = 0; i < count; i++) {
                    commands.add(data.readUTF());
                }
                check(data.read() < 0, "a snapshot with bytes left over");
            }
        }

        @Override
        public void commit() throws IOException {
            check(meta.index() > state.index, "a snapshot installed that is older than the state");
            prepare();
            stateForEtcd = forEtcd;
            state = new State(meta.index(), meta.term(), meta.membership(), commands);
            notes = received;
            persist();
            installing = false;
        }

        @Override
        public void abort() {
            installing = false;
        }
    }
}
