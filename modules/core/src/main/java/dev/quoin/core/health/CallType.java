package dev.quoin.core.health;

import dev.quoin.core.auth.rules.MethodRules.StreamKind;

/** The kinds of calls that {@link CallTable} distinguishes. */
public enum CallType {
    /** A unary call that concerns only this member, such as its status. */
    LOCAL,
    /** A check of the gRPC health service. */
    HEALTH_CHECK,
    /** A list of the alarms, on which {@code etcdctl endpoint health} relies. */
    ALARM_LIST,
    SERIALIZABLE_READ,
    /** A linearizable read or a write. */
    RELAYABLE,
    FIRST_LOGIN,
    /** A login with an old token. etcd's Go client sends one before each stream. */
    REPEATED_LOGIN,
    /** A unary call that needs the cluster, but may wait indefinitely or concerns this member's leadership. */
    UNRELAYED,
    /** The read barrier that identifies an external user, before the user's call is admitted. */
    IDENTIFICATION,
    /** A stream of the gRPC health service. Clients take its end for a failed check. */
    HEALTH_WATCH,
    /** A stream that needs no new entries. */
    PLAIN_STREAM,
    RANGE_STREAM,
    SNAPSHOT,
    OBSERVE,
    WATCH,
    RENEWALS;

    /** Returns the type of a stream. */
    public static CallType of(StreamKind kind) {
        return switch (kind) {
            case PLAIN -> PLAIN_STREAM;
            case READ -> RANGE_STREAM;
            case BACKUP -> SNAPSHOT;
            case EVENTS -> OBSERVE;
            case WATCH -> WATCH;
            case RENEWALS -> RENEWALS;
        };
    }

    /** Returns true if the call needs no more entries once its response has begun. */
    public boolean isDownload() {
        return this == RANGE_STREAM || this == SNAPSHOT;
    }

    boolean needsCluster() {
        return switch (this) {
            case LOCAL, HEALTH_CHECK, ALARM_LIST, SERIALIZABLE_READ, HEALTH_WATCH, PLAIN_STREAM, SNAPSHOT -> false;
            case RELAYABLE, FIRST_LOGIN, REPEATED_LOGIN, UNRELAYED, IDENTIFICATION -> true;
            case RANGE_STREAM, OBSERVE, WATCH, RENEWALS -> true;
        };
    }
}
