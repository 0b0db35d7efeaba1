package dev.quoin.core.auth.rules;

import dev.quoin.core.store.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The combined permissions of all roles of a user. Immutable. The roles' ranges are combined during each check, because
 * a merged copy for each user would need memory proportional to users times permissions.
 */
public final class Grants {
    /** The role that may do everything. */
    public static final String ROOT_ROLE = "root";

    private final List<String> roles;
    private final boolean root;
    private final NameMap<RoleKeys> keys;

    /** Creates the grants of a user. A role that is missing from {@code keys} grants nothing. */
    Grants(List<String> roles, NameMap<RoleKeys> keys) {
        this.roles = roles;
        this.root = roles.contains(ROOT_ROLE);
        this.keys = keys;
    }

    /** Returns true if the user has the role. */
    public boolean has(String role) {
        return roles.contains(role);
    }

    /** Returns true if the user has any role. */
    public boolean hasRoles() {
        return !roles.isEmpty();
    }

    /** Returns true if the user has the root role. */
    public boolean isRoot() {
        return root;
    }

    /** Returns true if both have the same roles, and none of those has changed. Compares no ranges. */
    boolean isSameAs(Grants other) {
        // A change of a role replaces its keys, so they are compared by identity.
        return roles.equals(other.roles) && roles.stream().allMatch(role -> keys.get(role) == other.keys.get(role));
    }

    boolean mayRead(KeyRange range) {
        return root || covers(RoleKeys::readable, range);
    }

    boolean mayRead(byte[] key) {
        return root || covers(RoleKeys::readable, key);
    }

    boolean mayWrite(KeyRange range) {
        return root || covers(RoleKeys::writable, range);
    }

    boolean mayWrite(byte[] key) {
        return root || covers(RoleKeys::writable, key);
    }

    private boolean covers(Function<RoleKeys, KeyRanges> permitted, byte[] key) {
        return endOfRange(permitted, key) != key;
    }

    /** Returns true if the roles together cover the range. For an empty range, they must cover its start key. */
    private boolean covers(Function<RoleKeys, KeyRanges> permitted, KeyRange range) {
        byte[] wanted = range.to();
        byte[] from = range.from();
        while (true) {
            byte[] end = endOfRange(permitted, from);
            if (end == from) {
                return false;
            }
            if (end == null || range.single() || wanted != null && Arrays.compareUnsigned(wanted, end) <= 0) {
                return true;
            }
            from = end;
        }
    }

    /**
     * Returns the end of the first permitted range that contains the key, or null if that range is unbounded. Returns
     * the array {@code key} itself if no role permits the key.
     */
    private byte @Nullable [] endOfRange(Function<RoleKeys, KeyRanges> permitted, byte[] key) {
        for (int i = 0; i < roles.size(); i++) {
            RoleKeys role = keys.get(roles.get(i));
            byte[] end = role == null ? key : permitted.apply(role).endOfRange(key);
            if (end != key) {
                return end;
            }
        }
        return key;
    }
}
