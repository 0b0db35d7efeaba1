package dev.quoin.server.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds warnings about plugins until the log exists, because plugins are loaded before the configuration. Thread-safe.
 */
public final class PluginWarnings {
    private static final List<String> EARLY = new ArrayList<>();
    private static Consumer<String> receiver = EARLY::add;

    private PluginWarnings() {}

    /** Reports a warning. */
    public static synchronized void add(String warning) {
        receiver.accept(warning);
    }

    /** Passes on the warnings so far, and all later ones. */
    public static synchronized void sendTo(Consumer<String> output) {
        receiver = output;
        EARLY.forEach(output);
        EARLY.clear();
    }
}
