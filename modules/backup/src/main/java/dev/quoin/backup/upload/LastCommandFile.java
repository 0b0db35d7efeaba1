package dev.quoin.backup.upload;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import dev.quoin.backup.upload.CommandBuffer.CommandId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the last applied command across a restart, which empties the {@link CommandBuffer}. Without it, a member of
 * a quiet cluster could not prove that a timeline ends at its state.
 *
 * <p>The file states that the log has no further command up to some index. Committed entries never change, so an
 * outdated file is still true, and needs no sync. A file that is unusable costs only a new timeline. Thread-safe.
 */
final class LastCommandFile {
    private static final Logger LOG = LoggerFactory.getLogger(LastCommandFile.class);
    private static final String NAME = "last-command";
    private static final Duration IDLE_TIME = Duration.ofSeconds(1);
    private static final int VERSION = 1;
    private static final int BYTES = 1024;
    private static final int CRC_AT = BYTES - Integer.BYTES;
    private static final int FIELD_BYTES = 4 * Long.BYTES;

    private final Disk disk;
    private final Path path;
    private final BackupSource source;
    private long seenIndex;
    private long savedIndex;
    private boolean closed;

    LastCommandFile(BackupOptions options, BackupSource source) {
        this.disk = options.host().disk();
        this.path = options.directory().resolve(NAME);
        this.source = source;
    }

    /** Tells the buffer which command precedes it, if the file proves that. Must precede the first applied entry. */
    void load() {
        try {
            ByteBuffer fields = read();
            long directoryId = fields.getLong();
            CommandId last = new CommandId(fields.getLong(), fields.getLong());
            long lastUpTo = fields.getLong();
            long applied = appliedIndex();
            if (directoryId == source.directoryId() && last.index() <= applied && applied <= lastUpTo) {
                source.buffer().startAfter(last);
            }
        } catch (IOException e) {
            LOG.debug("ignoring {}: {}", path, e.toString());
        }
    }

    /** Saves whenever the writes pause. A member that is killed under load fills its buffer from the log instead. */
    synchronized void saveWhenIdle(Agent agent) {
        if (!closed) {
            long applied = appliedIndex();
            if (applied == seenIndex) {
                save();
            }
            seenIndex = applied;
            agent.schedule(IDLE_TIME.toNanos(), () -> saveWhenIdle(agent));
        }
    }

    /** Saves for the last time. The store must still be open. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            save();
        }
    }

    private long appliedIndex() {
        return source.store().backend().appliedIndex();
    }

    private void save() {
        // Read the index first: the buffer receives each command before the store commits it.
        long applied = appliedIndex();
        CommandId last = applied == savedIndex ? null : source.buffer().lastCommand();
        if (last == null) {
            return;
        }
        try {
            write(ByteBuffer.allocate(FIELD_BYTES)
                    .putLong(source.directoryId())
                    .putLong(last.index())
                    .putLong(last.digest())
                    .putLong(applied)
                    .array());
            savedIndex = applied;
        } catch (IOException e) {
            LOG.debug("cannot write {}: {}", path, e.toString());
        }
    }

    private void write(byte[] fields) throws IOException {
        // A digest in plaintext would let a reader of the disk test guesses about the command.
        Seal seal = disk.sealing().isOn() ? disk.sealing().create(NAME) : null;
        byte[] header = seal == null ? new byte[0] : seal.header();
        byte[] body = seal == null ? fields : seal.seal(0, fields);
        byte[] bytes = new byte[BYTES];
        ByteBuffer content = ByteBuffer.wrap(bytes).putInt(VERSION);
        content.putInt(header.length).put(header).putInt(body.length).put(body);
        try (DiskFile file = disk.open(path)) {
            file.write(content.putInt(CRC_AT, crc(bytes)).clear(), 0);
        }
    }

    private ByteBuffer read() throws IOException {
        byte[] bytes = new byte[BYTES];
        try (DiskFile file = disk.openForRead(path)) {
            file.read(ByteBuffer.wrap(bytes), 0);
        }
        ByteBuffer content = ByteBuffer.wrap(bytes);
        if (content.getInt(CRC_AT) != crc(bytes) || content.getInt() != VERSION) {
            throw new IOException("wrong checksum or version");
        }
        byte[] header = part(content);
        byte[] body = part(content);
        byte[] fields = header.length == 0
                ? body
                : disk.sealing().open(path, header, NAME).open(0, body);
        if (fields == null || fields.length != FIELD_BYTES) {
            throw new IOException("invalid fields");
        }
        return ByteBuffer.wrap(fields);
    }

    private static byte[] part(ByteBuffer content) throws IOException {
        int length = content.getInt();
        if (length < 0 || length > CRC_AT - content.position()) {
            throw new IOException("invalid length");
        }
        byte[] part = new byte[length];
        content.get(part);
        return part;
    }

    private static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, CRC_AT);
        return (int) crc.getValue();
    }
}
