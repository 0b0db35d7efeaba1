package dev.quoin.ctl.command.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.rpc.HashKVResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class HashComparisonTest {
    @Test
    void equalHashesAllowMigration() {
        assertThat(obstacles(hash(7, 3), hash(7, 3))).isEmpty();
    }

    @Test
    void differentHashesBlockMigration() {
        assertThat(obstacles(hash(7, 3), hash(8, 3))).singleElement().asString().contains("different hashes");
    }

    @Test
    void hashesThatWereNotComparedDoNotCountAsEqual() {
        assertThat(obstacles(hash(7, 3), hash(8, 4))).singleElement().asString().contains("cannot be compared");
        assertThat(new HashComparison(List.of(hash(7, 3)), List.of("m2 returned no hash"), false).blockers())
                .containsExactly("m2 returned no hash");
    }

    @Test
    void differentHashesOfEmptyStoreAccuseNoMember() {
        assertThat(new HashComparison(List.of(hash(7, 3), hash(8, 3)), List.of(), true).blockers())
                .singleElement()
                .asString()
                .contains("put a key");
    }

    private static List<String> obstacles(HashKVResponse... hashes) {
        return new HashComparison(List.of(hashes), List.of(), false).blockers();
    }

    private static HashKVResponse hash(int hash, long compacted) {
        return HashKVResponse.newBuilder()
                .setHash(hash)
                .setCompactRevision(compacted)
                .build();
    }
}
