package dev.quoin.tests.scale.benchmark;

import java.util.HexFormat;
import java.util.SplittableRandom;

/**
 * Provides the content of ConfigMaps: slices of one generated configuration file, at random offsets. As in real
 * objects, field names repeat while identifiers differ, so a slice compresses by a factor of 3 to 5. Immutable.
 */
final class ConfigText {
    static final int BYTES = 10 << 10;

    private static final int SPREAD = 1 << 20;
    private static final String[] NAMES = {"billing", "catalog", "checkout", "gateway", "search", "storefront"};
    private static final String ENTRY = """
            - name: %s-%s
              image: images.example.com/%s@sha256:%s
              endpoint: https://10.%d.%d.%d:8443/healthz
              resources: {cpu: %dm, memory: %dMi}
              labels:
                app.kubernetes.io/part-of: %s
                app.kubernetes.io/managed-by: operator
              retries: {attempts: %d, backoff: exponential}
            """;

    private final String text;

    ConfigText() {
        SplittableRandom random = new SplittableRandom(1);
        StringBuilder all = new StringBuilder();
        while (all.length() < SPREAD + BYTES) {
            String name = NAMES[random.nextInt(NAMES.length)];
            all.append(ENTRY.formatted(
                    name,
                    hex(random, 5),
                    name,
                    hex(random, 32),
                    random.nextInt(256),
                    random.nextInt(256),
                    random.nextInt(256),
                    50 * random.nextInt(1, 20),
                    64 * random.nextInt(1, 16),
                    NAMES[random.nextInt(NAMES.length)],
                    random.nextInt(1, 6)));
        }
        text = all.toString();
    }

    /** Returns {@link #BYTES} ASCII characters. Only the line feeds need escaping in JSON. */
    String next(SplittableRandom random) {
        int offset = random.nextInt(SPREAD);
        return text.substring(offset, offset + BYTES);
    }

    private static String hex(SplittableRandom random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
