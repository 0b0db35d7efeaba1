package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestShapeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KV_RANGE        | key: "k" range_end: "l"                                           | k
            KV_RANGE_STREAM | key: "k" range_end: "l"                                           | k
            KV_PUT          | key: "k" value: "secret"                                          | k
            KV_PUT          | value: "secret"                                                   | ''
            KV_DELETE_RANGE | key: "k"                                                          | k
            KV_TXN          | compare { key: "k" value: "secret" }                              | k
            KV_TXN          | success { request_put { key: "k" value: "secret" } }              | k
            KV_TXN          | failure { request_range { key: "k" } }                            | k
            KV_TXN          | compare { key: "lock" } success { request_put { key: "k" } }      | k
            KV_TXN          | success { request_txn { compare { key: "k" value: "secret" } } }  | k
            WATCH           | create_request { key: "k" }                                       | k
            AUTHENTICATE    | name: "root" password: "secret"                                   | ''
            """)
    void keepsTheMainKeyAndNoValue(EtcdMethods method, String text, String key) throws TextFormat.ParseException {
        assertThat(read(method, text).key()).isEqualTo(key.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key: "plain"                                             | ''
            key: "/top"                                              | ''
            key: "app/key"                                           | app/
            key: "/app/users/7/name"                                 | /app/users/
            key: "/registry/minions/node"                            | /registry/minions/
            key: "/registry/pods/web/pod"                            | /registry/pods/web/
            key: "/registry/services/specs/web/name"                 | /registry/services/specs/web/
            key: "/registry/example.com/widgets/web/name"            | /registry/example.com/widgets/web/
            key: "/registry/example.com/widgets/name"                | /registry/example.com/widgets/
            key: "/registry/pods/web/" range_end: "/registry/pods/web0" | /registry/pods/web/
            key: "/registry/pods/web/next" range_end: "/registry/pods0" | /registry/pods/
            key: "/app/a/" range_end: "\\\\0"                        | ''
            """)
    void choosesThePrefixThatAllKeysShare(String range, String prefix) throws TextFormat.ParseException {
        RequestShape shape = read(EtcdMethods.KV_RANGE, range);

        assertThat(new String(shape.key(), 0, shape.prefixLength(), UTF_8)).isEqualTo(prefix);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            request_put { key: "/idx/a" value: "v" }                   | /bulk/
            request_put { key: "/idx/a" value: "larger than one put" } | /bulk/
            request_delete_range { key: "/old/a" }                     | /bulk/
            request_delete_range { key: "/old/" range_end: "/old0" }   | /old/
            """)
    void choosesThePrefixWithMostWrittenBytes(String first, String prefix) throws TextFormat.ParseException {
        String put = "success { request_put { key: '/bulk/k' value: '0123456789' } } ";
        String nested = "success { request_txn { " + put + "} } ";

        RequestShape shape = read(EtcdMethods.KV_TXN, "success { " + first + " } " + put + nested);

        assertThat(new String(shape.key(), 0, shape.prefixLength(), UTF_8)).isEqualTo(prefix);
    }

    @Test
    void truncatesLongKeys() {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[1000]))
                .build();

        assertThat(new RequestShape()
                        .read(EtcdMethods.KV_PUT, ByteBuffer.wrap(put.toByteArray()))
                        .key())
                .hasSize(128);
    }

    @Test
    void toleratesMalformedRequests() {
        Random random = new Random(1);
        RequestShape shape = new RequestShape();
        for (int i = 0; i < 20_000; i++) {
            byte[] request = new byte[random.nextInt(12)];
            for (int at = 0; at < request.length; at++) {
                request[at] = (byte) random.nextInt(-2, 28);
            }
            for (EtcdMethods method : List.of(EtcdMethods.KV_RANGE, EtcdMethods.KV_TXN, EtcdMethods.WATCH)) {
                assertThat(shape.read(method, ByteBuffer.wrap(request)).key().length)
                        .isBetween(shape.prefixLength(), request.length);
            }
        }
    }

    private static RequestShape read(EtcdMethods method, String text) throws TextFormat.ParseException {
        Message.Builder request = method.request().newBuilderForType();
        TextFormat.merge(text, request);
        return new RequestShape().read(method, ByteBuffer.wrap(request.build().toByteArray()));
    }
}
