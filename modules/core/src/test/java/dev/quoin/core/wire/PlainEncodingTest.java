package dev.quoin.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.protocol.rpc.DeleteRangeRequest;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests varints around their maximum size of 10 bytes. */
class PlainEncodingTest {
    /** The varint is a value, a tag, a value and a tag in a group, and the lease of a nested put. */
    @ParameterizedTest
    @ValueSource(strings = {"18VARINT", "VARINT00", "7b18VARINT7c", "7bVARINT007c", "120d120b18VARINT"})
    void rejectsVarintThatContinuesAfterTenBytes(String message) {
        for (int last = 0x80; last <= 0xFF; last++) {
            ByteBuffer request = bytes(message.replace("VARINT", "80".repeat(9) + Integer.toHexString(last)));
            assertThatThrownBy(() -> PlainEncoding.of(Nesting.TXN, request))
                    .as("tenth byte %x", last)
                    .isInstanceOf(WireException.class);
        }
    }

    @Test
    void dropsTheExcessBitsOfTheTenthByte() {
        assertThat(PlainEncoding.of(Nesting.FLAT, bytes("18" + "ff".repeat(9) + "7f")))
                .isEqualTo(bytes("18" + "ff".repeat(9) + "01"));
        assertThat(PlainEncoding.of(Nesting.FLAT, bytes("1881" + "80".repeat(8) + "02")))
                .isEqualTo(bytes("1801"));
    }

    /**
     * Early releases logged such a request unchanged. Applying their entries depends on this behavior of protobuf-java.
     */
    @Test
    void generatedParserStillReadsSuchAVarint() throws Exception {
        DeleteRangeRequest request = DeleteRangeRequest.parseFrom(bytes("0a016118" + "80".repeat(9) + "81"));
        assertThat(request.getKey().toStringUtf8()).isEqualTo("a");
        assertThat(request.getPrevKv()).isTrue();
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }
}
