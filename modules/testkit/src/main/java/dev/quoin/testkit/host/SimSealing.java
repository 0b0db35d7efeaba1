package dev.quoin.testkit.host;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Simulated encryption for a {@link SimDisk}. It hides plaintext from a search of the files and detects modifications,
 * but provides no security. The same seed produces the same bytes.
 */
public final class SimSealing implements Sealing {
    private static final int PREFIX = Long.BYTES + Integer.BYTES;

    private final RandomGenerator random;
    private final boolean on;
    private final List<String> keys;

    /**
     * Creates the encryption settings for one process start.
     *
     * @param on whether new files are encrypted
     * @param keys the names of the master keys, with the current one first
     */
    public SimSealing(RandomGenerator random, boolean on, String... keys) {
        this.random = random;
        this.on = on;
        this.keys = List.of(keys);
    }

    @Override
    public boolean isOn() {
        return on;
    }

    @Override
    public Seal create(String owner) {
        return new SimSeal(keys.getFirst(), owner, random.nextLong(), true);
    }

    @Override
    public Seal open(Path file, byte[] header, String owner) throws IOException {
        String[] fields = new String(header, StandardCharsets.UTF_8).split("/", 3);
        if (!fields[1].equals(owner) || !keys.contains(fields[0])) {
            throw new IOException(file + " is of " + fields[1] + ", under the key " + fields[0]);
        }
        boolean current = fields[0].equals(keys.getFirst());
        return new SimSeal(keys.getFirst(), owner, Long.parseLong(fields[2]), current);
    }

    private final class SimSeal implements Seal {
        private final byte[] header;
        private final long key;
        private final boolean current;

        SimSeal(String keyName, String owner, long key, boolean current) {
            this.header = (keyName + "/" + owner + "/" + key).getBytes(StandardCharsets.UTF_8);
            this.key = key;
            this.current = current;
        }

        @Override
        public byte[] header() {
            return header.clone();
        }

        @Override
        public boolean isCurrent() {
            return current;
        }

        @Override
        public byte[] seal(long position, byte[] plain) {
            long nonce = random.nextLong();
            ByteBuffer sealed = ByteBuffer.allocate(PREFIX + plain.length);
            return sealed.putLong(nonce)
                    .putInt(checksum(position, plain))
                    .put(mask(nonce, plain))
                    .array();
        }

        @Override
        public byte @Nullable [] open(long position, byte[] sealed) {
            if (sealed.length < PREFIX) {
                return null;
            }
            ByteBuffer fields = ByteBuffer.wrap(sealed);
            byte[] plain = mask(fields.getLong(), Arrays.copyOfRange(sealed, PREFIX, sealed.length));
            return checksum(position, plain) == fields.getInt() ? plain : null;
        }

        private byte[] mask(long nonce, byte[] bytes) {
            byte[] mask = new byte[bytes.length];
            new SplittableRandom(key ^ nonce).nextBytes(mask);
            for (int i = 0; i < mask.length; i++) {
                mask[i] ^= bytes[i];
            }
            return mask;
        }

        private int checksum(long position, byte[] plain) {
            CRC32C crc = new CRC32C();
            crc.update(ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(key)
                    .putLong(position)
                    .flip());
            crc.update(plain);
            return (int) crc.getValue();
        }
    }
}
