package dev.quoin.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleDescriptor.Provides;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the compiled module descriptors on the class path. */
class ModuleDescriptorsTest {
    private static final Map<String, ModuleDescriptor> MODULES = readModules();

    @ParameterizedTest
    @EnumSource
    void everyPartIsAModule(Part part) {
        assertThat(MODULES).containsKey(part.module());
        assertThat(MODULES.get(part.module()).isOpen()).as("%s is open", part).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void requiresOnlyAllowedModules(Part part) {
        assertThat(MODULES.get(part.module()).requires())
                .extracting(ModuleDescriptor.Requires::name)
                .filteredOn(name -> name.startsWith("dev.quoin."))
                .allSatisfy(name -> assertThat(Part.ofModule(name))
                        .hasValueSatisfying(other -> assertThat(part.mayDependOn(other))
                                .as("%s may depend on %s", part, other)
                                .isTrue()));
    }

    static Set<Part> plugins() {
        return Part.PLUGINS;
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void pluginsExportNothing(Part part) {
        ModuleDescriptor plugin = MODULES.get(part.module());
        assertThat(plugin.exports()).as("exports of %s", part.module()).isEmpty();
        assertThat(plugin.opens()).as("opens of %s", part.module()).isEmpty();
        assertThat(plugin.provides()).as("services of %s", part.module()).isNotEmpty();
    }

    /** An application that embeds a member has the plugins on its class path, where module descriptors are ignored. */
    @ParameterizedTest
    @MethodSource("plugins")
    void pluginsAreFoundOnAClassPathToo(Part part) throws ClassNotFoundException {
        for (Provides provided : MODULES.get(part.module()).provides()) {
            assertThat(ServiceLoader.load(Class.forName(provided.service())).stream())
                    .extracting(provider -> provider.type().getName())
                    .containsAll(provided.providers());
        }
    }

    @Test
    void apiModuleRequiresOnlyJdk() {
        assertThat(MODULES.get(Part.API.module()).requires())
                .extracting(ModuleDescriptor.Requires::name)
                .allSatisfy(name -> assertThat(name).matches("java\\.[a-z.]+|org\\.jspecify"));
    }

    @Test
    void publishedPackagesAreNullMarked() throws ClassNotFoundException {
        for (Part part : Set.of(Part.API, Part.TESTKIT)) {
            for (Exports exported : MODULES.get(part.module()).exports()) {
                Class<?> description = Class.forName(exported.source() + ".package-info");
                assertThat(description).hasAnnotation(NullMarked.class);
            }
        }
    }

    private static Map<String, ModuleDescriptor> readModules() {
        Path[] classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(ModuleDescriptorsTest::isOurs)
                .toArray(Path[]::new);
        return ModuleFinder.of(classPath).findAll().stream()
                .map(ModuleReference::descriptor)
                .filter(module -> module.name().startsWith("dev.quoin."))
                .collect(Collectors.toMap(ModuleDescriptor::name, Function.identity()));
    }

    /** Returns true for a Quoin jar, or for the class directory of a module that Maven has not packaged yet. */
    private static boolean isOurs(Path entry) {
        String name = entry.getFileName().toString();
        return name.startsWith("quoin-") || name.equals("classes");
    }
}
