package dev.quoin.transport.v2;

import dev.quoin.api.transport.PageRequest;
import dev.quoin.transport.v2.answer.V2Error;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The form fields of a request: those of the body first, then those of the URL. */
final class Form {
    private static final String TYPE = "application/x-www-form-urlencoded";

    private final Map<String, List<String>> fields = new HashMap<>();

    Form(PageRequest request) {
        String type = request.headers().apply("content-type");
        if (type != null && type.startsWith(TYPE)) {
            for (String field : new String(request.body(), StandardCharsets.UTF_8).split("&")) {
                if (!field.isEmpty()) {
                    int equals = field.indexOf('=');
                    add(
                            decode(equals < 0 ? field : field.substring(0, equals)),
                            equals < 0 ? "" : decode(field.substring(equals + 1)));
                }
            }
        }
        request.query().forEach((name, values) -> values.forEach(value -> add(name, value)));
    }

    private void add(String name, String value) {
        fields.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw V2Error.request(V2Error.INVALID_FORM, String.valueOf(e.getMessage()));
        }
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    /** Returns the first value of a field, or an empty string if there is none. */
    String text(String name) {
        List<String> values = fields.get(name);
        return values == null ? "" : values.getFirst();
    }

    boolean flag(String name, String wrong) {
        if (!has(name)) {
            return false;
        }
        return switch (text(name)) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> throw V2Error.request(V2Error.INVALID_FIELD, wrong);
        };
    }

    boolean flag(String name) {
        return flag(name, "invalid value for \"" + name + "\"");
    }

    long number(String name, int error) {
        try {
            return has(name) ? Long.parseUnsignedLong(text(name)) : 0;
        } catch (NumberFormatException e) {
            throw V2Error.request(error, "invalid value for \"" + name + "\"");
        }
    }
}
