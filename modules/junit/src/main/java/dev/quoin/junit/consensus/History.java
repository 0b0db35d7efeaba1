package dev.quoin.junit.consensus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.api.consensus.Entry;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the entries and leaders that all members see, and keeps the first violation. Thread-safe. */
final class History {
    private static final Pattern KEY = Pattern.compile("<write \\d+>");

    private final AtomicInteger keys = new AtomicInteger();
    private final Map<Long, String> commands = new ConcurrentHashMap<>();
    private final Map<String, Long> indexes = new ConcurrentHashMap<>();
    private final Map<Long, Long> leaders = new ConcurrentHashMap<>();
    private final CompletableFuture<String> violation = new CompletableFuture<>();

    /** Returns an unused key, by which a write is recognized in the log. */
    String newKey() {
        return "<write " + keys.incrementAndGet() + ">";
    }

    /** Records an entry before a member applies it, and therefore before it is acknowledged. */
    void applying(Entry entry) {
        long index = entry.index();
        String command = new String(entry.command(), ISO_8859_1);
        require(agrees(commands, index, command), "members applied different commands at index " + index);
        Matcher key = KEY.matcher(command);
        if (key.find()) {
            require(agrees(indexes, key.group(), index), "a command was applied again at index " + index);
        }
    }

    void leaderChanged(long term, long leader) {
        require(leader == 0 || agrees(leaders, term, leader), "term " + term + " has two leaders");
    }

    long indexOf(String key) {
        return Objects.requireNonNull(indexes.get(key), key);
    }

    /** Records a violation. It does not throw, because the engine's thread could swallow the exception. */
    void require(boolean condition, String otherwise) {
        if (!condition) {
            violation.complete(otherwise);
        }
    }

    /** Throws the first violation, if there is one. */
    void check() {
        if (violation.isDone()) {
            throw new AssertionError(violation.join());
        }
    }

    private static <K, V> boolean agrees(Map<K, V> seen, K key, V value) {
        return seen.computeIfAbsent(key, _ -> value).equals(value);
    }
}
