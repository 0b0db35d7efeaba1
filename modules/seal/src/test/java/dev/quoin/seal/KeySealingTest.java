package dev.quoin.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.host.Seal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeySealingTest {
    private static final Path FILE = Path.of("/data/file");
    private static final String A = "a " + "A".repeat(43) + "=";
    private static final String B = "b " + "B".repeat(42) + "A=";

    private static KeySealing keys(String... lines) {
        return KeySealing.on(MasterKeys.parse("test", String.join("\n", lines)));
    }

    @Test
    void decryptsOnlyIntactDataAtOriginalPosition() throws IOException {
        Seal seal = keys(A).create("me");
        byte[] plain = {1, 2, 3};
        byte[] sealed = seal.seal(7, plain);
        Seal again = keys(A).open(FILE, seal.header(), "me");
        assertThat(again.open(7, sealed)).isEqualTo(plain);
        assertThat(again.open(8, sealed)).isNull();
        assertThat(keys(A).create("me").open(7, sealed)).isNull();
        for (int bit = 0; bit < sealed.length * 8; bit++) {
            assertThat(again.open(7, flipped(sealed, bit))).as("bit %d", bit).isNull();
        }
        assertThat(again.open(7, new byte[5])).isNull();
    }

    @Test
    void neverRepeatsNonce() throws IOException {
        Seal seal = keys(A).create("me");
        Set<String> nonces = new HashSet<>();
        for (int opening = 0; opening < 100; opening++) {
            Seal opened = keys(A).open(FILE, seal.header(), "me");
            for (int i = 0; i < 100; i++) {
                byte[] sealed = opened.seal(1, new byte[0]);
                assertThat(nonces.add(java.util.HexFormat.of().formatHex(sealed, 0, 12)))
                        .isTrue();
            }
        }
    }

    @Test
    void rewrapsHeaderWithNewestMasterKey() throws IOException {
        Seal old = keys(A).create("me");
        assertThat(old.isCurrent()).isTrue();
        Seal rotated = keys(B, A).open(FILE, old.header(), "me");
        assertThat(rotated.isCurrent()).isFalse();
        Seal without = keys(B).open(FILE, rotated.header(), "me");
        assertThat(without.isCurrent()).isTrue();
        assertThat(without.open(1, old.seal(1, new byte[] {5}))).containsExactly(5);
    }

    @Test
    void openFailureNamesFileAndRemedy() {
        Seal seal = keys(A).create("cluster 1 member 2");
        assertThatThrownBy(() -> keys(B).open(FILE, seal.header(), "cluster 1 member 2"))
                .hasMessage("/data/file is encrypted by the key a, and only b was given:"
                        + " add a line with that key to the encryption keys");
        assertThatThrownBy(() -> keys("a " + "B".repeat(42) + "A=").open(FILE, seal.header(), "cluster 1 member 2"))
                .hasMessageStartingWith("/data/file is encrypted with a different key than the a that was given");
        assertThatThrownBy(() -> keys(A).open(FILE, seal.header(), "cluster 1 member 3"))
                .hasMessage("/data/file belongs to cluster 1 member 2, but this is cluster 1 member 3");
        for (int bit = 0; bit < seal.header().length * 8; bit++) {
            byte[] damaged = flipped(seal.header(), bit);
            assertThatThrownBy(() -> keys(A).open(FILE, damaged, "cluster 1 member 2"))
                    .as("bit %d", bit)
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("/data/file is ");
        }
    }

    private static byte[] flipped(byte[] bytes, int bit) {
        byte[] flipped = bytes.clone();
        flipped[bit / 8] ^= (byte) (1 << bit % 8);
        return flipped;
    }
}
