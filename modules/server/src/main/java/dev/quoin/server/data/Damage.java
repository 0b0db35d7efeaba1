package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.storage.StorageException;
import org.jspecify.annotations.Nullable;

/**
 * Tells damaged files from other failures. Components also report {@code CORRUPT} for intact files that they cannot
 * use, such as those with another encryption key or a newer format. Such a failure has a {@link ConfigException} as its
 * cause. The innermost cause that is of one of these types therefore decides.
 */
public final class Damage {
    /** A limit on the chain of causes, which may be circular. */
    private static final int MAX_CAUSES = 32;

    private Damage() {}

    /** Returns an error that ends the startup with a one-line message, and that counts as damage. */
    static ConfigException asConfigError(String message) {
        ConfigException error = new ConfigException(message);
        error.initCause(new StorageException(StorageException.Kind.CORRUPT, message));
        return error;
    }

    /** Returns a description of the damage that caused a failure, or null if it had another cause. */
    public static @Nullable String of(@Nullable Throwable failure) {
        String damage = null;
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            damage = switch (cause) {
                case StorageException e -> e.kind() == StorageException.Kind.CORRUPT ? e.getMessage() : null;
                case ClusterException e -> e.reason() == ClusterException.Reason.CORRUPT ? e.getMessage() : null;
                case ConfigException _ -> null;
                default -> damage;
            };
        }
        return damage;
    }
}
