package dev.quoin.node.start;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.storage.StorageException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Tells damaged files from other failures. A failure is damage if a component reports {@code CORRUPT}, and no cause of
 * that report shows that the files may be intact. By the plugin contract, a {@link ConfigException} as a cause does so
 * for files with another encryption key or a newer format.
 */
public final class Damage {
    /** A limit on the chain of causes, which may be circular. */
    private static final int MAX_CAUSES = 32;

    private Damage() {}

    /** Returns an error that ends the startup with a one-line message, and that counts as damage. */
    public static ConfigException asConfigError(String message) {
        ConfigException error = new ConfigException(message);
        error.initCause(new StorageException(StorageException.Kind.CORRUPT, message));
        return error;
    }

    /** Returns a description of the damage that caused a failure, or null if it had another cause. */
    public static @Nullable String of(@Nullable Throwable failure) {
        String damage = null;
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            Finding finding = finding(cause);
            if (finding == Finding.DAMAGED) {
                damage = cause.getMessage();
            } else if (finding == Finding.MAY_BE_INTACT && damage != null) {
                return null;
            }
        }
        return damage;
    }

    private enum Finding {
        DAMAGED,
        MAY_BE_INTACT,
        NONE
    }

    private static Finding finding(Throwable failure) {
        return switch (failure) {
            case StorageException e when e.kind() == StorageException.Kind.CORRUPT -> Finding.DAMAGED;
            case ClusterException e when e.reason() == ClusterException.Reason.CORRUPT -> Finding.DAMAGED;
            case NoSuchFileException _ -> Finding.NONE;
            case StorageException _, ClusterException _, ConfigException _, FileSystemException _ ->
                Finding.MAY_BE_INTACT;
            default -> Finding.NONE;
        };
    }
}
