package dev.quoin.core.store;

import dev.quoin.api.storage.Table;
import java.util.List;

/** The tables of the store; {@code docs/internals/formats/core-tables.md} describes their records byte by byte. */
public final class Tables {
    /** User key → the latest version, an encoded KeyValue. */
    public static final Table HEAD = new Table(0, "head");
    /** {@link HistoryKey} → a superseded version, or an empty value for a deletion. Read through {@link History}. */
    public static final Table HISTORY = new Table(1, "history", true);
    /** {@link LogRow} key (revision, user key) → the change of that key. */
    public static final Table LOG = new Table(2, "log", true);
    /** Lease ID → granted and remaining TTL. */
    public static final Table LEASE = new Table(3, "lease");
    /** Lease ID, user key → empty value. */
    public static final Table LEASE_KEY = new Table(4, "lease_key");
    /** Single values, see {@link StoreMeta}. */
    public static final Table META = new Table(5, "meta");
    /** Member ID → member. */
    public static final Table MEMBER = new Table(6, "member");
    /** Alarm type, member ID → one byte if the member raised the alarm automatically, otherwise an empty value. */
    public static final Table ALARM = new Table(7, "alarm");

    /** First key of a block of adjacent keys → the block's key count; see {@link BlockCounts}. */
    public static final Table COUNT = new Table(8, "count");

    /** Setting name → value: whether authentication is enabled, and the auth revision. */
    public static final Table AUTH = new Table(9, "auth");
    /** User name → user. */
    public static final Table AUTH_USER = new Table(10, "auth_user");
    /** Role name → role. */
    public static final Table AUTH_ROLE = new Table(11, "auth_role");

    /** All tables, in the order of their ordinals. */
    public static final List<Table> ALL =
            List.of(HEAD, HISTORY, LOG, LEASE, LEASE_KEY, META, MEMBER, ALARM, COUNT, AUTH, AUTH_USER, AUTH_ROLE);

    private Tables() {}
}
