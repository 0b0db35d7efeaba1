package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.transport.grpc.peer.dial.AlternativeProtocol;
import dev.quoin.transport.grpc.peer.dial.LinkContext;
import dev.quoin.transport.grpc.peer.dial.UrlWarnings;
import dev.quoin.transport.grpc.peer.stream.EtcdLogLines;
import dev.quoin.transport.grpc.peer.stream.PeerMetrics;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to a member while that member runs etcd. A member is recognized as etcd in two cases. In the first,
 * the member dials with etcd's protocol. In the second, the server at the member's URLs fails the Quoin handshake but
 * serves etcd's probing endpoint. The check is repeated whenever a stream ends, because the member may restart as
 * Quoin. Thread-safe.
 */
public final class EtcdPeer implements AlternativeProtocol, Outlet.Owner, Inlet.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdPeer.class);
    private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(1);
    private static final PeerRequest PROBE = PeerRequest.get("/raft/probing");
    private static final int OK = 200;
    private static final int NO_CONTENT = 204;
    private static final int FORBIDDEN = 403;
    private static final int MAX_POSTS = 16;
    /** The type of an append message. The type is the first field of a message. */
    private static final byte APPEND = 3;

    private final LinkContext shared;
    private final long id;
    private final EtcdClient client;
    private final Runnable found;
    private final UrlWarnings warnings;
    private final EventLoop loop;
    private final Outlet messages;
    private final Outlet appends;
    private final Inlet messagesIn;
    private final Inlet appendsIn;
    private final AtomicInteger posts = new AtomicInteger();
    private volatile List<URI> urls;
    private volatile PeerMetrics.@Nullable Outbound metrics;
    private volatile boolean inUse;
    private volatile boolean postFailed;
    private volatile boolean closed;
    private final AtomicInteger turn = new AtomicInteger();
    private boolean probing;
    private boolean isUrlCheckDue;
    private int attempts;
    private int connectedSides;
    private long activeSince = -1;
    private String lastLogged = "";

    /**
     * Creates the state for a member whose protocol is not known yet.
     *
     * @param found runs when the member is recognized as etcd, before {@link #isInUse} returns true
     */
    public EtcdPeer(
            LinkContext shared,
            long id,
            List<URI> urls,
            EtcdClient client,
            EventLoop loop,
            UrlWarnings warnings,
            Runnable found) {
        this.warnings = warnings;
        this.found = found;
        this.shared = shared;
        this.id = id;
        this.urls = List.copyOf(urls);
        this.client = client;
        this.loop = loop;
        this.messages = new Outlet(false, shared.settings(), this);
        this.appends = new Outlet(true, shared.settings(), this);
        this.messagesIn = new Inlet(shared, false, id, loop, this);
        this.appendsIn = new Inlet(shared, true, id, loop, this);
    }

    /** Sets the metrics that count outbound traffic. */
    public void measure(PeerMetrics.Outbound known) {
        metrics = known;
    }

    public void setUrls(List<URI> now) {
        urls = List.copyOf(now);
    }

    @Override
    public boolean isInUse() {
        return inUse;
    }

    @Override
    public synchronized long activeNanos() {
        return activeSince < 0 ? -1 : Math.max(0, shared.clock().nanoTime() - activeSince);
    }

    List<URI> urls() {
        return urls;
    }

    URI url() {
        List<URI> known = urls;
        return known.get(Math.floorMod(turn.get(), known.size()));
    }

    /** Called when the member has opened a stream with etcd's protocol. */
    void dialled(boolean forAppends, Channel channel) {
        (forAppends ? appends : messages).open(channel);
        speak();
    }

    private void speak() {
        if (!inUse && !closed) {
            found.run();
            inUse = true;
            LOG.atInfo()
                    .addKeyValue("remote-peer-id", Long.toHexString(id))
                    .addKeyValue("url", url())
                    .log("peer runs etcd; using etcd's protocol, which cannot detect a lost data directory");
        }
        dial();
    }

    private void dial() {
        if (inUse && !closed) {
            messagesIn.dial(url());
            appendsIn.dial(url());
        }
    }

    @Override
    public void suspected() {
        loop.execute(this::probe);
    }

    /** Probes the member's URL to find out whether it runs etcd. Event loop only. */
    private void probe() {
        if (probing || closed) {
            return;
        }
        if (shared.hasInlet().test(id) && !messages.isOpen()) {
            // The member has dialed with Quoin's protocol. Its URL may be unreachable, or lead to another server.
            responded(false);
            return;
        }
        probing = true;
        boolean wasHeard = messages.isOpen();
        client.sendRequest(url(), PROBE, new Completion<>() {
            @Override
            public void done(PeerResponse page) {
                probing = false;
                responded(page.status() == OK && page.header("x-quoin").isEmpty());
            }

            @Override
            public void failed(ClusterException cause) {
                probing = false;
                turn.incrementAndGet();
                if (wasHeard && messages.isOpen() && attempts > urls.size()) {
                    warnings.dialFailed(urls, String.valueOf(cause.getMessage()));
                }
                if (inUse) {
                    logOnce(String.valueOf(cause.getMessage()));
                    later();
                }
            }
        });
    }

    private void responded(boolean etcd) {
        if (etcd) {
            attempts = 0;
            warnings.dialSucceeded();
            speak();
        } else if (messages.isOpen() && !shared.hasInlet().test(id)) {
            // The member still reads its etcd stream, so the response may be that of another server.
            turn.incrementAndGet();
            later();
        } else if (inUse) {
            inUse = false;
            LOG.atInfo()
                    .addKeyValue("remote-peer-id", Long.toHexString(id))
                    .addKeyValue("url", url())
                    .log("peer no longer runs etcd; using Quoin's protocol");
            closeStreams();
        }
    }

    private void later() {
        long grown = FIRST_PAUSE << Math.min(attempts++, 10);
        loop.schedule(this::probe, (long) (Math.min(grown, LONGEST_PAUSE) * shared.jitter()), TimeUnit.NANOSECONDS);
    }

    /**
     * Sends a Raft message. Append messages use the append stream, and all other messages use the message stream. If no
     * suitable stream is open, sends the message in a POST request. Returns false if the message was dropped.
     */
    public boolean send(List<byte[]> message) {
        if (!inUse) {
            return false;
        }
        byte[] first = message.getFirst();
        if (first.length > 1 && first[1] == APPEND && appends.isOpen()) {
            return appends.send(message);
        }
        return messages.isOpen() ? messages.send(message) : post(message);
    }

    private boolean post(List<byte[]> message) {
        if (posts.incrementAndGet() > MAX_POSTS) {
            posts.decrementAndGet();
            dropped();
            return false;
        }
        byte[] body = joined(message);
        client.sendRequest(url(), PeerRequest.post("/raft", "application/protobuf", body), new Completion<>() {
            @Override
            public void done(PeerResponse response) {
                posted(response.status() != NO_CONTENT);
                if (response.status() == NO_CONTENT) {
                    sent(body.length);
                } else {
                    refused(response);
                }
            }

            @Override
            public void failed(ClusterException cause) {
                posted(true);
                dropped();
                shared.handler().unreachable(id);
            }
        });
        return true;
    }

    private void posted(boolean failed) {
        posts.decrementAndGet();
        if (postFailed != failed) {
            postFailed = failed;
            changed();
        }
    }

    /**
     * Tests whether a POST request would arrive. A follower sends none to another follower, but must know whether that
     * member counts toward the quorum before it accepts a removal.
     */
    private void checkUrl() {
        client.sendRequest(url(), PROBE, new Completion<>() {
            @Override
            public void done(PeerResponse page) {
                urlChecked(page.status() == OK && page.header("x-quoin").isEmpty());
            }

            @Override
            public void failed(ClusterException cause) {
                turn.incrementAndGet();
                urlChecked(false);
            }
        });
    }

    private void urlChecked(boolean works) {
        synchronized (this) {
            isUrlCheckDue = false;
        }
        postFailed = !works;
        changed();
    }

    private static byte[] joined(List<byte[]> message) {
        int size = message.stream().mapToInt(part -> part.length).sum();
        byte[] joined = new byte[size];
        int at = 0;
        for (byte[] part : message) {
            System.arraycopy(part, 0, joined, at, part.length);
            at += part.length;
        }
        return joined;
    }

    private void refused(PeerResponse response) {
        String why = new String(response.body(), StandardCharsets.UTF_8).strip();
        if (response.status() == FORBIDDEN && why.toLowerCase(Locale.ROOT).contains("removed")) {
            removed();
        }
        dropped();
        logOnce("refused a message: " + response.status() + " " + why);
    }

    @Override
    public void changed() {
        boolean lost;
        boolean streamEnded;
        synchronized (this) {
            // Either side's streams suffice, as long as POST requests carry the messages in the other direction.
            boolean outbound = messages.isOpen() && appends.isOpen();
            boolean inbound = messagesIn.isOpen() && appendsIn.isOpen();
            if (inbound && !outbound && !isUrlCheckDue && !closed) {
                isUrlCheckDue = true;
                loop.schedule(this::checkUrl, LONGEST_PAUSE, TimeUnit.NANOSECONDS);
            }
            int sides = (outbound ? 1 : 0) + (inbound && (outbound || !postFailed) ? 1 : 0);
            streamEnded = sides < connectedSides;
            connectedSides = sides;
            lost = sides == 0 && activeSince >= 0;
            if (sides > 0 && activeSince < 0) {
                activeSince = shared.clock().nanoTime();
                lastLogged = "";
                LOG.atInfo()
                        .addKeyValue("remote-peer-id", Long.toHexString(id))
                        .addKeyValue("url", url())
                        .log("peer became active");
                EtcdLogLines.established(id);
            } else if (lost) {
                activeSince = -1;
                LOG.atWarn().addKeyValue("remote-peer-id", Long.toHexString(id)).log("peer became inactive");
            }
        }
        PeerMetrics.Outbound known = metrics;
        if (lost && known != null) {
            known.losses().increment();
        }
        if (streamEnded) {
            shared.handler().unreachable(id);
        }
    }

    @Override
    public void opened() {
        postFailed = false;
        changed();
    }

    @Override
    public void received(byte[] message) {
        if (closed) {
            return;
        }
        shared.metrics().received(id).add(message.length);
        shared.handler().received(id, PeerLanguage.ETCD, message);
    }

    @Override
    public void removed() {
        shared.handler().removed();
    }

    @Override
    public void ended(Inlet inlet, String why) {
        changed();
        if (inUse && !closed) {
            logOnce(why);
            turn.incrementAndGet();
            loop.execute(this::later);
        }
    }

    /**
     * Logs an error unless it repeats the previous one. The comparison ignores numbers, because they vary between
     * attempts.
     */
    private synchronized void logOnce(String why) {
        String news = why.replaceAll("[0-9]+", "#");
        if (!news.equals(lastLogged)) {
            lastLogged = news;
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(id))
                    .addKeyValue("url", url())
                    .addKeyValue("error", why)
                    .log("failed to reach peer, which runs etcd");
            EtcdLogLines.failed(id, why);
        }
    }

    @Override
    public void sent(long bytes) {
        PeerMetrics.Outbound known = metrics;
        if (known != null) {
            known.bytes().add(bytes);
        }
    }

    @Override
    public void dropped() {
        PeerMetrics.Outbound known = metrics;
        if (known != null) {
            known.failures().increment();
        }
    }

    private void closeStreams() {
        messages.close();
        appends.close();
        messagesIn.close();
        appendsIn.close();
    }

    public void close() {
        closed = true;
        inUse = false;
        closeStreams();
    }
}
