package dev.quoin.tools.kit;

import dev.quoin.api.Provider;
import dev.quoin.testkit.auth.AuthProviderConformance;
import dev.quoin.testkit.transport.ClientTransportConformance;
import dev.quoin.testkit.transport.TranslatingTransportConformance;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the author's subclasses of the kits that need fixtures, such as credentials or a client of the protocol. */
public final class ProjectKits {
    private ProjectKits() {}

    /** Returns the kits of which a plugin of this kind must pass one, or nothing if the kind needs no fixtures. */
    public static List<Class<?>> of(String kind) {
        return switch (kind) {
            case "auth" -> List.of(AuthProviderConformance.class);
            case "transport" -> List.of(TranslatingTransportConformance.class, ClientTransportConformance.class);
            default -> List.of();
        };
    }

    /** Runs the subclasses that test the {@link Subject}. The arguments are its kind and the class path's entries. */
    public static void main(String[] arguments) {
        List<Class<?>> kits = of(arguments[0]);
        KitRunner.main(Stream.of(arguments)
                .skip(1)
                .map(Path::of)
                .filter(Files::isDirectory)
                .flatMap(root -> subclasses(root, kits).stream())
                .filter(ProjectKits::testsSubject)
                .map(Class::getName)
                .toArray(String[]::new));
    }

    private static List<Class<?>> subclasses(Path root, List<Class<?>> kits) {
        return ReflectionSupport.findAllClassesInClasspathRoot(
                root.toUri(),
                type -> !Modifier.isAbstract(type.getModifiers())
                        && kits.stream().anyMatch(kit -> kit.isAssignableFrom(type)),
                _ -> true);
    }

    /** A directory may hold several plugins, and the test of one must not count for another. */
    private static boolean testsSubject(Class<?> test) {
        try {
            Method method = ReflectionSupport.findMethod(test, "provider").orElseThrow();
            Object tested = ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(test));
            return tested instanceof Provider provider && provider.name().equals(Subject.property("name"));
        } catch (Exception | LinkageError e) {
            String reason = "cannot call its provider(): " + e;
            System.out.println(new KitEvent(KitEvent.Type.NOT_CHECKED, test.getName(), reason).line());
            return false;
        }
    }
}
