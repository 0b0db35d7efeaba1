package dev.quoin.tests.security.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a member while it rotates its key or enables or disables encryption. It must have all its data after a restart.
 *
 * <p>{@code -Dquoin.rotation.rounds=50} sets the number of rounds. {@code -Dquoin.rotation.seed=…} repeats a run's
 * random choices.
 */
class RotationKillIT {
    private static final int ROUNDS = Integer.getInteger("quoin.rotation.rounds", 3);
    private static final long SEED = Seeds.of("quoin.rotation.seed");
    private static final int PUTS = 1000;
    private static final String[] BACKENDS = {"rocksdb", "lmdb", "mapdb"};

    private final ServerProgram program = ServerProgram.underTest();
    private final Random random = new Random(SEED);

    @TempDir
    Path directory;

    @Test
    void killDuringKeyChangeLosesNoData() throws IOException {
        assumeTrue(program.isQuoin(), "etcd has no encryption");
        System.out.println("kills during changes of keys: " + ROUNDS + ", -Dquoin.rotation.seed=" + SEED);
        Path keys = MarkedData.keys(directory.resolve("keys"), "k0");
        NodeSpec[] members = new NodeSpec[BACKENDS.length];
        String[] hashes = new String[BACKENDS.length];
        for (int round = 1; round <= ROUNDS; round++) {
            int at = round % BACKENDS.length;
            if (members[at] == null) {
                members[at] = NodeSpec.of(program, directory.resolve(BACKENDS[at]))
                        .flag("--backend", BACKENDS[at])
                        .flag("--encryption-key-file", keys.toString());
                hashes[at] = runAndHash(members[at], null, PUTS);
            }
            // For each member, one round in three disables encryption, and the following round enables it again.
            boolean on = round / BACKENDS.length % 3 != 2;
            members[at].flag("--encryption", Boolean.toString(on));
            MarkedData.keys(keys, "k" + round, "k" + (round - 1), "k" + (round - 2), "k" + (round - 3));
            long millis = 300L + random.nextInt(1700);
            try (Node node = members[at].launch()) {
                LockSupport.parkNanos(millis * 1_000_000);
                node.kill();
            }
            hashes[at] = runAndHash(members[at], hashes[at], 50);
            assertThat(MarkedData.filesWithPlaintext(members[at].dataDir()).isEmpty())
                    .isEqualTo(on);
            System.out.printf(
                    "round %2d: %s killed after %d ms of a start with k%d, encryption %s%n",
                    round, BACKENDS[at], millis, round, on ? "on" : "off");
        }
    }

    private String runAndHash(NodeSpec spec, @Nullable String expected, int puts) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            if (expected != null) {
                assertThat(MarkedData.hash(client)).isEqualTo(expected);
            }
            MarkedData.put(client, puts, random);
            String hash = MarkedData.hash(client);
            node.terminate();
            return hash;
        }
    }
}
