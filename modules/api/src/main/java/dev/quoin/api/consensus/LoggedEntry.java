package dev.quoin.api.consensus;

import java.util.List;

/**
 * An entry as stored in a log, committed or not.
 *
 * @param index the log index
 * @param term the term in which the entry was proposed; 0 in an engine without terms
 * @param kind the entry type
 * @param changes the membership changes, in order, each with its context; empty for a command and for the entry that
 *     leaves a joint configuration
 * @param data for a command, the proposed bytes, which are empty for a new leader's no-op entry; for membership
 *     changes, opaque engine-specific bytes. The array must not be modified.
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
