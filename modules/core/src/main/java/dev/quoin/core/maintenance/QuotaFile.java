package dev.quoin.core.maintenance;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the default quota of a store that has once been full. An alarm does not record its cause, so a restarted
 * member could not otherwise tell a full store from a full volume. The file needs no sync: without it, the quota is at
 * worst doubled once.
 */
final class QuotaFile {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaFile.class);
    private static final byte VERSION = 1;
    private static final int BYTES = 1 + Long.BYTES + Integer.BYTES;

    private final Disk disk;
    private final @Nullable Path path;
    private long recorded;

    QuotaFile(Disk disk, @Nullable Path path) {
        this.disk = disk;
        this.path = path;
        if (path != null) {
            ByteBuffer content = ByteBuffer.allocate(BYTES);
            try (DiskFile file = disk.openForRead(path)) {
                file.read(content, 0);
                long quota = content.getLong(1);
                if (content.flip().equals(encode(quota))) {
                    recorded = quota;
                } else {
                    LOG.warn("ignoring {}: it is damaged or has an unknown version", path);
                }
            } catch (IOException e) {
                LOG.debug("ignoring {}: {}", path, e.toString());
            }
        }
    }

    private static ByteBuffer encode(long quota) {
        ByteBuffer content = ByteBuffer.allocate(BYTES).put(VERSION).putLong(quota);
        CRC32C checksum = new CRC32C();
        checksum.update(content.duplicate().flip());
        return content.putInt((int) checksum.getValue()).flip();
    }

    boolean isExceededBy(long used) {
        return recorded > 0 && used > recorded;
    }

    /** Records the quota if the store exceeds it, or if an earlier record is outdated. */
    void update(long quota, long used) {
        if (path == null || quota <= 0 || quota == recorded || recorded == 0 && used <= quota) {
            return;
        }
        recorded = quota;
        try (DiskFile file = disk.open(path)) {
            file.write(encode(quota), 0);
        } catch (IOException e) {
            LOG.debug("cannot write {}: {}", path, e.toString());
        }
    }
}
