package dev.quoin.core.auth.state;

import com.google.protobuf.ByteString;
import dev.quoin.api.storage.ReadView;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.protocol.auth.Role;
import dev.quoin.protocol.auth.User;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current rules, kept in memory. The apply thread replaces the rules as soon as an operation changes them, so the
 * next operation in the batch is checked against the new rules.
 *
 * <p>Any thread may read the rules. If a batch changes the rules, a reader may see the new rules shortly before it sees
 * the batch's other changes. A reader never sees those other changes together with the old rules.
 */
public final class LiveRules {
    private volatile Rules rules;

    /** Creates rules that permit nothing until {@link #reload} is called. */
    public LiveRules() {
        this.rules = Rules.empty(true, 0);
    }

    /** Loads the rules from the stored state. */
    public LiveRules(ReadView view) {
        this.rules = read(view);
    }

    /** Returns the current rules. */
    public Rules now() {
        return rules;
    }

    /** Reloads the rules after the state has been replaced. */
    public void reload(ReadView view) {
        rules = read(view);
    }

    /** Records that authentication was enabled or disabled. */
    public void switched(boolean on, long revision) {
        rules = rules.switched(on, revision);
    }

    /** Records that a user was added or changed, or removed if {@code user} is null. */
    public void userChanged(String name, @Nullable User user, long revision) {
        rules = rules.withUser(name, user, revision);
    }

    /** Records that a role was added or changed. */
    public void roleChanged(String name, Role role, long revision) {
        rules = rules.withRole(name, role, revision);
    }

    /**
     * Records that a role was deleted. Readers see the deletion and its effect on the users at the same time.
     *
     * @param holders the users who had the role, as they are stored now
     */
    public void roleDeleted(ReadView view, String name, List<ByteString> holders, long revision) {
        Rules changed = rules.withRole(name, null, revision);
        for (ByteString user : holders) {
            changed = changed.withUser(user.toStringUtf8(), AuthRows.user(view, user), revision);
        }
        rules = changed;
    }

    private static Rules read(ReadView view) {
        long revision = AuthRows.revision(view);
        Rules[] loaded = {Rules.empty(AuthRows.enabled(view), revision)};
        AuthRows.forEachRole(view, role -> {
            // Data from etcd may have a name that is not UTF-8. No user can refer to it, and its decoded form must not
            // replace another role.
            if (role.getName().isValidUtf8()) {
                loaded[0] = loaded[0].withRole(role.getName().toStringUtf8(), role, revision);
            }
        });
        AuthRows.forEachUser(
                view, user -> loaded[0] = loaded[0].withUser(user.getName().toStringUtf8(), user, revision));
        return loaded[0];
    }
}
