package dev.quoin.tests.simulation.promise;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;

/**
 * Replaces some methods of an object. A hand-written wrapper would silently hide each default method that the interface
 * gains later, and the simulator would stop testing it.
 */
public final class Overlay {

    private Overlay() {}

    /**
     * Returns the object with the replaced methods.
     *
     * @param overrides has a public method for each method of the interface that it replaces, and no others
     */
    public static <T> T of(Class<T> type, T target, Object overrides) {
        Map<Method, Method> replaced = new HashMap<>();
        for (Method method : overrides.getClass().getDeclaredMethods()) {
            if (Modifier.isPublic(method.getModifiers())) {
                replaced.put(declared(type, method), method);
            }
        }
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Method override = replaced.get(method);
                    try {
                        return override == null
                                ? method.invoke(target, arguments)
                                : override.invoke(overrides, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private static Method declared(Class<?> type, Method override) {
        try {
            return type.getMethod(override.getName(), override.getParameterTypes());
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(override + " replaces no method of " + type.getName(), e);
        }
    }
}
