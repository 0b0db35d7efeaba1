package dev.quoin.transport.grpc.peer.accept;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.transport.grpc.peer.stream.EtcdLogLines;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Hello;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which peers may talk to this member. The first refusal of a caller is logged. A later refusal is logged only
 * if the reason has changed, or if the caller was admitted in between. Thread-safe.
 */
public final class PeerGate {
    private static final Logger LOG = LoggerFactory.getLogger(PeerGate.class);
    private static final String MEMBER_MISMATCH = "member ID mismatch";
    /** The maximum number of refused callers to remember. Further callers are refused without a log message. */
    private static final int MAX_REMEMBERED = 1024;

    /** The refusal by a process that has no cluster ID yet. It is normal during a first start, and is not logged. */
    private static final Grpc.Ending STARTING = refused("the member is starting");

    private final MemberIdentity identity;
    private final Set<Long> removed = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<String, String> refused = new ConcurrentHashMap<>();

    public PeerGate(MemberIdentity identity) {
        this.identity = identity;
    }

    public void removed(long member) {
        removed.add(member);
    }

    public boolean isRemoved(long member) {
        return removed.contains(member);
    }

    public void restored(long member) {
        removed.remove(member);
    }

    /**
     * Returns the reason for refusing a message or snapshot stream, or null to accept it.
     *
     * @param handlersRefusal called only for a member of this cluster
     */
    Grpc.@Nullable Ending check(Hello hello, String address, Supplier<Optional<String>> handlersRefusal) {
        Grpc.Ending why = refusal(hello);
        if (why == null) {
            why = handlersRefusal.get().map(PeerGate::refused).orElse(null);
        }
        return logRefusal(hello, address, why);
    }

    /**
     * Returns the reason for refusing a peer RPC, or null. Callers that do not know the cluster ID yet are accepted.
     *
     * <p>This member may listen at another member's outdated URL. It must not respond in that member's place, or its
     * hash would count twice. It does respond for a removed member, which it may have replaced. The reason is
     * {@code STOPPED}, because callers take a rejection for a response, and retry an I/O error in etcd's protocol.
     */
    Grpc.@Nullable Ending checkCall(Hello hello, String address) {
        boolean foreign = hello.clusterId() != 0 && hello.clusterId() != identity.clusterId();
        Grpc.Ending why = hello.version() > Hello.VERSION ? version(hello) : foreign ? cluster(hello) : null;
        if (why == null && hello.to() != 0 && hello.to() != identity.memberId() && !isRemoved(hello.to())) {
            why = new Grpc.Ending(Grpc.Ending.FAILED_PRECONDITION, memberMismatch(hello), Reason.STOPPED.name());
        }
        return logRefusal(hello, address, why);
    }

    private Grpc.@Nullable Ending refusal(Hello hello) {
        if (hello.version() > Hello.VERSION || hello.version() < 1) {
            return version(hello);
        }
        if (hello.clusterId() != identity.clusterId()) {
            return cluster(hello);
        }
        if (hello.to() != identity.memberId()) {
            return refused(memberMismatch(hello));
        }
        if (hello.from() == 0 || hello.from() == identity.memberId()) {
            return refused("member ID " + Long.toHexString(hello.from()) + " does not belong to another member");
        }
        if (removed.contains(hello.from())) {
            return new Grpc.Ending(
                    Grpc.Ending.FAILED_PRECONDITION,
                    "the member has been permanently removed from the cluster",
                    Grpc.Ending.REMOVED);
        }
        return null;
    }

    private String memberMismatch(Hello hello) {
        return MEMBER_MISMATCH + ": this is " + Long.toHexString(identity.memberId()) + ", not "
                + Long.toHexString(hello.to());
    }

    private static Grpc.Ending version(Hello hello) {
        return refused("protocol version " + hello.version() + " is not supported; the latest supported version is "
                + Hello.VERSION);
    }

    private Grpc.Ending cluster(Hello hello) {
        if (identity.clusterId() == 0) {
            return STARTING;
        }
        return refused(EtcdLogLines.CLUSTER_MISMATCH + ": this is " + Long.toHexString(identity.clusterId()) + ", not "
                + Long.toHexString(hello.clusterId()));
    }

    private static Grpc.Ending refused(String why) {
        return new Grpc.Ending(Grpc.Ending.FAILED_PRECONDITION, why, "");
    }

    private Grpc.@Nullable Ending logRefusal(Hello hello, String address, Grpc.@Nullable Ending why) {
        String who = Long.toHexString(hello.from()) + " " + Long.toHexString(hello.clusterId());
        if (why == null || why.equals(STARTING)) {
            refused.remove(who);
        } else if (refused.size() < MAX_REMEMBERED && !why.message().equals(refused.put(who, why.message()))) {
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(hello.from()))
                    .addKeyValue("remote-address", address)
                    .addKeyValue("error", why.message())
                    .log("refused a peer");
            if (why.message().startsWith(MEMBER_MISMATCH)) {
                EtcdLogLines.addressedToOtherMember(hello.from());
            } else if (why.message().startsWith(EtcdLogLines.CLUSTER_MISMATCH)) {
                LOG.warn(
                        "that peer belongs to another cluster, or was restored from another point or to another revision");
            }
        }
        return why;
    }

    /** Logs a connection that does not send a peer handshake. */
    void notAPeer(String host, String why) {
        // A process without a cluster ID serves no HTTP, which other founders try in case it runs etcd.
        if (identity.clusterId() != 0 && refused.size() < MAX_REMEMBERED && !why.equals(refused.put(host, why))) {
            LOG.atWarn()
                    .addKeyValue("remote-address", host)
                    .addKeyValue("error", why)
                    .log("refused a peer");
        }
    }
}
