package dev.quoin.ctl.command.view;

import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.print.Shown;
import dev.quoin.ctl.text.Bytes;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts keys per directory. Each key is treated as a path and is split into directories at a separator. */
final class Tree {
    private static final int MAX_DIRECTORIES = 100_000;

    private final String separator;
    private final int depth;
    private final Directory root = new Directory();
    private int directories;

    /**
     * Creates an empty tree.
     *
     * @param depth the number of levels to keep; deeper keys are only counted in their ancestors
     */
    Tree(String separator, int depth) {
        this.separator = separator;
        this.depth = depth;
    }

    private static final class Directory {
        long keys;
        final Map<String, Directory> below = new TreeMap<>();
    }

    /** Counts a key. Returns false if the tree has reached its size limit. */
    boolean add(String key) {
        Directory directory = root;
        directory.keys++;
        int at = 0;
        for (int level = 0; level < depth && at < key.length(); level++) {
            int end = separator.isEmpty()
                    ? -1
                    : key.indexOf(separator, at + (level == 0 && key.startsWith(separator) ? separator.length() : 0));
            int stop = end < 0 ? key.length() : end + separator.length();
            directory = directory.below.computeIfAbsent(key.substring(at, stop), name -> {
                directories++;
                return new Directory();
            });
            directory.keys++;
            at = stop;
        }
        return directories < MAX_DIRECTORIES;
    }

    /** Prints one line per directory and key, with the counts on the right. */
    void print(PrintStream out, String title) {
        List<String[]> lines = new ArrayList<>();
        lines.add(new String[] {title.isEmpty() ? "(all keys)" : shown(title), Long.toString(root.keys)});
        lines(root, "", lines);
        int width = lines.stream().mapToInt(line -> line[0].length()).max().orElse(0);
        int digits = Long.toString(root.keys).length();
        for (String[] line : lines) {
            String count = line[1].isEmpty() ? "" : "  " + " ".repeat(digits - line[1].length()) + line[1];
            String padded = count.isEmpty() ? line[0] : line[0] + " ".repeat(width - line[0].length());
            out.println(Raw.ofText(padded + count));
        }
    }

    private static String shown(String raw) {
        return Raw.text(Shown.key(Bytes.of(raw)));
    }

    private void lines(Directory directory, String indent, List<String[]> lines) {
        int left = directory.below.size();
        for (Map.Entry<String, Directory> each : directory.below.entrySet()) {
            left--;
            boolean isDirectory = !separator.isEmpty() && each.getKey().endsWith(separator);
            String name = shown(each.getKey());
            lines.add(new String[] {
                indent + (left == 0 ? "└── " : "├── ") + name, isDirectory ? Long.toString(each.getValue().keys) : ""
            });
            lines(each.getValue(), indent + (left == 0 ? "    " : "│   "), lines);
        }
    }
}
