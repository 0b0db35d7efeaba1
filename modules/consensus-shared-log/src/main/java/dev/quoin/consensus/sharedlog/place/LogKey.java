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
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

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

    private static final int UNDO_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    private final Sealing sealing;
    private final AtomicFile file;
    private final String owner;
    private final AtomicFile retired;

    /** For each adoption, oldest first: its log position, and the generation and number of the keys before it. */
    private final AtomicFile undo;

    private volatile Ring ring = Ring.EMPTY;

    /** All keys, newest first. Old keys stay, because a member may append a record before it reads a rotation. */
    private record Ring(long generation, List<Seal> seals) {
        static final Ring EMPTY = new Ring(-1, List.of());

        byte[] encode() {
            return new WrappedKeys(generation, seals.stream().map(Seal::header).toList()).encode();
        }
    }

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
        retired = new AtomicFile(disk, directory, "key.old");
        undo = new AtomicFile(disk, directory, "key.undo");
        owner = "the log of cluster %x".formatted(cluster);
        try {
            ByteBuffer kept = file.read();
            if (kept != null) {
                ring = open(file.path(), WrappedKeys.decode(file.path(), kept.array()));
                if (!ring.seals.stream().allMatch(Seal::isCurrent)) {
                    save(ring);
                }
            }
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, file.path() + ": " + e.getMessage(), e);
        }
    }

    private void save(Ring next) throws IOException {
        file.write(ByteBuffer.wrap(next.encode()));
        ring = next;
    }

    private Ring open(Path where, WrappedKeys keys) {
        return new Ring(
                keys.generation(),
                keys.headers().stream().map(header -> open(where, header)).toList());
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
        return !ring.seals.isEmpty();
    }

    /** Returns the key file's path, for messages. */
    @Override
    public String toString() {
        return file.path().toString();
    }

    /** Returns true if encryption is enabled but the log has no key yet. */
    public boolean isMissing() {
        return isOlderThan(0);
    }

    /** Returns true if encryption is enabled and the log has no key of the given generation or a later one. */
    public boolean isOlderThan(long generation) {
        return sealing.isOn() && ring.generation < generation;
    }

    /** Generates a key and returns it in wrapped form. The key is not used until it has been read back from the log. */
    public byte[] create() {
        return sealing.create(owner).header();
    }

    /** Returns the wrapped keys, for sending to another member, or an empty array if the log has no key. */
    public byte[] header() {
        return ring.encode();
    }

    /**
     * Adopts another member's keys if they are newer than this member's.
     *
     * @param position the log position up to which that member has read
     * @param header the result of {@link #header}
     * @return true if this call wrote to the disk
     * @throws ClusterException {@code CORRUPT} if the required master key is missing; the message names that key
     */
    public boolean take(long position, byte[] header) throws IOException {
        WrappedKeys keys = WrappedKeys.decode(LOG, header);
        if (header.length == 0 || keys.generation() <= ring.generation) {
            return false;
        }
        adopt(position, open(LOG, keys));
        return true;
    }

    /** Like {@link #take}, for one key from the log. Only the first key of a generation is valid. */
    public boolean add(long position, long generation, byte[] header) throws IOException {
        if (generation <= ring.generation) {
            return false;
        }
        adopt(
                position,
                new Ring(
                        generation,
                        Stream.concat(Stream.of(open(LOG, header)), ring.seals.stream())
                                .toList()));
        return true;
    }

    private void adopt(long position, Ring next) throws IOException {
        ByteBuffer earlier = undoAfter(Long.MAX_VALUE).flip();
        ByteBuffer all = ByteBuffer.allocate(earlier.limit() + UNDO_BYTES).put(earlier);
        all.putLong(position).putLong(ring.generation).putInt(ring.seals.size());
        undo.write(all.putInt(undoChecksum(all, earlier.limit())).flip());
        save(next);
    }

    /** Returns the undo file's content, positioned at the first adoption after a log position. */
    private ByteBuffer undoAfter(long position) throws IOException {
        ByteBuffer all = undo.read();
        if (all == null) {
            return ByteBuffer.allocate(0);
        }
        for (int at = 0; at < all.limit(); at += UNDO_BYTES) {
            if (all.limit() - at < UNDO_BYTES || all.getInt(at + UNDO_BYTES - Integer.BYTES) != undoChecksum(all, at)) {
                throw new ClusterException(Reason.CORRUPT, undo.path() + " is damaged");
            }
            if (all.getLong(at) > position) {
                return all.position(at);
            }
        }
        return all.position(all.limit());
    }

    private static int undoChecksum(ByteBuffer all, int at) {
        CRC32C crc = new CRC32C();
        crc.update(all.slice(at, UNDO_BYTES - Integer.BYTES));
        return (int) crc.getValue();
    }

    /** Returns true if a key was adopted after a log position. */
    public boolean hasKeysAfter(long position) throws IOException {
        return undoAfter(position).hasRemaining();
    }

    /** Drops the keys for which {@link #hasKeysAfter} is true. After a crash, the call can be repeated. */
    public void dropAfter(long position) throws IOException {
        ByteBuffer all = undoAfter(position);
        long generation = all.getLong(all.position() + Long.BYTES);
        int kept = all.getInt(all.position() + 2 * Long.BYTES);
        if (kept == 0) {
            ring = Ring.EMPTY;
            file.delete();
        } else if (kept < ring.seals.size()) {
            save(new Ring(generation, ring.seals.subList(ring.seals.size() - kept, ring.seals.size())));
        }
        undo.write(all.flip());
    }

    /** Moves the keys aside, because a new log gets its own. */
    public void retire() throws IOException {
        undo.delete();
        if (isKnown()) {
            retired.write(ByteBuffer.wrap(header()));
            file.delete();
            ring = Ring.EMPTY;
        }
    }

    /**
     * Encrypts a record's body if encryption is enabled and the record's kind requires encryption.
     *
     * @throws ClusterException {@code IO} if there is no key, which the apply thread may drop at any time
     */
    public LogRecord encrypt(LogRecord record) {
        boolean secret = switch (record.kind()) {
            case COMMAND, CHANGE, REMOVAL, FOUNDING -> sealing.isOn();
            case MARK, CLAIM, DURABLE, WANTED, KEY -> false;
        };
        if (!secret) {
            return record;
        }
        List<Seal> own = ring.seals;
        if (own.isEmpty()) {
            throw new ClusterException(Reason.IO, "the log has no key yet");
        }
        return encrypted(record, own.getFirst().seal(context(record), record.body()));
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
        for (Seal seal : ring.seals) {
            byte[] body = seal.open(context(record), record.body());
            if (body != null) {
                return body;
            }
        }
        String why = isKnown() ? " and damaged" : ", and its key is missing: " + file.path();
        throw new ClusterException(
                Reason.CORRUPT, "the record at position " + position + " of the shared log is encrypted" + why);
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
