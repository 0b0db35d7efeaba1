package dev.quoin.node;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.host.Host;
import dev.quoin.api.trace.Tracing;
import dev.quoin.backup.upload.BackupOptions;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The external dependencies of a node.
 *
 * @param host the clock, threads, randomness and meters
 * @param home the location of the storage backend
 * @param peers the peer transport; the consensus engine also uses it, and starts it
 * @param known other members that are not in the stored member list yet
 * @param audit receives every client request and its outcome
 * @param tracing traces individual requests; null disables tracing
 * @param backup the archive and options of continuous backup; null disables it
 * @param providers checks the passwords and tokens of external users; null if there are no providers
 * @param floorFile the file for the log floors of the peers; null keeps them only in memory
 */
public record NodeEnvironment(
        Host host,
        BackendHome home,
        PeerHub peers,
        List<KnownMember> known,
        AuditHook audit,
        @Nullable Tracing tracing,
        @Nullable BackupOptions backup,
        @Nullable Authenticator providers,
        @Nullable Path floorFile) {
    /** Creates an environment without a file for log floors. */
    public NodeEnvironment(
            Host host,
            BackendHome home,
            PeerHub peers,
            List<KnownMember> known,
            AuditHook audit,
            @Nullable Tracing tracing,
            @Nullable BackupOptions backup,
            @Nullable Authenticator providers) {
        this(host, home, peers, known, audit, tracing, backup, providers, null);
    }

    /** Creates an environment without authentication providers. */
    public NodeEnvironment(
            Host host,
            BackendHome home,
            PeerHub peers,
            List<KnownMember> known,
            AuditHook audit,
            @Nullable Tracing tracing,
            @Nullable BackupOptions backup) {
        this(host, home, peers, known, audit, tracing, backup, null);
    }

    /** Creates an environment without continuous backup. */
    public NodeEnvironment(
            Host host,
            BackendHome home,
            PeerHub peers,
            List<KnownMember> known,
            AuditHook audit,
            @Nullable Tracing tracing) {
        this(host, home, peers, known, audit, tracing, null);
    }

    /** Creates an environment without auditing or tracing. */
    public NodeEnvironment(Host host, BackendHome home, PeerHub peers, List<KnownMember> known) {
        this(host, home, peers, known, AuditHook.NONE, null);
    }
}
