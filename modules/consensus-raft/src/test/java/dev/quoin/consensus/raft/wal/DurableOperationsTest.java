package dev.quoin.consensus.raft.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a crash directly after an operation changes neither the log nor the set of its files. */
class DurableOperationsTest {
    private static final ConfState MEMBERS = ConfState.ofVoters(1, 2, 3);
    private static final int SEEDS = 30;

    static Stream<Named<Consumer<LogStore>>> operations() {
        return Stream.of(
                Named.of("compaction", log -> log.compact(log.lastIndex() - 1, MEMBERS)),
                Named.of("snapshot", log -> log.install(new Snapshot(1000, 9, MEMBERS, Entry.NO_DATA))),
                Named.of("close", LogStore::close));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void survivesCrash(Consumer<LogStore> operation) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimDisk disk = Logs.disk(seed);
            LogStore log = Logs.open(disk);
            for (long index = 1; Logs.segments(disk).size() < 4; index++) {
                log.append(List.of(Logs.entry(1, index, "x".repeat(200))), new HardState(1, 1, index));
                log.flush(true);
            }
            log.append(List.of(Logs.entry(1, log.lastIndex() + 1, "not flushed")), null);

            operation.accept(log);
            List<Path> files = disk.list(Logs.DIRECTORY);
            disk.crash();

            assertThat(disk.list(Logs.DIRECTORY)).as("seed %d", seed).isEqualTo(files);
            LogStore recovered = Logs.open(disk);
            assertThat(List.of(recovered.firstIndex(), recovered.lastIndex()))
                    .as("seed %d", seed)
                    .containsExactly(log.firstIndex(), log.lastIndex());
        }
    }
}
