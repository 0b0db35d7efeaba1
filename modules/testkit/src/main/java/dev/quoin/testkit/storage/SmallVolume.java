package dev.quoin.testkit.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A tmpfs volume of a given size, with an optional ballast file that occupies part of it. */
final class SmallVolume implements AutoCloseable {
    private final Path folder;
    private final int megabytes;

    private SmallVolume(Path folder, int megabytes) {
        this.folder = folder;
        this.megabytes = megabytes;
    }

    /** Mounts a volume, or returns empty if this user is not allowed to. */
    static Optional<SmallVolume> mount(Path folder, int megabytes) {
        try {
            Files.createDirectories(folder);
            int code = run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", folder.toString());
            return code == 0 ? Optional.of(new SmallVolume(folder, megabytes)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static int run(String... command) throws IOException {
        try {
            return new ProcessBuilder(command).start().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    Path folder() {
        return folder;
    }

    /** Fills half of the volume with the ballast file. */
    void take() throws IOException {
        try (OutputStream other = Files.newOutputStream(folder.resolve("other"))) {
            for (int i = 0; i < megabytes / 2; i++) {
                other.write(new byte[1 << 20]);
            }
        }
    }

    void free() throws IOException {
        Files.delete(folder.resolve("other"));
    }

    @Override
    public void close() throws IOException {
        if (run("umount", "-l", folder.toString()) != 0) {
            throw new IOException("cannot unmount " + folder);
        }
    }
}
