package dev.quoin.tests.robustness.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowsTest {
    @Test
    void everyRpcHasRowOrIsListedAsSmall() {
        Stream<EtcdMethods> withRow = Rows.all().stream()
                .map(row -> row.method)
                .filter(Objects::nonNull)
                .distinct();
        assertThat(Stream.concat(withRow, Rows.SMALL.stream())).containsExactlyInAnyOrder(EtcdMethods.values());
    }
}
