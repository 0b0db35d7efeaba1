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
 * Reads or writes a file of checksummed records in sequence. The first record holds the file's synced length. The
 * second names the member and holds the cipher's header. The others are encrypted if the disk requires it (rule 14).
 *
 * <p>A record is its length, a checksum of that length and its position, a checksum of its data, and the data.
 *
 * <p>A checksum alone cannot tell a torn write from damage to the last records, but the synced length can. A bad record
 * below that length is damage. The bytes after it were never acknowledged, and are ignored.
 */
final class LogFile implements AutoCloseable {
    private static final int PREFIX_BYTES = 3 * Integer.BYTES;
    private static final int HEADER_POSITION = PREFIX_BYTES + Long.BYTES;

    private final Path path;
    private final DiskFile file;
    private long position = HEADER_POSITION;

    /** The synced length of a file that is open for reading. */
    private long end;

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
        end = ByteBuffer.wrap(readAt(0)).getLong();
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
        writeAt(position, data);
        position += PREFIX_BYTES + data.length;
    }

    private void writeAt(long start, byte[] data) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(PREFIX_BYTES + data.length);
        bytes.putInt(data.length).putInt(checksum(start, data.length)).putInt(checksum(data));
        file.write(bytes.put(data).flip(), start);
    }

    /** Returns the next record, or null at the synced length. */
    byte[] read() throws IOException {
        if (position == end) {
            return null;
        }
        byte[] data = readAt(position);
        byte[] record = seal == null ? data : seal.open(position, data);
        if (record == null) {
            throw corrupt(path, "cannot be decrypted at byte " + position);
        }
        position += PREFIX_BYTES + data.length;
        return record;
    }

    /** Returns the data of a synced record, and refuses one that is incomplete or damaged. */
    private byte[] readAt(long start) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
        int length = file.read(prefix, start) == PREFIX_BYTES ? prefix.flip().getInt() : 0;
        if (length > 0 && prefix.getInt() == checksum(start, length)) {
            byte[] data = new byte[length];
            if (file.read(ByteBuffer.wrap(data), start + PREFIX_BYTES) == length && prefix.getInt() == checksum(data)) {
                return data;
            }
        }
        throw corrupt(path, "is damaged at byte " + start + ", and may have lost acknowledged entries");
    }

    long position() {
        return position;
    }

    /**
     * Makes the records durable, and then their length. With only one sync, a power loss could keep the new length and
     * tear the records. The length itself cannot be torn, because it lies within one sector.
     */
    void sync() throws IOException {
        file.sync();
        writeAt(0, ByteBuffer.allocate(Long.BYTES).putLong(position).array());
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
