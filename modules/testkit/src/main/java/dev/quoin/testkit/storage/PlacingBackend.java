package dev.quoin.testkit.storage;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wraps a backend, and moves the data to a {@link Placement} after commits. Used by one thread. */
final class PlacingBackend {
    /** The location of committed data. Without this wrapper, it is unsynced. */
    enum Placement {
        SYNCED,
        /** A third of the writes is synced, a third hides other synced values, and a third is only unsynced. */
        MIXED,
        /** The store is reopened. While a view is open, it is only synced. */
        REOPENED
    }

    private record Row(Table table, ByteBuffer key) {}

    private record Write(Table table, byte[] key, byte @Nullable [] value) {
        void apply(WriteTxn txn, byte @Nullable [] content) {
            if (content == null) {
                txn.delete(table, key);
            } else {
                txn.put(table, key, content);
            }
        }
    }

    private final Supplier<StorageBackend> opener;
    private final Placement placement;
    private final Set<ReadView> views = new HashSet<>();
    private StorageBackend backend;
    private int commits;

    private PlacingBackend(Supplier<StorageBackend> opener, Placement placement) {
        this.opener = opener;
        this.placement = placement;
        backend = opener.get();
    }

    static StorageBackend open(Supplier<StorageBackend> opener, Placement placement) {
        PlacingBackend placing = new PlacingBackend(opener, placement);
        return proxy(StorageBackend.class, (_, method, arguments) -> switch (method.getName()) {
            case "begin" -> placing.begin();
            case "openView" -> placing.openView();
            default -> invoke(placing.backend, method, arguments);
        });
    }

    private ReadView openView() {
        ReadView view = backend.openView();
        views.add(view);
        return proxy(ReadView.class, (_, method, arguments) -> {
            if (method.getName().equals("close")) {
                views.remove(view);
            }
            return invoke(view, method, arguments);
        });
    }

    private WriteTxn begin() {
        WriteTxn txn = backend.begin();
        Map<Row, Write> writes = new LinkedHashMap<>();
        return proxy(WriteTxn.class, (_, method, arguments) -> {
            Object result = invoke(txn, method, arguments);
            switch (method.getName()) {
                case "put", "delete" -> {
                    Write write = new Write(
                            (Table) arguments[0],
                            (byte[]) arguments[1],
                            arguments.length > 2 ? (byte[]) arguments[2] : null);
                    writes.put(new Row(write.table(), ByteBuffer.wrap(write.key())), write);
                }
                case "commit" -> place(List.copyOf(writes.values()));
                default -> {}
            }
            return result;
        });
    }

    private void place(List<Write> writes) {
        commits++;
        // A sync takes milliseconds, so a long series of commits is only sampled.
        if (commits > 3 && commits % (commits < 100 ? 10 : 500) != 0) {
            return;
        }
        if (placement == Placement.MIXED) {
            rewrite(writes, true);
            backend.sync();
            rewrite(writes, false);
        } else if (placement == Placement.REOPENED && views.isEmpty()) {
            backend.close();
            backend = opener.get();
        } else {
            backend.sync();
        }
    }

    private void rewrite(List<Write> writes, boolean stale) {
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < writes.size(); i++) {
                if (i % 3 != 1) {
                    byte[] staleValue = i % 3 == 0 ? Records.bytes("stale") : null;
                    writes.get(i).apply(txn, stale ? staleValue : writes.get(i).value());
                }
            }
            txn.commit(backend.appliedIndex());
        }
    }

    /** Creates a proxy, which also forwards the default methods that the backend overrides. */
    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    static Object invoke(Object target, Method method, Object... arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
