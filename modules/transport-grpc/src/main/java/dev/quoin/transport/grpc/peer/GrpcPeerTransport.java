package dev.quoin.transport.grpc.peer;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.api.transport.ListenUrl;
import dev.quoin.net.client.SharesPort;
import dev.quoin.net.listen.ListenLimits;
import dev.quoin.net.listen.Listener;
import dev.quoin.net.loop.EventLoops;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.net.tls.TlsContexts;
import dev.quoin.transport.grpc.peer.accept.PeerGate;
import dev.quoin.transport.grpc.peer.accept.PeerProtocol;
import dev.quoin.transport.grpc.peer.accept.Reception;
import dev.quoin.transport.grpc.peer.dial.DialBack;
import dev.quoin.transport.grpc.peer.dial.Dialler;
import dev.quoin.transport.grpc.peer.dial.GrpcSnapshotSender;
import dev.quoin.transport.grpc.peer.dial.LinkContext;
import dev.quoin.transport.grpc.peer.dial.PeerRpcs;
import dev.quoin.transport.grpc.peer.dial.RemotePeer;
import dev.quoin.transport.grpc.peer.dial.SnapshotSender;
import dev.quoin.transport.grpc.peer.dial.UrlWarnings;
import dev.quoin.transport.grpc.peer.etcd.EtcdClient;
import dev.quoin.transport.grpc.peer.etcd.EtcdPeer;
import dev.quoin.transport.grpc.peer.etcd.EtcdProtocol;
import dev.quoin.transport.grpc.peer.etcd.EtcdReception;
import dev.quoin.transport.grpc.peer.etcd.EtcdSnapshotSender;
import dev.quoin.transport.grpc.peer.stream.PeerMetrics;
import dev.quoin.transport.grpc.peer.stream.PeerSettings;
import dev.quoin.transport.grpc.peer.stream.ReverseConnections;
import dev.quoin.transport.grpc.peer.stream.SnapshotIntake;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The peer transport of a member. One event loop serves all peer connections and runs the engine's agent, so a message
 * passes between no threads. Each lane has its own connection, and the loop reads or writes a bounded amount of each
 * connection at a time, so bulk messages and snapshots do not hold up urgent messages.
 */
public final class GrpcPeerTransport implements PeerTransport, SharesPort {
    private static final int BACKLOG = 1024;
    /**
     * The pause between batches of accepted connections while the peer listener is at its connection limit. During a
     * connection flood, the pause leaves time to serve clients. A longer pause would lock other members out.
     */
    private static final Duration REST_WHEN_FULL = Duration.ofNanos(250_000);

    private static final int MAX_SNAPSHOTS = 4;
    /**
     * The limit on dialing unknown members. If an unknown member connects, this member dials it back only if the total
     * number of peers is below this limit.
     */
    private static final int MAX_PEERS_WITH_UNKNOWN = 64;

    private final PeerTransportContext context;
    private final PeerSettings settings;
    private final EventLoops loops;
    private final EventLoop loop;
    private final List<Agent> agents = new CopyOnWriteArrayList<>();
    private final TlsContexts tls;
    private final Dialler dialler;
    private final ReverseConnections reverse;
    private final PeerRpcs rpcs;
    private final PeerGate gate;
    private final PeerMetrics metrics;
    private final ThreadPoolExecutor snapshots;
    private final Map<Long, List<URI>> wanted = new ConcurrentHashMap<>();
    private final Map<Long, RemotePeer> peers = new ConcurrentHashMap<>();
    private final Map<Long, EtcdPeer> etcds = new ConcurrentHashMap<>();
    private final EtcdClient etcdClient;
    private final SnapshotIntake intake = new SnapshotIntake();
    /** True once any peer has been found to run etcd. Until then, the per-member protocol lookup is skipped. */
    private volatile boolean anyEtcd;

    private final List<ConnectionProtocol> guests = new ArrayList<>();
    private volatile @Nullable LinkContext shared;
    private @Nullable Reception reception;
    private @Nullable Listener listener;
    private volatile boolean closed;

    /** Creates a transport that is not started yet. */
    public GrpcPeerTransport(PeerTransportContext context, PeerSettings settings, boolean nativeTls) {
        this.context = context;
        this.settings = settings;
        loops = new EventLoops("peer", 1, true);
        loop = loops.group().next();
        tls = new TlsContexts(context.authenticator(), Authenticator.Listener.PEER, nativeTls);
        dialler = new Dialler(loops, tls, settings);
        reverse = new ReverseConnections(tls, settings, loop);
        rpcs = new PeerRpcs(
                dialler,
                context.identity(),
                settings,
                context.maxMessageBytes(),
                loop,
                this::owner,
                peers,
                this::permitsReverseRpcs);
        etcdClient = new EtcdClient(
                dialler,
                context.identity(),
                context.advertiseUrls(),
                loop,
                context.maxMessageBytes(),
                settings.callTimeout().toNanos());
        gate = new PeerGate(context.identity());
        metrics = new PeerMetrics(context.host().meters(), context.identity().memberId());
        AtomicInteger next = new AtomicInteger();
        snapshots = new ThreadPoolExecutor(
                0,
                MAX_SNAPSHOTS,
                1,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                task -> new Thread(task, "peer-snapshot-out-" + next.getAndIncrement()));
    }

    @Override
    public synchronized void start(PeerHandler handler) {
        if (shared != null || closed) {
            throw new IllegalStateException("transport is already started or closed");
        }
        Reception opened = new Reception(
                handler, gate, this::onHandshake, settings, context.maxMessageBytes(), metrics, intake, reverse);
        reception = opened;
        EtcdReception forEtcds = new EtcdReception(
                handler, context.identity(), metrics, intake, context.maxMessageBytes(), etcdMembers());
        PeerProtocol members = new PeerProtocol(settings, opened, alert -> tls.explain(alert, context.advertiseUrls()));
        Listener listening = newListener(members, new EtcdProtocol(forEtcds));
        shared = new LinkContext(
                settings,
                context.identity(),
                context.advertiseUrls(),
                dialler,
                reverse,
                new DialBack(dialler, listening, context.listenUrls(), loop),
                context.host().clock(),
                context.host().random("peer-dial"),
                context.maxMessageBytes(),
                handler,
                opened::hasInlet,
                metrics);
        listening.bind(context.listenUrls());
        listener = listening;
        wanted.forEach(this::register);
    }

    @Override
    public Agent startAgent(Host host, String name, int inboxCapacity, Runnable afterBatch) {
        Agent agent = new LoopAgent(loop, host, name, inboxCapacity, afterBatch);
        agents.add(agent);
        return agent;
    }

    private EtcdReception.Members etcdMembers() {
        return new EtcdReception.Members() {
            @Override
            public @Nullable EtcdPeer find(long id, List<URI> urls) {
                onHandshake(id, urls);
                return etcds.get(id);
            }

            @Override
            public boolean isRemoved(long id) {
                return gate.isRemoved(id);
            }
        };
    }

    private Listener newListener(PeerProtocol members, EtcdProtocol forEtcds) {
        List<ConnectionProtocol> protocols = new ArrayList<>(List.of(members, forEtcds, reverse));
        protocols.addAll(guests);
        guests.forEach(guest -> guest.start(loops));
        ListenLimits limits = new ListenLimits(
                settings.maxConnections(), settings.maxConnections(), BACKLOG, settings.dialTimeout(), REST_WHEN_FULL);
        return new Listener(new Listener.Settings(loops, tls, protocols, limits, members));
    }

    @Override
    public synchronized void share(ConnectionProtocol guest) {
        if (shared != null) {
            throw new IllegalStateException("transport is already started");
        }
        guests.add(guest);
    }

    @Override
    public synchronized void setPeer(long memberId, List<URI> urls) {
        if (closed || urls.isEmpty()) {
            return;
        }
        gate.restored(memberId);
        wanted.put(memberId, List.copyOf(urls));
        register(memberId, urls);
    }

    private void register(long memberId, List<URI> urls) {
        begin(memberId, urls);
        RemotePeer known = peers.get(memberId);
        EtcdPeer etcd = etcds.get(memberId);
        if (known != null) {
            known.setUrls(urls);
        }
        if (etcd != null) {
            etcd.setUrls(urls);
        }
    }

    private void begin(long memberId, List<URI> urls) {
        LinkContext started = shared;
        if (started != null) {
            peers.computeIfAbsent(memberId, id -> {
                UrlWarnings warnings = new UrlWarnings(id);
                EtcdPeer etcd = new EtcdPeer(started, id, urls, etcdClient, loop, warnings, () -> anyEtcd = true);
                RemotePeer peer = new RemotePeer(started, id, urls, loop, etcd, warnings);
                etcd.measure(peer.metrics());
                etcds.put(id, etcd);
                peer.start();
                return peer;
            });
        }
    }

    /**
     * Records the URLs that a member advertises, and dials them if the member is unknown. This method runs on an event
     * loop. {@link #close} or {@link #start} may hold the lock while waiting for that loop. To avoid a deadlock, this
     * method takes no lock, and instead rechecks the state after dialing.
     */
    private void onHandshake(long memberId, List<URI> urls) {
        RemotePeer known = peers.get(memberId);
        if (known != null) {
            known.advertised(urls);
            return;
        }
        if (urls.isEmpty() || peers.size() >= MAX_PEERS_WITH_UNKNOWN) {
            return;
        }
        begin(memberId, urls);
        if (closed || gate.isRemoved(memberId)) {
            forget(memberId);
        }
    }

    private void forget(long memberId) {
        RemotePeer peer = peers.remove(memberId);
        EtcdPeer etcd = etcds.remove(memberId);
        if (peer != null) {
            peer.close();
        }
        if (etcd != null) {
            etcd.close();
        }
    }

    @Override
    public synchronized void removePeer(long memberId) {
        wanted.remove(memberId);
        gate.removed(memberId);
        forget(memberId);
        if (reception != null) {
            reception.closeInlets(memberId);
        }
    }

    @Override
    public boolean send(long memberId, Lane lane, List<byte[]> message) {
        RemotePeer peer = peers.get(memberId);
        return peer != null && peer.send(lane, message);
    }

    @Override
    public PeerLanguage language(long memberId) {
        EtcdPeer etcd = anyEtcd ? etcds.get(memberId) : null;
        return etcd != null && etcd.isInUse() ? PeerLanguage.ETCD : PeerLanguage.OWN;
    }

    @Override
    public boolean send(long memberId, Lane lane, PeerLanguage language, List<byte[]> message) {
        if (language == PeerLanguage.OWN) {
            return send(memberId, lane, message);
        }
        EtcdPeer etcd = etcds.get(memberId);
        return etcd != null && etcd.send(message);
    }

    @Override
    public long activeNanos(long memberId) {
        EtcdPeer etcd = etcds.get(memberId);
        if (etcd != null && etcd.isInUse()) {
            return etcd.activeNanos();
        }
        RemotePeer peer = peers.get(memberId);
        return peer == null ? -1 : peer.activeNanos();
    }

    @Override
    public void sendSnapshot(long memberId, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        RemotePeer peer = peers.get(memberId);
        LinkContext started = shared;
        if (peer == null || started == null) {
            SnapshotSender.refuse(source, done, Reason.IO, Long.toHexString(memberId) + " is not a member");
            return;
        }
        execute(new GrpcSnapshotSender(started, peer, loop, message, source, done), source, done);
    }

    private void execute(Runnable sender, ReadableByteChannel source, Completion<Void> done) {
        try {
            snapshots.execute(sender);
        } catch (RejectedExecutionException e) {
            SnapshotSender.refuse(source, done, Reason.OVERLOADED, "too many snapshots are in progress");
        } catch (OutOfMemoryError e) {
            // The process has reached its limit on threads.
            SnapshotSender.refuse(source, done, Reason.OVERLOADED, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void sendSnapshot(
            long memberId, PeerLanguage language, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        EtcdPeer etcd = etcds.get(memberId);
        LinkContext started = shared;
        if (language == PeerLanguage.OWN) {
            sendSnapshot(memberId, message, source, done);
        } else if (etcd == null || started == null || !etcd.isInUse()) {
            SnapshotSender.refuse(source, done, Reason.IO, Long.toHexString(memberId) + " does not run etcd");
        } else {
            execute(new EtcdSnapshotSender(started, etcd, loop, message, source, done), source, done);
        }
    }

    @Override
    public void request(URI peer, PeerRequest request, Completion<PeerResponse> done) {
        etcdClient.sendRequest(peer, request, done);
    }

    @Override
    public void call(URI peer, String method, byte[] request, Completion<byte[]> done) {
        rpcs.call(peer, method, request, done);
    }

    /** Returns the ID of the member at a URL, or 0 if it is unknown or ambiguous. Works before {@link #start} too. */
    private long owner(URI url) {
        List<Long> owners = new ArrayList<>(1);
        wanted.forEach((id, urls) -> {
            if (urls.contains(url)) {
                owners.add(id);
            }
        });
        if (owners.size() > 1) {
            // One member is replacing the other.
            owners.removeIf(id -> activeNanos(id) < 0);
        }
        return owners.size() == 1 ? owners.getFirst() : 0;
    }

    /**
     * An RPC to a TLS URL may carry secrets. If certificates are not verified against a CA, as with automatic TLS, only
     * the dialed address identifies the receiver, so such an RPC needs a dialed connection.
     */
    private boolean permitsReverseRpcs(URI url) {
        return !ListenUrl.isTls(url)
                || context.authenticator()
                        .tls(Authenticator.Listener.PEER)
                        .filter(material -> material.servers().getAcceptedIssuers().length > 0)
                        .isPresent();
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            peers.values().forEach(RemotePeer::close);
            peers.clear();
            etcds.values().forEach(EtcdPeer::close);
            etcds.clear();
            if (listener != null) {
                listener.cut();
            }
            intake.close();
        }
        agents.forEach(Agent::close);
        snapshots.shutdownNow();
        dialler.close();
        loops.close();
        guests.forEach(ConnectionProtocol::close);
    }
}
