package dev.quoin.tools.kit;

import dev.quoin.api.Provider;
import dev.quoin.testkit.auth.AuthProviderConformance;
import dev.quoin.testkit.consensus.ClusterConformance;
import dev.quoin.testkit.consensus.ConsensusConformance;
import dev.quoin.testkit.transport.ClientTransportConformance;
import dev.quoin.testkit.transport.TranslatingTransportConformance;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the author's subclasses of the kits that need fixtures, such as credentials or a client of the protocol. */
public final class ProjectKits {
    /** This kit needs an embedded server, which the tools lack, so it comes from the project's class path. */
    private static final String REAL_TIME_KIT = "dev.quoin.junit.consensus.RealTimeConformance";

    private static final List<String> CLUSTER_KITS = List.of(ClusterConformance.class.getName(), REAL_TIME_KIT);

    private ProjectKits() {}

    /** Returns the class names of the kits of which a plugin of this kind must pass one, if it needs fixtures. */
    public static List<String> of(String kind) {
        return switch (kind) {
            case "auth" -> List.of(AuthProviderConformance.class.getName());
            case "transport" ->
                List.of(TranslatingTransportConformance.class.getName(), ClientTransportConformance.class.getName());
            case "consensus" ->
                List.of(ConsensusConformance.class.getName(), ClusterConformance.class.getName(), REAL_TIME_KIT);
            default -> List.of();
        };
    }

    /** Runs the subclasses that test the {@link Subject}. The arguments are its kind and the class path's entries. */
    public static void main(String[] arguments) {
        List<String> kits = of(arguments[0]);
        List<Class<?>> tests = Stream.of(arguments)
                .skip(1)
                .map(Path::of)
                .filter(Files::isDirectory)
                .flatMap(root -> subclasses(root, kits).stream())
                .filter(ProjectKits::testsSubject)
                .toList();
        // JUnit's scanner silently skips a class whose superclass is not on the class path.
        if (arguments[0].equals("consensus") && tests.stream().noneMatch(test -> extendsAny(test, CLUSTER_KITS))) {
            String reason =
                    "needs a subclass of ClusterConformance, or one of RealTimeConformance with quoin-junit in --tests";
            System.out.println(new KitEvent(KitEvent.Type.KIT_NOT_RUN, "several members", reason).line());
        }
        KitRunner.main(tests.stream().map(Class::getName).toArray(String[]::new));
    }

    private static List<Class<?>> subclasses(Path root, List<String> kits) {
        return ReflectionSupport.findAllClassesInClasspathRoot(
                root.toUri(), type -> !Modifier.isAbstract(type.getModifiers()) && extendsAny(type, kits), _ -> true);
    }

    private static boolean extendsAny(Class<?> type, List<String> kits) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .map(Class::getName)
                .anyMatch(kits::contains);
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
