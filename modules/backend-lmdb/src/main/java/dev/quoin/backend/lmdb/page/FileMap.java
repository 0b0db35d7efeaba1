package dev.quoin.backend.lmdb.page;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * Maps a file by calling mmap(2) directly. A single mapping covers the maximum size to which the file can grow. Callers
 * must not access memory beyond the current end of the file.
 *
 * <p>Java's own mappings cannot extend beyond the end of a file. A growing file would therefore have to be mapped
 * repeatedly, and each page would count toward the resident size once for every mapping.
 */
public final class FileMap {
    private static final int PROT_NONE = 0;
    private static final int PROT_READ = 1;
    private static final int MAP_SHARED = 1;
    private static final int MAP_PRIVATE = 2;
    private static final int MAP_ANONYMOUS = System.getProperty("os.name").startsWith("Mac") ? 0x1000 : 0x20;
    private static final long MAP_FAILED = -1;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final MethodHandle MMAP = function(
            "mmap", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG));
    private static final MethodHandle MUNMAP =
            function("munmap", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG));

    private FileMap() {}

    /**
     * Returns true if the process has a contiguous free address range of the given size. Address space is scarce on
     * processors with 39-bit addresses and under {@code ulimit -v}.
     */
    public static boolean fits(long bytes) {
        try {
            long address = (long) MMAP.invokeExact(0L, bytes, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0L);
            if (address == MAP_FAILED) {
                return false;
            }
            unmap(address, bytes);
            return true;
        } catch (Throwable e) {
            throw new AssertionError("unexpected exception from mmap", e);
        }
    }

    @SuppressWarnings("restricted") // binds to the C library
    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), descriptor);
    }

    /**
     * Maps an open file read-only. The mapping is released only when it becomes unreachable, so a late reader cannot
     * access unmapped memory.
     */
    @SuppressWarnings("restricted") // mmap has mapped exactly this range
    public static MemorySegment of(Path file, int descriptor, long bytes) {
        try {
            long address = (long) MMAP.invokeExact(0L, bytes, PROT_READ, MAP_SHARED, descriptor, 0L);
            if (address == MAP_FAILED) {
                throw new AddressSpaceException(file, "not enough address space to map " + bytes + " bytes");
            }
            return MemorySegment.ofAddress(address)
                    .reinterpret(bytes, Arena.ofAuto(), map -> unmap(map.address(), bytes));
        } catch (AddressSpaceException e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("unexpected exception from mmap", e);
        }
    }

    private static void unmap(long address, long bytes) {
        try {
            int ignored = (int) MUNMAP.invokeExact(address, bytes);
        } catch (Throwable e) {
            throw new AssertionError("unexpected exception from munmap", e);
        }
    }
}
