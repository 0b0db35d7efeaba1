package dev.quoin.server.node;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.LogRecovery;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.maintenance.RecoveryBump;
import dev.quoin.core.peer.MembersRpc;
import dev.quoin.server.auth.Authenticators;
import dev.quoin.server.config.HelpWanted;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.metrics.PrometheusMeters;
import dev.quoin.server.plugin.PluginCatalog;
import java.io.PrintStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Implements {@code quoin recover-log}. It takes a member's configuration, connects to the members as a peer would, and
 * leaves all decisions to the consensus engine.
 */
public final class RecoverLogCommand implements LogRecovery {
    private static final String FROM = "--from";
    private static final String KEEP_ADVICE = ", or pass --keep-revision to every run of this recovery";
    private static final int MAX_MESSAGE_BYTES = 2 << 20;
    private static final String HELP = """
            Usage: quoin recover-log [--dry-run] [--from=ID] [--old-log-disabled] [--keep-revision]
                                     [the flags or --config-file of any member]

            Starts a new shared log from the most advanced member, after the old log has lost records.
            First restart all members on an empty log, and leave them running. The command reaches them
            at their peer URLs. It erases no writes, and can be repeated.

              --dry-run            compare the members, and change nothing
              --from=ID            keep this member's state, although others have forked or are unreachable
              --old-log-disabled   confirm that unreachable members can no longer use the old log
              --keep-revision      keep the revision and the history; watches may then skip events
            """;

    private final PeerTransport peers;
    private final PrintStream out;
    private final long source;
    private final boolean dryRun;
    private final boolean oldLogDisabled;
    private final boolean keepsRevision;
    private final long recoveryId = new SecureRandom().nextLong() | 1;
    private final Map<Long, List<String>> urls = new TreeMap<>(Long::compareUnsigned);

    private RecoverLogCommand(
            PeerTransport peers,
            PrintStream out,
            long source,
            boolean dryRun,
            boolean oldLogDisabled,
            boolean keepsRevision) {
        this.keepsRevision = keepsRevision;
        this.peers = peers;
        this.out = out;
        this.source = source;
        this.dryRun = dryRun;
        this.oldLogDisabled = oldLogDisabled;
    }

    /** Runs the command with the arguments after {@code recover-log}. */
    public static void run(
            List<String> arguments, Map<String, String> variables, PluginCatalog plugins, PrintStream out) {
        List<String> flags = new ArrayList<>(arguments);
        boolean dryRun = flags.remove("--dry-run");
        boolean oldLogDisabled = flags.remove("--old-log-disabled");
        boolean keepsRevision = flags.remove("--keep-revision");
        long source = takeSource(flags);
        Settings settings = StartSettings.read(flags, variables, plugins);
        if (settings.help() != HelpWanted.NONE) {
            out.print(HELP);
            return;
        }
        NodeOptions options = NodeOptions.of(settings.node());
        Providers providers = Providers.choose(options.plugins(), settings, plugins);
        if (!providers.consensus().capabilities().contains(ConsensusCapability.LOG_ELSEWHERE)) {
            throw new UsageException("recover-log needs the flags or --config-file of a member that uses a shared log");
        }
        ThreadHost host = new ThreadHost(new PrometheusMeters(false), new FileDisk(true, Sealing.NONE));
        List<URI> listen = options.urls().listenPeer();
        AuthContext auth = new AuthContext(
                host, options.identity().dataDir(), options.urls().listenClient(), listen);
        try (Authenticator authenticator = Authenticators.open(providers.auth(), settings::of, auth);
                PeerTransport peers = providers
                        .peers()
                        .open(
                                settings.of(providers.peers()),
                                new PeerTransportContext(
                                        host,
                                        new MemberIdentity(0, 0),
                                        listen,
                                        List.of(),
                                        authenticator,
                                        MAX_MESSAGE_BYTES))) {
            RecoverLogCommand command =
                    new RecoverLogCommand(peers, out, source, dryRun, oldLogDisabled, keepsRevision);
            command.findMembers(options, settings.text("initial-cluster") != null);
            if (!keepsRevision) {
                command.requireAllCanBump();
            }
            providers.consensus().recoverLog(command);
        }
    }

    private static long takeSource(List<String> flags) {
        for (int i = 0; i < flags.size(); i++) {
            if (flags.get(i).equals(FROM) || flags.get(i).startsWith(FROM + "=")) {
                String flag = flags.remove(i);
                String id =
                        flag.equals(FROM) && i < flags.size() ? flags.remove(i) : flag.replaceFirst(FROM + "=?", "");
                if (!id.matches("(?!0+$)\\p{XDigit}{1,16}")) {
                    throw new UsageException(FROM + " needs a hexadecimal member ID, not \"" + id + "\"");
                }
                return Long.parseUnsignedLong(id, 16);
            }
        }
        return 0;
    }

    /** Merges the lists of all members, because any of them may have missed a membership change. */
    private void findMembers(NodeOptions options, boolean hasInitialCluster) {
        Deque<URI> open = new ArrayDeque<>(options.urls().advertisePeer());
        if (hasInitialCluster) {
            options.joining().cluster().members().values().forEach(open::addAll);
        }
        Set<URI> asked = new HashSet<>();
        long clusterId = 0;
        String error = "";
        for (URI url = open.poll(); url != null; url = open.poll()) {
            if (!asked.add(url)) {
                continue;
            }
            try {
                KnownCluster cluster = MembersRpc.query(peers, url).join();
                if (clusterId != 0 && cluster.id() != clusterId) {
                    throw new ConfigException("peer URL " + url + " belongs to another cluster");
                }
                clusterId = cluster.id();
                cluster.members().forEach(member -> {
                    urls.putIfAbsent(member.id(), member.peerUrls());
                    member.peerUrls().forEach(next -> open.add(URI.create(next)));
                });
            } catch (CompletionException e) {
                error = ": " + cause(e).getMessage();
            }
        }
        if (urls.isEmpty()) {
            throw new ConfigException("no member with data is running at the configured peer URLs" + error);
        }
    }

    private static ClusterException cause(CompletionException e) {
        return e.getCause() instanceof ClusterException known
                ? known
                : new ClusterException(Reason.IO, String.valueOf(e.getMessage()), e);
    }

    @Override
    public Map<Long, String> members() {
        Map<Long, String> members = new TreeMap<>(Long::compareUnsigned);
        urls.forEach((id, list) -> members.put(id, String.join(",", list)));
        return members;
    }

    @Override
    public long source() {
        return source;
    }

    @Override
    public boolean isOldLogDisabled() {
        return oldLogDisabled;
    }

    @Override
    public boolean isDryRun() {
        return dryRun;
    }

    @Override
    public byte[] call(long member, String method, byte[] request) {
        ClusterException failure = new ClusterException(Reason.IO, "the member has no peer URL");
        for (String url : urls.getOrDefault(member, List.of())) {
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            peers.call(URI.create(url), method, request, new Completion<>() {
                @Override
                public void done(byte[] bytes) {
                    response.complete(bytes);
                }

                @Override
                public void failed(ClusterException cause) {
                    response.completeExceptionally(cause);
                }
            });
            try {
                return response.join();
            } catch (CompletionException e) {
                failure = failure.reason() == Reason.REJECTED ? failure : cause(e);
            }
        }
        throw failure;
    }

    @Override
    public void announceLoss(long member) {
        try {
            byte[] id = ByteBuffer.allocate(Long.BYTES)
                    .putLong(keepsRevision ? 0 : recoveryId)
                    .array();
            call(member, RecoveryBump.RPC, id);
        } catch (ClusterException e) {
            if (!keepsRevision) {
                throw new ClusterException(e.reason(), e.getMessage() + KEEP_ADVICE, e);
            }
            // An earlier build has no mark to remove.
            if (e.reason() != Reason.UNSUPPORTED) {
                throw e;
            }
        }
    }

    /** Fails before any member is marked, or joins a log with a bump, if one of them could not follow the bump. */
    private void requireAllCanBump() {
        for (long member : urls.keySet()) {
            try {
                call(member, RecoveryBump.RPC, new byte[0]);
            } catch (ClusterException e) {
                String problem = "member " + Long.toHexString(member) + " cannot raise the revision: ";
                if (e.reason() == Reason.UNSUPPORTED) {
                    throw new ConfigException(problem + "it runs an earlier build; upgrade it" + KEEP_ADVICE);
                }
                // The engine reports the members that are unreachable.
                if (e.reason() == Reason.REJECTED) {
                    throw new ConfigException(problem + e.getMessage() + KEEP_ADVICE);
                }
            }
        }
    }

    @Override
    public void pause() {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    }

    @Override
    public void print(String line) {
        out.println(line);
    }
}
