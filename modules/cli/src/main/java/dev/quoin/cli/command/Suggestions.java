package dev.quoin.cli.command;

import java.util.Locale;

/** Suggests commands for a mistyped name. */
final class Suggestions {
    private Suggestions() {}

    /** Returns the text to append to an unknown-command error, or an empty string if no command is similar. */
    static String forTyped(Command root, String typed) {
        StringBuilder lines = new StringBuilder();
        String lower = typed.toLowerCase(Locale.ROOT);
        for (Command child : root.suggested()) {
            if (distance(lower, child.name()) <= 2 || child.name().startsWith(lower)) {
                lines.append('\t').append(child.name()).append('\n');
            }
        }
        return lines.isEmpty() ? "" : "\n\nDid you mean this?\n" + lines;
    }

    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int above = row[j];
                int change = a.charAt(i - 1) == b.charAt(j - 1) ? diagonal : diagonal + 1;
                row[j] = Math.min(change, Math.min(above, row[j - 1]) + 1);
                diagonal = above;
            }
        }
        return row[b.length()];
    }
}
