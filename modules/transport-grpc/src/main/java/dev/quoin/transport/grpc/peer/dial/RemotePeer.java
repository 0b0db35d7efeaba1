package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.api.transport.ListenUrl;
import dev.quoin.transport.grpc.peer.stream.EtcdLogLines;
import dev.quoin.transport.grpc.peer.stream.PeerMetrics;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.PromiseNotifier;
import java.net.URI;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The state of the outbound links to another member. Each state change is logged once and reported to the handler once.
 * Thread-safe, unless a method says otherwise.
 */
public final class RemotePeer {
    private static final Logger LOG = LoggerFactory.getLogger(RemotePeer.class);

    /** Members do not start at the same instant, so a peer that was never reached gets this long before a warning. */
    private static final long START_NANOS = 30_000_000_000L;

    /** A running peer that can connect to this member has done so after this time. */
    private static final long ONE_WAY_NANOS = 5_000_000_000L;

    /** Matches the errors that waiting does not resolve. */
    private static final Pattern MISTAKE =
            Pattern.compile("certificate|TLS|mismatch|removed|not supported|rolled back");

    private final LinkContext shared;
    private final long id;
    private final AlternativeProtocol other;
    private final Map<Lane, PeerLink> links = new EnumMap<>(Lane.class);
    private final Set<Lane> open = EnumSet.noneOf(Lane.class);
    private final EventLoop loop;
    private final UrlWarnings warnings;
    private List<URI> urls;
    /** False while the URLs are only those that an unknown member has claimed in its handshake. */
    private boolean registered;

    private boolean reverseFailureLogged;
    private @Nullable URI lastOpenedUrl;
    private String lastReported = "";
    private boolean active;
    private volatile boolean closed;
    private final PeerMetrics.Outbound metrics;
    private long activeSince;
    private final long createdAt;
    private boolean mayBeStarting = true;

    /**
     * Creates the links to a member.
     *
     * @param other the alternative protocol by which the member may be reached
     */
    public RemotePeer(
            LinkContext shared,
            long id,
            List<URI> urls,
            EventLoop loop,
            AlternativeProtocol other,
            UrlWarnings warnings) {
        this.loop = loop;
        this.warnings = warnings;
        this.shared = shared;
        this.id = id;
        this.createdAt = shared.clock().nanoTime();
        this.other = other;
        this.urls = List.copyOf(urls);
        this.metrics =
                shared.metrics().outbound(id, () -> !closed, () -> activeNanos() >= 0 || other.activeNanos() >= 0);
        for (Lane lane : Lane.values()) {
            links.put(lane, new PeerLink(shared, this, lane, loop, this.urls));
        }
    }

    public void start() {
        LOG.atInfo()
                .addKeyValue("remote-peer-id", Long.toHexString(id))
                .addKeyValue("urls", urls)
                .log("started remote peer");
        links.values().forEach(PeerLink::start);
    }

    AlternativeProtocol other() {
        return other;
    }

    public PeerMetrics.Outbound metrics() {
        return metrics;
    }

    long id() {
        return id;
    }

    synchronized List<URI> urls() {
        return urls;
    }

    /** Returns the last URL at which the member accepted a handshake, or null. */
    synchronized @Nullable URI lastOpenedUrl() {
        return lastOpenedUrl;
    }

    /** Sets the URLs that the cluster has registered for the member. */
    public void setUrls(List<URI> newUrls) {
        boolean wasRegistered;
        synchronized (this) {
            wasRegistered = registered;
            registered = true;
            if (urls.equals(newUrls)) {
                return;
            }
            urls = List.copyOf(newUrls);
        }
        links.values().forEach(link -> link.urls(urls(), wasRegistered));
    }

    /** Records the URLs in the member's handshake. Event loop only. */
    public void advertised(List<URI> advertised) {
        warnings.advertised(advertised);
    }

    UrlWarnings warnings() {
        return warnings;
    }

    /** Returns true if a message stream to or from the member is open, or it has been found to run etcd. */
    synchronized boolean isHeard() {
        return !open.isEmpty() || shared.hasInlet().test(id) || other.isInUse();
    }

    /** Returns true if the member may be asked to dial back. Event loop only. */
    synchronized boolean dialsBack() {
        return registered && shared.reverse().isOffered(id);
    }

    /** Returns true if snapshots and RPCs use reverse connections, because all URLs have failed. Event loop only. */
    boolean needsReverse() {
        return Objects.requireNonNull(links.get(Lane.URGENT)).isUndialable() && dialsBack();
    }

    /** Dials a URL for a snapshot or for RPCs. Event loop only. */
    Future<Channel> dial(URI url) {
        PeerLink link = Objects.requireNonNull(links.get(Lane.URGENT));
        Future<Channel> dialled = shared.dialler().dial(url, loop);
        return dialled.addListener(result -> {
            if (!result.isSuccess()) {
                link.doubt(url);
                return;
            }
            // A proxy may accept a connection that it cannot forward.
            dialled.getNow().closeFuture().addListener(ended -> {
                if (!dialled.getNow().hasAttr(ClientStream.RESPONDED)) {
                    link.doubt(url);
                }
            });
        });
    }

    /** Opens a reverse connection in place of a dial to the URL. Event loop only. */
    Future<Channel> reverse(URI url) {
        return shared.reverse().open(id, url);
    }

    /** Opens a connection to a URL of the member, or a reverse connection if no URL can be dialed. */
    Future<Channel> connect(URI url) {
        Promise<Channel> done = loop.newPromise();
        loop.execute(() -> PromiseNotifier.cascade(needsReverse() ? reverse(url) : dial(url), done));
        return done;
    }

    synchronized void reverseFailed(URI url, String why) {
        if (!reverseFailureLogged && !closed) {
            reverseFailureLogged = true;
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(id))
                    .addKeyValue("url", url)
                    .addKeyValue("error", why)
                    .log("failed to reach peer over a reverse connection");
        }
    }

    public boolean send(Lane lane, List<byte[]> message) {
        return Objects.requireNonNull(links.get(lane)).send(message);
    }

    /** Returns how long the member has been continuously reachable, in nanoseconds, or -1 if it is not. */
    public synchronized long activeNanos() {
        return active ? shared.clock().nanoTime() - activeSince : -1;
    }

    synchronized void opened(Lane lane, URI url) {
        open.add(lane);
        lastOpenedUrl = url;
        if (!active && open.size() == Lane.values().length) {
            active = true;
            mayBeStarting = false;
            activeSince = shared.clock().nanoTime();
            lastReported = "";
            reverseFailureLogged = false;
            LOG.atInfo()
                    .addKeyValue("remote-peer-id", Long.toHexString(id))
                    .addKeyValue("url", url)
                    .log("peer became active");
            EtcdLogLines.established(id);
            if (!ListenUrl.isTls(url) && shared.ownUrls().stream().anyMatch(ListenUrl::isTls)) {
                loop.schedule(() -> warnIfOneWay(url), ONE_WAY_NANOS, TimeUnit.NANOSECONDS);
            }
        }
    }

    private void warnIfOneWay(URI url) {
        if (!closed && activeNanos() >= ONE_WAY_NANOS && !shared.hasInlet().test(id)) {
            warnings.neverConnected(url);
        }
    }

    void failed(Lane lane, URI url, String why) {
        boolean lost;
        synchronized (this) {
            open.remove(lane);
            lost = active;
            active = false;
            // Ignore numbers, such as ports, when checking whether the error has changed.
            String news = why.replaceAll("[0-9]+", "#");
            boolean overdue = mayBeStarting && shared.clock().nanoTime() - createdAt >= START_NANOS;
            mayBeStarting &= !overdue && !MISTAKE.matcher(why).find();
            boolean repeated = news.equals(lastReported);
            if (lost || overdue || !repeated) {
                lastReported = news;
                LOG.atLevel(mayBeStarting ? Level.INFO : Level.WARN)
                        .addKeyValue("remote-peer-id", Long.toHexString(id))
                        .addKeyValue("url", url)
                        .addKeyValue("error", why)
                        .log(
                                lost
                                        ? "peer became inactive"
                                        : repeated ? "peer is still unreachable" : "failed to reach peer");
                EtcdLogLines.failed(id, why);
            }
        }
        if (lost) {
            metrics.losses().increment();
            shared.handler().unreachable(id);
        }
    }

    void dropping(Lane lane) {
        LOG.atWarn()
                .addKeyValue("remote-peer-id", Long.toHexString(id))
                .addKeyValue("lane", lane)
                .log("dropping messages: the send queue is full");
        shared.handler().unreachable(id);
    }

    public void close() {
        closed = true;
        links.values().forEach(PeerLink::close);
        LOG.atInfo().addKeyValue("remote-peer-id", Long.toHexString(id)).log("stopped remote peer");
    }
}
