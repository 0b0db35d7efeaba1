package dev.quoin.tests.torture;

import dev.quoin.tests.torture.cluster.Origin;
import dev.quoin.tests.torture.cluster.Setup;
import dev.quoin.tests.torture.drill.Drill;
import dev.quoin.tests.torture.fault.Fault;
import dev.quoin.tests.torture.traffic.Workload;
import dev.quoin.tests.torture.validator.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The command line of {@code quoin torture}. */
@Command(
        name = "quoin torture",
        sortOptions = false,
        usageHelpWidth = 110,
        description = "Runs real members under random traffic and faults, and checks every response.",
        footer = "%nExit codes: 0 no violation, 1 violation, 2 invalid arguments or an aborted run.")
final class Options {
    private static final String DEFAULT = " (default: ${DEFAULT-VALUE}).";

    /** The options that have no meaning for etcd's traffic and its single round of faults. */
    private static final List<String> OWN_TRAFFIC_OPTIONS = List.of(
            "--duration",
            "--no-faults",
            "--drills",
            "--all-drills",
            "--pause",
            "--traffic",
            "--large-megabytes",
            "--leases");

    /** The options that replace the random traffic and faults with fixed steps. */
    private static final List<String> SCRIPTS = List.of("--lossy-failovers", "--lossy-restores", "--vacuum-soak");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for faults and traffic (default: random).")
    long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "2m",
            description = "Minimum duration, such as 90s, 20m or 8h" + DEFAULT)
    Duration duration = Duration.ZERO;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "New or empty directory for the run's files (default: a temporary one).")
    @Nullable
    Path directory;

    @Option(names = "--members", paramLabel = "N", description = "Number of members: 1, 3 or 5" + DEFAULT)
    int members = 3;

    @Option(
            names = "--origin",
            paramLabel = "NAME",
            description = "How the cluster begins: ${COMPLETION-CANDIDATES}. Also compares the members' replicated"
                    + " state (default: founded, without that comparison).")
    @Nullable
    Origin origin;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Number of additional read replicas: 0 to 3" + DEFAULT)
    int replicas;

    @Option(
            names = "--etcd-members",
            paramLabel = "N",
            description =
                    "Number of members that run etcd, from QUOIN_PEER_NEWEST_BIN, QUOIN_PEER_BIN or PATH" + DEFAULT)
    int etcdMembers;

    @Option(
            names = "--delete-all",
            description = "Deletes all keys and compacts after each round. Members compare hashes every second and at"
                    + " each start, and etcd members compact slowly.")
    boolean deleteAll;

    @Option(names = "--auth", description = "Enables authentication with passwords, and the traffic users.")
    boolean auth;

    @Option(
            names = "--backend",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "rocksdb",
            description = "Backends, assigned to the members in turn" + DEFAULT)
    List<String> backends = new ArrayList<>();

    @Option(
            names = "--log",
            paramLabel = "NAME",
            description = "raft, or a shared log: postgres, folder or a plugin (default: the distribution's engine).")
    @Nullable
    String logName;

    @Option(
            names = "--log-server",
            paramLabel = "COMMAND",
            description = "Shell command that runs the log's server. {address}, {port} and {directory} are replaced"
                    + " here and in --flag.")
    @Nullable
    String logServer;

    @Option(
            names = "--postgres",
            paramLabel = "NAME",
            defaultValue = "single",
            description = "Servers of --log postgres: single, standbys, pgbouncer or patroni" + DEFAULT)
    Setup.Topology postgres = Setup.Topology.SINGLE;

    @Option(
            names = "--postgres-bin",
            paramLabel = "DIR",
            description = "Directory of PostgreSQL's programs (default: PATH, or the newest package).")
    String postgresBin = System.getProperty("quoin.postgres", "");

    @Option(
            names = "--postgres-upgrade-bin",
            paramLabel = "DIR",
            description = "Programs to which the fault postgres-upgrade upgrades (default: the same version).")
    @Nullable
    Path postgresUpgradeBin;

    @Option(
            names = "--lossy-failovers",
            paramLabel = "N",
            description = "Runs only N promotions of a standby that lacks writes, each with new members.")
    int lossyFailovers;

    @Option(
            names = "--lossy-restores",
            paramLabel = "N",
            description = "Runs only N restores of a backup that lacks writes, each with new members.")
    int lossyRestores;

    @Option(names = "--vacuum-soak", description = "Runs only puts and VACUUM FREEZE, and prints size and latency.")
    boolean vacuumSoak;

    @Option(names = "--one-way-dialing", description = "Lets only one member of each pair dial the other.")
    boolean oneWayDialing;

    @Option(names = "--encrypted", description = "Encrypts the members' data.")
    boolean encrypted;

    @Option(names = "--tls", description = "Enables mutual TLS, and in drills also authentication.")
    boolean tls;

    @Option(
            names = "--distribution",
            paramLabel = "DIR",
            description = "Distribution to test (default: the server that the tools use).")
    Path distribution = Path.of(System.getProperty("quoin.home", ""));

    @Option(
            names = "--upgrade-from",
            paramLabel = "DIR",
            description = "Earlier distribution. Members start with it, and the first rounds or --origin upgraded"
                    + " upgrade them.")
    @Nullable
    Path previous;

    @Option(
            names = "--flag",
            paramLabel = "NAME=VALUE",
            description = "Flag for all members, such as --flag memory=512MiB. Can be repeated.")
    Map<String, String> flags = new LinkedHashMap<>();

    @Option(names = "--java-options", paramLabel = "OPTIONS", description = "JVM options of the members" + DEFAULT)
    String javaOptions = "-XX:TieredStopAtLevel=1";

    @Option(
            names = "--faults",
            paramLabel = "NAME",
            split = ",",
            description = "Faults to inject (default: all that are possible here): ${COMPLETION-CANDIDATES}.")
    Set<Fault> faults = EnumSet.noneOf(Fault.class);

    @Option(names = "--without-faults", paramLabel = "NAME", split = ",", description = "Faults to leave out.")
    Set<Fault> withoutFaults = EnumSet.noneOf(Fault.class);

    @Option(names = "--no-faults", description = "Runs only the traffic and the checks.")
    boolean noFaults;

    @Option(
            names = "--drills",
            paramLabel = "NAME",
            split = ",",
            description = "Runs disaster drills on clusters with backup: ${COMPLETION-CANDIDATES}.")
    Set<Drill> drills = EnumSet.noneOf(Drill.class);

    @Option(names = "--all-drills", description = "Runs all drills that are possible with --members.")
    boolean allDrills;

    @Option(
            names = "--etcd-validator",
            description = "Uses the traffic and the validator of etcd's robustness suite. Needs Go.")
    boolean etcdValidator;

    @Option(
            names = "--histories",
            paramLabel = "N",
            description = "Histories that etcd's validator must accept" + DEFAULT)
    int histories = 20;

    @Option(
            names = "--plant",
            paramLabel = "NAME",
            description = "Plants a bug that etcd's validator must reject: ${COMPLETION-CANDIDATES}.")
    @Nullable
    PlantedBug plant;

    @Option(
            names = "--pause",
            paramLabel = "TIME",
            defaultValue = "2s",
            description = "Time between rounds of faults" + DEFAULT)
    Duration pause = Duration.ZERO;

    @Option(
            names = "--availability",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "Time within which a healthy member must serve requests" + DEFAULT)
    Duration availability = Duration.ZERO;

    @Option(
            names = "--traffic",
            paramLabel = "NAME",
            split = ",",
            description = "Kinds of traffic (default: all): ${COMPLETION-CANDIDATES}.")
    Set<Workload> traffic = EnumSet.allOf(Workload.class);

    @Option(names = "--rate", paramLabel = "N", description = "Small requests per second" + DEFAULT)
    int rate = 200;

    @Option(
            names = "--large-megabytes",
            paramLabel = "N",
            description = "Data that one large request removes" + DEFAULT)
    int largeMegabytes = 16;

    @Option(names = "--leases", paramLabel = "N", description = "Number of leases in a lease list" + DEFAULT)
    int leases = 1000;

    @Option(
            names = "--volume-megabytes",
            paramLabel = "N",
            description = "Size of each member's sparse volume" + DEFAULT)
    int volumeMegabytes = 4096;

    @Option(
            names = "--skip-fsync",
            paramLabel = "GLOB",
            description = "Plants a bug: members do not sync the files whose path matches.")
    @Nullable
    String skipFsync;

    /** The program of {@code --etcd-validator}. The start script builds it. */
    final Path validator = Path.of(System.getProperty("quoin.validator", ""));

    CommandLine commandLine() {
        return new CommandLine(this)
                .setCommandName(System.getProperty("quoin.command", "quoin torture"))
                .setOverwrittenOptionsAllowed(true)
                .registerConverter(Duration.class, Options::duration)
                .registerConverter(Fault.class, name -> constant(Fault.values(), name))
                .registerConverter(Setup.Topology.class, name -> constant(Setup.Topology.values(), name))
                .registerConverter(Origin.class, name -> constant(Origin.values(), name))
                .registerConverter(Drill.class, name -> constant(Drill.values(), name))
                .registerConverter(PlantedBug.class, name -> constant(PlantedBug.values(), name))
                .registerConverter(Workload.class, name -> constant(Workload.values(), name));
    }

    /** Throws {@link IllegalArgumentException} if a value is invalid. */
    void validate(ParseResult given) {
        require(Set.of(1, 3, 5).contains(members), "--members must be 1, 3 or 5, not " + members);
        Map.of(
                        "--rate",
                        rate,
                        "--histories",
                        histories,
                        "--large-megabytes",
                        largeMegabytes,
                        "--leases",
                        leases,
                        "--volume-megabytes",
                        volumeMegabytes)
                .forEach((flag, value) -> require(value > 0, flag + " must be at least 1, not " + value));
        require(!noFaults || faults.isEmpty(), "--faults and --no-faults exclude each other");
        require(withoutFaults.isEmpty() || faults.isEmpty(), "--faults and --without-faults exclude each other");
        require(!allDrills || drills.isEmpty(), "--drills and --all-drills exclude each other");
        require(!tls || !etcdValidator, "--tls and --etcd-validator exclude each other");
        require(logServer == null || log() != Setup.Log.RAFT, "--log-server needs --log with a shared log");
        validateOrigin();
        validateFeatures(given);
        validatePostgres(given);
        if (hasDrills()) {
            require(log() == Setup.Log.RAFT, "drills need --log raft");
            require(previous == null, "drills and --upgrade-from exclude each other");
            require(flags.keySet().stream().noneMatch(name -> name.endsWith("backup-url")), "drills set backup-url");
            require(
                    members > 1 || !drills.contains(Drill.PARTIAL_RESTORE),
                    "the drill partial-restore needs 3 or 5 members");
        }
        if (etcdValidator) {
            require(
                    log() == Setup.Log.RAFT || (log() == Setup.Log.POSTGRES && !encrypted),
                    "--etcd-validator needs --log raft, or --log postgres without --encrypted");
            require(plant != PlantedBug.LOST_WRITE || log() == Setup.Log.RAFT, "--plant lost-write needs --log raft");
            for (String option : OWN_TRAFFIC_OPTIONS) {
                require(!given.hasMatchedOption(option), "--etcd-validator and " + option + " exclude each other");
            }
            require(Files.isRegularFile(validator), "--etcd-validator needs the program of tests/validator/build");
        } else {
            for (String option : List.of("--histories", "--plant")) {
                require(!given.hasMatchedOption(option), option + " needs --etcd-validator");
            }
        }
        Stream.concat(Stream.of(distribution), Stream.ofNullable(previous))
                .forEach(home -> require(
                        Files.isExecutable(home.resolve("bin/quoin")), "no bin/quoin in " + home.toAbsolutePath()));
    }

    private void validateOrigin() {
        if (origin == null) {
            return;
        }
        require(log() == Setup.Log.RAFT, "--origin needs --log raft");
        require(
                !(hasDrills() || etcdValidator || etcdMembers > 0 || oneWayDialing),
                "--origin excludes drills, --etcd-validator, --etcd-members and --one-way-dialing");
        require(origin != Origin.UPGRADED || previous != null, "--origin upgraded needs --upgrade-from");
        require(
                origin == Origin.UPGRADED || previous == null,
                "--origin " + origin + " and --upgrade-from exclude each other");
    }

    private void validatePostgres(ParseResult given) {
        for (String option : List.of("--postgres", "--postgres-bin", "--postgres-upgrade-bin")) {
            require(!given.hasMatchedOption(option) || log() == Setup.Log.POSTGRES, option + " needs --log postgres");
        }
        List<String> scripts = SCRIPTS.stream().filter(given::hasMatchedOption).toList();
        require(scripts.size() <= 1, String.join(" and ", scripts) + " exclude each other");
        for (String script : scripts) {
            require(log() == Setup.Log.POSTGRES, script + " needs --log postgres");
            for (String option : List.of("--faults", "--traffic", "--etcd-validator")) {
                require(!given.hasMatchedOption(option), option + " and " + script + " exclude each other");
            }
        }
        Map.of("--lossy-failovers", lossyFailovers, "--lossy-restores", lossyRestores)
                .forEach((option, count) -> {
                    if (given.hasMatchedOption(option)) {
                        require(count > 0, option + " must be at least 1, not " + count);
                        require(members > 1, option + " needs 3 or 5 members");
                        require(postgres.isManual(), option + " needs --postgres standbys or pgbouncer");
                    }
                });
    }

    /** Returns true if the run has fixed steps instead of random traffic and faults. */
    boolean hasScript() {
        return lossyFailovers > 0 || lossyRestores > 0 || vacuumSoak;
    }

    private void validateFeatures(ParseResult given) {
        require(replicas >= 0 && replicas <= 3, "--replicas must be 0 to 3, not " + replicas);
        require(
                etcdMembers >= 0 && etcdMembers < members,
                "--etcd-members must be 0 to " + (members - 1) + ", not " + etcdMembers);
        require(
                !oneWayDialing || !(hasDrills() || hasScript() || etcdValidator || etcdMembers > 0 || previous != null),
                "--one-way-dialing needs the usual traffic, and excludes --etcd-members and --upgrade-from");
        require(
                !oneWayDialing
                        || !memberFlags().getOrDefault("--auto-repair", "false").matches("(?i)1|t|true"),
                "--one-way-dialing excludes auto-repair, with which each founder must reach all others");
        require(etcdMembers == 0 || previous == null, "--etcd-members and --upgrade-from exclude each other");
        require(
                auth || !given.hasMatchedOption("--traffic") || !traffic.contains(Workload.USERS),
                "the traffic users needs --auth");
        for (String option : List.of("--auth", "--replicas", "--etcd-members", "--delete-all")) {
            if (given.hasMatchedOption(option)) {
                require(log() == Setup.Log.RAFT, option + " needs --log raft");
                require(!hasDrills() && !etcdValidator, option + " excludes drills and --etcd-validator");
            }
        }
    }

    /** Returns the member flags that {@code --log} and {@code --flag} set. The latter takes precedence. */
    Map<String, String> memberFlags() {
        Map<String, String> all = new LinkedHashMap<>();
        flags.forEach((name, value) -> all.put(name.replaceFirst("^-*", "--"), value));
        String name = logName;
        if (name != null) {
            all.putIfAbsent("--consensus", name.equals("raft") ? "raft" : "shared-log");
            if (!name.equals("raft") && !"raft".equals(all.get("--consensus"))) {
                all.putIfAbsent("--log", name);
            }
        }
        return all;
    }

    /** Returns the engine and the log that the members finally select. */
    Setup.Log log() {
        Map<String, String> selected = memberFlags();
        String engine = selected.getOrDefault("--consensus", defaultEngine());
        if (!engine.equals("shared-log")) {
            return engine.equals("raft") ? Setup.Log.RAFT : Setup.Log.OTHER_ENGINE;
        }
        return switch (selected.getOrDefault("--log", "")) {
            case "postgres" -> logServer == null ? Setup.Log.POSTGRES : Setup.Log.OTHER_LOG;
            case "folder" -> Setup.Log.FOLDER;
            default -> Setup.Log.OTHER_LOG;
        };
    }

    private String defaultEngine() {
        Path file = distribution.resolve("lib/defaults");
        String prefix = "consensus=";
        try {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            return lines.stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .findFirst()
                    .orElse("raft");
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file, e);
        }
    }

    /** Returns the selected kinds of traffic that the cluster can serve. */
    Set<Workload> workloads() {
        Set<Workload> workloads = EnumSet.copyOf(traffic);
        if (!auth) {
            workloads.remove(Workload.USERS);
        }
        return workloads;
    }

    boolean hasDrills() {
        return allDrills || !drills.isEmpty();
    }

    static void require(boolean valid, String otherwise) {
        if (!valid) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static Duration duration(String text) {
        try {
            return Duration.parse("PT" + text);
        } catch (DateTimeParseException e) {
            throw new TypeConversionException("'" + text + "' is not a time such as 90s, 20m or 8h");
        }
    }

    private static <E extends Enum<E>> E constant(E[] values, String text) {
        List<String> names = Stream.of(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        if (!names.contains(text)) {
            throw new TypeConversionException("'" + text + "' is not one of " + String.join(", ", names));
        }
        return values[names.indexOf(text)];
    }
}
