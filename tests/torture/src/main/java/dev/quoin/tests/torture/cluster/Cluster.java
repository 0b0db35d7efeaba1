package dev.quoin.tests.torture.cluster;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.postgres.PostgresServer;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.SkippedFsync;
import dev.quoin.tests.torture.machine.WallClock;
import dev.quoin.tests.torture.service.LogServer;
import dev.quoin.tests.torture.service.LogService;
import dev.quoin.tests.torture.service.ManualPostgres;
import dev.quoin.tests.torture.service.PatroniPostgres;
import dev.quoin.tests.torture.service.SinglePostgres;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The machines of a run: those of the voters, a spare one for membership changes, and those of the read replicas. */
public final class Cluster implements AutoCloseable {
    /** Flags that make store syncs, log trimming and snapshots frequent enough to coincide with faults. */
    private static final Map<String, String> FREQUENT_MAINTENANCE = Map.of(
            "--snapshot-count", "100",
            "--snapshot-catchup-entries", "100",
            "--store-sync-bytes", "1MiB");

    /** The flags that etcd members get too, if they are set. */
    private static final Set<String> ETCD_FLAGS = Set.of(
            "--initial-cluster-token",
            "--snapshot-count",
            "--heartbeat-interval",
            "--election-timeout",
            "--max-learners",
            "--bcrypt-cost",
            "--auth-token",
            "--cert-file",
            "--key-file",
            "--trusted-ca-file",
            "--client-cert-auth",
            "--peer-cert-file",
            "--peer-key-file",
            "--peer-trusted-ca-file",
            "--peer-client-cert-auth");

    private static final String TOKEN = "torture";
    private static final String KEY_FILE = "keys";
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final Duration TOOL_TIMEOUT = Duration.ofMinutes(5);

    private final Setup setup;
    private final Journal journal;
    private final @Nullable Network network;
    private final List<Member> machines = new CopyOnWriteArrayList<>();
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private final List<Member> replicas = new CopyOnWriteArrayList<>();
    private final LeaderTrouble leaderTrouble;
    private final Map<String, String> memberFlags = new HashMap<>();
    private final Map<String, String> memberEnvironment = new HashMap<>();
    private @Nullable LogService service;
    private volatile boolean closed;

    /** Creates a cluster that has no machines until {@link #start}. */
    public Cluster(Setup setup, Journal journal) {
        this.setup = setup;
        this.journal = journal;
        this.network = setup.network() ? new Network() : null;
        this.leaderTrouble = new LeaderTrouble(journal::now, () -> machines.forEach(Member::checkProcess));
    }

    public LeaderTrouble leaderTrouble() {
        return leaderTrouble;
    }

    /** Creates the machines and starts the members, without waiting until they are ready. */
    public void start() {
        createMachines();
        bootstrap();
    }

    /** Creates the machines, without members. */
    public void createMachines() {
        LogService created = createService();
        service = created;
        if (created != null) {
            created.start();
        }
        memberFlags.putAll(created == null ? commonFlags() : created.complete(commonFlags()));
        memberEnvironment.putAll(environment());
        int count = setup.size() + 1 + setup.replicas();
        Certificates certificates = setup.tls() ? new Certificates() : null;
        if (certificates != null) {
            List<String> addresses = network == null
                    ? List.of("127.0.0.1")
                    : IntStream.rangeClosed(1, count).mapToObj(Network::address).toList();
            certificates.write(setup.directory(), addresses).forEach(memberFlags::putIfAbsent);
        }
        for (int i = 0; i < count; i++) {
            Member member = new Member(
                    i + 1,
                    setup,
                    network,
                    certificates == null ? null : certificates.root(),
                    journal,
                    leaderTrouble,
                    () -> machines.stream().anyMatch(Member::mayDiverge));
            machines.add(member);
            if (member.isEtcd()) {
                etcdFlags().forEach(member::flag);
            } else {
                configureQuoin(member);
            }
        }
        journal.fork("check processes", () -> {
            while (!closed) {
                journal.sleep(CHECK_INTERVAL);
                machines.forEach(Member::checkProcess);
                machines.forEach(Member::restartOnReplacedLog);
            }
        });
    }

    private void configureQuoin(Member member) {
        member.flag("--backend", backend(member));
        memberFlags.forEach(member::flag);
        memberEnvironment.forEach(member.spec()::environment);
        member.spec().environment("QUOIN_JAVA_OPTS", javaOptions(member));
    }

    /**
     * Starts the members of a new, empty cluster on the first machines. Any earlier members and their data are lost.
     */
    public void bootstrap() {
        machines.forEach(Member::kill);
        if (service != null && !members.isEmpty()) {
            service.reset();
        }
        members.clear();
        members.addAll(machines.subList(0, setup.origin() == Origin.GROWN ? 1 : setup.size()));
        for (Member member : members) {
            member.wipe();
            member.setMayFail(false);
            member.setInitialCluster(members);
            NodeSpec spec = member.spec().flag("--initial-cluster-state", "new");
            Optional.ofNullable(setup.previous()).ifPresent(previous -> useDistribution(member, previous));
            // Automatic repair refuses to found a cluster of one member, so only later processes get its flags.
            List<String> deferred = memberFlags.keySet().stream()
                    .filter(name -> setup.origin() == Origin.GROWN && name.startsWith("--auto-repair"))
                    .toList();
            deferred.forEach(member::removeFlag);
            journal.history(member + ": " + spec.command());
            member.start();
            deferred.forEach(name -> member.flag(name, Objects.requireNonNull(memberFlags.get(name))));
        }
    }

    /** Makes later processes sync their stores and trim the log as rarely as in production. */
    public void useDefaultMaintenance() {
        FREQUENT_MAINTENANCE.keySet().stream()
                .filter(name -> !setup.flags().containsKey(name))
                .forEach(name -> machines.forEach(member -> member.spec().without(name)));
    }

    /** Starts a copy of a running member on the spare machine, as from a snapshot of its volume. */
    public Member startClone(Member original) {
        Member copy = copyToSpare(original);
        copy.setMayFail(true);
        copy.start();
        identify(copy, copy);
        return copy;
    }

    /** Gives the spare machine the data and the flags of a running member, and returns it without starting it. */
    public Member copyToSpare(Member original) {
        Member copy = spare();
        copy.wipe();
        original.copyDataTo(copy.dataDirectory());
        copy.setInitialCluster(servers());
        identify(copy, original);
        return copy;
    }

    /** Stops and deletes a copy from {@link #copyToSpare}. */
    public void deleteCopy(Member copy) {
        copy.kill();
        copy.wipe();
        identify(copy, copy);
    }

    private void identify(Member machine, Member identity) {
        machine.flag("--name", identity.toString());
        machine.flag("--backend", backend(identity));
        machine.flag("--initial-advertise-peer-urls", identity.peerUrl());
    }

    public Origin origin() {
        return setup.origin();
    }

    /** Returns the directory for all files of the cluster. */
    public Path directory() {
        return setup.directory();
    }

    public boolean hasSharedLog() {
        return setup.log().isShared();
    }

    /** Returns all machines, including the spare one. */
    public List<Member> machines() {
        return List.copyOf(machines);
    }

    /** Returns the voters. A membership change takes effect here when it is complete. */
    public List<Member> members() {
        return List.copyOf(members);
    }

    /** Returns the read replicas that have joined. */
    public List<Member> replicas() {
        return List.copyOf(replicas);
    }

    /** Returns the voters and the read replicas. */
    public List<Member> servers() {
        return Stream.concat(members.stream(), replicas.stream()).toList();
    }

    /** Returns the number of healthy members that the cluster needs to serve requests. */
    public int quorum() {
        return setup.log().isShared() ? 1 : setup.size() / 2 + 1;
    }

    /** Returns true if the members run with {@code --auto-repair}. */
    public boolean repairsItself() {
        return Boolean.parseBoolean(setup.flags().get("--auto-repair"));
    }

    /** Returns the file with the members' encryption keys, if they encrypt their data. */
    public Optional<Path> keyFile() {
        return setup.encrypted() ? Optional.of(setup.directory().resolve(KEY_FILE)) : Optional.empty();
    }

    /** Returns a line for the key file, with a new random key. */
    public static String newKey(String id) {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        return id + " " + Base64.getEncoder().encodeToString(key) + "\n";
    }

    /** Returns the flags that make {@code quoinutl} restore the data directory of a member. */
    public List<String> restoreFlags(Member member) {
        List<String> flags = new ArrayList<>(List.of(
                "--name=" + member,
                "--data-dir=" + member.dataDirectory(),
                "--backend=" + backend(member),
                "--initial-advertise-peer-urls=" + member.peerUrl(),
                "--initial-cluster=" + initialCluster(members),
                "--initial-cluster-token=" + TOKEN));
        keyFile().ifPresent(file -> flags.add("--encryption-key-file=" + file));
        return flags;
    }

    /** Runs {@code quoinutl} of the distribution under test. */
    public CommandResult quoinutl(List<String> arguments) {
        journal.sleep(Duration.ZERO);
        List<String> words = new ArrayList<>();
        words.add(setup.distribution().resolve("bin/quoinutl").toString());
        words.addAll(arguments);
        Command command = new Command(words);
        CommandResult result = command.run("", TOOL_TIMEOUT);
        journal.history(command + " exited with code " + result.exitCode() + ": "
                + result.errors().strip());
        return result;
    }

    boolean isEncrypted() {
        return setup.encrypted();
    }

    /** Returns the network. The cluster must have one. */
    public Network network() {
        return Objects.requireNonNull(network);
    }

    /** Returns the service that stores the log. The cluster must have one of this type. */
    public <S extends LogService> S service(Class<S> type) {
        return type.cast(Objects.requireNonNull(service));
    }

    /** Returns the hosts of the log service, if there is one. */
    public Set<Integer> serviceHosts() {
        return service == null ? Set.of() : service.hosts();
    }

    /** Returns the member that considers itself the leader, if there is one. */
    public Optional<Member> leader() {
        return members.stream()
                .filter(member -> status(member)
                        .filter(status ->
                                status.getLeader() == status.getHeader().getMemberId())
                        .isPresent())
                .findFirst();
    }

    /** Returns the current ID of a member, or empty if the member does not respond. */
    public Optional<Long> memberId(Member member) {
        return status(member).map(status -> status.getHeader().getMemberId());
    }

    /** Returns the members that still run the previous distribution. */
    public List<Member> outdated() {
        ServerProgram current = ServerProgram.quoin(setup.distribution());
        return members.stream()
                .filter(member -> !member.isEtcd() && !member.spec().program().equals(current))
                .toList();
    }

    /** Makes later processes of a Quoin member use the distribution under test. */
    public void upgrade(Member member) {
        if (!member.isEtcd()) {
            useDistribution(member, setup.distribution());
        }
    }

    private void useDistribution(Member member, Path distribution) {
        member.spec().program(ServerProgram.quoin(distribution));
        member.spec().environment("QUOIN_JAVA_OPTS", javaOptions(member));
    }

    /** Makes later processes of an etcd member run Quoin, which imports etcd's data at startup. */
    public void migrate(Member member) {
        etcdFlags().keySet().forEach(member::removeFlag);
        member.spec().program(ServerProgram.quoin(setup.distribution()));
        configureQuoin(member);
        member.flag("--import-etcd-data", "true");
    }

    /** Kills all other voters, and deletes their data. */
    public void loseAllBut(Member survivor) {
        List<Member> lost =
                members.stream().filter(member -> member != survivor).toList();
        lost.forEach(Member::kill);
        lost.forEach(Member::wipe);
        members.removeAll(lost);
    }

    @Override
    public void close() {
        closed = true;
        machines.forEach(member -> journal.guard(member::close));
        if (service != null) {
            service.close();
        }
    }

    Member spare() {
        return machines.stream()
                .filter(machine -> !members.contains(machine))
                .findFirst()
                .orElseThrow();
    }

    List<Member> replicaMachines() {
        return machines().subList(setup.size() + 1, machines.size());
    }

    boolean lacksVoters() {
        return members.size() < setup.size();
    }

    void addedVoter(Member voter) {
        members.add(voter);
    }

    void addedReplica(Member replica) {
        replicas.add(replica);
    }

    void replaced(Member old, Member replacement) {
        members.set(members.indexOf(old), replacement);
    }

    static String initialCluster(List<Member> members) {
        return ProcessCluster.initialCluster(members.stream().map(Member::spec));
    }

    private String backend(Member member) {
        return setup.backends().get((member.host() - 1) % setup.backends().size());
    }

    /** Returns the status of a member, or empty if the member does not respond. */
    public Optional<StatusResponse> status(Member member) {
        try {
            return member.process()
                    .map(process -> process.call(
                            EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    private Map<String, String> commonFlags() {
        Map<String, String> flags = new HashMap<>(FREQUENT_MAINTENANCE);
        flags.put("--initial-cluster-token", TOKEN);
        if (setup.log() == Setup.Log.RAFT) {
            flags.put("--raft-segment-bytes", "4MiB");
        } else if (setup.log() == Setup.Log.FOLDER) {
            flags.put("--folder-path", setup.directory().resolve("log.data").toString());
        }
        if (setup.encrypted()) {
            flags.put("--encryption-key-file", secretFile(KEY_FILE, newKey("torture")));
        }
        if (repairsItself()) {
            flags.put("--auto-repair-attempts", "1000000");
            flags.put("--corrupt-check-time", "10s");
        }
        if (setup.hashChecks()) {
            flags.put("--corrupt-check-time", "1s");
            flags.put("--compact-hash-check-time", "1s");
            flags.put("--feature-gates", "InitialCorruptCheck=true");
        }
        if (setup.replicas() > 0) {
            flags.put("--max-learners", Integer.toString(setup.replicas() + 1));
        }
        if (setup.auth()) {
            flags.put("--bcrypt-cost", "4");
            // Tokens depend on snapshots, so even a member that misses only a few seconds should need one.
            flags.put("--store-sync-bytes", "64KiB");
            flags.put("--snapshot-count", "20");
            flags.put("--snapshot-catchup-entries", "20");
        }
        flags.putAll(setup.flags());
        return flags;
    }

    private Map<String, String> etcdFlags() {
        Map<String, String> accepted = new HashMap<>(memberFlags);
        accepted.keySet().retainAll(ETCD_FLAGS);
        String retention = "--snapshot-catchup-entries";
        Peer etcd = Objects.requireNonNull(setup.etcd());
        accepted.put(etcd.flag(retention), Objects.requireNonNull(memberFlags.get(retention)));
        if (setup.hashChecks()) {
            accepted.putAll(hashCheckFlags(etcd));
        }
        return accepted;
    }

    /**
     * Makes etcd compact 200 versions per second, and compare hashes after each compaction. On an empty store, its
     * other checks find etcd itself corrupt. The periodic check is therefore off, and so is the initial one of several
     * etcd members.
     */
    private Map<String, String> hashCheckFlags(Peer etcd) {
        Map<String, String> flags = new HashMap<>();
        flags.put(etcd.flag("--compaction-batch-limit"), "50");
        flags.put(etcd.flag("--compaction-sleep-interval"), "250ms");
        flags.put(etcd.flag("--compact-hash-check-time"), "1s");
        String checksAtStart = Boolean.toString(setup.etcdMembers() == 1);
        if (etcd.version().equals("3.5")) {
            flags.put("--experimental-compact-hash-check-enabled", "true");
            flags.put("--experimental-initial-corrupt-check", checksAtStart);
        } else {
            flags.put("--feature-gates", "CompactHashCheck=true,InitialCorruptCheck=" + checksAtStart);
        }
        return flags;
    }

    private @Nullable LogService createService() {
        String command = setup.logServer();
        if (command != null) {
            return new LogServer(command, setup.directory(), network, setup.volumeMegabytes());
        }
        if (setup.log() != Setup.Log.POSTGRES) {
            return null;
        }
        String address = network == null ? "127.0.0.1" : Network.address(Network.LOG_SERVICE);
        int megabytes = setup.volumeMegabytes();
        return switch (setup.postgres()) {
            case SINGLE -> new SinglePostgres(address, secretFile("postgres-password", PostgresServer.PASSWORD));
            case STANDBYS, PGBOUNCER ->
                new ManualPostgres(
                        setup.directory(),
                        network(),
                        megabytes,
                        setup.postgres() == Setup.Topology.PGBOUNCER,
                        Objects.requireNonNull(setup.newestPostgres()));
            case PATRONI -> new PatroniPostgres(setup.directory(), network(), megabytes, setup.distribution());
        };
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>();
        List<String> preloaded = new ArrayList<>();
        if (setup.clocks()) {
            preloaded.add(WallClock.library().orElseThrow().toString());
        }
        if (setup.skipFsync() != null) {
            preloaded.add(SkippedFsync.compile(setup.directory()).toString());
            environment.put(SkippedFsync.VARIABLE, setup.skipFsync());
        }
        environment.put("LD_PRELOAD", String.join(":", preloaded));
        return environment;
    }

    /** Lets two of three machines send snapshots as files, although their stores are small. The third sends rows. */
    private String javaOptions(Member member) {
        return "-XX:ErrorFile=" + setup.directory().resolve("crash-%p.log")
                + " -Dquoin.tuning=" + String.join(",", knobs(member)) + " "
                + (service == null ? "" : service.javaOptions() + " ") + setup.javaOptions();
    }

    private List<String> knobs(Member member) {
        List<String> knobs = new ArrayList<>();
        if (member.host() % 3 != 0) {
            knobs.add("core.files-above-bytes=1");
        }
        // An earlier release would reject these knobs.
        if (member.spec().program().equals(ServerProgram.quoin(setup.distribution()))) {
            knobs.add("core.verify-record-cache=1");
            knobs.add("core.generation-bytes=1");
            if (member.host() % 2 == 0) {
                knobs.add("core.record-cache-bytes=4000");
            }
        }
        return knobs;
    }

    private String secretFile(String name, String content) {
        try {
            // Only the owner can read a temporary file.
            Path file = Files.writeString(Files.createTempFile(setup.directory(), name, ""), content);
            return Files.move(file, file.resolveSibling(name)).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
