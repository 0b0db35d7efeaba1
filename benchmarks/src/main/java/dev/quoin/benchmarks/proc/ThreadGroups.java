package dev.quoin.benchmarks.proc;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Groups threads whose names differ only in a number. */
public final class ThreadGroups {
    /**
     * Matches the number at the end of a thread name. The number may be cut off, because the kernel truncates names to
     * 15 bytes.
     */
    private static final Pattern NUMBER_AT_END = Pattern.compile("([-_#:. ]*\\d+)*[-_#:. ]*$");

    private ThreadGroups() {}

    /** Removes the trailing number from a name such as {@code GC Thread#3}. A purely numeric name is left unchanged. */
    public static String groupOf(String threadName) {
        String group = NUMBER_AT_END.matcher(threadName.trim()).replaceAll("");
        return switch (group) {
            case "" -> threadName.trim();
            case "C2 CompilerThre", "C1 CompilerThre" -> group.substring(0, 2) + " compiler";
            default -> group;
        };
    }

    /** Returns each group's usage between two readings, largest first. Omits groups with no usage. */
    public static Map<String, Long> used(Map<String, Long> before, Map<String, Long> after) {
        Map<String, Long> used = new LinkedHashMap<>();
        after.entrySet().stream()
                .map(e -> Map.entry(e.getKey(), e.getValue() - before.getOrDefault(e.getKey(), 0L)))
                .filter(e -> e.getValue() > 0)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .forEach(e -> used.put(e.getKey(), e.getValue()));
        return used;
    }

    /** Returns the JIT compilers' share of the CPU time of all groups, from 0 to 1. */
    public static double compilerShare(Map<String, ? extends Number> cpuByGroup) {
        double all = 0;
        double compilers = 0;
        for (Map.Entry<String, ? extends Number> group : cpuByGroup.entrySet()) {
            double time = group.getValue().doubleValue();
            all += time;
            if (group.getKey().endsWith(" compiler")) {
                compilers += time;
            }
        }
        return all > 0 ? compilers / all : 0;
    }
}
