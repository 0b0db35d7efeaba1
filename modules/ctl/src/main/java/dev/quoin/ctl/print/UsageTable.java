package dev.quoin.ctl.print;

import com.google.protobuf.ByteString;
import dev.quoin.cli.text.GoDuration;
import dev.quoin.cli.text.HumanBytes;
import dev.quoin.cli.text.Raw;
import dev.quoin.protocol.quota.PrefixSize;
import dev.quoin.protocol.quota.UsageResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Arranges the sizes of prefixes as a tree, with the largest of each level first. All texts are byte strings. */
final class UsageTable {
    private static final ByteString SLASH = ByteString.copyFromUtf8("/");
    /** A nested prefix is shown only if it has this share of the total size or growth. */
    private static final double MIN_SHARE = 0.01;

    private final UsageResponse usage;
    private final Node root;

    private record Node(PrefixSize size, List<Node> children) {
        boolean encloses(PrefixSize other) {
            return size.getPrefix().endsWith(SLASH) && other.getPrefix().startsWith(size.getPrefix());
        }
    }

    UsageTable(UsageResponse usage) {
        this.usage = usage;
        this.root = new Node(usage.getTotal(), new ArrayList<>());
        Deque<Node> path = new ArrayDeque<>(List.of(root));
        for (PrefixSize size : usage.getPrefixesList()) {
            while (path.size() > 1 && !path.element().encloses(size)) {
                path.pop();
            }
            Node node = new Node(size, new ArrayList<>());
            path.element().children.add(node);
            path.push(node);
        }
    }

    List<String> titles() {
        return List.of(
                "PREFIX",
                "SIZE",
                "KEYS",
                "LIVE",
                "HISTORY",
                "ADDED IN " + time(usage.getAddedMillis()),
                "ADDED IN " + time(usage.getRecentMillis()));
    }

    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        addChildren(root, "", rows);
        rows.add(row("total", root.size));
        // Tables align to the right, which would hide the indentation.
        int width = rows.stream().mapToInt(row -> width(row.getFirst())).max().orElse(0);
        rows.forEach(row -> row.set(0, row.getFirst() + " ".repeat(width - width(row.getFirst()))));
        return rows;
    }

    /** Names the longest prefix that has most of the growth, if there is any growth. */
    Optional<String> summary() {
        Node node = fastest(root).orElse(null);
        if (node == null) {
            return Optional.empty();
        }
        for (Node child = fastest(node).orElse(null);
                child != null && 2 * child.size.getAddedBytes() > node.size.getAddedBytes();
                child = fastest(node).orElse(null)) {
            node = child;
        }
        return Optional.of("Fastest growth: " + Shown.key(node.size.getPrefix()) + " added "
                + HumanBytes.format(node.size.getAddedBytes()) + " in the last " + time(usage.getAddedMillis()));
    }

    private static Optional<Node> fastest(Node parent) {
        return parent.children.stream()
                .filter(child -> child.size.getAddedBytes() > 0)
                .max(Comparator.comparingLong(child -> child.size.getAddedBytes()));
    }

    private void addChildren(Node parent, String indent, List<List<String>> rows) {
        parent.children.stream()
                .filter(child -> indent.isEmpty() || isNotable(child.size))
                .sorted(Comparator.comparingLong(child -> -bytes(child.size)))
                .forEach(child -> {
                    rows.add(row(indent + Shown.key(child.size.getPrefix()), child.size));
                    addChildren(child, indent + "  ", rows);
                });
    }

    private boolean isNotable(PrefixSize size) {
        return (double) bytes(size) > MIN_SHARE * (double) bytes(root.size)
                || (double) size.getAddedBytes() > MIN_SHARE * (double) root.size.getAddedBytes()
                || (double) size.getRecentBytes() > MIN_SHARE * (double) root.size.getRecentBytes();
    }

    private static List<String> row(String name, PrefixSize size) {
        return new ArrayList<>(List.of(
                name,
                HumanBytes.format(bytes(size)),
                Long.toString(size.getKeys()),
                HumanBytes.format(size.getLiveBytes()),
                HumanBytes.format(size.getHistoryBytes()),
                HumanBytes.format(size.getAddedBytes()),
                HumanBytes.format(size.getRecentBytes())));
    }

    private static long bytes(PrefixSize size) {
        return size.getLiveBytes() + size.getHistoryBytes();
    }

    private static int width(String raw) {
        return (int) Raw.text(raw).codePoints().count();
    }

    private static String time(long millis) {
        Duration time = Duration.ofMillis(millis);
        return time.toMinutes() < 5 ? GoDuration.format(Duration.ofSeconds(time.toSeconds())) : time.toMinutes() + "m";
    }
}
