package dev.quoin.auth.tls.pem;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the blocks of a PEM file. Text between blocks is ignored. */
final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----\\s*\\n(.*?)-----END \\1-----", Pattern.DOTALL);

    /** Matches the encryption headers of a legacy encrypted key, and the empty line before the base64 data. */
    private static final Pattern HEADERS = Pattern.compile("^(?:[A-Za-z0-9-]+:[^\\n]*\\n)+\\s*");

    private Pem() {}

    /**
     * A PEM block.
     *
     * @param label the text after {@code BEGIN}
     * @param encrypted true if the headers mark the block as encrypted
     * @param bytes the decoded content
     */
    record Block(String label, boolean encrypted, byte[] bytes) {}

    /** Returns the blocks in order. As in Go, a block with invalid base64 is skipped. */
    static List<Block> blocks(byte[] file) {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(new String(file, StandardCharsets.ISO_8859_1));
        while (matcher.find()) {
            String body = matcher.group(2);
            Matcher headers = HEADERS.matcher(body);
            boolean encrypted = headers.find() && headers.group().contains("ENCRYPTED");
            try {
                byte[] bytes = Base64.getDecoder()
                        .decode(HEADERS.matcher(body).replaceFirst("").replaceAll("\\s", ""));
                blocks.add(new Block(matcher.group(1), encrypted, bytes));
            } catch (IllegalArgumentException e) {
                // As in Go, skip a block with invalid base64.
            }
        }
        return blocks;
    }
}
