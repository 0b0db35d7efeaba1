package dev.quoin.consensus.raft.algorithm.mutation;

import dev.quoin.testkit.planted.ReplacedClasses;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs tests against the algorithm with some of its classes replaced. */
final class Trial {
    private static final String OURS = "dev.quoin.consensus.raft.algorithm.";

    private final ClassLoader classes;

    Trial(Map<String, byte[]> replaced) {
        classes = new ReplacedClasses(Trial.class.getClassLoader(), replaced, List.of(OURS));
    }

    /**
     * Returns true if a test fails.
     *
     * @param test as {@code Class.method}
     */
    boolean fails(String test) {
        int dot = test.indexOf('.');
        try {
            Class<?> type = classes.loadClass(OURS + test.substring(0, dot));
            Method method = type.getDeclaredMethod(test.substring(dot + 1));
            if (!method.isAnnotationPresent(Test.class)) {
                throw new AssertionError(test + " is not a test");
            }
            return fails(type, method);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static boolean fails(Class<?> type, Method method) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        method.setAccessible(true);
        Object instance = constructor.newInstance();
        try {
            method.invoke(instance);
            return false;
        } catch (InvocationTargetException failed) {
            return true;
        }
    }
}
