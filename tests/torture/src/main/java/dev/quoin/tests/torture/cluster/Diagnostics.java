package dev.quoin.tests.torture.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;

/** Saves the state of the running members after a violation. */
public final class Diagnostics {
    private static final int TIMEOUT_MILLIS = 3000;

    private Diagnostics() {}

    /** Makes each member append a thread dump to its log, and saves its metrics if it responds. */
    public static void save(Cluster cluster, Path directory, Journal journal) {
        for (Member member : cluster.machines()) {
            if (member.process().isPresent() && !member.hasExited()) {
                member.signal("QUIT");
                try {
                    saveMetrics(member, directory.resolve(member + ".metrics"));
                } catch (IOException e) {
                    journal.event("cannot save the metrics of " + member + ": " + e);
                }
            }
        }
    }

    private static void saveMetrics(Member member, Path file) throws IOException {
        URLConnection connection =
                URI.create(member.clientUrl() + "/metrics").toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream body = connection.getInputStream()) {
            Files.copy(body, file);
        }
    }
}
