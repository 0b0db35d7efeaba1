package dev.quoin.core.auth.state;

import dev.quoin.api.storage.ReadView;
import dev.quoin.core.auth.rules.Grants;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.protocol.auth.User;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    public void userChanged(ReadView view, String name, @Nullable User user, long revision) {
        rules = rules.with(name, user == null ? null : grants(view, user.getRolesList()), revision);
    }

    /** Records that a role was added. No user has it yet, so only the revision changes. */
    public void roleAdded(long revision) {
        rules = rules.switched(rules.enabled(), revision);
    }

    /** Records that a role's permissions changed or that the role was deleted. */
    public void roleChanged(ReadView view, String role, long revision) {
        rules = rules.withRole(role, user -> grants(view, rolesOf(view, user)), revision);
    }

    private static List<String> rolesOf(ReadView view, String name) {
        User user = AuthRows.user(view, name);
        return user == null ? List.of() : user.getRolesList();
    }

    private static Grants grants(ReadView view, List<String> roles) {
        return Grants.of(roles, role -> AuthRows.role(view, role));
    }

    private static Rules read(ReadView view) {
        Map<String, Grants> users = new HashMap<>();
        for (User user : AuthRows.users(view)) {
            users.put(user.getName().toStringUtf8(), grants(view, user.getRolesList()));
        }
        return new Rules(AuthRows.enabled(view), AuthRows.revision(view), users);
    }
}
