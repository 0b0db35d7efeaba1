package dev.quoin.consensus.sharedlog.place;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The key that encrypts commands and membership data in the shared log. All members share this key, because each member
 * reads the others' records. Thread-safe.
 *
 * <p>Every stored copy of the key is wrapped with a master key. The copy in the log uses the master key of the member
 * that created the log key. The copy in a member's directory uses that member's newest master key.
 */
public final class LogKey {
    /** The name of the log in error messages. It is generic, because only the log plugin knows the real location. */
    private static final Path LOG = Path.of("the shared log");

    private final Sealing sealing;
    private final AtomicFile file;
    private final String owner;
    private volatile @Nullable Seal seal;

    /**
     * Loads the member's stored key, if any.
     *
     * @throws ClusterException {@code CORRUPT} if the file is corrupt or the master key is wrong or missing; {@code IO}
     *     if disk access fails
     */
    @SuppressWarnings("ByteBufferBackingArray") // AtomicFile.read allocates the buffer, so its offset is 0.
    public LogKey(Disk disk, Path directory, long cluster) {
        sealing = disk.sealing();
        file = new AtomicFile(disk, directory, "key");
        owner = "the log of cluster %x".formatted(cluster);
        try {
            ByteBuffer kept = file.read();
            if (kept != null) {
                Seal own = open(file.path(), kept.array());
                if (!own.isCurrent()) {
                    file.write(ByteBuffer.wrap(own.header()));
                }
                seal = own;
            }
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, file.path() + ": " + e.getMessage(), e);
        }
    }

    private Seal open(Path where, byte[] header) {
        try {
            return sealing.open(where, header, owner);
        } catch (IOException e) {
            // The file may only need another master key, so automatic repair must leave it alone.
            String message = String.valueOf(e.getMessage());
            throw new ClusterException(Reason.CORRUPT, message, new ConfigException(message));
        }
    }

    /** Returns true when this member has the key. */
    public boolean isKnown() {
        return seal != null;
    }

    /** Returns the key file's path, for messages. */
    @Override
    public String toString() {
        return file.path().toString();
    }

    /** Returns true if encryption is enabled but the log has no key yet. */
    public boolean isMissing() {
        return sealing.isOn() && seal == null;
    }

    /** Generates a key and returns it in wrapped form. The key is not used until it has been read back from the log. */
    public byte[] create() {
        return sealing.create(owner).header();
    }

    /** Returns the wrapped key, for sending to another member, or an empty array if the log has no key. */
    public byte[] header() {
        Seal own = seal;
        return own == null ? new byte[0] : own.header();
    }

    /**
     * Adopts a key unless this member already has one. Only the first key in a log is valid.
     *
     * @param header the wrapped key, or an empty array
     * @return true if this call wrote to the disk
     * @throws ClusterException {@code CORRUPT} if the required master key is missing; the message names that key
     */
    public boolean take(byte[] header) throws IOException {
        if (seal != null || header.length == 0) {
            return false;
        }
        Seal read = open(LOG, header);
        file.write(ByteBuffer.wrap(read.header()));
        seal = read;
        return true;
    }

    /** Encrypts a record's body if encryption is enabled and the record's kind requires encryption. */
    public LogRecord encrypt(LogRecord record) {
        boolean secret = switch (record.kind()) {
            case COMMAND, CHANGE, FOUNDING -> sealing.isOn();
            case MARK, CLAIM, DURABLE, WANTED, KEY -> false;
        };
        if (!secret) {
            return record;
        }
        Seal own = seal;
        if (own == null) {
            throw new IllegalStateException("the log has no key yet");
        }
        return encrypted(record, own.seal(context(record), record.body()));
    }

    /**
     * Returns a record's plaintext body.
     *
     * @throws ClusterException {@code CORRUPT} if the record was modified or the key is missing
     */
    public byte[] decrypt(long position, LogRecord record) {
        if (!record.encrypted()) {
            return record.body();
        }
        Seal own = seal;
        byte[] body = own == null ? null : own.open(context(record), record.body());
        if (body == null) {
            String why = own == null ? ", and its key is missing: " + file.path() : " and damaged";
            throw new ClusterException(
                    Reason.CORRUPT, "the record at position " + position + " of the shared log is encrypted" + why);
        }
        return body;
    }

    private static LogRecord encrypted(LogRecord record, byte[] body) {
        return new LogRecord(record.kind(), record.writer(), record.term(), record.number(), body, true);
    }

    /** Returns a checksum of the record's header. The checksum binds the encrypted body to that header. */
    private static long context(LogRecord record) {
        CRC32C crc = new CRC32C();
        crc.update(encrypted(record, new byte[0]).encode());
        return crc.getValue();
    }
}
