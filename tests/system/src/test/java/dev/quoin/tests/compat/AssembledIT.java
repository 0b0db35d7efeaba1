package dev.quoin.tests.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three custom distributions. Each must list only its selected plugins, and etcdctl must print the same output
 * against it as against etcd. Skipped by default; {@code -Dquoin.assembled.sets=3} tests all three.
 */
class AssembledIT {
    private static final int SETS = Integer.getInteger("quoin.assembled.sets", 0);
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Pattern PART = Pattern.compile("\"kind\":\"([a-z-]+)\",\"name\":\"([a-z]+)\"");

    @TempDir
    Path folder;

    private record Assembled(String name, List<String> parts, List<String> listed) {}

    private static final List<Assembled> ALL = List.of(
            new Assembled(
                    "rocksdb-grpcjava",
                    List.of("backend-rocksdb", "consensus-raft", "transport-grpcjava"),
                    List.of("backend rocksdb", "consensus raft", "transport grpcjava")),
            new Assembled(
                    "lmdb-grpc",
                    List.of("backend-lmdb", "consensus-raft", "transport-grpc"),
                    List.of("backend lmdb", "consensus raft", "peer-transport grpc", "transport grpc")),
            new Assembled(
                    "mapdb-grpc-http-tls",
                    List.of("backend-mapdb", "consensus-raft", "transport-grpc", "transport-http", "auth-tls"),
                    List.of(
                            "auth tls",
                            "backend mapdb",
                            "consensus raft",
                            "peer-transport grpc",
                            "transport grpc",
                            "transport http")));

    @Test
    void customDistributionsListTheirPluginsAndMatchEtcd() throws IOException {
        assumeTrue(SETS > 0, "not asked for by -Dquoin.assembled.sets");
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        assumeTrue(ServerProgram.underTest().isQuoin(), "only Quoin can be assembled");
        EtcdctlComparison comparison = new EtcdctlComparison(folder);
        for (Assembled set : ALL.subList(0, SETS)) {
            ServerProgram program = assemble(set);
            assertThat(parts(program)).containsExactlyElementsOf(set.listed());
            comparison.requireSame(program, set.name());
        }
    }

    private ServerProgram assemble(Assembled set) {
        Path home = folder.resolve("a set of parts").resolve(set.name());
        List<String> words = List.of(
                ServerProgram.underTest().executable().toString(),
                "assemble",
                "--without-cache",
                "--with=" + String.join(",", set.parts()),
                "--output=" + home);
        System.out.println(set.name() + "\n"
                + new Command(words).run("", TIMEOUT).expectSuccess().text());
        return new ServerProgram(ServerProgram.Kind.QUOIN, home.resolve("bin/quoin"));
    }

    /** Returns the distribution's plugins, excluding the built-in ones. */
    private static List<String> parts(ServerProgram program) {
        String listed = new Command(List.of(program.executable().toString(), "plugins", "--json"))
                .run("", TIMEOUT)
                .expectSuccess()
                .text();
        return PART.matcher(listed)
                .results()
                .map(part -> part.group(1) + " " + part.group(2))
                .filter(part -> !part.endsWith(" none"))
                .sorted()
                .toList();
    }
}
