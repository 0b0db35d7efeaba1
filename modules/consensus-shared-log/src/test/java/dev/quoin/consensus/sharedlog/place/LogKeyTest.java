package dev.quoin.consensus.sharedlog.place;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimSealing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogKeyTest {
    private static final Path FOLDER = Path.of("/log");
    private static final byte[] BODY = {1, 2, 3};
    private static final LogRecord COMMAND = new LogRecord(RecordKind.COMMAND, new Writer(1, 2), 3, 4, BODY);

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    @BeforeEach
    void folder() throws IOException {
        disk.createDirectories(FOLDER);
        disk.settle();
        disk.setSealing(new SimSealing(new SplittableRandom(1), true, "a"));
    }

    private LogKey open() {
        return new LogKey(disk, FOLDER, 7);
    }

    @Test
    void keepsFirstKey() throws IOException {
        LogKey key = open();
        assertThat(key.isMissing()).isTrue();
        assertThat(key.take(0, key.create())).isTrue();
        assertThat(key.take(0, key.create())).as("a second key").isFalse();
        LogRecord encrypted = key.encrypt(COMMAND);
        assertThat(encrypted.body()).isNotEqualTo(BODY);
        disk.crash();
        LogRecord read = LogRecord.decode(encrypted.encode(), 9);
        assertThat(open().decrypt(9, read)).isEqualTo(BODY);
    }

    @Test
    void rejectsModifiedRecords() throws IOException {
        LogKey key = open();
        key.take(0, key.create());
        byte[] whole = key.encrypt(COMMAND).encode();
        for (int at = 1; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 4;
            assertThatThrownBy(() -> key.decrypt(9, LogRecord.decode(damaged, 9)))
                    .as("byte %d", at)
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining("position 9");
        }
    }

    @Test
    void reportsMissingKeyFile() throws IOException {
        LogKey key = open();
        key.take(0, key.create());
        LogRecord encrypted = key.encrypt(COMMAND);
        disk.delete(FOLDER.resolve("key"));
        assertThatThrownBy(() -> open().decrypt(9, encrypted)).hasMessageContaining("/log/key");
    }
}
