package dev.quoin.tests.fuzz;

import dev.quoin.api.host.DiskFile;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Creates in-memory disks and files. */
public final class Disks {
    /** A directory that exists on every disk. */
    public static final Path DIRECTORY = Path.of("/data");

    private Disks() {}

    public static SimDisk empty() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        disk.createDirectories(DIRECTORY);
        return disk;
    }

    public static void write(SimDisk disk, Path path, byte[] content) throws IOException {
        try (DiskFile file = disk.open(path)) {
            file.write(ByteBuffer.wrap(content), 0);
        }
    }
}
