package dev.quoin.server.utl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.host.Sealing;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.ObjectStore;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.MasterKeys;
import dev.quoin.testkit.archive.MemoryArchive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the format of backup objects with real encryption, which the core does not depend on. */
class BackupObjectsTest {
    private final MemoryArchive archive = new MemoryArchive();

    private ObjectStore store(boolean encrypted) {
        return new ObjectStore(
                archive,
                encrypted ? KeySealing.on(MasterKeys.parse("test", "key " + "A".repeat(43) + "=")) : Sealing.NONE);
    }

    private static ByteBuffer read(ObjectStore store, String name) throws IOException {
        try (InputStream content = store.open(name)) {
            return ByteBuffer.wrap(content.readAllBytes());
        }
    }

    @Test
    void writesGzipFilesAndCompressesAgainAfterRandomData() throws IOException {
        byte[] content = new byte[8 << 20];
        byte[] noise = new byte[100_000];
        new Random(1).nextBytes(noise);
        System.arraycopy(noise, 0, content, 0, noise.length);
        store(false).write("a", out -> out.write(content));

        assertThat(archive.objects().get("a").length).isLessThan(3 << 20);
        assertThat(Arrays.mismatch(new GZIPInputStream(archive.read("a")).readAllBytes(), content))
                .isEqualTo(-1);
        assertThat(read(store(false), "a")).isEqualTo(ByteBuffer.wrap(content));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesAnObjectThatIsTruncatedChangedSwappedOrMissing(boolean encrypted) throws IOException {
        ObjectStore store = store(encrypted);
        byte[] content = "some content".getBytes(UTF_8);
        store.write("first", out -> out.write(content));
        store.write("other", out -> out.write(content));
        byte[] intact = archive.objects().get("first");
        assertThat(read(store, "first")).isEqualTo(ByteBuffer.wrap(content));

        List<byte[]> damaged =
                new ArrayList<>(List.of(archive.objects().get("other"), Arrays.copyOf(intact, intact.length + 1)));
        for (int i = 0; i < intact.length; i++) {
            damaged.add(Arrays.copyOf(intact, i));
            damaged.add(intact.clone());
            damaged.getLast()[i] ^= (byte) 0xff;
        }
        for (byte[] bytes : damaged) {
            archive.objects().put("first", bytes);
            assertThatThrownBy(() -> read(store, "first"))
                    .isInstanceOf(DamagedObjectException.class)
                    .hasMessageContaining("first");
        }
        assertThatThrownBy(() -> read(store, "absent")).hasMessage("backup object absent is missing");
    }

    @Test
    void rejectsObjectsWhoseEncryptionDiffersFromTheConfiguration() throws IOException {
        store(false).write("plain", out -> out.write(1));
        store(true).write("secret", out -> out.write(1));
        assertThatThrownBy(() -> read(store(true), "plain")).hasMessageContaining("not encrypted");
        assertThatThrownBy(() -> read(store(false), "secret")).hasMessageContaining("--backup-key-file");
    }

    @Test
    void refusesAnArchiveThatIgnoresConditionalWrites() {
        MemoryArchive careless = new MemoryArchive() {
            @Override
            public boolean create(String name, byte[] content) {
                return true;
            }
        };
        assertThatThrownBy(new ObjectStore(careless, Sealing.NONE)::probe).hasMessageContaining("If-None-Match");
    }
}
