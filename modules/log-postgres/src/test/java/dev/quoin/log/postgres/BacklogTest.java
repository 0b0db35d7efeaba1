package dev.quoin.log.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a member that is far behind, on connections that never carry a long result. */
@Tag("full")
@Tag("gate")
class BacklogTest {
    private static final int MAX_READS = 200;

    /** After a failure, the engine drops the next batch, and reads these records again. */
    private static final int REREAD_RECORDS = 64;

    @ParameterizedTest
    @ValueSource(ints = {700, 40})
    void catchesUpInShorterReads(int maxRows, @TempDir Path folder) throws IOException {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
        String[] records = IntStream.range(0, 1100).mapToObj(i -> "r" + i).toArray(String[]::new);
        try (PostgresServer server =
                        PostgresServer.primary(PostgresPrograms.find().orElseThrow(), Map.of());
                FailingProxy proxy = FailingProxy.cuttingResults(server.endpoint(), maxRows)) {
            Map<String, String> config = new HashMap<>(Client.config(folder, server.endpoint()));
            try (Client writer = new Client(1, config)) {
                Client.result(writer.append(0, records));
            }
            config.put("url", proxy.url());
            List<String> read = new ArrayList<>();
            boolean doubts = false;
            try (Client reader = new Client(2, config)) {
                for (int i = 0; i < MAX_READS && read.size() < records.length; i++) {
                    List<String> batch = Client.result(reader.read(read.size()).exceptionally(_ -> List.of()));
                    if (doubts && !batch.isEmpty()) {
                        read.subList(Math.max(0, read.size() - REREAD_RECORDS), read.size())
                                .clear();
                    } else {
                        read.addAll(batch);
                    }
                    doubts = batch.isEmpty();
                }
            }
            assertThat(read).containsExactly(records);
        }
    }
}
