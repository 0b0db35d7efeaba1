package dev.quoin.core.cost;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.TxnResponse;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class ResponseFactsTest {
    @Test
    void toleratesEveryPieceOfAResponse() throws TextFormat.ParseException {
        byte[] response = TextFormat.parse(
                        "header { revision: 7 } responses { response_delete_range { deleted: 3 } }", TxnResponse.class)
                .toByteArray();
        assertThat(ResponseFacts.deletedKeys(EtcdMethods.KV_TXN, ByteBuffer.wrap(response)))
                .isEqualTo(3);

        for (int from = 0; from < response.length; from++) {
            for (int to = from; to <= response.length; to++) {
                ByteBuffer piece = ByteBuffer.wrap(response, from, to - from);
                assertThat(ResponseFacts.deletedKeys(EtcdMethods.KV_TXN, piece)).isIn(0L, 3L);
                assertThat(ResponseFacts.revision(piece)).isIn(0L, 7L);
            }
        }
    }
}
