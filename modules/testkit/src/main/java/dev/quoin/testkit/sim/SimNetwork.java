package dev.quoin.testkit.sim;

import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.transport.Pages;
import dev.quoin.testkit.host.Simulation;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The links between the members of a simulated cluster. A fault affects either all links, or one direction between two
 * members. A message that is in flight when its link is cut is lost. Not thread-safe.
 */
public final class SimNetwork {
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Map<Long, SimPeerTransport> members = new TreeMap<>();
    private final Set<Link> cut = new HashSet<>();
    private final Set<Long> etcds = new HashSet<>();
    private long leastDelayNanos = 200_000;
    private long mostDelayNanos = 2_000_000;
    private long latencyNanos;
    private boolean ordersByDeparture;
    private double loss;
    private double duplication;
    private double stragglers;
    private long longestStraggleNanos;
    private boolean reorders;
    private boolean dialledOnly;
    private final Map<URI, Long> urls = new HashMap<>();
    private final Map<URI, Pages> etcdPages = new HashMap<>();

    /** A link from one member to another. */
    record Link(long from, long to) {}

    /** Creates a network with no faults and a delay of 0.2 to 2 ms. */
    public SimNetwork(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random("network");
    }

    /**
     * Returns the transport for a new process of a member. Disconnects the transport of the member's previous process,
     * if any.
     */
    public PeerTransport connect(long memberId) {
        return connectCopy(memberId, memberId);
    }

    /**
     * Returns the transport for a second process of a member, which its peers cannot dial. The other methods of this
     * class take its address in place of a member ID.
     */
    public PeerTransport connectCopy(long memberId, long address) {
        disconnect(address);
        SimPeerTransport transport = new SimPeerTransport(this, memberId, address);
        members.put(address, transport);
        return transport;
    }

    /** Opens the streams that have become possible, as the dialing of real transports would. */
    void redial() {
        members.values().forEach(SimPeerTransport::dial);
    }

    /** Disconnects a member whose process has exited. */
    public void disconnect(long memberId) {
        SimPeerTransport former = members.remove(memberId);
        if (former != null) {
            former.endProcess();
        }
    }

    /**
     * Tells a member, after a network delay, that another member's process seems to have exited. That need not be true.
     */
    public void reportExit(long memberId, long observer) {
        SimPeerTransport transport = members.get(observer);
        if (transport != null && observer != memberId) {
            simulation.after(Duration.ofNanos(nextDelay()), () -> transport.tellExited(memberId));
        }
    }

    /** Registers the URL at which a member receives peer RPCs. */
    public void locate(URI url, long memberId) {
        urls.put(url, memberId);
    }

    /** Registers an etcd member at a URL. It serves HTTP requests, but none of Quoin's peer RPCs. */
    public void serve(URI url, Pages pages) {
        etcdPages.put(url, pages);
    }

    /**
     * Enforces the transport contract's rule that a sender must know the recipient's URLs. From now on, messages to any
     * other recipient are not delivered.
     */
    public void requireDialling() {
        dialledOnly = true;
    }

    /**
     * Sets whether a member is treated as an etcd member, so that its links use etcd's peer protocol in both
     * directions. Messages already in flight keep their protocol.
     */
    public void speakAsEtcd(long memberId, boolean on) {
        if (on) {
            etcds.add(memberId);
        } else {
            etcds.remove(memberId);
        }
    }

    /** Sets the range of message delays. */
    public void setDelay(Duration least, Duration most) {
        leastDelayNanos = least.toNanos();
        mostDelayNanos = Math.max(leastDelayNanos + 1, most.toNanos());
    }

    /**
     * Adds a fixed delay to every message, in each direction. The chunks of a snapshot are pipelined, so a whole
     * snapshot is delayed only once.
     */
    public void setLatency(Duration latency) {
        latencyNanos = latency.toNanos();
    }

    /**
     * Delivers the messages of a lane in the order of their virtual departure times, as a real link does. Without this
     * call, messages are delivered in the order of the send calls. In that default order, a message that waits for a
     * slow sync also delays the messages that the sender's other threads send later.
     */
    public void orderByDeparture() {
        ordersByDeparture = true;
    }

    /** Sets the fraction of messages that are lost, from 0 to 1. */
    public void setLoss(double share) {
        loss = share;
    }

    /** Sets the fraction of messages that arrive twice, from 0 to 1. A real transport must not duplicate messages. */
    public void setDuplication(double share) {
        duplication = share;
    }

    /** Sets whether messages on one lane may be reordered. A real transport must not reorder them. */
    public void setReordering(boolean on) {
        reorders = on;
    }

    /**
     * Holds back a fraction of the messages, each for a random time up to a limit, while later messages overtake them.
     * With a real transport, that can happen between two lanes or two connections.
     */
    public void setStragglers(double share, Duration longest) {
        stragglers = share;
        longestStraggleNanos = longest.toNanos();
    }

    /** Cuts a link in one direction. */
    public void cut(long from, long to) {
        cut.add(new Link(from, to));
    }

    /** Restores a link in one direction. */
    public void restore(long from, long to) {
        cut.remove(new Link(from, to));
        redial();
    }

    /** Cuts a member off from all others, in both directions. */
    public void isolate(long memberId, Iterable<Long> others) {
        for (long other : others) {
            cut(memberId, other);
            cut(other, memberId);
        }
    }

    /** Restores all links that were cut. */
    public void mend() {
        cut.clear();
        redial();
    }

    /** Restores all links, and turns off loss, duplication and reordering. */
    public void heal() {
        mend();
        loss = 0;
        duplication = 0;
        stragglers = 0;
        reorders = false;
    }

    boolean isCut(long from, long to) {
        return cut.contains(new Link(from, to));
    }

    PeerLanguage language(long one, long other) {
        return etcds.contains(one) || etcds.contains(other) ? PeerLanguage.ETCD : PeerLanguage.OWN;
    }

    @Nullable
    Pages pagesAt(URI url) {
        return etcdPages.get(url);
    }

    @Nullable
    Long memberAt(URI url) {
        return urls.get(url);
    }

    boolean isDialledOnly() {
        return dialledOnly;
    }

    boolean reorders() {
        return reorders;
    }

    boolean losesNext() {
        return loss > 0 && random.nextDouble() < loss;
    }

    boolean duplicatesNext() {
        return duplication > 0 && random.nextDouble() < duplication;
    }

    /** Returns the time for which the next message is held back, which is usually 0. */
    long nextStraggle() {
        return stragglers > 0 && random.nextDouble() < stragglers ? random.nextLong(longestStraggleNanos + 1) : 0;
    }

    boolean ordersByDeparture() {
        return ordersByDeparture;
    }

    long nextDelay() {
        return latencyNanos + nextPipelinedDelay();
    }

    long nextPipelinedDelay() {
        return random.nextLong(leastDelayNanos, mostDelayNanos);
    }

    Simulation simulation() {
        return simulation;
    }

    @Nullable
    SimPeerTransport member(long id) {
        return members.get(id);
    }
}
