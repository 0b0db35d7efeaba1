package dev.quoin.testkit.rule;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.lang.reflect.Method;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/** Adds the {@link Rule} to the failure of a test, and fails a test that hangs. */
public final class RuleReporter implements InvocationInterceptor {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int MAX_DETAIL_LENGTH = 1500;

    /** Creates the extension. JUnit calls this constructor. */
    public RuleReporter() {}

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        run(call.getExecutable(), invocation::proceed);
    }

    /** Runs the body of a test under the rule of its method, if it has one. */
    public static void run(Method test, Executable body) throws Throwable {
        Rule rule = test.isAnnotationPresent(Rule.class)
                ? test.getAnnotation(Rule.class)
                : test.getDeclaringClass().getAnnotation(Rule.class);
        if (rule == null) {
            body.execute();
            return;
        }
        try {
            assertTimeoutPreemptively(TIMEOUT, body);
        } catch (TestAbortedException notChecked) {
            throw notChecked;
        } catch (Throwable failure) {
            throw new AssertionError("Broken rule: " + rule.value() + "\n" + detail(failure), failure);
        }
    }

    private static String detail(Throwable failure) {
        String text = failure instanceof AssertionError
                ? String.valueOf(failure.getMessage()).strip()
                : failure.toString();
        return text.length() > MAX_DETAIL_LENGTH ? text.substring(0, MAX_DETAIL_LENGTH) + "..." : text;
    }
}
