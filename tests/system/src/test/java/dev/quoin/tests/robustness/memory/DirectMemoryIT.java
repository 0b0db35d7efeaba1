package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the smallest budget on a machine with 64 CPUs. Each value size needs buffers of another size class. */
class DirectMemoryIT {
    private static final int CONNECTIONS = 64;
    private static final int CALLS_PER_CONNECTION = 4;
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();

    @TempDir
    Path directory;

    @Test
    @Tag("gate")
    void servesVariedValueSizesOnManyProcessors() {
        serveVariedValueSizes(spec());
    }

    @Test
    void servesVariedValueSizesOnGrpcJava() {
        serveVariedValueSizes(spec().flag("--transport", "grpcjava,http")
                .flag("--listen-client-http-urls", Ports.free().clientUrl()));
    }

    private NodeSpec spec() {
        return NodeSpec.of(ServerProgram.underTest(), directory)
                .flag("--memory", "192MiB")
                .environment("QUOIN_JAVA_OPTS", "-XX:ActiveProcessorCount=64");
    }

    private static void serveVariedValueSizes(NodeSpec spec) {
        try (Node node = spec.start()) {
            List<ApiClient> clients =
                    Stream.generate(node::client).limit(CONNECTIONS).toList();
            try {
                assertThatCode(() -> {
                            for (int size = 3000; size < 40_000; size += size / 4) {
                                writeAndRead(clients, size);
                            }
                            writeAndRead(clients.subList(0, 1), 300_000);
                        })
                        .as(node::logTail)
                        .doesNotThrowAnyException();
            } finally {
                clients.forEach(ApiClient::close);
            }
            assertThat(node.log().soFar()).noneMatch(line -> line.contains("\"level\":\"error\""));
        }
    }

    private static void writeAndRead(List<ApiClient> clients, int size) {
        ByteString value = ByteString.copyFromUtf8("v".repeat(size));
        PutRequest put = PutRequest.newBuilder().setKey(KEY).setValue(value).build();
        callAll(clients, EtcdMethods.KV_PUT, put, 1);
        for (Message response : callAll(clients, EtcdMethods.KV_RANGE, GET, CALLS_PER_CONNECTION)) {
            assertThat(value.equals(((RangeResponse) response).getKvs(0).getValue()))
                    .as("the value of %d bytes is intact", size)
                    .isTrue();
        }
    }

    private static List<Message> callAll(List<ApiClient> clients, EtcdMethods method, Message request, int times) {
        List<CompletableFuture<Message>> calls = new ArrayList<>();
        for (ApiClient client : clients) {
            for (int i = 0; i < times; i++) {
                calls.add(client.callAsync(method, request));
            }
        }
        return calls.stream().map(CompletableFuture::join).toList();
    }
}
