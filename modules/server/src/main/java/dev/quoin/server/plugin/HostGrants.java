package dev.quoin.server.plugin;

import java.util.List;

/**
 * Opens the JDK-internal packages that storage engines need. JVM flags have no effect on modules in a plugin's layer,
 * so the launcher opens the packages to the host, which opens them to plugins.
 */
final class HostGrants {
    private static final List<String> PACKAGES = List.of("java.nio", "sun.nio.ch");

    private HostGrants() {}

    static void passOn(Module module) {
        Module base = Object.class.getModule();
        Module host = HostGrants.class.getModule();
        for (String name : PACKAGES) {
            if (base.isOpen(name, host)) {
                base.addOpens(name, module);
            }
        }
    }
}
