package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import java.lang.module.ResolvedModule;
import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.function.Predicate;

/** Asks the JDK's service loader for all kinds of providers at once. */
final class Services {
    private static final Path OPEN_FOLDERS = Path.of("/proc/self/fd");

    private Services() {}

    /** The providers in one layer, without those of the layers below. */
    static List<FoundProvider> in(ModuleLayer layer, Path source) {
        return collect(
                service -> ServiceLoader.load(layer, service),
                type -> type.getModule().getLayer() == layer,
                source);
    }

    /** The providers of one class loader, without those of its parents. */
    static List<FoundProvider> in(ClassLoader loader, Path source) {
        return collect(service -> ServiceLoader.load(service, loader), type -> type.getClassLoader() == loader, source);
    }

    /** Returns all providers on a program's class path and module path. */
    static List<FoundProvider> on(ClassLoader loader, Path source) {
        return collect(service -> ServiceLoader.load(service, loader), type -> true, source);
    }

    /** Describes an existing provider instance, once for each kind that it implements. */
    static List<FoundProvider> of(Provider provider, Path source) {
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.services().stream().anyMatch(service -> service.isInstance(provider)))
                .map(kind -> describe(kind, provider, source))
                .toList();
    }

    private static List<FoundProvider> collect(
            Function<Class<? extends Provider>, ServiceLoader<? extends Provider>> load,
            Predicate<Class<?>> wanted,
            Path source) {
        List<FoundProvider> found = new ArrayList<>();
        try {
            for (Kind kind : Kind.values()) {
                for (Class<? extends Provider> service : kind.services()) {
                    load.apply(service).stream()
                            .filter(provider -> wanted.test(provider.type()) && !isThere(found, kind, provider.type()))
                            .forEach(provider -> found.add(describe(kind, provider.get(), source)));
                }
            }
        } catch (ServiceConfigurationError | LinkageError e) {
            throw PluginFault.of(source, e);
        }
        return found;
    }

    /**
     * Returns true if the provider was already found. A plugin may declare the same provider under both service
     * interfaces of a kind.
     */
    private static boolean isThere(List<FoundProvider> found, Kind kind, Class<?> type) {
        return found.stream()
                .anyMatch(other -> other.kind() == kind && other.provider().getClass() == type);
    }

    private static FoundProvider describe(Kind kind, Provider provider, Path source) {
        Module module = provider.getClass().getModule();
        // The module of a proxy class has a name, but no layer.
        if (module.getLayer() != null) {
            ResolvedModule resolved = module.getLayer()
                    .configuration()
                    .findModule(module.getName())
                    .orElseThrow();
            Path where =
                    resolved.reference().location().map(l -> path(l, source)).orElse(source);
            String version = module.getDescriptor().rawVersion().orElse("");
            return FoundProvider.of(kind, provider, module.getName(), version, where);
        }
        CodeSource code = provider.getClass().getProtectionDomain().getCodeSource();
        String version = provider.getClass().getPackage().getImplementationVersion();
        Path where = code == null ? source : path(URI.create(code.getLocation().toString()), source);
        return FoundProvider.of(kind, provider, "", version == null ? "" : version, where);
    }

    private static Path path(URI location, Path otherwise) {
        return location.getScheme().equals("file") ? named(Path.of(location)) : otherwise;
    }

    /**
     * Returns the path of a boot module's jar under the distribution's directory. The path needs translating, because
     * the launcher gives the JVM a path that goes through an open file descriptor in {@code /proc/self/fd}.
     */
    private static Path named(Path jar) {
        if (!jar.startsWith(OPEN_FOLDERS)) {
            return jar;
        }
        Path open = jar.subpath(0, OPEN_FOLDERS.getNameCount() + 1);
        return Path.of(System.getProperty("quoin.home", "."))
                .resolve(Path.of("/").resolve(open).relativize(jar));
    }
}
