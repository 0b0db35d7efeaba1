package dev.quoin.server.plugin;

import java.util.List;

/**
 * Gives plugins access to the JDK-internal packages that storage engines need. JVM flags have no effect on modules in a
 * plugin's layer. The launcher therefore opens these packages to the server module, and this class opens them to the
 * plugin modules.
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
