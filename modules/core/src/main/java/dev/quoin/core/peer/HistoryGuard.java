package dev.quoin.core.peer;

import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps different histories apart between a restore and the publication of the members' data directory IDs. From then
 * on, {@link DirectoryIdGuard} does so. Thread-safe.
 *
 * <p>Each message to a restored member that has not published its directory ID follows an <em>announcement</em>, which
 * holds a <em>mark</em> of the sender's history. An announcement is shorter than a message header, so releases without
 * history IDs drop it and accept the message. The invariants are:
 *
 * <ul>
 *   <li>Until it is confirmed, a restored member accepts only messages that have its own directory ID, or whose sender
 *       has announced its history's mark or was {@link #verified}. Members of another history therefore get no vote
 *       from it, and can send it neither entries nor a snapshot.
 *   <li>A member accepts a mark only if it has that history, or none. In the second case it has no data to lose, and
 *       the leader sends it a snapshot.
 *   <li>A member without a history returns a mark only while it has no member list. It cannot lead in that state.
 *   <li>An empty member that has found a peer with a restored history counts as restored, so it cannot elect an empty
 *       founder.
 * </ul>
 */
public final class HistoryGuard {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryGuard.class);
    private static final byte VERSION = 1;
    private static final int ANNOUNCEMENT_BYTES = 1 + Long.BYTES + Integer.BYTES;
    private static final int NO_MARK = 0;
    private static final int MAX_SENDERS = 1024;

    /** The term of a restored state. */
    private static final long RESTORED_TERM = 1;

    /**
     * Identifies the sender of a message by its member ID and its data directory ID.
     *
     * @param directoryId the data directory ID, or 0 if the message has none. Messages from etcd members have none
     */
    public record Sender(long memberId, long directoryId) {}

    private final Store store;
    private final long memberId;
    private final boolean joinsRestore;
    private final Set<Long> refused = ConcurrentHashMap.newKeySet();
    private final Map<Sender, Integer> marks = new ConcurrentHashMap<>();

    /** The senders of unmarked messages, and whether each was verified. */
    private final Map<Sender, Boolean> unmarked = new ConcurrentHashMap<>();

    private volatile int receivedMark;

    /** Becomes true once and stays true, so that a running cluster reads no state for a message. */
    private volatile boolean confirmed;

    private volatile boolean mayAwaitBump = true;

    /**
     * Creates a guard.
     *
     * @param joinsRestore true if this member must get its first data from a restored member
     */
    public HistoryGuard(Store store, long memberId, boolean joinsRestore) {
        this.store = store;
        this.memberId = memberId;
        this.joinsRestore = joinsRestore;
    }

    private static int mark(ClusterHistory history) {
        int high = (int) (history.id() >>> Integer.SIZE);
        return high == NO_MARK ? 1 : high;
    }

    /** Returns the announcement for a receiver whose directory ID is unknown, or null if it needs none. */
    byte @Nullable [] announcement(long receiver, long ownDirectoryId) {
        int mark = markFor(receiver);
        if (mark == NO_MARK) {
            return null;
        }
        // A verified peer may run this release on data without a restored history. It would refuse the mark.
        boolean withdrawn = unmarked.entrySet().stream()
                .anyMatch(entry -> entry.getValue() && entry.getKey().memberId() == receiver);
        return ByteBuffer.allocate(ANNOUNCEMENT_BYTES)
                .put(VERSION)
                .putLong(ownDirectoryId)
                .putInt(withdrawn ? NO_MARK : mark)
                .array();
    }

    private int markFor(long receiver) {
        try (StoreView view = store.openView()) {
            ClusterHistory history = ClusterHistory.of(view.backend());
            if (history == null) {
                return ClusterTable.members(view.backend()).isEmpty() ? receivedMark : NO_MARK;
            }
            return ClusterHistory.awaits(view.backend(), receiver) ? mark(history) : NO_MARK;
        }
    }

    /** Records an announcement, and ignores any other message. */
    void announced(long from, byte[] message) {
        if (message.length != ANNOUNCEMENT_BYTES || message[0] != VERSION) {
            return;
        }
        ByteBuffer fields = ByteBuffer.wrap(message, 1, ANNOUNCEMENT_BYTES - 1);
        Sender sender = new Sender(from, fields.getLong());
        if (marks.size() < MAX_SENDERS || marks.containsKey(sender)) {
            marks.put(sender, fields.getInt());
        }
    }

    /** Returns true if a message is accepted that does not have this member's directory ID. */
    boolean admits(long from, long directoryId) {
        if (confirmed && marks.isEmpty() && !awaitsBump()) {
            return true;
        }
        Sender sender = new Sender(from, directoryId);
        int mark = marks.getOrDefault(sender, NO_MARK);
        return mark == NO_MARK ? admitsUnmarked(sender) : admitsMark(sender, mark);
    }

    private boolean admitsMark(Sender sender, int mark) {
        unmarked.remove(sender);
        ClusterHistory history = history();
        if (history == null) {
            receivedMark = mark;
            return true;
        }
        if (history.restored() && mark(history) == mark) {
            return true;
        }
        refuse(
                sender.memberId(),
                "it has another history ID: it was restored from another snapshot, or to another revision");
        return false;
    }

    private boolean admitsUnmarked(Sender sender) {
        if (awaitsBump()) {
            refuse(sender.memberId(), "it has no history ID, and may be unable to raise the revision");
            return false;
        }
        if (!isUnconfirmed() || unmarked.getOrDefault(sender, false)) {
            return true;
        }
        if (history() == null) {
            refuse(sender.memberId(), "it has no history ID");
        } else if (unmarked.size() < MAX_SENDERS) {
            unmarked.putIfAbsent(sender, false);
        }
        return false;
    }

    /** Returns true while a restored state has its {@link RecoveryMark}. An etcd member would ignore the bump. */
    private boolean awaitsBump() {
        if (mayAwaitBump) {
            ClusterHistory history = history();
            mayAwaitBump = history != null && history.restored() && RecoveryMark.read(store) != RecoveryMark.NONE;
        }
        return mayAwaitBump;
    }

    /** Returns the senders whose messages are dropped until they are {@link #verified}. */
    public Set<Sender> unverified() {
        Set<Sender> senders = ConcurrentHashMap.newKeySet();
        unmarked.forEach((sender, verified) -> {
            if (!verified) {
                senders.add(sender);
            }
        });
        return senders;
    }

    /** Accepts the messages of a sender that has no history ID, but was restored to the same state as this member. */
    public void verified(Sender sender) {
        unmarked.replace(sender, true);
    }

    /**
     * Returns true if this member's history began with a restore. A sender that has no directory ID on record, and
     * expects another one from this member, then has the data from before the restore, and must not stop this member.
     * The same happens if this member was restored twice, and the two cases cannot be told apart here.
     */
    boolean refusesUnknown(long sender) {
        ClusterHistory history = history();
        if (history == null || !history.restored()) {
            return false;
        }
        if (refused.add(sender)) {
            LOG.atError()
                    .addKeyValue("remote-peer-id", Long.toHexString(sender))
                    .log("dropping the messages of a member that has another history, or that knows this member with"
                            + " another data directory: if the other members serve the right data, empty this member's"
                            + " data directory and start it with --auto-repair, or remove the member and add it again;"
                            + " otherwise restore the members that kept their old data");
        }
        return true;
    }

    /** Returns true if this member was restored, and has applied no entry from a leader of its history yet. */
    public boolean isUnconfirmed() {
        if (confirmed) {
            return false;
        }
        try (StoreView view = store.openView()) {
            if ((view.term() <= RESTORED_TERM && ClusterHistory.awaits(view.backend(), memberId))
                    || (joinsRestore && ClusterHistory.of(view.backend()) == null)) {
                return true;
            }
        }
        confirmed = true;
        return false;
    }

    private @Nullable ClusterHistory history() {
        try (StoreView view = store.openView()) {
            return ClusterHistory.of(view.backend());
        }
    }

    /** Logs why the messages of a member are dropped, once for each member. */
    public void refuse(long sender, String reason) {
        if (refused.add(sender)) {
            LOG.atError()
                    .addKeyValue("remote-peer-id", Long.toHexString(sender))
                    .addKeyValue("reason", reason)
                    .addKeyValue("local-revision", store.revision())
                    .log("dropping the messages of a member that has another history, or that cannot prove the same"
                            + " one: if the other members serve the right data, move this member's data directory away"
                            + " and start it with --initial-cluster-state existing; otherwise stop them, move their"
                            + " data directories away, and restore them from the same snapshot with the same tool and flags;"
                            + " by default, quoinutl raises the revision and etcdutl does not, so pass the same"
                            + " --bump-revision to both");
        }
    }
}
