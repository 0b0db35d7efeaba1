package dev.quoin.ctl.discovery;

import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.mvcc.KeyValue;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The registered members, in order of registration. If too many members register, the cluster consists of those that
 * registered first.
 */
final class RegisteredMembers {
    private static final System.Logger LOG = System.getLogger(RegisteredMembers.class.getName());

    private final int size;
    private final List<Member> members = new ArrayList<>();

    private record Member(String key, String text, long created) {}

    /**
     * Creates an empty list.
     *
     * @param size the expected cluster size
     */
    RegisteredMembers(int size) {
        this.size = size;
    }

    void add(KeyValue entry) {
        String key = Bytes.raw(entry.getKey()).strip();
        String text = Bytes.raw(entry.getValue()).strip();
        if (text.indexOf('=') < 0) {
            LOG.log(Level.WARNING, "invalid peer info returned from discovery service: {0}: {1}", key, text);
        } else if (members.stream().noneMatch(member -> member.key.equals(key))) {
            members.add(new Member(key, text, entry.getCreateRevision()));
            members.sort(Comparator.comparingLong(Member::created));
            LOG.log(Level.INFO, "found peer from discovery service: {0}: {1}", key, text);
        }
    }

    boolean isComplete() {
        return members.size() >= size;
    }

    /** Returns true if the cluster is full and does not include the given member. */
    boolean isFullWithout(String key) {
        return isComplete() && members.stream().limit(size).noneMatch(member -> member.key.equals(key));
    }

    /** Returns the registered and expected member counts, for logging. */
    String progress() {
        return members.size() + " of " + size;
    }

    /** Returns the members in the format of {@code --initial-cluster}. */
    String cluster() {
        return String.join(",", members.stream().limit(size).map(Member::text).toList());
    }
}
