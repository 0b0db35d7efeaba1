package dev.quoin.log.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.testkit.log.SharedLogConformance;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class FolderLogTest extends SharedLogConformance {
    @TempDir
    Path folder;

    @Override
    protected SharedLogProvider provider() {
        return new FolderLogProvider();
    }

    @Override
    protected Map<String, String> newLog() {
        return Map.of("path", folder.resolve("log").toString());
    }

    @Test
    void overwritesTornAppend() throws IOException {
        try (FolderFiles files = new FolderFiles(folder)) {
            files.append(0, List.of(new byte[] {1}));
            Path segment = folder.resolve("0000000000000001.log");
            Files.write(segment, new byte[] {0, 0, 0, 9, 7, 7}, StandardOpenOption.APPEND);
            assertThat(files.append(1, List.of(new byte[] {2}, new byte[] {3}))).isEqualTo(3);
            assertThat(read(files)).containsExactly(new byte[] {1}, new byte[] {2}, new byte[] {3});
        }
    }

    /** Writes alternate between the two head slots, so corrupting the newer slot leaves the previous head intact. */
    @Test
    void tornHeadFallsBackToPreviousHead() throws IOException {
        try (FolderFiles files = new FolderFiles(folder)) {
            files.append(0, List.of(new byte[] {1}));
            files.append(1, List.of(new byte[] {2}));
        }
        try (FileChannel head = FileChannel.open(folder.resolve("head"), StandardOpenOption.WRITE)) {
            head.write(ByteBuffer.wrap(new byte[20]), 0);
        }
        try (FolderFiles files = new FolderFiles(folder)) {
            assertThat(read(files)).containsExactly(new byte[] {1});
            assertThat(files.append(1, List.of(new byte[] {3}))).isEqualTo(2);
            assertThat(read(files)).containsExactly(new byte[] {1}, new byte[] {3});
        }
    }

    private static List<byte[]> read(FolderFiles files) throws IOException {
        LogBatch batch = Objects.requireNonNull(files.read(0, 1000));
        return batch.records();
    }
}
