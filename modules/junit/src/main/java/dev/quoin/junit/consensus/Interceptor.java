package dev.quoin.junit.consensus;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;

/** Intercepts calls to an interface. Unlike a delegating class, it also forwards methods that an SPI gains later. */
@FunctionalInterface
interface Interceptor {
    /** The call to the target, which sees changes to the array of arguments. */
    @FunctionalInterface
    interface Call {
        Object proceed() throws Throwable;
    }

    Object intercept(String method, Object[] arguments, Call call) throws Throwable;

    static <T> T wrap(Class<T> type, T target, Interceptor interceptor) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> interceptor.intercept(method.getName(), arguments, () -> {
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNullElse(e.getCause(), e);
                    }
                })));
    }
}
