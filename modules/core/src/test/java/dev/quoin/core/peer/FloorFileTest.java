package dev.quoin.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.DiskFile;
import dev.quoin.core.peer.FloorFile.Row;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FloorFileTest {
    private static final Path PATH = Path.of("/floors");
    private static final long DIRECTORY = 0x11;
    private static final Row FIRST = new Row(2, 1, new LogFloor(0x22, 100, 3));
    private static final Row SECOND = new Row(3, 1, new LogFloor(0x33, 90, 2));

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    private static FloorFile file(SimDisk disk) {
        return new FloorFile(disk, PATH, DIRECTORY);
    }

    @Test
    void writtenRowsSurvivePowerLoss() {
        for (int seed = 0; seed < 20; seed++) {
            SimDisk failing = new SimDisk(new SplittableRandom(seed));
            assertThat(file(failing).write(List.of(FIRST, SECOND))).isTrue();

            failing.crash();

            assertThat(file(failing).read()).as("seed %d", seed).containsExactly(FIRST, SECOND);
        }
    }

    @Test
    void rowHasDocumentedLayout() {
        file(disk).write(List.of(FIRST));

        assertThat(HexFormat.of().formatHex(disk.content(PATH)))
                .hasSize(128)
                .startsWith("01" + "%016x".repeat(6).formatted(0x11, 2, 1, 0x22, 100, 3) + "00".repeat(11));
    }

    @Test
    void readsRowOfRelease60597e31() throws IOException {
        try (DiskFile file = disk.open(PATH)) {
            file.write(
                    ByteBuffer.wrap(HexFormat.of()
                            .parseHex("0108e963e3ee1e5dfac73755c998915269090d47ca36a9587910e8d02e5299e0f9"
                                    + "0000000000000056000000000000000200000000000000000000007bb32279")),
                    0);
        }

        assertThat(new FloorFile(disk, PATH, 0x08e963e3ee1e5dfaL).read())
                .containsExactly(
                        new Row(0xc73755c998915269L, 0x090d47ca36a95879L, new LogFloor(0x10e8d02e5299e0f9L, 0x56, 2)));
    }

    @Test
    void dropsRowsThatWereNotWrittenAgain() {
        file(disk).write(List.of(FIRST, SECOND));
        file(disk).write(List.of(SECOND));

        assertThat(file(disk).read()).containsExactly(SECOND);
    }

    @Test
    void skipsOnlyTheRowWithAFlippedBit() {
        file(disk).write(List.of(FIRST, SECOND));
        for (int bit = 0; bit < 64 * Byte.SIZE; bit++) {
            disk.flipBit(PATH, bit);
            assertThat(file(disk).read()).as("bit %d", bit).containsExactly(SECOND);
            disk.flipBit(PATH, bit);
        }
    }

    @Test
    void ignoresFileOfAnotherDataDirectory() {
        file(disk).write(List.of(FIRST));

        assertThat(new FloorFile(disk, PATH, DIRECTORY + 1).read()).isEmpty();
    }

    @Test
    void reportsFailedWriteAndSucceedsLater() {
        FloorFile file = file(disk);
        disk.inject((operation, path) -> {
            throw new IOException("No space left on device");
        });
        assertThat(file.write(List.of(FIRST))).isFalse();

        disk.heal();

        assertThat(file.write(List.of(FIRST))).isTrue();
        assertThat(file.read()).containsExactly(FIRST);
    }
}
