package dev.quoin.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.storage.NameTests;
import org.junit.jupiter.api.Test;

class TablesTest {
    /** The test kit does not depend on the core, so it has its own copy of the list of tables. */
    @Test
    void testKitUsesSameTablesAsNode() {
        assertThat(NameTests.OF_A_NODE).isEqualTo(Tables.ALL);
    }
}
