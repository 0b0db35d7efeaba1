package dev.quoin.core.peer;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores log floors on disk; see docs/internals/formats/server.md. The file is overwritten in place, and no row spans
 * two sectors, so a crash leaves each row either old or new. Used by one thread at a time.
 *
 * <p>A peer's floor is a hint: losing it refuses no member wrongly, so a damaged row is skipped. A member's own floor
 * is a verdict, without which it would vote after a rollback. That row comes first, and one byte after the last row
 * marks its presence. The file's size thus reveals a verdict whose row is unreadable.
 */
final class FloorFile {
    private static final Logger LOG = LoggerFactory.getLogger(FloorFile.class);
    private static final byte VERSION = 1;
    private static final int ROW_BYTES = 64;
    private static final int CRC_AT = ROW_BYTES - Integer.BYTES;
    private static final int MAX_ROWS = 1024;

    private final Disk disk;
    private final @Nullable Path path;
    private final long ownDirectoryId;
    private boolean hasDurableName;
    private boolean warned;

    /**
     * A floor of one member.
     *
     * @param witness the member to which the floor was reported
     */
    record Row(long memberId, long witness, LogFloor floor) {}

    /**
     * Creates an instance without accessing the disk.
     *
     * @param path the file, or null to store nothing
     */
    FloorFile(Disk disk, @Nullable Path path, long ownDirectoryId) {
        this.disk = disk;
        this.path = path;
        this.ownDirectoryId = ownDirectoryId;
    }

    /**
     * Returns the intact rows that were written in this data directory.
     *
     * @throws ConfigException if a verdict may be lost
     */
    List<Row> read() {
        List<Row> rows = new ArrayList<>();
        if (path == null || !disk.exists(path)) {
            return rows;
        }
        int damaged = 0;
        boolean mayLackVerdict = true;
        String error = "its first row is damaged";
        try (DiskFile file = disk.openForRead(path)) {
            mayLackVerdict = hasVerdict(file);
            ByteBuffer row = ByteBuffer.allocate(ROW_BYTES);
            for (long i = 0; i < MAX_ROWS && file.read(row.clear(), i * ROW_BYTES) == ROW_BYTES; i++) {
                if (row.getInt(CRC_AT) != crc(row.array()) || row.flip().get() != VERSION) {
                    damaged++;
                    continue;
                }
                mayLackVerdict &= i > 0;
                if (row.getLong() == ownDirectoryId) {
                    rows.add(new Row(row.getLong(), row.getLong(), LogFloor.read(row)));
                }
            }
        } catch (IOException e) {
            error = e.toString();
            warn("cannot read the log floors", error);
        }
        if (mayLackVerdict) {
            throw new ConfigException("cannot read " + path + " (" + error + "), which may record that this member was"
                    + " rolled back or is a copy: correct the file's permissions, or follow \"Replace a lost disk\" in"
                    + " docs/recovery.md");
        }
        if (damaged > 0) {
            warn("ignoring log floors that are damaged or have an unknown version", damaged + " rows");
        }
        return rows;
    }

    /**
     * Replaces the rows durably, and returns false if that failed.
     *
     * @param hasVerdict true if the first row is this member's own
     */
    boolean write(List<Row> rows, boolean hasVerdict) {
        if (path == null) {
            return true;
        }
        ByteBuffer content = ByteBuffer.allocate(rows.size() * ROW_BYTES);
        rows.forEach(row -> content.put(encode(row)));
        try (DiskFile file = disk.open(path)) {
            file.write(content.flip(), 0);
            long size = content.capacity() + (hasVerdict ? 1L : 0L);
            if (file.size() != size) {
                if (hasVerdict) {
                    // Otherwise a crash could leave the mark without its row.
                    file.sync();
                }
                file.setSize(size);
            }
            file.sync();
            if (!hasDurableName) {
                disk.syncDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent()));
                hasDurableName = true;
            }
            warned = false;
            return true;
        } catch (IOException e) {
            if (!warned) {
                warned = true;
                warn("cannot save the log floors", e.toString());
            }
            return false;
        }
    }

    /** Returns true if a file has the mark of its member's own row. */
    static boolean hasVerdict(DiskFile file) throws IOException {
        return file.size() % ROW_BYTES == 1;
    }

    private byte[] encode(Row row) {
        ByteBuffer bytes = ByteBuffer.allocate(ROW_BYTES)
                .put(VERSION)
                .putLong(ownDirectoryId)
                .putLong(row.memberId())
                .putLong(row.witness());
        return row.floor().writeTo(bytes).putInt(CRC_AT, crc(bytes.array())).array();
    }

    private static int crc(byte[] row) {
        CRC32C crc = new CRC32C();
        crc.update(row, 0, CRC_AT);
        return (int) crc.getValue();
    }

    private void warn(String message, String error) {
        LOG.atWarn().addKeyValue("path", path).addKeyValue("error", error).log(message);
    }
}
