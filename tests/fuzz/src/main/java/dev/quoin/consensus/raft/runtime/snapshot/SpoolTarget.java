package dev.quoin.consensus.raft.runtime.snapshot;

import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.tests.fuzz.Disks;
import dev.quoin.tests.fuzz.Inputs;
import dev.quoin.tests.fuzz.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;

/** Reads the file of a received snapshot. The writer must reproduce any file that the reader accepts. */
public final class SpoolTarget implements Target {
    private static final Path FILE = Disks.DIRECTORY.resolve("snapshot");
    private static final String OWNER = "member";

    @Override
    public List<byte[]> seeds() throws IOException {
        return List.of(Inputs.prefixed(Inputs.REPAIR, write(Inputs.bytes("message"), Inputs.bytes("state"))));
    }

    private static byte[] write(byte[] message, byte[] state) throws IOException {
        SimDisk disk = Disks.empty();
        try (SpoolWriter writer = new SpoolWriter(disk, FILE, OWNER, message)) {
            writer.write(ByteBuffer.wrap(state));
            writer.end();
        }
        return disk.content(FILE);
    }

    @Override
    public void run(byte[] input) throws IOException {
        byte[] file = Inputs.rest(input);
        int end = file.length - SpoolWriter.FOOT_BYTES;
        if (Inputs.repairs(input) && end >= 0) {
            Inputs.littleEndian(file).position(end).putLong(end).putInt(Inputs.crc32c(file, 0, end));
        }
        SimDisk disk = Disks.empty();
        Disks.write(disk, FILE, file);
        Collector state = new Collector();
        byte[] message;
        try (SpoolReader reader = new SpoolReader(disk, FILE, OWNER)) {
            message = reader.message();
            reader.copy(state);
        } catch (IOException e) {
            return;
        }
        requireEqual(file, write(message, state.bytes.toByteArray()), "the file after a round trip");
    }

    private static final class Collector implements SnapshotSink {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void write(ByteBuffer part) throws IOException {
            Channels.newChannel(bytes).write(part);
        }

        @Override
        public void commit() {}

        @Override
        public void abort() {}
    }
}
