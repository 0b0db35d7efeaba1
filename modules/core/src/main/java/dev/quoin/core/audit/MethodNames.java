package dev.quoin.core.audit;

import dev.quoin.protocol.method.EtcdMethods;
import java.util.Arrays;
import java.util.List;

/** Method names for audit records: the service and the method, such as {@code KV/Put}. */
public final class MethodNames {
    static final String LOGIN = of(EtcdMethods.AUTHENTICATE);

    private MethodNames() {}

    static String of(EtcdMethods method) {
        String path = method.path();
        return path.substring(path.lastIndexOf('.', path.lastIndexOf('/')) + 1);
    }

    /** Returns the names of all methods. */
    public static List<String> all() {
        return Arrays.stream(EtcdMethods.values())
                .map(MethodNames::of)
                .distinct()
                .toList();
    }
}
