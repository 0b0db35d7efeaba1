package dev.quoin.core.externalauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The encodings of sessions and role accounts. Their results are in the log, so they must not change. */
final class Texts {
    private static final int DIGEST_BYTES = 16;

    private Texts() {}

    static String join(Stream<String> parts) {
        return parts.map(part -> URLEncoder.encode(part, UTF_8)).collect(Collectors.joining(" "));
    }

    static List<String> split(String joined) {
        return Stream.of(joined.split(" ", -1))
                .map(part -> URLDecoder.decode(part, UTF_8))
                .toList();
    }

    static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
