package dev.quoin.testkit.rule;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The rule that a conformance test checks. The message of a failure starts with it. On a type, it applies to the tests
 * that the type declares and that have no rule of their own.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(RuleReporter.class)
public @interface Rule {
    /** Returns the rule as a sentence. */
    String value();
}
