package dev.quoin.tests.compat.script;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks output that may differ between servers: server-chosen IDs, times, sizes, Raft indexes and the version. Cluster
 * and member IDs are kept, because both servers derive them from the same peer URL.
 */
final class Normalizer {

    /** Matches etcdctl's table borders, in ASCII or box-drawing characters. */
    private static final Pattern TABLE = Pattern.compile("[|+│┌├└]");

    /** Matches the keys of a lease, which etcd lists in hash table order. */
    private static final Pattern KEYS_OF_LEASE = Pattern.compile("(?<=\"keys\":\\[|attached keys\\(\\[)[^]]*");

    private static final Map<Pattern, String> RULES = rules();

    private final Map<String, String> names = new LinkedHashMap<>();

    private static Map<Pattern, String> rules() {
        Map<Pattern, String> rules = new LinkedHashMap<>();
        // the client's own log lines
        rules.put(Pattern.compile("\"ts\":\"[^\"]*\""), "\"ts\":<time>");
        rules.put(Pattern.compile("etcd-endpoints://0x[0-9a-f]+/"), "etcd-endpoints://<pointer>/");
        rules.put(Pattern.compile("LocalAddr: '[^']*'"), "LocalAddr: <address>");
        // times
        rules.put(Pattern.compile("remaining\\(-?[0-9]+s\\)"), "remaining(<time>)");
        rules.put(Pattern.compile("\"ttl\":[0-9]+"), "\"ttl\":<time>");
        rules.put(Pattern.compile("\"TTL\" : [0-9]+"), "\"TTL\" : <time>");
        rules.put(Pattern.compile("\\b[0-9]+(\\.[0-9]+)?(ns|µs|ms|s)\\b(?!\\))"), "<time>");
        // lease IDs in the keys of locks and elections, which omit leading zeros
        rules.put(Pattern.compile("/[0-9a-f]{8,16}\\b"), "/<lease>");
        // sizes
        rules.put(Pattern.compile("\\b[0-9]+(\\.[0-9]+)? [kMG]?B\\b"), "<size>");
        rules.put(Pattern.compile("(?i)(\"dbSize(InUse|Quota)?\" ?: ?)[0-9]+"), "$1<size>");
        rules.put(Pattern.compile("\\b[0-9]+%"), "<percent>");
        // Raft indexes
        rules.put(Pattern.compile("(?i)(\"raft(Applied)?Index\" ?: ?)[0-9]+"), "$1<index>");
        rules.put(Pattern.compile("((true|false), [0-9]+), [0-9]+, [0-9]+"), "$1, <index>, <index>");
        // versions
        rules.put(Pattern.compile("\\b3\\.[0-9]+\\.[0-9]+(-[a-z0-9.]+)?\\b"), "<version>");
        return rules;
    }

    /** Registers a name for an ID. In later output, the name replaces the ID in decimal and in hexadecimal form. */
    void name(long number, String name) {
        names.put(Long.toString(number), "<" + name + ">");
        names.put(Long.toUnsignedString(number), "<" + name + ">");
        names.put(String.format("%016x", number), "<" + name + ">");
        // Member lists omit leading zeros. A short number would also match unrelated text.
        if (Long.toHexString(number).length() >= 12) {
            names.put(Long.toHexString(number), "<" + name + ">");
        }
    }

    List<String> normalize(String prefix, List<String> lines) {
        List<String> result = new ArrayList<>();
        Set<Integer> indexColumns = new HashSet<>();
        for (String line : lines) {
            String normal = line;
            for (Map.Entry<String, String> name : names.entrySet()) {
                normal = normal.replace(name.getKey(), name.getValue());
                // Some commands pad an ID to 16 digits with spaces.
                normal = normal.replaceAll(" +(?=" + Pattern.quote(name.getValue()) + ")", " ");
            }
            for (Map.Entry<Pattern, String> rule : RULES.entrySet()) {
                normal = rule.getKey().matcher(normal).replaceAll(rule.getValue());
            }
            normal = KEYS_OF_LEASE.matcher(normal).replaceAll(Normalizer::sorted);
            normal = TABLE.matcher(normal).lookingAt() ? tableRow(normal, indexColumns) : normal;
            // Before 3.7.2, etcdctl repeats the header's term after the index in "endpoint status -w fields".
            boolean repeatedTerm = normal.startsWith("\"RaftTerm\"")
                    && !result.isEmpty()
                    && result.getLast().startsWith(prefix + "\"RaftIndex\"");
            if (!repeatedTerm) {
                result.add(prefix + normal);
            }
        }
        return result;
    }

    private static String sorted(MatchResult list) {
        String separator = list.group().contains(",") ? "," : " ";
        String[] items = list.group().split(separator);
        Arrays.sort(items);
        return Matcher.quoteReplacement(String.join(separator, items));
    }

    /** Normalizes a table row by removing padding and masking Raft indexes. */
    private static String tableRow(String row, Set<Integer> indexColumns) {
        String[] cells = row.replaceAll("[-─]+", "-").split("[|│]");
        for (int i = 0; i < cells.length; i++) {
            cells[i] = cells[i].strip();
            if (cells[i].contains("RAFT") && cells[i].contains("INDEX")) {
                indexColumns.add(i);
            } else if (indexColumns.contains(i) && cells[i].matches("[0-9]+")) {
                cells[i] = "<index>";
            }
        }
        return String.join(" | ", cells).strip();
    }
}
