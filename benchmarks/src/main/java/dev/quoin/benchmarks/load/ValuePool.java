package dev.quoin.benchmarks.load;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Provides values: random bytes, or slices of one block of generated text. Random values are not slices of a block,
 * because a server that compresses a stream of values would find their overlaps.
 */
public final class ValuePool {
    private static final int SPREAD = 1 << 20;
    private static final String[] NAMES = {"billing", "catalog", "checkout", "gateway", "search", "storefront"};

    /** As in a real Kubernetes object, the field names repeat while the identifiers differ. */
    private static final String CONTAINER = """
            - name: %s-%s
              image: images.example.com/%s@sha256:%s
              endpoint: https://10.%d.%d.%d:8443/healthz
              resources: {cpu: %dm, memory: %dMi}
              imagePullPolicy: IfNotPresent
              securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true}
            """;

    private final byte @Nullable [] block;
    private final int valueBytes;

    /** Creates a pool of slices of a block, or of random values if the block is null. */
    ValuePool(int valueBytes, byte @Nullable [] block) {
        this.valueBytes = valueBytes;
        this.block = block;
    }

    /** Creates the pool for a load. A compressible value of 10 KiB compresses by a factor of 3 to 5. */
    static ValuePool of(LoadShape shape) {
        int bytes = shape.valueBytes();
        return shape.compressible()
                ? new ValuePool(bytes, text(SPREAD + bytes, new SplittableRandom(shape.seed())))
                : new ValuePool(bytes, null);
    }

    void write(byte[] target, int at, SplittableRandom random) {
        if (block != null) {
            System.arraycopy(block, random.nextInt(SPREAD), target, at, valueBytes);
            return;
        }
        ByteBuffer value = ByteBuffer.wrap(target, at, valueBytes);
        while (value.remaining() >= Long.BYTES) {
            value.putLong(random.nextLong());
        }
        while (value.hasRemaining()) {
            value.put((byte) random.nextInt());
        }
    }

    private static byte[] text(int minBytes, SplittableRandom random) {
        StringBuilder text = new StringBuilder();
        while (text.length() < minBytes) {
            String name = NAMES[random.nextInt(NAMES.length)];
            text.append(CONTAINER.formatted(
                    name,
                    HexFormat.of().formatHex(randomBytes(5, random)),
                    name,
                    HexFormat.of().formatHex(randomBytes(32, random)),
                    random.nextInt(256),
                    random.nextInt(256),
                    random.nextInt(256),
                    50 * random.nextInt(1, 20),
                    64 * random.nextInt(1, 16)));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] randomBytes(int length, SplittableRandom random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
