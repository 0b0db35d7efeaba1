package dev.quoin.benchmarks.sample;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A verified snapshot, and the keys and writes from which its load is made.
 *
 * @param revision the revision of the snapshot's last write
 * @param keys a sample of the current keys; not empty
 * @param writes a sample of the writes, in random order; not empty
 * @param origin a description of the writes from which the sample was drawn
 */
public record DataSample(
        Path file, long fileBytes, long revision, List<ByteString> keys, List<KeyWrite> writes, String origin) {
    /** Returns the mean size of a write's key and value. */
    public long meanWriteBytes() {
        return writes.stream().mapToLong(KeyWrite::bytes).sum() / writes.size();
    }

    /** Describes the writes, without any key or value. */
    public String describeWrites() {
        return String.format(
                Locale.ROOT,
                "%,d sampled from %s; %.0f%% creations, %.0f%% updates, %.0f%% deletions; %,d bytes on average",
                writes.size(),
                origin,
                percent(KeyWrite.Kind.CREATE),
                percent(KeyWrite.Kind.UPDATE),
                percent(KeyWrite.Kind.DELETE),
                meanWriteBytes());
    }

    private double percent(KeyWrite.Kind kind) {
        return 100.0 * writes.stream().filter(write -> write.kind() == kind).count() / writes.size();
    }
}
