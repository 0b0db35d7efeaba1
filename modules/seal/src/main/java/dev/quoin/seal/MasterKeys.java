package dev.quoin.seal;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.support.ByteOrderMark;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The master keys that the operator supplies. The first key protects new data. The others only decrypt existing data.
 *
 * <p>Immutable and thread-safe.
 */
public final class MasterKeys {
    private static final int KEY_BYTES = 32;
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private final List<MasterKey> keys;

    /** A master key and its ID. The ID is stored in plaintext in the headers that the key protects. */
    record MasterKey(String id, SecretKeySpec key) {}

    private MasterKeys(List<MasterKey> keys) {
        this.keys = keys;
    }

    /**
     * Parses one key per line: the ID, a space, and 32 bytes in base64. Empty lines and lines that start with {@code #}
     * are ignored.
     *
     * @param source the origin of the text, for error messages
     * @throws ConfigException if the text is invalid; the message names the source and line, and never includes a key
     */
    public static MasterKeys parse(String source, String text) {
        if (text.indexOf('\0') >= 0) {
            throw new ConfigException(source + " is not text in UTF-8: expected lines of an id and 32 bytes in base64");
        }
        List<MasterKey> keys = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            // Any line can have a mark, because a rotation concatenates key files.
            String line = ByteOrderMark.strip(lines.get(i)).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                keys.add(key(source + ", line " + (i + 1) + ": ", line, keys));
            }
        }
        if (keys.isEmpty()) {
            throw new ConfigException(
                    source + " has no encryption key: expected lines of an id and 32 bytes in base64");
        }
        return new MasterKeys(List.copyOf(keys));
    }

    private static MasterKey key(String location, String line, List<MasterKey> before) {
        String[] words = line.split("\\s+");
        if (words.length != 2 || !ID.matcher(words[0]).matches()) {
            throw new ConfigException(location + "expected an id and a key: ID BASE64");
        }
        if (before.stream().anyMatch(known -> known.id.equals(words[0]))) {
            throw new ConfigException(location + "key " + words[0] + " is listed twice");
        }
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(words[1]);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(location + "key " + words[0] + " is not in base64");
        }
        if (bytes.length != KEY_BYTES) {
            throw new ConfigException(
                    location + "key " + words[0] + " has " + bytes.length + " bytes, expected " + KEY_BYTES);
        }
        return new MasterKey(words[0], new SecretKeySpec(bytes, "AES"));
    }

    /** Returns the key that protects new data. */
    MasterKey current() {
        return keys.getFirst();
    }

    @Nullable
    MasterKey find(String id) {
        for (MasterKey key : keys) {
            if (key.id.equals(id)) {
                return key;
            }
        }
        return null;
    }

    /** Returns the key IDs, for error messages. */
    String ids() {
        return keys.stream().map(MasterKey::id).collect(Collectors.joining(", "));
    }
}
