package dev.quoin.tests.torture.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Saves the state of the running members after a violation. */
public final class Diagnostics {
    private Diagnostics() {}

    /** Makes each member append a thread dump to its log, and saves its metrics if it responds. */
    public static void save(Cluster cluster, Path directory, Journal journal) {
        for (Member member : cluster.machines()) {
            if (member.process().isPresent() && !member.hasExited()) {
                // etcd would exit.
                if (!member.isEtcd()) {
                    member.signal("QUIT");
                }
                try {
                    Files.writeString(directory.resolve(member + ".metrics"), member.metrics());
                } catch (IOException e) {
                    journal.event("cannot save the metrics of " + member + ": " + e);
                }
            }
        }
    }
}
