package dev.quoin.tests.torture;

import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.torture.cluster.Origin;
import dev.quoin.tests.torture.cluster.Setup;
import dev.quoin.tests.torture.drill.Drill;
import dev.quoin.tests.torture.fault.Fault;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.SkippedFsync;
import dev.quoin.tests.torture.machine.Volume;
import dev.quoin.tests.torture.machine.WallClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which faults the options and this machine allow, and what the cluster needs for them. */
final class Plan {
    private final Options options;
    private final boolean network;
    private final boolean volumes;
    private final boolean replicated;
    private final @Nullable Peer etcd;
    private final @Nullable PostgresPrograms newestPostgres;
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final Map<Fault, String> omitted = new EnumMap<>(Fault.class);

    /**
     * @param sandboxed true if the run has its own namespaces
     * @throws IllegalArgumentException if an option needs something that is missing
     */
    Plan(Options options, boolean sandboxed) {
        this.options = options;
        network = sandboxed && Network.isSupported();
        volumes = sandboxed && Volume.isSupported();
        Options.require(
                options.log() != Setup.Log.POSTGRES || PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
        newestPostgres = options.log() == Setup.Log.POSTGRES ? findNewestPostgres(options) : null;
        Options.require(
                options.skipFsync == null || SkippedFsync.isSupported(), "--skip-fsync needs a C compiler (cc)");
        Options.require(
                !options.oneWayDialing || network,
                "--one-way-dialing needs root, iproute2, util-linux and /dev/net/tun");
        replicated = options.postgres != Setup.Topology.SINGLE;
        Options.require(
                !replicated || (network && volumes),
                "PostgreSQL standbys need root, iproute2, util-linux, e2fsprogs, /dev/net/tun and loop devices");
        if (options.postgres == Setup.Topology.PATRONI || options.postgres == Setup.Topology.PGBOUNCER) {
            String program = options.postgres.name().toLowerCase(Locale.ROOT);
            Options.require(Programs.onPath(program).isPresent(), program + " is not on the PATH");
        }
        etcd = options.etcdMembers == 0 && options.origin != Origin.MIGRATED
                ? null
                : Peer.findNewest().orElseThrow(() -> new IllegalArgumentException(Peer.missing()));
        Options.require(options.replicas == 0 || !hasOldEtcd(), "--replicas with --etcd-members needs etcd 3.7");
        boolean all = options.faults.isEmpty() && !options.noFaults && !options.hasScript();
        for (Fault fault : all ? EnumSet.allOf(Fault.class) : options.faults) {
            if (!options.withoutFaults.contains(fault)) {
                missing(fault).ifPresentOrElse(what -> omitted.put(fault, what), () -> faults.add(fault));
            }
        }
        omitted.forEach((fault, what) -> Options.require(all, "the fault " + fault + " needs " + what));
    }

    private static PostgresPrograms findNewestPostgres(Options options) {
        Path bin = options.postgresUpgradeBin;
        if (bin == null) {
            return PostgresPrograms.find().orElseThrow();
        }
        Options.require(Files.isExecutable(bin.resolve("pg_upgrade")), "no pg_upgrade in " + bin.toAbsolutePath());
        return new PostgresPrograms(bin.toAbsolutePath());
    }

    Set<Fault> faults() {
        return faults;
    }

    /** Returns the faults that are left out, each with its missing prerequisite. */
    Map<Fault, String> omitted() {
        return omitted;
    }

    /** Returns the drills in the order in which they run. */
    List<Drill> drills() {
        return Stream.of(Drill.values())
                .filter(drill -> options.allDrills || options.drills.contains(drill))
                .filter(drill -> options.members > 1 || drill != Drill.PARTIAL_RESTORE)
                .toList();
    }

    Setup setup(Path directory) {
        return setup(directory, options.encrypted, Map.of());
    }

    /** Returns the setup of a cluster that has further flags, which {@code --flag} overrides. */
    Setup setup(Path directory, boolean encrypted, Map<String, String> defaults) {
        Map<String, String> flags = new LinkedHashMap<>(defaults);
        flags.putAll(options.memberFlags());
        boolean power = replicated || needs(Fault.Need.POWER_SWITCH, Fault.Need.LOG_POWER);
        boolean links = needs(Fault.Need.LINKS, Fault.Need.PEER_LINKS, Fault.Need.RAFT_PEER_LINKS);
        return new Setup(
                directory,
                options.distribution,
                options.previous,
                Objects.requireNonNullElse(options.origin, Origin.FOUNDED),
                options.members,
                options.replicas,
                etcd,
                options.origin == Origin.MIGRATED ? options.members : options.etcdMembers,
                options.auth,
                options.deleteAll,
                options.backends,
                options.log(),
                options.logServer,
                options.postgres,
                newestPostgres,
                encrypted,
                options.tls,
                flags,
                options.javaOptions,
                power || options.oneWayDialing || links,
                power || needs(Fault.Need.VOLUMES) ? options.volumeMegabytes : 0,
                needs(Fault.Need.CLOCKS),
                options.skipFsync);
    }

    private boolean hasOldEtcd() {
        return options.etcdMembers > 0 && etcd != null && !etcd.isOfServedVersion();
    }

    private boolean needs(Fault.Need... needs) {
        return Stream.of(needs).anyMatch(need -> faults.stream().anyMatch(fault -> fault.need() == need));
    }

    private Optional<String> missing(Fault fault) {
        Fault.Need need = fault.need();
        if (options.etcdValidator && fault == Fault.FULL_DISK) {
            // During a NOSPACE alarm, the log has requests that took no effect, which etcd's model does not allow.
            return Optional.of("a run without --etcd-validator");
        }
        if (options.etcdValidator && options.log().isShared() && fault.changesMembership()) {
            // The dump of a shared log cannot tell which records come from a removed member.
            return Optional.of("a run without --etcd-validator");
        }
        if (options.oneWayDialing && fault.changesMembership()) {
            // A joining member must dial another one, which the first machine cannot.
            return Optional.of("a run without --one-way-dialing");
        }
        if (options.etcdMembers > 0 && fault == Fault.FULL_DISK) {
            // etcd exits if its disk is full.
            return Optional.of("a run without --etcd-members");
        }
        if (fault == Fault.MEMBERSHIP && hasOldEtcd()) {
            // After the last etcd member has left, the cluster's version is too high for an older etcd to join.
            return Optional.of("etcd 3.7");
        }
        if (options.hasDrills()) {
            return unless(need == Fault.Need.NOTHING, "a run without drills");
        }
        return missing(need);
    }

    private Optional<String> missing(Fault.Need need) {
        Optional<String> noNetwork = unless(network, "root, iproute2, util-linux and /dev/net/tun");
        Optional<String> noVolumes = unless(volumes, "root, iproute2, util-linux, e2fsprogs and loop devices");
        Optional<String> noPeers = unless(options.members > 1, "3 or 5 members");
        boolean postgres = options.log() == Setup.Log.POSTGRES;
        Optional<String> noServer = unless(options.logServer != null, "--log-server");
        return switch (need) {
            case NOTHING -> Optional.empty();
            case PREVIOUS_VERSION -> unless(upgradesUnderFaults(), "--upgrade-from, without --origin");
            case POWER_SWITCH -> noVolumes.or(() -> noNetwork);
            case LINKS -> postgres || noServer.isEmpty() ? noNetwork : noPeers.or(() -> noNetwork);
            case PEER_LINKS -> noPeers.or(() -> noNetwork);
            case VOLUMES -> noVolumes;
            case CLOCKS -> unless(WallClock.library().isPresent(), "libfaketime");
            case REPLICAS -> noPeers;
            case POSTGRES -> unless(postgres, "--log postgres");
            case STANDBYS -> unless(replicated, "--postgres standbys, pgbouncer or patroni");
            case MANUAL_FAILOVER -> unless(options.postgres.isManual(), "--postgres standbys or pgbouncer");
            case ADMINISTRATOR ->
                missing(Fault.Need.MANUAL_FAILOVER)
                        .or(() -> unless(!options.etcdValidator, "a run without --etcd-validator"));
            case FENCING ->
                unless(options.log().isShared() && options.previous == null, "a shared log, without --upgrade-from")
                        .or(() -> noPeers);
            case RAFT_PEERS -> noPeers.or(this::missingForStaleData);
            case RAFT_PEER_LINKS -> noPeers.or(this::missingForStaleData).or(() -> noNetwork);
            case FENCING_OR_RAFT_PEERS ->
                missing(options.log().isShared() ? Fault.Need.FENCING : Fault.Need.RAFT_PEERS);
            case LOG_SERVER -> noServer;
            case LOG_POWER -> noServer.or(() -> noVolumes).or(() -> noNetwork);
        };
    }

    private Optional<String> missingForStaleData() {
        if (options.log() != Setup.Log.RAFT) {
            return Optional.of("--log raft");
        }
        if (options.etcdValidator) {
            // Its histories are too short for a copy to fall behind.
            return Optional.of("a run without --etcd-validator");
        }
        // etcd members and earlier releases do not report their durable index.
        return unless(
                options.etcdMembers == 0 && !upgradesUnderFaults(), "a run without --etcd-members and --upgrade-from");
    }

    private boolean upgradesUnderFaults() {
        return options.previous != null && options.origin != Origin.UPGRADED;
    }

    private static Optional<String> unless(boolean present, String what) {
        return present ? Optional.empty() : Optional.of(what);
    }
}
