package dev.quoin.transport.grpc.peer.dial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostResolverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void silentNameServerDelaysNeitherAddressesNorHostsFile(@TempDir Path directory) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), """
                ::1 peer
                127.0.0.2\tother PEER # slow0

                # 127.0.0.3 peer
                """);
        CompletableFuture<Void> timedOut = new CompletableFuture<>();
        try (HostResolver resolver = new HostResolver(hosts, host -> {
            timedOut.join();
            throw new UnknownHostException(host);
        })) {
            List<CompletableFuture<List<InetAddress>>> slow = IntStream.rangeClosed(0, HostResolver.DNS_THREADS)
                    .mapToObj(i -> resolver.resolve("slow" + i))
                    .toList();

            assertThat(resolver.resolve("127.0.0.4")).isCompletedWithValue(List.of(InetAddress.ofLiteral("127.0.0.4")));
            assertThat(resolver.resolve("peer"))
                    .succeedsWithin(TIMEOUT)
                    .isEqualTo(List.of(InetAddress.ofLiteral("127.0.0.2"), InetAddress.ofLiteral("::1")));

            timedOut.complete(null);
            assertThat(slow.getFirst())
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("lookup slow0: no such host");
        } finally {
            timedOut.complete(null);
        }
    }
}
