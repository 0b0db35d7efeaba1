package dev.quoin.consensus.raft.algorithm.support;

import dev.quoin.consensus.raft.algorithm.RaftConfig;
import dev.quoin.consensus.raft.algorithm.RaftConfigBuilder;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Ready;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException;
import dev.quoin.consensus.raft.algorithm.log.MemoryStorage;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import dev.quoin.consensus.raft.algorithm.message.StorageApply;
import dev.quoin.consensus.raft.algorithm.message.VoteResponse;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One member with its storage, driven step by step. It records applied entries and can veto membership changes. */
public final class Peer {
    /** The election timeout in ticks. */
    public static final int ELECTION = 10;

    public final RaftNode node;

    /** The member's log. */
    public final MemoryStorage storage;

    /** The applied entries, in order. */
    public final List<Entry> applied = new ArrayList<>();

    /** The confirmed reads. */
    public final List<ReadState> reads = new ArrayList<>();

    /** Pending work for the member's log thread. Used only with asynchronous storage writes. */
    public final Queue<StorageAppend> appends = new ArrayDeque<>();

    /** Pending work for the member's apply thread. Used only with asynchronous storage writes. */
    public final Queue<StorageApply> applies = new ArrayDeque<>();

    /** Selects the membership changes that the state machine vetoes. */
    public Predicate<Entry> vetoes = entry -> false;

    private final boolean async;
    private List<PeerMessage> sent = new ArrayList<>();

    private Peer(RaftConfig config, MemoryStorage storage) {
        this.async = config.asyncStorageWrites();
        this.storage = storage;
        this.node = new RaftNode(config);
    }

    /** Starts a member from an existing log. */
    public static Peer restart(long id, MemoryStorage storage, Consumer<RaftConfigBuilder> settings) {
        RaftConfigBuilder builder = RaftConfig.builder(id, storage)
                .electionTick(ELECTION)
                .heartbeatTick(1)
                .randomInt(bound -> 0);
        settings.accept(builder);
        return new Peer(builder.build(), storage);
    }

    /** Creates a member with the given initial configuration. */
    public static Peer create(long id, ConfState members, Consumer<RaftConfigBuilder> settings) {
        return restart(id, logOf(members), settings);
    }

    /** Creates a log that starts with a snapshot at index 1 and term 1. The snapshot carries only the configuration. */
    public static MemoryStorage logOf(ConfState members) {
        MemoryStorage storage = new MemoryStorage();
        storage.applySnapshot(new Snapshot(1, 1, members, Entry.NO_DATA));
        storage.setHardState(new HardState(1, 0, 1));
        return storage;
    }

    /** Creates member 1 of voters 1 to 3. The test simulates the other two. */
    public static Peer oneOfThree(Consumer<RaftConfigBuilder> settings) {
        return create(1, ConfState.ofVoters(1, 2, 3), settings);
    }

    /**
     * Makes this member the leader with the vote of {@code voter}, and discards the messages sent during the election.
     */
    public Peer lead(long voter) {
        node.campaign();
        work();
        for (boolean preVote : new boolean[] {true, false}) {
            if (node.role() == (preVote ? Role.PRE_CANDIDATE : Role.CANDIDATE)) {
                long term = preVote ? node.term() + 1 : node.term();
                node.step(VoteResponse.granted(voter, node.id(), term, preVote));
                work();
            }
        }
        if (node.role() != Role.LEADER) {
            throw new AssertionError("not elected: " + node.role());
        }
        takeSent();
        return this;
    }

    /** Processes {@code Ready} batches until the member is idle. Also does the work of the log and apply threads. */
    public void work() {
        boolean busy = true;
        while (busy) {
            busy = takeReady();
            busy |= appendAll();
            busy |= applyAll();
        }
    }

    /** Takes all ready batches, and executes them if storage writes are synchronous. Returns true if there were any. */
    public boolean takeReady() {
        boolean any = false;
        while (node.hasReady()) {
            any = true;
            Ready ready = node.ready();
            reads.addAll(ready.readStates());
            if (async) {
                hand(ready);
            } else {
                write(ready.hardState(), ready.snapshot(), ready.entries());
                apply(ready.committedEntries());
                node.advance();
            }
            sent.addAll(ready.messages());
        }
        return any;
    }

    private void hand(Ready ready) {
        StorageAppend append = ready.append();
        if (append != null) {
            appends.add(append);
        }
        StorageApply apply = ready.apply();
        if (apply != null) {
            applies.add(apply);
        }
    }

    private boolean appendAll() {
        boolean any = !appends.isEmpty();
        while (!appends.isEmpty()) {
            appendOne();
        }
        return any;
    }

    private boolean applyAll() {
        boolean any = !applies.isEmpty();
        while (!applies.isEmpty()) {
            StorageApply work = applies.remove();
            apply(work.entries());
            node.step(work.response());
        }
        return any;
    }

    /** Executes the log thread's next request and delivers its responses. */
    public void appendOne() {
        respond(writeOne());
    }

    /** Executes the log thread's next request without responding. */
    public StorageAppend writeOne() {
        StorageAppend work = appends.remove();
        write(work.hardState(), work.snapshot(), work.entries());
        return work;
    }

    /** Delivers the responses of a request. */
    public void respond(StorageAppend work) {
        for (Message response : work.responses()) {
            if (response.to() == node.id()) {
                node.step(response);
            } else {
                sent.add((PeerMessage) response);
            }
        }
    }

    private void write(@Nullable HardState state, @Nullable Snapshot snapshot, List<Entry> entries) {
        if (state != null) {
            storage.setHardState(state);
        }
        if (snapshot != null) {
            storage.applySnapshot(snapshot);
        }
        storage.append(entries);
    }

    private void apply(List<Entry> entries) {
        for (Entry entry : entries) {
            applied.add(entry);
            if (entry.type().changesMembership() && !vetoes.test(entry)) {
                node.applyConfChange(ConfChangeCodec.decode(entry));
            }
        }
    }

    /** Applies entries and vetoes invalid membership changes, as every member does. */
    void applyOrVeto(List<Entry> entries) {
        for (Entry entry : entries) {
            try {
                apply(List.of(entry));
            } catch (ConfChangeException vetoed) {
                applied.add(entry);
            }
        }
    }

    /** Removes and returns the messages sent since the last call. */
    public List<PeerMessage> takeSent() {
        List<PeerMessage> taken = sent;
        sent = new ArrayList<>();
        return taken;
    }

    /** Processes all work and returns the sent messages of one type. */
    public <M extends PeerMessage> List<M> sent(Class<M> kind) {
        work();
        return takeSent().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Delivers a message and processes the resulting work. */
    public void receive(Message message) {
        node.step(message);
        work();
    }

    /** Advances the clock and processes the resulting work. */
    public void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            node.tick();
        }
        work();
    }

    /** Proposes a command. */
    public void propose(String command) {
        node.propose(command.getBytes(StandardCharsets.UTF_8));
        work();
    }

    /** Returns the commands that this member has applied. */
    public List<String> commands() {
        return applied.stream()
                .filter(entry -> !entry.type().changesMembership() && entry.data().length > 0)
                .map(entry -> new String(entry.data(), StandardCharsets.UTF_8))
                .toList();
    }
}
