package dev.quoin.server.plugin;

import java.lang.module.ModuleReference;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the services, packages and dependencies of one plugin's modules. To use or provide a service, a module must
 * require the module that contains the service's type. This class allows such a dependency only if it creates no cycle.
 */
final class Siblings {
    private final Map<String, String> ownerOfPackage = new HashMap<>();
    private final Map<String, Set<String>> requires = new HashMap<>();
    private final Set<String> services = new TreeSet<>();

    Siblings(Collection<ModuleReference> modules) {
        for (ModuleReference module : modules) {
            String name = module.descriptor().name();
            module.descriptor().packages().forEach(p -> ownerOfPackage.put(p, name));
            Set<String> required = requires.computeIfAbsent(name, n -> new HashSet<>());
            module.descriptor().requires().forEach(r -> required.add(r.name()));
            module.descriptor().provides().forEach(p -> services.add(p.service()));
            services.addAll(module.descriptor().uses());
        }
    }

    static String packageOf(String type) {
        int dot = type.lastIndexOf('.');
        return dot < 0 ? "" : type.substring(0, dot);
    }

    /** Returns all services that any of the plugin's modules provides or uses. */
    Set<String> services() {
        return services;
    }

    /** Returns the module that contains the service's type. */
    Optional<String> owner(String service) {
        return Optional.ofNullable(ownerOfPackage.get(packageOf(service)));
    }

    /** Records a dependency and returns true, unless it would create a cycle. */
    boolean mayRequire(String module, String other) {
        if (reaches(other, module, new HashSet<>())) {
            return false;
        }
        requires.computeIfAbsent(module, n -> new HashSet<>()).add(other);
        return true;
    }

    private boolean reaches(String from, String to, Set<String> seen) {
        return from.equals(to)
                || seen.add(from)
                        && requires.getOrDefault(from, Set.of()).stream().anyMatch(next -> reaches(next, to, seen));
    }
}
