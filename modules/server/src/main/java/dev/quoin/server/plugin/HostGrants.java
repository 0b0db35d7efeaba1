package dev.quoin.server.plugin;

import java.util.HashMap;
import java.util.Map;

/**
 * Gives plugins access to the JDK packages that their {@code jvm.options} open. JVM flags have no effect on modules in
 * a plugin's layer. The launcher therefore opens these packages to the server module, and this class opens them to the
 * plugin modules.
 */
final class HostGrants {
    private static final Map<String, Module> OPENED = opened();

    private HostGrants() {}

    private static Map<String, Module> opened() {
        Map<String, Module> opened = new HashMap<>();
        for (Module module : ModuleLayer.boot().modules()) {
            if (SyntheticModules.isPlatform(module)) {
                for (String name : module.getPackages()) {
                    if (module.isOpen(name, HostGrants.class.getModule())) {
                        opened.put(name, module);
                    }
                }
            }
        }
        return opened;
    }

    static void passOn(Module plugin) {
        OPENED.forEach((name, module) -> module.addOpens(name, plugin));
    }
}
