package dev.quoin.server.plugin;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Synthesizes module descriptors for jars that have none. If such jars were loaded as automatic modules, they would
 * read the whole boot layer and fail on any package that the boot layer also contains. A synthetic module reads the JDK
 * and the API, and exports and opens all packages. It provides the known services from META-INF/services, and may use
 * every service of its sibling modules and the JDK.
 */
final class SyntheticModules {
    private final Collection<ModuleReference> modules;
    private final Siblings siblings;
    private final Set<String> jdk = new TreeSet<>();
    private final Set<String> jdkServices = new TreeSet<>();
    private final Set<String> jdkPackages;

    SyntheticModules(Collection<ModuleReference> modules, ModuleLayer boot) {
        this.modules = modules;
        this.siblings = new Siblings(modules);
        Set<Module> platform =
                boot.modules().stream().filter(SyntheticModules::isPlatform).collect(Collectors.toSet());
        jdkPackages = platform.stream()
                .flatMap(module -> module.getPackages().stream().filter(module::isExported))
                .collect(Collectors.toSet());
        for (Module module : platform) {
            jdk.add(module.getName());
            module.getDescriptor().uses().stream()
                    .filter(service -> jdkPackages.contains(Siblings.packageOf(service)))
                    .forEach(jdkServices::add);
        }
    }

    static boolean isPlatform(Module module) {
        return module.getName().startsWith("java.") || module.getName().startsWith("jdk.");
    }

    Map<String, ModuleReference> explicit() {
        Map<String, ModuleReference> explicit = new LinkedHashMap<>();
        for (ModuleReference module : modules) {
            explicit.put(module.descriptor().name(), module.descriptor().isAutomatic() ? explicit(module) : module);
        }
        return explicit;
    }

    private ModuleReference explicit(ModuleReference automatic) {
        ModuleDescriptor old = automatic.descriptor();
        ModuleDescriptor.Builder built = ModuleDescriptor.newOpenModule(old.name());
        built.packages(old.packages());
        old.packages().forEach(built::exports);
        old.provides().stream().filter(provided -> isKnown(provided.service())).forEach(built::provides);
        old.version().ifPresent(built::version);
        Set<String> uses = new TreeSet<>(jdkServices);
        Set<String> requires = new TreeSet<>(jdk);
        requires.add(PluginLayer.API);
        siblings.services()
                .forEach(service -> siblings.owner(service).ifPresent(owner -> {
                    if (owner.equals(old.name()) || siblings.mayRequire(old.name(), owner)) {
                        uses.add(service);
                        requires.add(owner);
                    }
                }));
        requires.remove(old.name());
        requires.remove("java.base");
        built.requires(Set.of(ModuleDescriptor.Requires.Modifier.MANDATED), "java.base");
        requires.forEach(built::requires);
        uses.forEach(built::uses);
        return new Renamed(built.build(), automatic);
    }

    /**
     * Returns true if the service type is available. A library may implement a service whose type belongs to a library
     * that is not installed.
     */
    private boolean isKnown(String service) {
        String home = Siblings.packageOf(service);
        return jdkPackages.contains(home)
                || home.startsWith(PluginLayer.API)
                || siblings.owner(service).isPresent();
    }

    /** The same jar under another descriptor. */
    private static final class Renamed extends ModuleReference {
        private final ModuleReference content;

        Renamed(ModuleDescriptor descriptor, ModuleReference content) {
            super(descriptor, content.location().orElse(null));
            this.content = content;
        }

        @Override
        public ModuleReader open() throws IOException {
            return content.open();
        }
    }
}
