package dev.quoin.backend.rocksdb;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.quoin.backend.support.MovingWindow;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/**
 * Scans records through RocksDB's C API instead of JNI. A scan makes three native calls per record, and this class
 * makes those calls directly. This saves 11% of the CPU time when listing 100,000 keys. RocksDB's Java library includes
 * the C API. Like the cursor that owns it, a scan is not thread-safe.
 *
 * <p>In the C API, an iterator is a struct with a single field: a pointer to the C++ iterator (db/c.cc). The Java
 * iterator object holds the same pointer. This class builds such a struct from the Java object's pointer, so both refer
 * to the same C++ iterator. RocksDB does not guarantee the struct's layout, so this class is used only with the tested
 * RocksDB version. With any other version, cursors use JNI.
 */
final class DirectScan {
    /** The RocksDB version that this class was tested with. */
    static final String TESTED_VERSION = "10.10.1";

    /**
     * The size of a cell, which is a scan's block of native memory. A cell holds the iterator struct, followed by the
     * output parameter that receives the value length.
     */
    private static final long CELL_BYTES = 16;

    private static final long LENGTH_AT = 8;

    /** Pool of reusable cells. It grows to the peak number of concurrent scans. */
    private static final Queue<MemorySegment> CELLS = new ConcurrentLinkedQueue<>();

    @SuppressWarnings("restricted") // values are read at the addresses that RocksDB returns
    private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);
    /** Static rather than per instance, because the JIT compiler inlines only constant method handles. */
    private static final @Nullable Functions FUNCTIONS = Functions.find();

    private final MemorySegment cell;
    private final long address;
    private final MovingWindow window = new MovingWindow(MEMORY);

    /** The RocksDB perf level that disables a thread's performance counters. */
    private static final int PERF_LEVEL_DISABLED = 1;

    private record Functions(MethodHandle next, MethodHandle valid, MethodHandle value, MethodHandle setPerfLevel) {
        /**
         * Looks up the functions. Returns null if this module has no native access, or if the library does not export
         * the functions. The library may lack these exports on some platforms.
         */
        static @Nullable Functions find() {
            SymbolLookup symbols = SymbolLookup.loaderLookup();
            MemorySegment next = symbols.find("rocksdb_iter_next").orElse(null);
            MemorySegment valid = symbols.find("rocksdb_iter_valid").orElse(null);
            MemorySegment value = symbols.find("rocksdb_iter_value").orElse(null);
            MemorySegment setPerfLevel = symbols.find("rocksdb_set_perf_level").orElse(null);
            boolean permitted = DirectScan.class.getModule().isNativeAccessEnabled();
            if (next == null || valid == null || value == null || setPerfLevel == null || !permitted) {
                return null;
            }
            // Advancing may read from disk. The other calls never block, so they can skip the JVM's thread state
            // transition.
            return new Functions(
                    handle(next, FunctionDescriptor.ofVoid(JAVA_LONG)),
                    handle(valid, FunctionDescriptor.of(JAVA_BYTE, JAVA_LONG), Linker.Option.critical(false)),
                    handle(value, pointerOf(JAVA_LONG, JAVA_LONG), Linker.Option.critical(false)),
                    handle(setPerfLevel, FunctionDescriptor.ofVoid(JAVA_INT), Linker.Option.critical(false)));
        }

        /**
         * Describes a function that returns a pointer. The result is declared as a long, which avoids an allocation per
         * call.
         */
        private static FunctionDescriptor pointerOf(MemoryLayout... arguments) {
            return FunctionDescriptor.of(JAVA_LONG, arguments);
        }

        @SuppressWarnings("restricted") // binds to the native library
        private static MethodHandle handle(
                MemorySegment symbol, FunctionDescriptor descriptor, Linker.Option... options) {
            return Linker.nativeLinker().downcallHandle(symbol, descriptor, options);
        }
    }

    private DirectScan(RocksIterator iterator) {
        MemorySegment kept = CELLS.poll();
        cell = kept == null ? Arena.global().allocate(CELL_BYTES, Long.BYTES) : kept;
        cell.set(JAVA_LONG, 0, iterator.getNativeHandle());
        address = cell.address();
    }

    /** Returns a direct scan on the iterator, or null if direct calls are unavailable. */
    static @Nullable DirectScan on(RocksIterator iterator) {
        if (FUNCTIONS == null) {
            return null;
        }
        DirectScan scan = new DirectScan(iterator);
        scan.disablePerfCounters();
        return scan;
    }

    /**
     * Disables RocksDB's performance counters for the current thread. The counters count iterator steps and bytes, and
     * Quoin does not use them. Their main cost is the lookup in thread-local storage, not the counting itself. A new
     * scan calls this method automatically. If the scan may have moved to another thread, call this method again before
     * a long iteration.
     */
    void disablePerfCounters() {
        try {
            functions().setPerfLevel.invokeExact(PERF_LEVEL_DISABLED);
        } catch (Throwable e) {
            throw new AssertionError("unexpected exception from a native call", e);
        }
    }

    private static Functions functions() {
        return Objects.requireNonNull(FUNCTIONS);
    }

    /** Advances the iterator. Returns true if it is positioned on a record. */
    boolean next() {
        try {
            functions().next.invokeExact(address);
            return (byte) functions().valid.invokeExact(address) != 0;
        } catch (Throwable e) {
            throw new AssertionError("unexpected exception from a native call", e);
        }
    }

    /** Returns the value without copying it. The buffer is valid until the next move. */
    ByteBuffer value() {
        try {
            long from = (long) functions().value.invokeExact(address, address + LENGTH_AT);
            return window.at(from, Math.toIntExact(cell.get(JAVA_LONG, LENGTH_AT)));
        } catch (Throwable e) {
            throw new AssertionError("unexpected exception from a native call", e);
        }
    }

    /** Copies as much of the value as fits into the array, and returns the value's full length. */
    int value(byte[] target) {
        try {
            long from = (long) functions().value.invokeExact(address, address + LENGTH_AT);
            int length = Math.toIntExact(cell.get(JAVA_LONG, LENGTH_AT));
            MemorySegment.copy(MEMORY, JAVA_BYTE, from, target, 0, Math.min(length, target.length));
            return length;
        } catch (Throwable e) {
            throw new AssertionError("unexpected exception from a native call", e);
        }
    }

    /** Returns the cell to the pool. This scan must not be used afterwards. */
    void close() {
        CELLS.offer(cell);
    }
}
