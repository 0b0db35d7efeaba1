package com.example.single;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Reads or writes a file of checksummed records in sequence. The first record names the member and holds the cipher's
 * header. The others are encrypted if the disk requires it (rule 14).
 *
 * <p>A record is its length, a checksum of that length and its position, a checksum of its data, and the data.
 */
final class LogFile implements AutoCloseable {
    private static final int PREFIX_BYTES = 3 * Integer.BYTES;

    private final Path path;
    private final DiskFile file;
    private long position;

    /** The cipher, or null for a plaintext file. */
    private Seal seal;

    private LogFile(Path path, DiskFile file) {
        this.path = path;
        this.file = file;
    }

    /** Creates a file for writing, and replaces any that exists. */
    static LogFile create(Disk disk, Path path, MemberIdentity identity) throws IOException {
        disk.delete(path);
        LogFile log = new LogFile(path, disk.open(path));
        try {
            Seal seal = disk.sealing().isOn() ? disk.sealing().create(owner(identity)) : null;
            byte[] cipher = seal == null ? new byte[0] : seal.header();
            log.write(ByteBuffer.allocate(2 * Long.BYTES + cipher.length)
                    .putLong(identity.clusterId())
                    .putLong(identity.memberId())
                    .put(cipher)
                    .array());
            log.seal = seal;
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    /** Opens a file for reading, and refuses that of another member (rule 3). */
    static LogFile open(Disk disk, Path path, MemberIdentity identity) throws IOException {
        LogFile log = new LogFile(path, disk.openForRead(path));
        try {
            log.readHeader(disk, identity);
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    private void readHeader(Disk disk, MemberIdentity identity) throws IOException {
        byte[] header = read();
        if (header == null) {
            throw corrupt(path, "has no header");
        }
        ByteBuffer fields = ByteBuffer.wrap(header);
        if (!identity.equals(new MemberIdentity(fields.getLong(), fields.getLong()))) {
            throw corrupt(path, "belongs to another member or cluster");
        }
        if (fields.hasRemaining()) {
            byte[] cipher = Arrays.copyOfRange(header, fields.position(), header.length);
            try {
                seal = disk.sealing().open(path, cipher, owner(identity));
            } catch (IOException e) {
                throw new ClusterException(ClusterException.Reason.CORRUPT, e.getMessage(), e);
            }
        }
    }

    void write(byte[] record) throws IOException {
        byte[] data = seal == null ? record : seal.seal(position, record);
        ByteBuffer bytes = ByteBuffer.allocate(PREFIX_BYTES + data.length);
        bytes.putInt(data.length).putInt(checksum(position, data.length)).putInt(checksum(data));
        file.write(bytes.put(data).flip(), position);
        position += bytes.capacity();
    }

    /** Returns the next record, or null at the end. A crash can tear only the last record, which is ignored. */
    byte[] read() throws IOException {
        byte[] data = dataAt(position);
        if (data == null) {
            for (long later = position + 1, size = file.size(); later < size; later++) {
                if (dataAt(later) != null) {
                    throw corrupt(path, "is damaged at byte " + position);
                }
            }
            return null;
        }
        byte[] record = seal == null ? data : seal.open(position, data);
        if (record == null) {
            throw corrupt(path, "cannot be decrypted at byte " + position);
        }
        position += PREFIX_BYTES + data.length;
        return record;
    }

    /** Returns the data of the intact record that starts at a position, or null if there is none. */
    private byte[] dataAt(long start) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
        if (file.read(prefix, start) < PREFIX_BYTES) {
            return null;
        }
        int length = prefix.flip().getInt();
        if (length <= 0 || prefix.getInt() != checksum(start, length) || start + PREFIX_BYTES + length > file.size()) {
            return null;
        }
        byte[] data = new byte[length];
        file.read(ByteBuffer.wrap(data), start + PREFIX_BYTES);
        return prefix.getInt() == checksum(data) ? data : null;
    }

    long position() {
        return position;
    }

    void sync() throws IOException {
        file.sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    static ClusterException corrupt(Path path, String problem) {
        return new ClusterException(ClusterException.Reason.CORRUPT, "the log " + path + " " + problem);
    }

    private static String owner(MemberIdentity identity) {
        return "log of member " + Long.toHexString(identity.memberId());
    }

    private static int checksum(long position, int length) {
        return checksum(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(position)
                .putInt(length)
                .array());
    }

    private static int checksum(byte[] data) {
        CRC32C crc = new CRC32C();
        crc.update(data);
        return (int) crc.getValue();
    }
}
