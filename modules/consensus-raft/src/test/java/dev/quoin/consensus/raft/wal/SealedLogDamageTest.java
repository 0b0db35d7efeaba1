package dev.quoin.consensus.raft.wal;

import dev.quoin.testkit.host.SimSealing;
import java.util.SplittableRandom;

/** Runs the inherited corruption tests on an encrypted log. */
class SealedLogDamageTest extends LogDamageTest {
    SealedLogDamageTest() {
        disk.setSealing(new SimSealing(new SplittableRandom(8), true, "key"));
    }
}
