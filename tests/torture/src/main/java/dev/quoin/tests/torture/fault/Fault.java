package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Member;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** The kinds of faults. */
public enum Fault {
    KILL(Layer.PROCESS, Need.NOTHING, false, ProcessFaults::kill),
    RESTART(Layer.PROCESS, Need.NOTHING, false, ProcessFaults::restart),
    PAUSE(Layer.PROCESS, Need.NOTHING, false, ProcessFaults::pause),
    UPGRADE(Layer.PROCESS, Need.PREVIOUS_VERSION, false, ProcessFaults::upgrade),
    POWER_LOSS(Layer.PROCESS, Need.POWER_SWITCH, false, PowerFaults::cutOne),
    BLACKOUT(Layer.PROCESS, Need.POWER_SWITCH, false, PowerFaults::cutAll),
    PARTITION(Layer.NETWORK, Need.LINKS, true, NetworkFaults::isolate),
    ONE_WAY_PARTITION(Layer.NETWORK, Need.LINKS, true, NetworkFaults::cutOneWay),
    PARTIAL_PARTITION(Layer.NETWORK, Need.PEER_LINKS, true, NetworkFaults::cutOneLink),
    DELAY(Layer.NETWORK, Need.LINKS, true, NetworkFaults::delay),
    PACKET_LOSS(Layer.NETWORK, Need.LINKS, true, NetworkFaults::losePackets),
    FULL_DISK(Layer.DISK, Need.VOLUMES, true, DiskFaults::fill),
    SLOW_DISK(Layer.DISK, Need.VOLUMES, true, DiskFaults::slowDown),
    HUNG_DISK(Layer.DISK, Need.VOLUMES, false, DiskFaults::hang),
    FAILING_DISK(Layer.DISK, Need.VOLUMES, false, DiskFaults::fail),
    CLOCK_JUMP(Layer.CLOCK, Need.CLOCKS, true, ProcessFaults::jumpClock),
    FLIPPED_BYTES(Layer.MEMBERSHIP, Need.REPLICAS, false, MembershipFaults::flipBytes),
    MEMBERSHIP(Layer.MEMBERSHIP, Need.NOTHING, false, MembershipFaults::replace),
    POSTGRES_CRASH(Layer.LOG_SERVICE, Need.POSTGRES, true, LogFaults::crash),
    LOG_CRASH(Layer.LOG_SERVICE, Need.LOG_SERVER, true, LogFaults::crash),
    LOG_PAUSE(Layer.LOG_SERVICE, Need.LOG_SERVER, true, LogFaults::pause),
    LOG_POWER_LOSS(Layer.LOG_SERVICE, Need.LOG_POWER, true, LogFaults::cutPower),
    POSTGRES_POWER_LOSS(Layer.LOG_SERVICE, Need.STANDBYS, true, PostgresFaults::cutPower),
    STANDBY_LOSS(Layer.LOG_SERVICE, Need.STANDBYS, true, PostgresFaults::loseStandby),
    FAILOVER(Layer.LOG_SERVICE, Need.STANDBYS, true, PostgresFaults::failOver),
    FORMER_PRIMARY(Layer.LOG_SERVICE, Need.MANUAL_FAILOVER, false, PostgresFaults::bringBackPrimary),
    POSTGRES_UPGRADE(Layer.LOG_SERVICE, Need.ADMINISTRATOR, true, AdministratorFaults::upgrade),
    DUMP_RESTORE(Layer.LOG_SERVICE, Need.ADMINISTRATOR, true, AdministratorFaults::dumpAndRestore),
    POINT_IN_TIME_RESTORE(Layer.LOG_SERVICE, Need.ADMINISTRATOR, true, AdministratorFaults::recoverBaseBackup),
    ADDRESS_CHANGE(Layer.LOG_SERVICE, Need.ADMINISTRATOR, true, AdministratorFaults::changeAddress),
    FAILING_PROXY(Layer.LOG_SERVICE, Need.ADMINISTRATOR, true, AdministratorFaults::failProxy),
    CLONE(Layer.MEMBERSHIP, Need.FENCING, false, MembershipFaults::cloneMember),
    WIPE(Layer.MEMBERSHIP, Need.FENCING_OR_RAFT_PEERS, false, WipeFault::wipe),
    COPY(Layer.MEMBERSHIP, Need.RAFT_PEER_LINKS, false, CopyFault::copy),
    ROLLBACK(Layer.MEMBERSHIP, Need.RAFT_PEERS, false, RollbackFaults::rollBackOne),
    ROLLBACK_ALL(Layer.MEMBERSHIP, Need.RAFT_PEERS, false, RollbackFaults::rollBackAll),
    ROLLBACK_MAJORITY(Layer.MEMBERSHIP, Need.RAFT_PEERS, false, RollbackFaults::rollBackMajority);

    /** The part of the system that a fault affects. */
    enum Layer {
        PROCESS,
        NETWORK,
        DISK,
        CLOCK,
        MEMBERSHIP,
        LOG_SERVICE
    }

    /** The prerequisite of a fault. */
    public enum Need {
        NOTHING,
        PREVIOUS_VERSION,
        /** Volumes and a network. */
        POWER_SWITCH,
        /** A network, and a peer or a log service on it. */
        LINKS,
        /** A network, and peers on it. */
        PEER_LINKS,
        VOLUMES,
        CLOCKS,
        /** Other members, from which a damaged member can be restored. */
        REPLICAS,
        POSTGRES,
        STANDBYS,
        MANUAL_FAILOVER,
        /** The servers of {@link #MANUAL_FAILOVER}, and rounds that may take long and restart all members. */
        ADMINISTRATOR,
        /** Several members of the current version on a shared log. */
        FENCING,
        /** Several voters, which all run the Raft engine of the distribution under test. */
        RAFT_PEERS,
        /** The voters of {@link #RAFT_PEERS}, and a network. */
        RAFT_PEER_LINKS,
        /** {@link #FENCING} on a shared log, and otherwise {@link #RAFT_PEERS}. */
        FENCING_OR_RAFT_PEERS,
        LOG_SERVER,
        /** A log server with a volume and a network. */
        LOG_POWER
    }

    private final Layer layer;
    private final Need need;
    private final boolean sharesVictim;

    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method
    private final BiFunction<Round, Member, Runnable> injector;

    /**
     * @param sharesVictim true if a later fault of another layer may hit the same member
     * @param injector starts the fault, and returns the action that ends it. That action must not need a quorum.
     */
    Fault(Layer layer, Need need, boolean sharesVictim, BiFunction<Round, Member, Runnable> injector) {
        this.layer = layer;
        this.need = need;
        this.sharesVictim = sharesVictim;
        this.injector = injector;
    }

    public Need need() {
        return need;
    }

    /** Returns true if a second fault can start while this one is active, on the same or on another member. */
    boolean allows(Fault second, boolean sameVictim, Cluster cluster) {
        if (this == BLACKOUT || second == UPGRADE || runsAlone(cluster) || second.runsAlone(cluster)) {
            return false;
        }
        if (this == UPGRADE && second.need == Need.ADMINISTRATOR) {
            // The members that are not upgraded yet have known bugs in these situations.
            return false;
        }
        if ((replacesTable() && second.changesMembership()) || (changesMembership() && second.replacesTable())) {
            // The move to a copy needs every member, so a member that has lost its data blocks it by design.
            return false;
        }
        if (sameVictim || second == BLACKOUT) {
            return sharesVictim && layer != second.layer;
        }
        // The operator runs one procedure at a time, and there is one log service.
        return layer != second.layer || (layer != Layer.MEMBERSHIP && layer != Layer.LOG_SERVICE);
    }

    /** Returns true if another fault could make this one undetectable, by keeping reports from the victim's peers. */
    private boolean runsAlone(Cluster cluster) {
        return need == Need.RAFT_PEERS || need == Need.RAFT_PEER_LINKS || (this == WIPE && !cluster.hasSharedLog());
    }

    private boolean replacesTable() {
        return this == POSTGRES_UPGRADE || this == DUMP_RESTORE;
    }

    /** Returns true if the fault or its repair adds and removes members. */
    public boolean changesMembership() {
        return layer == Layer.MEMBERSHIP;
    }

    /** Returns true if the fault is aimed at one member. */
    boolean hasVictim() {
        return this != BLACKOUT && layer != Layer.LOG_SERVICE;
    }

    /** Returns the members that this fault can hit. */
    List<Member> victims(Cluster cluster) {
        // etcd does not detect damage to its store, and libfaketime has no effect on Go programs.
        boolean sparesEtcd = this == FLIPPED_BYTES || this == CLOCK_JUMP;
        return (layer == Layer.MEMBERSHIP ? cluster.members() : cluster.servers())
                .stream().filter(member -> !sparesEtcd || !member.isEtcd()).toList();
    }

    Runnable inject(Round round, Member victim) {
        return injector.apply(round, victim);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
