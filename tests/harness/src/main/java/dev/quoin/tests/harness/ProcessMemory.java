package dev.quoin.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the memory use of a node's process from {@code /proc}. */
public final class ProcessMemory {
    private final Path process;

    public ProcessMemory(Node node) {
        this.process = Path.of("/proc/" + node.pid());
    }

    /** Returns the current resident memory. */
    public long residentMib() {
        return mib("VmRSS:");
    }

    /** Returns the peak resident memory since the process started or {@link #resetPeak} was last called. */
    public long peakMib() {
        return mib("VmHWM:");
    }

    public void resetPeak() {
        try {
            Files.writeString(process.resolve("clear_refs"), "5");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the resident memory, excluding memory-mapped files, whose pages the kernel can evict. */
    public long anonymousMib() {
        return mib("RssAnon:");
    }

    private long mib(String field) {
        try {
            return Files.readAllLines(process.resolve("status")).stream()
                    .filter(line -> line.startsWith(field))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
