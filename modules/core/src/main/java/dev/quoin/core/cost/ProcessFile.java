package dev.quoin.core.cost;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Records whether the member's last process is running, or how it has ended; see docs/internals/formats/server.md. Used
 * by one thread.
 */
final class ProcessFile {
    private static final byte VERSION = 1;
    private static final int CRC_AT = 2 + Long.BYTES;
    private static final int BYTES = CRC_AT + Integer.BYTES;

    /** The launcher appends this byte when the JVM has run out of memory. */
    private static final byte OUT_OF_MEMORY = 'M';

    private final Disk disk;
    private final Path path;

    /** The state of a process. */
    enum State {
        RUNNING(1),
        STOPPED(2),
        FAILED(3);

        private final byte code;

        State(int code) {
            this.code = (byte) code;
        }
    }

    ProcessFile(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    /**
     * Returns the crash of the previous process, or null if it stopped cleanly or the file is missing or invalid.
     *
     * @param lastMinuteMillis the end of the newest saved minute
     */
    @Nullable
    Crash read(long lastMinuteMillis, long restartMillis) throws IOException {
        if (!disk.exists(path)) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.allocate(BYTES + 1);
        try (DiskFile file = disk.openForRead(path)) {
            if (file.read(bytes, 0) < BYTES || bytes.get(0) != VERSION || bytes.getInt(CRC_AT) != crc(bytes)) {
                return null;
            }
        }
        long millis = bytes.getLong(2);
        if (bytes.get(1) == State.FAILED.code) {
            return new Crash(Crash.Cause.FATAL_ERROR, millis, restartMillis);
        }
        if (bytes.get(1) != State.RUNNING.code) {
            return null;
        }
        Crash.Cause cause = bytes.get(BYTES) == OUT_OF_MEMORY ? Crash.Cause.OUT_OF_MEMORY : Crash.Cause.UNKNOWN;
        return new Crash(cause, Math.max(millis, lastMinuteMillis), restartMillis);
    }

    void write(State state, long millis) throws IOException {
        ByteBuffer bytes =
                ByteBuffer.allocate(BYTES).put(VERSION).put(state.code).putLong(millis);
        try (DiskFile file = disk.open(path)) {
            file.write(bytes.putInt(crc(bytes)).flip(), 0);
            if (file.size() > BYTES) {
                file.setSize(BYTES);
            }
        }
    }

    /** Restores the record of a crash. */
    void write(Crash crash) throws IOException {
        write(crash.cause() == Crash.Cause.FATAL_ERROR ? State.FAILED : State.RUNNING, crash.aliveMillis());
        if (crash.cause() == Crash.Cause.OUT_OF_MEMORY) {
            try (DiskFile file = disk.open(path)) {
                file.write(ByteBuffer.wrap(new byte[] {OUT_OF_MEMORY}), BYTES);
            }
        }
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, CRC_AT));
        return (int) crc.getValue();
    }
}
