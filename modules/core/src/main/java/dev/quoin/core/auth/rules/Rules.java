package dev.quoin.core.auth.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.protocol.auth.Role;
import dev.quoin.protocol.auth.User;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of all users at one auth revision. Immutable, so readers can share it. A change creates a new
 * instance that shares the unchanged users and roles.
 */
public final class Rules {
    /** The user that cannot be removed while authentication is on. */
    public static final String ROOT_USER = "root";
    /** The auth revision of a store whose users and roles have never changed. */
    public static final long FIRST_REVISION = 1;

    /** Starts the names of the users that members create for the roles of external users. */
    public static final String ROLE_ACCOUNT_PREFIX = "quoin-roles-";

    private static final int USER_BYTES = 216;
    private static final int NAME_BYTES = 48;

    private final boolean enabled;
    private final long revision;
    /** All changes after this revision were to role accounts. It may be higher on a member that has restarted. */
    private final long stableSince;

    private final NameMap<Account> users;
    private final NameMap<RoleKeys> roles;
    private final long heapBytes;

    private record Account(List<String> roles, PasswordVersion password) {}

    private Rules(
            boolean enabled,
            long revision,
            long stableSince,
            NameMap<Account> users,
            NameMap<RoleKeys> roles,
            long heapBytes) {
        this.enabled = enabled;
        this.revision = revision;
        this.stableSince = stableSince;
        this.users = users;
        this.roles = roles;
        this.heapBytes = heapBytes;
    }

    /** Returns rules without users and roles. */
    public static Rules empty(boolean enabled, long revision) {
        return new Rules(enabled, revision, revision, NameMap.empty(), NameMap.empty(), 0);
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

    /**
     * Returns true if role accounts, and nothing else, have changed since an auth revision. Members can disagree, so
     * applying an entry must not depend on this.
     */
    public boolean onlyRoleAccountsChangedSince(long earlier) {
        return stableSince <= earlier && earlier < revision;
    }

    /** Returns the grants of a user, or null if the user does not exist. */
    public @Nullable Grants grants(String user) {
        Account account = users.get(user);
        return account == null ? null : new Grants(account.roles, roles);
    }

    /** Returns the version of a user's password, or null if the user does not exist. */
    public @Nullable PasswordVersion password(String user) {
        Account account = users.get(user);
        return account == null ? null : account.password;
    }

    /** Returns the estimated heap size of all users and roles. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Returns the estimated heap size of a role, or 0 if it does not exist. */
    public long roleBytes(String role) {
        RoleKeys keys = roles.get(role);
        return keys == null ? 0 : keys.heapBytes();
    }

    /** Returns the estimated heap size of a user, or 0 if it does not exist. */
    public long userBytes(String user) {
        return userBytes(user, users.get(user));
    }

    private static long userBytes(String user, @Nullable Account account) {
        return account == null
                ? 0
                : USER_BYTES
                        + nameBytes(user)
                        + account.roles.stream().mapToLong(Rules::nameBytes).sum();
    }

    /** Returns the heap size of a name, including the copies that a list of all names makes. */
    static long nameBytes(String name) {
        return NAME_BYTES + 3L * name.getBytes(UTF_8).length;
    }

    /** Returns a copy with authentication enabled or disabled, at a new revision. */
    public Rules switched(boolean on, long newRevision) {
        return new Rules(on, newRevision, newRevision, users, roles, heapBytes);
    }

    /** Returns a copy with a user added or replaced, or removed if {@code user} is null. */
    public Rules withUser(String name, @Nullable User user, long newRevision) {
        Account account = user == null
                ? null
                : new Account(List.copyOf(user.getRolesList()), passwordAfter(name, user, newRevision));
        long bytes = heapBytes - userBytes(name) + userBytes(name, account);
        boolean isRoleAccount =
                user != null && user.getOptions().getNoPassword() && name.startsWith(ROLE_ACCOUNT_PREFIX);
        long stable = isRoleAccount ? stableSince : newRevision;
        return new Rules(enabled, newRevision, stable, users.with(name, account), roles, bytes);
    }

    private PasswordVersion passwordAfter(String name, User user, long newRevision) {
        String id = PasswordVersion.idOf(user);
        PasswordVersion before = password(name);
        return before != null && before.id().equals(id) ? before : new PasswordVersion(id, newRevision);
    }

    /** Returns a copy with a role added or replaced, or removed if {@code role} is null. */
    public Rules withRole(String name, @Nullable Role role, long newRevision) {
        RoleKeys keys = role == null ? null : RoleKeys.of(role);
        long bytes = heapBytes - roleBytes(name) + (keys == null ? 0 : keys.heapBytes());
        return new Rules(enabled, newRevision, newRevision, users, roles.with(name, keys), bytes);
    }
}
