package dev.quoin.compress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.DataFormatException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests round trips, the ratio between similar messages, and damaged chunks. */
class CompressorTest {
    private static final int ANY_SIZE = Integer.MAX_VALUE;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Compressor compressor = new Compressor();
    private final Decompressor decompressor;

    CompressorTest() throws IOException {
        decompressor = new Decompressor();
    }

    @AfterEach
    void close() {
        compressor.close();
        decompressor.close();
    }

    @Test
    void sendsOnlyWhatChangedSinceEarlierMessage() throws Exception {
        byte[] message = noise(10_000);
        decompressor.decompress(chunk(message), ANY_SIZE);
        for (int version = 0; version < 1000; version++) {
            message[random.nextInt(message.length)]++;
            byte[] chunk = chunk(message);
            assertThat(chunk).hasSizeLessThan(1000);
            assertThat(decompressor.decompress(chunk, ANY_SIZE)).isEqualTo(message);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 65_520, 65_536, 65_537, 131_072, 400_000, Chunks.MAX_MESSAGE_BYTES})
    void restoresMessagesInPiecesAtBufferBoundaries(int bytes) throws Exception {
        for (byte[] message : List.of(new byte[bytes], noise(bytes))) {
            int cut = random.nextInt(bytes);
            List<byte[]> parts = List.of(Arrays.copyOf(message, cut), Arrays.copyOfRange(message, cut, bytes));
            byte[] chunk = compressor.compress(parts, bytes);
            assertThat((long) chunk.length).isLessThanOrEqualTo(Chunks.maxChunkBytes(bytes));
            assertThat(decompressor.decompress(chunk, bytes)).isEqualTo(message);
        }
    }

    @Test
    void pausesForIncompressibleDataAndResumes() {
        int compressed = 0;
        for (int i = 0; i < 3000; i++) {
            compressed += chunk(noise(10_000)) == null ? 0 : 1;
        }
        assertThat(compressed).isBetween(1, 100);
        compressed = 0;
        for (int i = 0; i < 3000; i++) {
            compressed += chunk(new byte[10_000]) == null ? 0 : 1;
        }
        assertThat(compressed).isGreaterThan(2000);
    }

    @Test
    void startsAgainAfterRestartButNotInMidStream() throws Exception {
        byte[] message = noise(1000);
        chunk(message);
        byte[] second = chunk(message);
        assertThatThrownBy(() -> decompressor.decompress(second, ANY_SIZE))
                .hasMessage("a compressed chunk continues a stream that has not started");
        compressor.restart();
        assertThat(decompressor.decompress(chunk(message), ANY_SIZE)).isEqualTo(message);
    }

    @Test
    void neverReturnsWrongBytesForDamagedChunk() throws Exception {
        byte[] message = "a text that repeats itself. ".repeat(40).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        byte[] chunk = chunk(message);
        for (int bit = 0; bit < 8 * chunk.length; bit++) {
            byte[] damaged = chunk.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            try {
                assertThat(decompressor.decompress(damaged, 1 << 16)).isEqualTo(message);
            } catch (DataFormatException e) {
                assertThat(e).hasMessageStartingWith("a compressed chunk ");
            }
        }
        for (int length = 0; length < chunk.length; length++) {
            byte[] cut = Arrays.copyOf(chunk, length);
            assertThatThrownBy(() -> decompressor.decompress(cut, ANY_SIZE)).isInstanceOf(DataFormatException.class);
        }
        assertThat(decompressor.decompress(chunk, ANY_SIZE)).isEqualTo(message);
    }

    @Test
    void refusesChunkThatNeedsTooMuchMemory() {
        byte[] chunk = chunk(new byte[1000]);
        assertThatThrownBy(() -> decompressor.decompress(chunk, 999)).hasMessageContaining("invalid size");
        chunk[Chunks.HEADER_BYTES + 5] = (byte) (chunk[Chunks.HEADER_BYTES + 5] + 8);
        assertThatThrownBy(() -> decompressor.decompress(chunk, 1000)).hasMessageContaining("supported zstd frame");
    }

    private byte[] chunk(byte[] message) {
        return compressor.compress(List.of(message), message.length);
    }

    private byte[] noise(int bytes) {
        byte[] noise = new byte[bytes];
        random.nextBytes(noise);
        return noise;
    }
}
