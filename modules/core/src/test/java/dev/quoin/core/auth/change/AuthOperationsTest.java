package dev.quoin.core.auth.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which log entries belong to the Auth service. */
class AuthOperationsTest {
    @Test
    void recognizesExactlyTheAuthFields() {
        List<Integer> expected = InternalRaftRequest.getDescriptor().getFields().stream()
                .filter(field -> field.getName().startsWith("auth"))
                .map(FieldDescriptor::getNumber)
                .sorted()
                .toList();
        assertThat(IntStream.range(0, 2000)
                        .filter(AuthOperations::isAuthOperation)
                        .boxed()
                        .toList())
                .isNotEmpty()
                .isEqualTo(expected);
    }
}
