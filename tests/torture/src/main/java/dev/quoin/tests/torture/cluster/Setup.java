package dev.quoin.tests.torture.cluster;

import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a cluster.
 *
 * @param directory the directory for all files of the run
 * @param previous the distribution that the first members start with, or null for {@code distribution}
 * @param origin the origin, which decides the members of the first start
 * @param size the number of voters
 * @param replicas the number of read replicas
 * @param etcd the etcd installation with which the first {@code etcdMembers} machines start, or null
 * @param auth true if the clients log in with passwords
 * @param hashChecks true for frequent hash checks, and slow compactions on etcd members
 * @param backends the backends, which are assigned to the machines in turn
 * @param logServer the shell command that runs the log's server, or null
 * @param newestPostgres the target of a major upgrade, or null if the log is not in PostgreSQL
 * @param tls true to require certificates from clients and peers.
 * @param flags member flags, which override all others
 * @param network true to give each machine its own network namespace
 * @param volumeMegabytes the size of each machine's volume, or 0 for plain directories
 * @param clocks true to give each machine its own wall clock
 * @param skipFsync the glob of the files that members do not sync, or null
 */
public record Setup(
        Path directory,
        Path distribution,
        @Nullable Path previous,
        Origin origin,
        int size,
        int replicas,
        @Nullable Peer etcd,
        int etcdMembers,
        boolean auth,
        boolean hashChecks,
        List<String> backends,
        Log log,
        @Nullable String logServer,
        Topology postgres,
        @Nullable PostgresPrograms newestPostgres,
        boolean encrypted,
        boolean tls,
        Map<String, String> flags,
        String javaOptions,
        boolean network,
        int volumeMegabytes,
        boolean clocks,
        @Nullable String skipFsync) {

    /** The PostgreSQL servers. All but {@link #SINGLE} need a network and volumes. */
    public enum Topology {
        SINGLE,
        STANDBYS,
        PGBOUNCER,
        PATRONI;

        /** Returns true if the test itself promotes standbys. */
        public boolean isManual() {
            return this == STANDBYS || this == PGBOUNCER;
        }
    }

    /** The consensus engine and the place of its log. */
    public enum Log {
        RAFT,
        POSTGRES,
        FOLDER,
        /** A shared log that gets all its flags from the user. */
        OTHER_LOG,
        /** An engine that gets all its flags from the user, and needs a majority of the voters. */
        OTHER_ENGINE;

        /** Returns true if the members use the shared-log engine. */
        public boolean isShared() {
            return this != RAFT && this != OTHER_ENGINE;
        }
    }
}
