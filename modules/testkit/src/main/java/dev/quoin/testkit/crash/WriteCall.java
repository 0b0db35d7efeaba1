package dev.quoin.testkit.crash;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/**
 * The bytes that a suspended write is about to change.
 *
 * @param synchronous whether the bytes are durable when the call returns
 */
record WriteCall(Object fileKey, long offset, long end, boolean synchronous) {
    private static final int O_APPEND = 0x400;
    private static final int O_DSYNC = 0x1000;
    private static final int RWF_DSYNC_OR_SYNC = 6;
    private static final int RWF_APPEND = 0x10;

    static WriteCall decode(Syscall call, int thread, Path descriptor, long[] arguments) throws IOException {
        List<String> info = Files.readAllLines(Path.of("/proc/" + thread + "/fdinfo/" + descriptor.getFileName()));
        long position = Long.parseLong(info.get(0).substring("pos:".length()).strip());
        int flags = Integer.parseInt(info.get(1).substring("flags:".length()).strip(), 8);
        long callFlags = call == Syscall.PWRITEV2 ? arguments[5] : 0;
        boolean synchronous = (flags & O_DSYNC) != 0 || (callFlags & RWF_DSYNC_OR_SYNC) != 0;
        BasicFileAttributes file = Files.readAttributes(descriptor, BasicFileAttributes.class);
        if ((flags & O_APPEND) != 0 || (callFlags & RWF_APPEND) != 0) {
            // The end is unknown, because another thread may append first.
            return new WriteCall(file.fileKey(), file.size(), Long.MAX_VALUE, synchronous);
        }
        long offset = switch (call) {
            case PWRITE, PWRITEV, PWRITEV2 -> arguments[3] < 0 ? position : arguments[3];
            default -> position;
        };
        long length = switch (call) {
            case WRITEV, PWRITEV, PWRITEV2 -> vectorLength(thread, arguments[1], (int) arguments[2]);
            case SENDFILE -> Math.min(arguments[3], Integer.MAX_VALUE);
            default -> arguments[2];
        };
        return new WriteCall(file.fileKey(), offset, offset + length, synchronous);
    }

    private static long vectorLength(int thread, long address, int count) throws IOException {
        long length = 0;
        try (RandomAccessFile memory = new RandomAccessFile("/proc/" + thread + "/mem", "r")) {
            for (int i = 0; i < count; i++) {
                // An iovec has 16 bytes, with the little-endian length at offset 8.
                memory.seek(address + 16L * i + 8);
                length += Long.reverseBytes(memory.readLong());
            }
        }
        return length;
    }

    boolean overlaps(WriteCall other) {
        return fileKey.equals(other.fileKey) && offset < other.end && other.offset < end;
    }
}
