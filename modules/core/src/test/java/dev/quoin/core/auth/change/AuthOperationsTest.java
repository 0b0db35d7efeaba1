package dev.quoin.core.auth.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.quoin.core.caller.Caller;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how the Auth service recognizes and decodes its log entries. */
class AuthOperationsTest {
    @Test
    void skipsMalformedEntryOfEarlierVersion() {
        assertThat(new AuthFixture()
                        .apply(InternalRaftRequest.AUTH_USER_GET_FIELD_NUMBER, new byte[] {0x0a}, Caller.ANONYMOUS))
                .isEqualTo(EtcdError.INVALID_AUTH_MGMT);
    }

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
