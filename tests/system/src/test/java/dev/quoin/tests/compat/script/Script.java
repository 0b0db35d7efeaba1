package dev.quoin.tests.compat.script;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Etcdctl;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiFunction;

/** A parsed script that can run against any number of servers. */
public final class Script {

    private final List<Step> steps;

    private Script(List<Step> steps) {
        this.steps = steps;
    }

    /** Reads a script from a resource in the package of the given class. */
    public static Script beside(Class<?> type, String name) {
        try (InputStream stream = type.getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalArgumentException("no " + name + " beside " + type);
            }
            return new Script(ScriptReader.read(new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs all steps of the script. */
    public List<Observation> runOn(Etcdctl etcdctl) {
        return runOn(etcdctl, etcdctl::run);
    }

    /** Runs all steps, and passes the words and input of each command that ends by itself to {@code foreground}. */
    public List<Observation> runOn(Etcdctl etcdctl, BiFunction<List<String>, String, CommandResult> foreground) {
        return ScriptRun.of(steps, etcdctl, foreground);
    }
}
