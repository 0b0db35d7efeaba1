package dev.quoin.core.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.host.DiskFile;
import dev.quoin.core.peer.FloorFile.Row;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimHost;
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
            assertThat(file(failing).write(List.of(FIRST, SECOND), false)).isTrue();

            failing.crash();

            assertThat(file(failing).read()).as("seed %d", seed).containsExactly(FIRST, SECOND);
        }
    }

    @Test
    void rowHasDocumentedLayout() {
        file(disk).write(List.of(FIRST), false);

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
        file(disk).write(List.of(FIRST, SECOND), false);
        file(disk).write(List.of(SECOND), false);

        assertThat(file(disk).read()).containsExactly(SECOND);
    }

    @Test
    void skipsOnlyTheRowWithAFlippedBit() {
        file(disk).write(List.of(FIRST, SECOND), false);
        for (int bit = 0; bit < 64 * Byte.SIZE; bit++) {
            disk.flipBit(PATH, bit);
            assertThat(file(disk).read()).as("bit %d", bit).containsExactly(SECOND);
            disk.flipBit(PATH, bit);
        }
    }

    @Test
    void refusesStartIfAnyBitOfVerdictIsFlipped() {
        LogFloors floors = floors(disk);
        floors.raise(FIRST.memberId(), FIRST.witness(), FIRST.floor());
        floors.raise(SECOND.memberId(), SECOND.witness(), SECOND.floor());
        floors.save();
        for (int bit = 0; bit < disk.content(PATH).length * Byte.SIZE; bit++) {
            disk.flipBit(PATH, bit);
            if (bit < 64 * Byte.SIZE) {
                assertThatThrownBy(() -> floors(disk)).hasMessageContaining("rolled back");
            } else {
                assertThat(floors(disk).own()).as("bit %d", bit).isEqualTo(SECOND);
            }
            disk.flipBit(PATH, bit);
        }

        floors.dropOwn();
        floors.save();
        disk.flipBit(PATH, 0);

        assertThat(floors(disk).own()).isNull();
    }

    @Test
    void refusesStartIfFileCannotBeOpened() {
        file(disk).write(List.of(SECOND), true);
        disk.inject((operation, path) -> {
            throw new IOException("Input/output error");
        });

        assertThatThrownBy(() -> floors(disk)).hasMessageContaining("Input/output error");
    }

    @Test
    void powerLossDuringWriteNeitherRefusesStartNorLosesVerdict() {
        List<List<Row>> versions = List.of(List.of(SECOND), List.of(SECOND, FIRST), List.of(SECOND), List.of(FIRST));
        for (int seed = 0; seed < 500; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SimDisk failing = new SimDisk(random);
            int[] left = {random.nextInt(25)};
            failing.inject((operation, path) -> {
                if (left[0]-- <= 0) {
                    throw new IOException("the power is off");
                }
            });
            int saved = 0;
            while (saved < versions.size()
                    && file(failing)
                            .write(versions.get(saved), versions.get(saved).contains(SECOND))) {
                saved++;
            }
            failing.heal();
            failing.crash();

            Row own = floors(failing).own();

            if (saved == 1 || saved == 2) {
                assertThat(own).as("seed %d", seed).isEqualTo(SECOND);
            }
        }
    }

    /** Returns the floors of the member whose own row is {@code SECOND}. */
    private static LogFloors floors(SimDisk disk) {
        return new LogFloors(file(disk), SECOND.memberId(), SimHost.alone(1).meters());
    }

    @Test
    void ignoresFileOfAnotherDataDirectory() {
        file(disk).write(List.of(FIRST), false);

        assertThat(new FloorFile(disk, PATH, DIRECTORY + 1).read()).isEmpty();
    }

    @Test
    void reportsFailedWriteAndSucceedsLater() {
        FloorFile file = file(disk);
        disk.inject((operation, path) -> {
            throw new IOException("No space left on device");
        });
        assertThat(file.write(List.of(FIRST), false)).isFalse();

        disk.heal();

        assertThat(file.write(List.of(FIRST), false)).isTrue();
        assertThat(file.read()).containsExactly(FIRST);
    }
}
