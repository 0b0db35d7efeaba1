package dev.quoin.api.consensus;

import java.util.List;

/**
 * An entry as stored in a log, committed or not.
 *
 * @param index the log index
 * @param term the term in which the entry was proposed; 0 in an engine without terms
 * @param kind the entry type
 * @param changes the membership changes, in order, each with its context. The list is empty if the entry is a command
 *     or ends a joint configuration.
 * @param data the proposed bytes if the entry is a command, or opaque engine-specific bytes if the entry changes the
 *     membership. The array is empty for a new leader's no-op entry. It must not be modified.
 */
public record LoggedEntry(long index, long term, Kind kind, List<MemberChange> changes, byte[] data) {
    /** The kinds of entries. */
    public enum Kind {
        /** A command. */
        COMMAND,
        /** Membership changes. */
        MEMBER_CHANGES
    }

    /** Copies the list. */
    public LoggedEntry {
        changes = List.copyOf(changes);
    }
}
