package dev.quoin.benchmarks.load;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.SplittableRandom;

/** Provides values: slices of one block, at random offsets. The block holds either random bytes or generated text. */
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

    private final byte[] block;
    private final int valueBytes;

    /** Creates a pool of incompressible values of the given size. */
    public ValuePool(int valueBytes, long seed) {
        this(valueBytes, randomBytes(SPREAD + valueBytes, new SplittableRandom(seed)));
    }

    private ValuePool(int valueBytes, byte[] block) {
        this.valueBytes = valueBytes;
        this.block = block;
    }

    /** Creates the pool for a load. A compressible value of 10 KiB compresses by a factor of 3 to 5. */
    static ValuePool of(LoadShape shape) {
        int bytes = shape.valueBytes();
        return shape.compressible()
                ? new ValuePool(bytes, text(SPREAD + bytes, new SplittableRandom(shape.seed())))
                : new ValuePool(bytes, shape.seed());
    }

    void write(byte[] target, int at, SplittableRandom random) {
        System.arraycopy(block, random.nextInt(SPREAD), target, at, valueBytes);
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
