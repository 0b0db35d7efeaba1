package dev.quoin.cli.print;

import dev.quoin.api.internal.JsonStrings;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes JSON as Go does: on one line, with HTML-sensitive characters escaped. */
public final class Json {
    private static final int PART_CHARS = 8192;

    private final StringBuilder text = new StringBuilder();
    private final @Nullable Consumer<String> parts;
    private boolean first = true;

    /** Creates an empty document. */
    public Json() {
        this.parts = null;
    }

    /**
     * Creates a document that passes its text to {@code parts} between the elements of long arrays. {@link #toString}
     * returns only the rest.
     */
    public Json(Consumer<String> parts) {
        this.parts = parts;
    }

    /** Begins an object. */
    public Json open() {
        text.append('{');
        first = true;
        return this;
    }

    /** Ends an object. */
    public Json close() {
        text.append('}');
        first = false;
        return this;
    }

    /** Writes the name of the next field. */
    public Json name(String name) {
        text.append(first ? "\"" : ",\"").append(name).append("\":");
        first = false;
        return this;
    }

    /** Writes a value without quotes or escaping. */
    public Json plain(Object value) {
        text.append(value);
        return this;
    }

    /** Lets the given callback write part of the document. */
    public Json add(Consumer<Json> part) {
        part.accept(this);
        return this;
    }

    /** Writes an array, calling {@code each} to write every element. */
    public <T> Json array(List<T> elements, Consumer<T> each) {
        text.append('[');
        for (int i = 0; i < elements.size(); i++) {
            text.append(i == 0 ? "" : ",");
            first = true;
            each.accept(elements.get(i));
            if (parts != null && text.length() >= PART_CHARS) {
                parts.accept(text.toString());
                text.setLength(0);
            }
        }
        text.append(']');
        first = false;
        return this;
    }

    /** Writes a quoted, escaped string. */
    public Json string(String value) {
        text.append('"');
        JsonStrings.escape(text, value, true);
        text.append('"');
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
