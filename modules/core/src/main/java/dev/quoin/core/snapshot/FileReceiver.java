package dev.quoin.core.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives a {@link FileStream}. Each frame is verified before the backend sees any of it. */
final class FileReceiver implements StateReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(FileReceiver.class);

    private final long index;
    private final BackendHome.Staged staged;
    private final ByteBuffer frame = ByteBuffer.allocate(FileStream.HEAD_BYTES + FileStream.MAX_PAYLOAD_BYTES)
            .limit(FileStream.HEAD_BYTES);
    private final CRC32C crc = new CRC32C();
    private FileTransfer.@Nullable Import target;
    private long totalBytes;
    private long unassignedBytes;
    private int filesLeft;
    private long bytesLeftInFile;

    FileReceiver(long index, BackendHome.Staged staged) {
        this.index = index;
        this.staged = staged;
    }

    @Override
    public long totalBytes() {
        return totalBytes;
    }

    @Override
    public void take(ByteBuffer part) throws IOException {
        while (part.hasRemaining()) {
            int length = Math.min(part.remaining(), frame.remaining());
            frame.put(part.slice(part.position(), length));
            part.position(part.position() + length);
            if (!frame.hasRemaining()) {
                filled();
            }
        }
    }

    private void filled() throws IOException {
        int size = frame.getInt(1);
        if (frame.limit() == FileStream.HEAD_BYTES) {
            require(
                    frame.get(0) == FileStream.MARK && size > 0 && size <= FileStream.MAX_PAYLOAD_BYTES,
                    "an invalid frame");
            frame.limit(FileStream.HEAD_BYTES + size);
            return;
        }
        ByteBuffer payload = frame.slice(FileStream.HEAD_BYTES, size);
        crc.update(payload.duplicate());
        require((int) crc.getValue() == frame.getInt(1 + Integer.BYTES), "a wrong checksum");
        if (target == null) {
            target = begin(payload);
        } else if (bytesLeftInFile == 0) {
            beginFile(target, payload);
        } else {
            bytesLeftInFile -= size;
            require(bytesLeftInFile >= 0, "data after the end of a file");
            target.write(payload);
        }
        frame.clear().limit(FileStream.HEAD_BYTES);
    }

    private FileTransfer.Import begin(ByteBuffer header) throws IOException {
        require(header.remaining() > Long.BYTES + Integer.BYTES, "an invalid header");
        totalBytes = header.getLong();
        unassignedBytes = totalBytes;
        filesLeft = header.getInt();
        String format = UTF_8.decode(header).toString();
        FileTransfer transfer = staged.backend()
                .fileTransfer()
                .filter(own -> FileTransfers.format(own).equals(format))
                .orElseThrow(() -> new IOException("this member's backend cannot use the files of the snapshot"));
        long free = staged.backend().room();
        if (totalBytes > free) {
            throw new IOException(
                    "No space left on device: the snapshot has " + totalBytes + " bytes, and " + free + " are free");
        }
        return transfer.beginImport();
    }

    private void beginFile(FileTransfer.Import files, ByteBuffer header) throws IOException {
        require(filesLeft-- > 0 && header.remaining() > Long.BYTES, "an unexpected frame");
        bytesLeftInFile = header.getLong();
        require(bytesLeftInFile >= 0 && bytesLeftInFile <= unassignedBytes, "an invalid file size");
        unassignedBytes -= bytesLeftInFile;
        String name = UTF_8.decode(header).toString();
        require(name.matches(FileTransfer.FILE_NAME), "an invalid file name");
        files.beginFile(name);
    }

    private static void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new IOException("corrupt snapshot: " + problem);
        }
    }

    @Override
    public void end() throws IOException {
        if (target == null || filesLeft != 0 || bytesLeftInFile != 0 || frame.position() != 0) {
            throw new IOException("the snapshot is truncated");
        }
        LOG.atInfo().addKeyValue("bytes", totalBytes).log("verifying the received files");
        target.finish(index);
        target.close();
        staged.reopen();
    }

    @Override
    public void abort() {
        try {
            if (target != null) {
                target.close();
            }
        } catch (StorageException e) {
            // The files are about to be deleted.
        }
    }
}
