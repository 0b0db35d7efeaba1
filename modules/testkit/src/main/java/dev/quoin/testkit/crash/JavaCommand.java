package dev.quoin.testkit.crash;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts child JVMs with this JVM's class path, module path and flags, and passes providers to them. */
public final class JavaCommand {
    /**
     * The system property for providers that are not on the class path. It names a {@link Supplier} class, from which a
     * child gets the provider.
     */
    public static final String PROVIDER_SUPPLIER = "quoin.kit.provider-supplier";

    private JavaCommand() {}

    /** Starts a JVM that shares this process's standard error. */
    public static Process start(Class<?> main, List<String> arguments, String... flags) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> !argument.startsWith("-agentlib") && !argument.startsWith("-javaagent"))
                .forEach(command::add);
        // The child runs for only seconds, so C2 would double its CPU time for no benefit.
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(List.of(flags));
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(main.getName());
        command.addAll(arguments);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /**
     * Returns the provider's class, the fixed arguments and the configuration. Aborts the test if a child cannot create
     * the provider.
     */
    public static List<String> arguments(Object provider, Map<String, String> config, String... fixed) {
        Class<?> type = provider.getClass();
        assumeTrue(
                Modifier.isPublic(type.getModifiers())
                        && Stream.of(type.getConstructors())
                                .anyMatch(constructor -> constructor.getParameterCount() == 0),
                CrashExplorer.NOT_CHECKED + "a second process cannot create " + type.getName()
                        + ", which has no public constructor without arguments");
        List<String> arguments = new ArrayList<>(List.of(type.getName()));
        arguments.addAll(List.of(fixed));
        config.forEach((key, value) -> arguments.add(key + "=" + value));
        return arguments;
    }

    /** Creates the provider that the {@link #arguments} name. */
    public static <T> T provider(String[] arguments, Class<T> type) throws ReflectiveOperationException {
        String supplier = System.getProperty(PROVIDER_SUPPLIER);
        if (supplier != null) {
            return type.cast(Class.forName(supplier)
                    .asSubclass(Supplier.class)
                    .getConstructor()
                    .newInstance()
                    .get());
        }
        return Class.forName(arguments[0]).asSubclass(type).getConstructor().newInstance();
    }

    /** Returns the configuration, which starts at the given index of the {@link #arguments}. */
    public static Map<String, String> config(String[] arguments, int start) {
        Map<String, String> config = new LinkedHashMap<>();
        for (int i = start; i < arguments.length; i++) {
            String[] pair = arguments[i].split("=", 2);
            config.put(pair[0], pair[1]);
        }
        return config;
    }
}
