package dev.quoin.benchmarks.proc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Counts the TCP payload of the connections that local ports have accepted, in both directions. It reads the kernel's
 * counters with {@code ss}. A closed connection counts with its last sample. Not thread-safe.
 */
public final class TcpTraffic {
    private static final Pattern PORTS = Pattern.compile(":(\\d+)\\s+\\S+:(\\d+)\\s");
    private static final Pattern COUNTER = Pattern.compile("\\bbytes_(?:acked|received):(\\d+)");

    private final List<Integer> ports;
    private final Map<String, Long> bytesByConnection = new HashMap<>();

    /** Creates a counter for the given listening ports. */
    public TcpTraffic(List<Integer> ports) {
        this.ports = List.copyOf(ports);
    }

    /** Reads the counters of the open connections. */
    public void sample() throws IOException, InterruptedException {
        if (ports.isEmpty()) {
            return;
        }
        String filter = ports.stream().map(port -> "sport = :" + port).collect(Collectors.joining(" or ", "( ", " )"));
        Process ss = new ProcessBuilder("ss", "-tinHO", "state", "established", filter)
                .redirectErrorStream(true)
                .start();
        String output = new String(ss.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (ss.waitFor() != 0) {
            throw new IOException("ss failed: " + output.strip());
        }
        output.lines().forEach(this::add);
    }

    /** Reads one line of the output of {@code ss}. */
    void add(String line) {
        Matcher connection = PORTS.matcher(line);
        long bytes = COUNTER.matcher(line)
                .results()
                .mapToLong(counter -> Long.parseLong(counter.group(1)))
                .sum();
        if (bytes > 0 && connection.find()) {
            bytesByConnection.put(connection.group(1) + " " + connection.group(2), bytes);
        }
    }

    /** Returns the bytes up to the last sample. The result is empty if no sample had a counter. */
    public OptionalLong bytes() {
        return bytesByConnection.values().stream().mapToLong(Long::longValue).reduce(Long::sum);
    }
}
