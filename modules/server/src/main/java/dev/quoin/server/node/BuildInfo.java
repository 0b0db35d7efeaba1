package dev.quoin.server.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The version and the commit of a distribution, from the files that {@code quoin --version} prints. */
record BuildInfo(String version, String commit) {
    /** etcd's text for an unknown commit. An embedded member has no distribution, and so neither value. */
    private static final String UNKNOWN = "Not provided";

    static BuildInfo of(Path home) {
        return new BuildInfo(
                value(home.resolve("lib/quoin-version.txt"), "Quoin Version: "),
                value(home.resolve("lib/version.txt"), "Git SHA: "));
    }

    private static String value(Path file, String label) {
        try {
            for (String line : Files.readAllLines(file)) {
                if (line.startsWith(label)) {
                    return line.substring(label.length());
                }
            }
            return UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
