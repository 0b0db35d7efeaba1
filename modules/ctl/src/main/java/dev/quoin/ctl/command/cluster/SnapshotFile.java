package dev.quoin.ctl.command.cluster;

import dev.quoin.api.support.Fsync;
import dev.quoin.cli.print.FreeSpace;
import dev.quoin.cli.print.Progress;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.ResponseStream;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.text.Reason;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.protocol.rpc.SnapshotResponse;
import dev.quoin.seal.SealedOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Streams a snapshot to a temporary file, and renames the file after it is complete and synced to disk. */
final class SnapshotFile {
    private static final int BLOCK = 512;
    private static final int CHECKSUM = 32;

    private SnapshotFile() {}

    /** Receives the chunks of a snapshot. */
    private interface Target {
        void write(ByteBuffer chunk) throws IOException;
    }

    /**
     * Saves a snapshot and returns the server's storage version, or an empty string if the server reports none.
     *
     * @param keyFile the file with the encryption key, or an empty string to save the snapshot unencrypted
     */
    static String save(Client client, String path, String keyFile, Deadline limit) throws IOException, RpcException {
        Path part = Path.of(path + ".part");
        try {
            String version = receive(client, part, keyFile, limit);
            Fsync.rename(part, Path.of(path));
            return version;
        } catch (FileSystemException e) {
            throw new IOException(refusal(e), e);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static String refusal(FileSystemException e) {
        String file = e.getFile();
        String other = e.getOtherFile();
        return other == null
                ? "could not open " + file + " (open " + file + ": " + Reason.of(e) + ")"
                : "could not rename " + file + " to " + other + " (rename " + file + " " + other + ": " + Reason.of(e)
                        + ")";
    }

    @SuppressWarnings("ClosingStandardOutputStreams") // Closing a Progress does not close its stream.
    private static String receive(Client client, Path part, String keyFile, Deadline limit)
            throws IOException, RpcException {
        String version = "";
        try (FileChannel file = FileChannel.open(
                        part,
                        Set.of(
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING,
                                StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                Progress progress = Progress.bytesAtTerminal(System.err, "snapshot")) {
            SealedOutput sealed = keyFile.isEmpty() ? null : SealedOutput.begin(file, Path.of(keyFile));
            Target target = sealed == null ? chunk -> writeAll(part, file, chunk) : sealed::write;
            long size = 0;
            ResponseStream<SnapshotResponse> chunks = client.stream(
                    EtcdMethods.MAINTENANCE_SNAPSHOT,
                    SnapshotRequest.getDefaultInstance(),
                    SnapshotResponse.class,
                    limit);
            SnapshotResponse chunk;
            try (Progress _ = Progress.elapsedAtTerminal(System.err, "preparing the snapshot")) {
                chunk = chunks.next();
            }
            if (chunk != null) {
                requireSpace(part, chunk.getBlob().size() + chunk.getRemainingBytes());
            }
            for (; chunk != null; chunk = chunks.next()) {
                version = version.isEmpty() ? chunk.getVersion() : version;
                for (ByteBuffer buffer : chunk.getBlob().asReadOnlyByteBufferList()) {
                    target.write(buffer);
                }
                size += chunk.getBlob().size();
                progress.show(size, size + chunk.getRemainingBytes());
            }
            if (size % BLOCK != CHECKSUM) {
                throw new IOException("sha256 checksum not found [bytes: " + size + "]");
            }
            if (sealed != null) {
                sealed.finish();
            }
            file.force(true);
        }
        return version;
    }

    private static void requireSpace(Path part, long bytes) throws IOException {
        Optional<String> shortage = FreeSpace.shortage(part, 0, bytes);
        if (shortage.isPresent()) {
            throw new IOException("write " + part + ": no space left on device: the snapshot " + shortage.get());
        }
    }

    private static void writeAll(Path name, FileChannel file, ByteBuffer chunk) throws IOException {
        try {
            while (chunk.hasRemaining()) {
                file.write(chunk);
            }
        } catch (IOException e) {
            throw new IOException("write " + name + ": " + Reason.ofSystem(e), e);
        }
    }
}
