package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.s3.S3Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops the S3 server, replaces it with one that returns errors, and suspends it. Prints the latency of puts beside
 * that of a member without backup. Requires {@code minio}.
 *
 * <p>{@code -Dquoin.backup.outage.seconds=300} sets how long each fault lasts.
 * {@code -Dquoin.backup.outage.faults=stalled} selects faults, and {@code -Dquoin.backup.outage.buffer=8MiB} makes the
 * buffer overflow during a long one.
 */
class BackupOutageIT {
    private static final int SECONDS = Integer.getInteger("quoin.backup.outage.seconds", 2);
    private static final String FAULTS = System.getProperty("quoin.backup.outage.faults", "stopped,errors,stalled");
    private static final String BUFFER = System.getProperty("quoin.backup.outage.buffer", "64MiB");
    private static final String VALUE = "x".repeat(1024);

    @TempDir
    Path directory;

    private NodeSpec spec;
    private MemberClient member;
    private MemberClient control;
    private int puts;

    @Test
    void servesClientsDuringOutagesAndRecovers() throws IOException {
        try (S3Server s3 = S3Server.start(directory.resolve("s3")).orElse(null)) {
            assumeTrue(s3 != null, "minio is not installed");
            BackupArchive archive = BackupArchive.on(s3);
            spec = archive.enable(NodeSpec.of(ServerProgram.underTest(), directory.resolve("member")))
                    .flag("--s3-timeout", SECONDS > 60 ? "30s" : "2s")
                    .flag("--backup-buffer-bytes", BUFFER);
            try (Node node = spec.start();
                    Node other = NodeSpec.of(ServerProgram.underTest(), directory.resolve("control"))
                            .start();
                    MemberClient first = new MemberClient(node.ports(), Eventually.TIMEOUT);
                    MemberClient second = new MemberClient(other.ports(), Eventually.TIMEOUT)) {
                member = first;
                control = second;
                BackupArchive.awaitCurrent(spec);
                runFaults(s3);
                signal("-STOP", s3);
                member.put("key", "value");
                node.terminate();
                signal("-CONT", s3);
                assertThat(node.log().soFar()).noneMatch(line -> line.contains(S3Server.SECRET));
            }
            System.out.println(
                    archive.run("quoinutl", "backup", "list").expectSuccess().text());
            try (Node node = archive.restore(directory.resolve("restored")).start();
                    MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
                assertThat(client.count("put/", false)).isEqualTo(puts);
            }
        }
    }

    private void runFaults(S3Server s3) throws IOException {
        // The first call also loads the client's classes.
        measure("first put", 0, () -> true);
        measure("healthy", SECONDS / 5, () -> true);
        for (String fault : FAULTS.split(",")) {
            switch (fault) {
                case "stopped" -> {
                    s3.close();
                    measureFault(fault);
                    s3.restart();
                }
                case "errors" -> returnErrors(s3);
                case "stalled" -> {
                    signal("-STOP", s3);
                    measureFault(fault);
                    signal("-CONT", s3);
                }
                default -> throw new IllegalArgumentException("unknown fault " + fault);
            }
            awaitRecovery();
        }
    }

    private void returnErrors(S3Server s3) throws IOException {
        s3.close();
        HttpServer failing = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), s3.port()), 0);
        failing.createContext("/", exchange -> {
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        failing.start();
        try {
            measureFault("errors");
        } finally {
            failing.stop(0);
        }
        s3.restart();
    }

    private static void signal(String signal, S3Server s3) {
        new Command(List.of("kill", signal, Long.toString(s3.pid())))
                .run("", Eventually.TIMEOUT)
                .expectSuccess();
    }

    private void awaitRecovery() {
        long began = System.nanoTime();
        BackupArchive.awaitCurrent(spec);
        System.out.println("  recovered after "
                + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
    }

    private void measureFault(String fault) {
        double before = BackupArchive.metric(spec, "quoin_backup_failures_total");
        measure(fault, SECONDS, () -> BackupArchive.metric(spec, "quoin_backup_failures_total") > before);
    }

    /**
     * Alternates puts between the two members, about 50 per second each, until the time is over and a condition holds.
     */
    private void measure(String phase, int seconds, BooleanSupplier done) {
        List<Long> with = new ArrayList<>();
        List<Long> without = new ArrayList<>();
        long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        Eventually.until("the end of the phase " + phase, Eventually.TIMEOUT.plusSeconds(seconds), () -> {
            boolean memberFirst = puts++ % 2 == 1;
            (memberFirst ? with : without).add(micros(memberFirst ? member : control));
            (memberFirst ? without : with).add(micros(memberFirst ? control : member));
            return System.nanoTime() > end && done.getAsBoolean();
        });
        System.out.println(phase + ": with backup " + percentiles(with) + "; without " + percentiles(without));
    }

    private long micros(MemberClient client) {
        long began = System.nanoTime();
        client.put("put/" + puts, VALUE);
        return (System.nanoTime() - began) / 1000;
    }

    private static String percentiles(List<Long> micros) {
        Collections.sort(micros);
        return "p50 " + micros.get(micros.size() / 2) + " us, p99 " + micros.get(micros.size() * 99 / 100) + " us";
    }
}
