package dev.quoin.tests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three members on a PostgreSQL shared log under load. The primary, which is the first host in the URL, starts to
 * drop all packets, and the standby is promoted. Writes must resume, and no acknowledged write may be lost.
 *
 * <p>The test does not change the machine's network. The scenario runs in a child JVM that has its own network
 * namespace, and the primary runs in a second namespace. Requires root, PostgreSQL and iproute2.
 */
final class PostgresPartitionIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String PRIMARY = "10.77.0.2";
    private static final String PRIMARY_MAC = "02:00:00:00:00:02";

    @Test
    void writesResumeWhileFirstHostDropsPackets(@TempDir Path directory) {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
        assumeTrue(Programs.onPath("ip").isPresent(), "requires iproute2");
        assumeTrue(shell("unshare --net true").run("", TIMEOUT).exitCode() == 0, "network namespaces require root");
        List<String> java = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "-Dquoin.postgres=" + PostgresPrograms.find().orElseThrow().bin(),
                "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"),
                PostgresPartitionIT.class.getName(),
                directory.toString());
        System.out.println(new Command(java)
                .through(List.of("unshare", "--net"))
                .run("", TIMEOUT)
                .expectSuccess()
                .text());
    }

    /** Runs the scenario. The caller must provide an empty network namespace. */
    public static void main(String[] arguments) throws IOException {
        run("ip link set lo up");
        try (BackgroundCommand namespace = shell("echo ready; exec cat")
                .through(List.of("unshare", "--net"))
                .background()) {
            namespace.output().awaitCount(1, TIMEOUT);
            String enter = "nsenter --net --target " + namespace.pid();
            run("ip link add name near type veth peer name far address " + PRIMARY_MAC + " netns " + namespace.pid());
            run("ip address add 10.77.0.1/24 dev near && ip link set near up");
            // Without a permanent entry, a failed ARP request would make connections fail early.
            run("ip neighbour add " + PRIMARY + " lladdr " + PRIMARY_MAC + " nud permanent dev near");
            run(enter + " sh -c 'ip address add " + PRIMARY + "/24 dev far && ip link set far up'");
            failOver(Path.of(arguments[0]), enter);
        }
    }

    private static void failOver(Path directory, String enter) throws IOException {
        try (PostgresServer primary = PostgresServer.primary(
                        PostgresPrograms.find().orElseThrow(),
                        Map.of("synchronous_standby_names", "ANY 1 (db2, db3)"),
                        PRIMARY,
                        List.of(enter.split(" ")));
                PostgresServer standby = primary.standby("db2");
                Members members = PostgresLogIT.start(directory, primary.endpoint() + "," + standby.endpoint(), "2s");
                Load load = Load.on(members)) {
            load.awaitPuts(100);
            long dropped = System.nanoTime();
            // A host silently discards packets for an address that it does not have.
            run(enter + " ip address flush dev far");
            standby.promote();
            try (PostgresServer replacement = standby.standby("db3")) {
                members.all()
                        .forEach(member -> Eventually.until(member + " finds the primary", member::readsLinearizably));
                System.out.println("all members recovered after "
                        + Duration.ofNanos(System.nanoTime() - dropped).toMillis() + " ms");
                load.tolerate("partition of the primary", dropped);
                load.awaitPuts(100);
                load.verify();
            }
        }
    }

    private static Command shell(String script) {
        return new Command(List.of("sh", "-c", script));
    }

    private static void run(String script) {
        shell(script).run("", TIMEOUT).expectSuccess();
    }
}
