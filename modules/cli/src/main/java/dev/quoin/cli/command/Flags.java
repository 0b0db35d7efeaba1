package dev.quoin.cli.command;

import dev.quoin.cli.text.GoDuration;
import dev.quoin.cli.text.GoNumber;
import dev.quoin.cli.text.GoNumber.SyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The flags that a command accepts, and their values. */
public final class Flags {
    private final Map<String, Flag> known = new LinkedHashMap<>();
    private final Map<String, List<String>> given = new LinkedHashMap<>();
    private final Set<String> replaced = new LinkedHashSet<>();

    Flags(Collection<Flag> flags) {
        flags.forEach(flag -> known.putIfAbsent(flag.name(), flag));
    }

    /** Returns every flag that the command accepts. */
    public Collection<Flag> known() {
        return known.values();
    }

    @Nullable
    Flag find(String name) {
        return known.get(name);
    }

    @Nullable
    Flag findLetter(String letter) {
        return known.values().stream()
                .filter(flag -> flag.shorthand().equals(letter))
                .findFirst()
                .orElse(null);
    }

    /**
     * Sets a flag's value. For a list flag, appends the value instead.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    void set(Flag flag, String value) {
        flag.check(value);
        List<String> values = given.computeIfAbsent(flag.name(), name -> new ArrayList<>());
        if (flag.type() == Flag.Type.STRINGS) {
            values.addAll(value.isEmpty() ? List.of() : List.of(value.split(",", -1)));
            return;
        }
        if (flag.type() != Flag.Type.REPEATED && !values.isEmpty()) {
            replaced.add(flag.name());
            values.clear();
        }
        values.add(value);
    }

    /** Sets a flag from a source other than the command line. Returns false if the flag or the value is invalid. */
    public boolean offer(String name, String value) {
        Flag flag = known.get(name);
        if (flag == null) {
            return false;
        }
        try {
            set(flag, value);
            return true;
        } catch (IllegalArgumentException e) {
            given.remove(name);
            return false;
        }
    }

    /** Returns true if the flag was given. */
    public boolean isGiven(String name) {
        return given.containsKey(name);
    }

    /** Returns the names of single-valued flags that were given more than once. The last value wins. */
    public Set<String> replaced() {
        return replaced;
    }

    /** Returns the value of a flag of any type as a string. */
    public String text(String name) {
        List<String> values = given.get(name);
        if (values != null) {
            return String.join(",", values);
        }
        Flag flag = known.get(name);
        if (flag == null) {
            throw new IllegalArgumentException("no flag " + name);
        }
        return flag.initial();
    }

    /** Returns the values of a list flag. */
    public List<String> texts(String name) {
        List<String> values = given.get(name);
        String text = text(name);
        return values != null ? List.copyOf(values) : text.isEmpty() ? List.of() : List.of(text.split(","));
    }

    /** Returns the value of a boolean flag. */
    public boolean on(String name) {
        try {
            return GoNumber.parseBool(text(name));
        } catch (SyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the value of an integer flag. */
    public long number(String name) {
        try {
            return GoNumber.parseInt(text(name), 0);
        } catch (SyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the value of a duration flag. */
    public Duration duration(String name) {
        return GoDuration.parse(text(name));
    }
}
