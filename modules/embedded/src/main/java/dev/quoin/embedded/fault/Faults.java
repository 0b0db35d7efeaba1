package dev.quoin.embedded.fault;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.server.node.Embedding;
import java.time.Duration;

/**
 * Injects faults into one member by wrapping its host, disk, peer transport and API. Faults persist across restarts of
 * the member. This class is thread-safe.
 */
public final class Faults implements Embedding {
    private final Gate gate = new Gate();
    private final Cuts cuts = new Cuts();
    private final String member;
    private final Runnable onFailure;
    private volatile long syncNanos;

    /**
     * Creates an injector with no active faults.
     *
     * @param member the member's name
     * @param onFailure called if the member has a fatal error; it may block only briefly
     */
    public Faults(String member, Runnable onFailure) {
        this.member = member;
        this.onFailure = onFailure;
    }

    /** Suspends each of the member's threads before its next task. */
    public void pause() {
        gate.shut();
    }

    /** Resumes the member's threads. */
    public void resume() {
        gate.open();
    }

    /** Returns true if the member is paused. */
    public boolean isPaused() {
        return gate.isShut();
    }

    /** Blocks traffic to and from the given member, at this member's end of the link. */
    public void cut(long member) {
        cuts.cut(member);
    }

    /** Blocks traffic to and from all other members. */
    public void cutAll() {
        cuts.cutAll();
    }

    /** Unblocks all traffic. */
    public void heal() {
        cuts.heal();
    }

    /** Adds the given delay to every sync of the consensus log. */
    public void slowDisk(Duration more) {
        syncNanos = more.toNanos();
    }

    @Override
    public Host host(Host own) {
        return new GatedHost(own, gate, member);
    }

    @Override
    public Disk disk(Disk own) {
        return new SlowDisk(own, () -> syncNanos);
    }

    @Override
    public PeerTransport peers(PeerTransport own) {
        return new CuttablePeers(own, cuts);
    }

    @Override
    public ApiHandler api(ApiHandler own) {
        return new GatedApi(own, gate);
    }

    @Override
    public void failed() {
        onFailure.run();
    }
}
