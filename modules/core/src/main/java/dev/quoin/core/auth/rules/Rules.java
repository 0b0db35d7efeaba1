package dev.quoin.core.auth.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of all users at one auth revision. Immutable, so readers can share it. A change creates a new
 * instance that shares the unchanged grants.
 */
public final class Rules {
    /** The user that cannot be removed while authentication is on. */
    public static final String ROOT_USER = "root";
    /** The auth revision of a store whose users and roles have never changed. */
    public static final long FIRST_REVISION = 1;

    private final boolean enabled;
    private final long revision;
    private final Map<String, Grants> users;

    /** Creates rules from the grants by user name. The caller must not modify the map afterwards. */
    public Rules(boolean enabled, long revision, Map<String, Grants> users) {
        this.enabled = enabled;
        this.revision = revision;
        this.users = users;
    }

    /** Returns true if authentication is enabled. */
    public boolean enabled() {
        return enabled;
    }

    /**
     * Returns the auth revision. It increases when users, roles or permissions change, and when authentication is
     * disabled.
     */
    public long revision() {
        return revision;
    }

    /** Returns the grants of a user, or null if the user does not exist. */
    public @Nullable Grants grants(String user) {
        return users.get(user);
    }

    /** Returns a copy with authentication enabled or disabled, at a new revision. */
    public Rules switched(boolean on, long newRevision) {
        return new Rules(on, newRevision, users);
    }

    /** Returns a copy with a user added or replaced, or removed if {@code grants} is null. */
    public Rules with(String user, @Nullable Grants grants, long newRevision) {
        Map<String, Grants> changed = new HashMap<>(users);
        if (grants == null) {
            changed.remove(user);
        } else {
            changed.put(user, grants);
        }
        return new Rules(enabled, newRevision, changed);
    }

    /** Returns a copy with the grants recomputed for every user who has the role. */
    public Rules withRole(String role, Function<String, Grants> anew, long newRevision) {
        Map<String, Grants> changed = new HashMap<>(users);
        changed.replaceAll((user, grants) -> grants.has(role) ? anew.apply(user) : grants);
        return new Rules(enabled, newRevision, changed);
    }
}
