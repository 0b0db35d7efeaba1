package dev.quoin.benchmarks.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplersTest {
    @TempDir
    Path directory;

    private Path snapshot(int revisions, int valueBytes, int compacted) throws Exception {
        return SnapshotSamples.write(directory.resolve("snapshot.db"), revisions, valueBytes, compacted);
    }

    @Test
    void takesMixFromHistoryAndOmitsDeletedKeys() throws Exception {
        DataSample sample = SnapshotSampler.read(snapshot(1000, 10, 600), 1);
        assertThat(sample.describeWrites()).contains("the 400 writes", "50% creations, 25% updates, 25% deletions");
        assertThat(sample.keys())
                .hasSize(250)
                .allMatch(key -> key.toStringUtf8().matches(".*[02468]"));
        assertThat(sample.revision()).isEqualTo(1000);
    }

    @Test
    void assumesUpdatesWithoutHistory() throws Exception {
        assertThat(SnapshotSampler.read(snapshot(1000, 10, 990), 1).describeWrites())
                .contains("assumed", "100% updates");
    }

    @Test
    void findsLastKeyAfterMassDeletion() throws Exception {
        Path file = SnapshotSamples.writeMassDeletion(directory.resolve("snapshot.db"), 150_000, 0);
        DataSample sample = SnapshotSampler.read(file, 1);
        assertThat(sample.keys()).containsExactly(ByteString.copyFromUtf8("secret149999"));
        assertThat(sample.describeWrites()).contains("the 150,001 writes");
    }

    @Test
    void assumesUpdatesIfHistoryHasOnlyDeletions() throws Exception {
        Path file = SnapshotSamples.writeMassDeletion(directory.resolve("snapshot.db"), 1000, 1000);
        assertThat(SnapshotSampler.read(file, 1).describeWrites()).contains("assumed", "100% updates");
    }

    @Test
    void rejectsUnusableSnapshots() throws Exception {
        Path file = snapshot(0, 0, 0);
        assertRejected(file, "too few current keys");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        assertRejected(Files.write(file, bytes), "is damaged");
        assertRejected(Files.write(file, Arrays.copyOf(bytes, 5000)), "is truncated");
        assertRejected(Files.write(file, Arrays.copyOf(bytes, bytes.length - 32)), "etcdctl snapshot save");
        assertRejected(Files.writeString(file, ""), "not a snapshot");
        assertRejected(Files.writeString(file, "QSEA"), "is encrypted");
        assertRejected(directory, "not a regular file");
    }

    private static void assertRejected(Path file, String reason) {
        assertThatThrownBy(() -> SnapshotSampler.read(file, 1)).hasMessageContainingAll(file.toString(), reason);
    }

    @Test
    void takesExecutedWritesFromRecording() throws Exception {
        DataSample snapshot = SnapshotSampler.read(snapshot(4, 10, 0), 1);
        String lines = """
                {"begin":{"revision":1,"values":true}}
                {"put":{"key":"a","value":{"base64":"/w=="}}}
                {"error":"refused","put":{"key":"b"}}
                {"succeeded":true,"txn":{"compare":[{"target":"MOD","key":"c","mod_revision":0}],\
                "success":[{"request_put":{"key":"c","value":"12"}}]}}
                {"txn":{"success":[{"request_put":{"key":"d"}}],"failure":[{"request_delete_range":{"key":"e"}}]}}
                """;
        Path file = Files.writeString(directory.resolve("recording"), lines);
        assertThat(RecordingSampler.read(file, snapshot, 1).writes())
                .extracting(write -> write.kind() + " " + write.key().toStringUtf8()
                        + write.value().size())
                .containsExactlyInAnyOrder("UPDATE a1", "CREATE c2", "DELETE c0");
        Files.writeString(file, lines + "{\"delete_range\":{\"key\":\"f\"}}\n".repeat(5));
        assertThat(RecordingSampler.read(file, snapshot, 1).describeWrites())
                .contains("without 5 deletions", "33% deletions");
        Files.writeString(file, lines + "{\"put\":");
        assertThatThrownBy(() -> RecordingSampler.read(file, snapshot, 1)).hasMessage(file + " is damaged at line 6");
    }

    /** The first snapshot has 300 MB of values. The second one has 750,000 current keys. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"100000, 4000", "3000000, 8"})
    void samplesSnapshotLargerThanHeap(int revisions, int valueBytes) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Sampling.class.getName(),
                        snapshot(revisions, valueBytes, 0).toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).containsPattern("(49|50|51)% creations, 2[456]% updates");
    }

    static final class Sampling {
        private Sampling() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(SnapshotSampler.read(Path.of(arguments[0]), 1).describeWrites());
        }
    }
}
