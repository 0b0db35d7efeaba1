package dev.quoin.server.log;

import dev.quoin.api.internal.JsonStrings;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes JSON values. */
public final class Json {
    private Json() {}

    /**
     * Returns a value as JSON. The value may be null, a string, a number, a boolean, or a collection or map of such
     * values.
     */
    public static String of(@Nullable Object value) {
        StringBuilder out = new StringBuilder();
        value(out, value);
        return out.toString();
    }

    /** Writes a value as JSON. */
    public static void value(StringBuilder out, @Nullable Object value) {
        // A pattern switch would generate a class at run time and delay the first log line.
        if (value instanceof Collection<?> list) {
            list(out, list);
        } else if (value instanceof Map<?, ?> map) {
            map(out, map);
        } else if (value == null || value instanceof Boolean || value instanceof Number && !isEndless(value)) {
            out.append(value);
        } else {
            quote(out, value.toString());
        }
    }

    private static boolean isEndless(Object number) {
        return number instanceof Double d && !Double.isFinite(d) || number instanceof Float f && !Float.isFinite(f);
    }

    private static void list(StringBuilder out, Collection<?> list) {
        String separator = "[";
        for (Object item : list) {
            out.append(separator);
            value(out, item);
            separator = ",";
        }
        out.append(list.isEmpty() ? "[]" : "]");
    }

    private static void map(StringBuilder out, Map<?, ?> map) {
        String separator = "{";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.append(separator);
            quote(out, String.valueOf(entry.getKey()));
            out.append(':');
            value(out, entry.getValue());
            separator = ",";
        }
        out.append(map.isEmpty() ? "{}" : "}");
    }

    /** Appends the text as a quoted and escaped JSON string. */
    public static void quote(StringBuilder out, String text) {
        out.append('"');
        JsonStrings.escape(out, text, false);
        out.append('"');
    }
}
