package dev.quoin.api.config;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One configuration key.
 *
 * @param name lower-case words joined by dashes; the flag is {@code --name}, the YAML key {@code name}, the variable
 *     {@code NAME} with underscores after the prefix
 * @param type the type of the value
 * @param defaultText the default in the form a user would write it, or {@code null} when the key has no value unless
 *     given
 * @param description one sentence for {@code --help}
 * @param choices the words allowed for {@link ConfigType#CHOICE}, else empty
 * @param range the bounds of a number, a size or a duration; unbounded for all other types
 * @param secret true when the value must not be logged or printed
 * @param bare true when the flag of a provider's key is the name alone, without the provider's name before it, because
 *     users know the flag by that name from etcd. Setting a bare key selects the authentication or pages provider that
 *     declares it.
 * @param share the share of the node's memory that is the default of a size, or {@code null} when the default is fixed
 */
public record ConfigKey(
        String name,
        ConfigType type,
        @Nullable String defaultText,
        String description,
        List<String> choices,
        ConfigRange range,
        boolean secret,
        boolean bare,
        @Nullable MemoryShare share) {
    private static final Set<ConfigType> RANGED =
            EnumSet.of(ConfigType.INTEGER, ConfigType.BYTES, ConfigType.DECIMAL, ConfigType.DURATION);

    /** Checks that the name is well formed, that the type has a range, and that the default is a value of the key. */
    public ConfigKey {
        if (!isWellFormed(name)) {
            throw new IllegalArgumentException("bad configuration key name: " + name);
        }
        if (range.isBounded() && !RANGED.contains(type)) {
            throw new IllegalArgumentException("a range is not allowed for a key of type " + type + ": " + name);
        }
        if (share != null && (type != ConfigType.BYTES || defaultText == null)) {
            throw new IllegalArgumentException("a memory share requires a BYTES key with a default: " + name);
        }
        choices = List.copyOf(choices);
        if (defaultText != null) {
            range.check(type, name, defaultText, type.parse(name, defaultText, choices));
        }
    }

    /** Creates a key whose default does not depend on the node's memory. */
    public ConfigKey(
            String name,
            ConfigType type,
            @Nullable String defaultText,
            String description,
            List<String> choices,
            ConfigRange range,
            boolean secret,
            boolean bare) {
        this(name, type, defaultText, description, choices, range, secret, bare, null);
    }

    /**
     * Returns this key with the default derived from its share of the node's memory.
     *
     * @param sizes the size of each part, in bytes
     */
    ConfigKey sized(ToLongFunction<MemoryPart> sizes) {
        if (share == null) {
            return this;
        }
        long declared = (Long) read(name, String.valueOf(defaultText));
        long size = range.clamp(type, sizes.applyAsLong(share.part()) / share.divisor());
        return size == declared || size > declared && !share.grows()
                ? this
                : new ConfigKey(name, type, ConfigType.bytes(size), description, choices, range, secret, bare, share);
    }

    /** Returns true if the name consists of lower-case alphanumeric words joined by dashes. */
    private static boolean isWellFormed(String name) {
        char before = '-';
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean inWord = c >= 'a' && c <= 'z' || c >= '0' && c <= '9';
            if (!inWord && (c != '-' || before == '-')) {
                return false;
            }
            before = c;
        }
        return before != '-';
    }

    /**
     * Parses a value of this key.
     *
     * @param flag the name of the flag for messages, without dashes
     * @throws ConfigException naming the flag, the text and the expected value
     */
    public Object read(String flag, String text) {
        Object value = type.parse(flag, text, choices);
        range.check(type, flag, text, value);
        return value;
    }

    /**
     * Returns the flag of this key, without dashes.
     *
     * @param provider the name of the provider that declares the key
     */
    public String flag(String provider) {
        return bare ? name : provider + "-" + name;
    }
}
