package dev.quoin.core.auth.password;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Lets equal logins share a running password check. No thread waits for another thread's check. Thread-safe. */
final class RunningChecks {
    /** Attached logins have left the login queue, so its budget does not bound them. */
    static final int MAX_ATTACHED = 1024;

    /** Has at most one entry for each password thread. */
    @GuardedBy("this")
    private final Map<Object, List<Consumer<Boolean>>> attached = new HashMap<>();

    /**
     * Runs a check and then {@code onChecked}, or attaches {@code onShared} to the running check with an equal key. If
     * that check throws, {@code onShared} gets false.
     */
    void runOrAttach(Object key, BooleanSupplier check, Consumer<Boolean> onChecked, Consumer<Boolean> onShared) {
        List<Consumer<Boolean>> others;
        synchronized (this) {
            others = attached.putIfAbsent(key, new ArrayList<>());
            if (others != null && others.size() < MAX_ATTACHED) {
                others.add(onShared);
                return;
            }
        }
        boolean matches = false;
        try {
            matches = check.getAsBoolean();
        } finally {
            if (others == null) {
                for (Consumer<Boolean> login : detach(key)) {
                    login.accept(matches);
                }
            }
        }
        onChecked.accept(matches);
    }

    private synchronized List<Consumer<Boolean>> detach(Object key) {
        return Objects.requireNonNull(attached.remove(key));
    }
}
