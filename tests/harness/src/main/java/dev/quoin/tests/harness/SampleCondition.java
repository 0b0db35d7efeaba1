package dev.quoin.tests.harness;

import java.lang.reflect.Method;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Selects the cases of a {@link Sampled} class. The choice does not depend on which other cases run, so the retry of a
 * failed case is never skipped.
 */
final class SampleCondition implements ExecutionCondition {
    private static final int TURNS = 3;
    private static final Pattern INVOCATION = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Long turn =
                context.getConfigurationParameter("quoin.sample", Long::valueOf).orElse(null);
        Matcher invocation = INVOCATION.matcher(context.getUniqueId());
        boolean isInvocation = invocation.find();
        if (turn == null || !(isInvocation || AnnotationSupport.isAnnotated(context.getTestMethod(), Test.class))) {
            return ConditionEvaluationResult.enabled("not a sampled case");
        }
        long place =
                rank(context.getRequiredTestMethod()) + (isInvocation ? Long.parseLong(invocation.group(1)) - 1 : 0);
        return (place + turn) % TURNS == 0
                ? ConditionEvaluationResult.enabled("in the sample")
                : ConditionEvaluationResult.disabled("not in the sample of -Dquoin.sample=" + turn);
    }

    /** Returns the position of a test method among those of its class, by name. */
    private static long rank(Method test) {
        return Stream.of(test.getDeclaringClass().getDeclaredMethods())
                .filter(method -> AnnotationSupport.isAnnotated(method, Test.class)
                        || AnnotationSupport.isAnnotated(method, TestTemplate.class))
                .filter(method -> method.getName().compareTo(test.getName()) < 0)
                .count();
    }
}
