package dev.quoin.core.auth.state;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.auth.Role;
import dev.quoin.protocol.auth.User;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The stored users, roles and settings. The three tables have the same rows as etcd's buckets {@code auth},
 * {@code authUsers} and {@code authRoles}, so a backup can copy the rows unchanged.
 */
public final class AuthRows {
    private static final byte[] ENABLED = "authEnabled".getBytes(US_ASCII);
    private static final byte[] REVISION = "authRevision".getBytes(US_ASCII);
    private static final byte[] ON = {1};
    private static final byte[] OFF = {0};

    private AuthRows() {}

    /** Returns true if authentication is enabled. */
    public static boolean enabled(ReadView view) {
        ByteBuffer value = view.get(Tables.AUTH, ENABLED);
        return value != null && value.remaining() == 1 && value.get(value.position()) == ON[0];
    }

    /** Turns authentication on or off. */
    public static void enabled(WriteTxn txn, boolean on) {
        txn.put(Tables.AUTH, ENABLED, on ? ON : OFF);
    }

    /** Returns the auth revision, or the first revision if none is stored. */
    public static long revision(ReadView view) {
        ByteBuffer value = view.get(Tables.AUTH, REVISION);
        if (value == null) {
            return Rules.FIRST_REVISION;
        }
        if (value.remaining() != Long.BYTES) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    "table auth is damaged: authRevision has " + value.remaining() + " bytes instead of 8");
        }
        return value.getLong(value.position());
    }

    /** Sets the auth revision. */
    public static void revision(WriteTxn txn, long revision) {
        txn.put(Tables.AUTH, REVISION, Keys.ofLong(revision));
    }

    /** Returns a user, or null if it does not exist. */
    public static @Nullable User user(ReadView view, String name) {
        return row(view, Tables.AUTH_USER, name.getBytes(UTF_8), User.parser());
    }

    /** Returns a user by its stored name, which may be invalid UTF-8 in data from etcd, or null if there is none. */
    public static @Nullable User user(ReadView view, ByteString name) {
        return row(view, Tables.AUTH_USER, name.toByteArray(), User.parser());
    }

    /** Visits all users in the order of the bytes of their names. The visitor must not write. */
    public static void forEachUser(ReadView view, Consumer<User> visitor) {
        forEach(view, Tables.AUTH_USER, User.parser(), visitor);
    }

    /** Writes a user under its name. */
    public static void put(WriteTxn txn, User user) {
        txn.put(Tables.AUTH_USER, user.getName().toByteArray(), user.toByteArray());
    }

    /** Removes a user. */
    public static void deleteUser(WriteTxn txn, String name) {
        txn.delete(Tables.AUTH_USER, name.getBytes(UTF_8));
    }

    /** Returns a role, or null if it does not exist. */
    public static @Nullable Role role(ReadView view, String name) {
        return row(view, Tables.AUTH_ROLE, name.getBytes(UTF_8), Role.parser());
    }

    /** Visits all roles in the order of the bytes of their names. The visitor must not write. */
    public static void forEachRole(ReadView view, Consumer<Role> visitor) {
        forEach(view, Tables.AUTH_ROLE, Role.parser(), visitor);
    }

    /** Writes a role under its name. */
    public static void put(WriteTxn txn, Role role) {
        txn.put(Tables.AUTH_ROLE, role.getName().toByteArray(), role.toByteArray());
    }

    /** Removes a role. */
    public static void deleteRole(WriteTxn txn, String name) {
        txn.delete(Tables.AUTH_ROLE, name.getBytes(UTF_8));
    }

    private static <T> @Nullable T row(ReadView view, Table table, byte[] key, Parser<T> parser) {
        // An empty name is neither a valid table key nor a valid user or role name.
        ByteBuffer found = key.length == 0 ? null : view.get(table, key);
        return found == null ? null : parse(table, found, parser);
    }

    private static <T> void forEach(ReadView view, Table table, Parser<T> parser, Consumer<T> visitor) {
        try (Cursor rows = view.cursor(table, null, null)) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                visitor.accept(parse(table, rows.value(), parser));
            }
        }
    }

    private static <T> T parse(Table table, ByteBuffer row, Parser<T> parser) {
        try {
            return parser.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, "table " + table.name() + " is damaged: a row cannot be decoded", e);
        }
    }
}
