package dev.quoin.ctl.run;

/** The titles of the command groups in the help. */
public final class Groups {
    public static final String KEYS = "Key-value commands";
    public static final String CLUSTER = "Cluster maintenance commands";
    public static final String CONCURRENCY = "Concurrency commands";
    public static final String AUTHENTICATION = "Authentication commands";
    public static final String OVERVIEW = "Commands beyond etcdctl";
    public static final String UTILITY = "Utility commands";

    private Groups() {}
}
