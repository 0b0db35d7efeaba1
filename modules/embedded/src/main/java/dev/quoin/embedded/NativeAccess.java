package dev.quoin.embedded;

import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once if any module that uses native code has not been granted native access. The warning gives the JVM option
 * to add.
 */
final class NativeAccess {
    private static final Logger LOG = LoggerFactory.getLogger(NativeAccess.class);

    private static final List<String> USERS = List.of(
            "com.github.luben.zstd_jni",
            "dev.quoin.backend.lmdb",
            "dev.quoin.backend.rocksdb",
            "dev.quoin.distribution",
            "dev.quoin.net",
            "io.netty.common",
            "io.netty.tcnative.classes.openssl",
            "io.netty.transport.classes.epoll",
            "io.netty.transport.unix.common",
            "rocksdbjni");

    private static boolean told;

    private NativeAccess() {}

    /**
     * Logs the warning if needed. Only named modules are checked. For code on the class path, the JVM prints its own
     * warning, and that warning already names the JVM option.
     */
    static synchronized void check() {
        if (told) {
            return;
        }
        told = true;
        String missing = missing(ModuleLayer.boot(), USERS);
        if (!missing.isEmpty()) {
            LOG.warn(
                    "start java with --enable-native-access={}, or a future Java version will refuse to run the node",
                    missing);
        }
    }

    /**
     * Returns the names in {@code users} whose modules are present but lack native access. The names are
     * comma-separated, as the JVM option expects.
     */
    static String missing(ModuleLayer layer, List<String> users) {
        return layer.modules().stream()
                .filter(module -> users.contains(module.getName()) && !module.isNativeAccessEnabled())
                .map(Module::getName)
                .sorted()
                .collect(Collectors.joining(","));
    }
}
