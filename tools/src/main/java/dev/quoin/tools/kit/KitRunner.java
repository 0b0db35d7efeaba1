package dev.quoin.tools.kit;

import java.io.PrintStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs JUnit classes. Prints a {@link KitEvent} for each result, and stack traces on standard error. */
public final class KitRunner implements TestExecutionListener {
    /** The system property that leaves out the slow tests. */
    public static final String QUICK = "quoin.check.quick";

    private final PrintStream out = System.out;

    private KitRunner() {}

    /** Runs the named classes, and exits even if the plugin has left threads running. */
    public static void main(String[] classes) {
        KitRunner runner = new KitRunner();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(classes)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .filters((PostDiscoveryFilter) runner::filter)
                                .build(),
                        runner);
        runner.out.println(new KitEvent(KitEvent.Type.FINISHED, "", "").line());
        System.exit(0);
    }

    private FilterResult filter(TestDescriptor test) {
        boolean omitted = Boolean.getBoolean(QUICK)
                && test.getChildren().isEmpty()
                && test.getTags().contains(TestTag.create("full"));
        if (omitted) {
            executionSkipped(TestIdentifier.from(test), "left out by --quick, so durability was not checked");
        }
        return FilterResult.includedIf(!omitted);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            System.err.println("STARTED " + name(test));
        }
        print(KitEvent.Type.STARTED, test, "");
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        print(KitEvent.Type.NOT_CHECKED, test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    print(KitEvent.Type.PASSED, test, "");
                }
            }
            case ABORTED ->
                print(
                        KitEvent.Type.NOT_CHECKED,
                        test,
                        result.getThrowable()
                                .map(Throwable::getMessage)
                                .orElse("")
                                .replace("Assumption failed: ", ""));
            case FAILED -> {
                System.err.println("FAILED " + name(test));
                result.getThrowable().ifPresent(Throwable::printStackTrace);
                print(
                        KitEvent.Type.FAILED,
                        test,
                        result.getThrowable().map(KitRunner::reason).orElse(""));
            }
        }
    }

    private static @Nullable String reason(Throwable failure) {
        if (failure instanceof NoClassDefFoundError && failure.getCause() instanceof ClassNotFoundException) {
            return failure + ": add the jar that contains this class to the plugin's directory,"
                    + " or to --tests if only a test needs it";
        }
        return failure instanceof AssertionError ? failure.getMessage() : failure.toString();
    }

    private void print(KitEvent.Type type, TestIdentifier test, String reason) {
        out.println(new KitEvent(type, name(test), reason.strip()).line());
    }

    /** Returns the method with the class or interface that declares it, and the parameters of a repeated test. */
    private static String name(TestIdentifier test) {
        String shown = test.getDisplayName();
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            String name = method.getJavaMethod().getDeclaringClass().getSimpleName() + "." + method.getMethodName();
            return shown.startsWith(method.getMethodName() + "(") ? name : name + " " + shown;
        }
        return shown;
    }
}
