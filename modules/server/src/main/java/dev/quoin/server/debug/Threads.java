package dev.quoin.server.debug;

import dev.quoin.api.transport.Page;
import java.util.Comparator;
import java.util.Map;

/** Builds the thread dump page. */
final class Threads {
    private static final int MAX_FRAMES = 100;

    private Threads() {}

    static Page page() {
        StringBuilder text = new StringBuilder();
        Thread.getAllStackTraces().entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<Thread, StackTraceElement[]> entry) ->
                        entry.getKey().getName()))
                .forEach(entry -> add(text, entry.getKey(), entry.getValue()));
        return Page.text(text.toString());
    }

    private static void add(StringBuilder text, Thread thread, StackTraceElement[] frames) {
        text.append('"')
                .append(thread.getName())
                .append("\" #")
                .append(thread.threadId())
                .append(' ')
                .append(thread.getState())
                .append('\n');
        for (int i = 0; i < Math.min(frames.length, MAX_FRAMES); i++) {
            text.append("    at ").append(frames[i]).append('\n');
        }
        text.append('\n');
    }
}
