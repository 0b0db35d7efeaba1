package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Ports;
import io.grpc.Metadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests trace propagation: a collector receives spans for one put from all three members. */
class TracesIT {
    private static final String CLIENT = "b7ad6b7169203331";
    private static final String PUT = "0af7651916cd43dd8448eb211c80319c";
    private static final String GET = "1af7651916cd43dd8448eb211c80319c";
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    @TempDir
    Path directory;

    @Test
    void tracesOnePutAcrossThreeMembers() {
        Optional<Path> program = Collector.program();
        Assumptions.assumeTrue(program.isPresent(), "no collector named by -Dquoin.collector");
        try (Collector collector =
                        Collector.start(program.get(), directory, Ports.free().client());
                Members members = Members.initialMembers(directory, 3)) {
            members.all()
                    .forEach(member -> member.spec()
                            .flag("--enable-distributed-tracing", "true")
                            .flag("--tracing", "otel")
                            .flag("--distributed-tracing-address", collector.address())
                            .flag("--distributed-tracing-service-name", "tests")
                            .flag("--distributed-tracing-sampling-rate", "0")
                            .flag("--distributed-tracing-instance-id", member.name()));
            members.start();
            Member follower = members.others(members.leader()).getFirst();
            try (ApiClient client = follower.node().client()) {
                PutRequest put = PutRequest.newBuilder().setKey(KEY).build();
                client.call(EtcdMethods.KV_PUT, put, PutResponse.class);
                client.with(traceparent(PUT)).call(EtcdMethods.KV_PUT, put, PutResponse.class);
                RangeRequest get = RangeRequest.newBuilder().setKey(KEY).build();
                client.with(traceparent(GET)).call(EtcdMethods.KV_RANGE, get, RangeResponse.class);
            }
            // Expect call, queue and response spans from one member, and log and apply spans from all three.
            Eventually.until(
                    "all spans",
                    () -> of(collector, PUT).size() >= 9 && of(collector, GET).size() >= 2);
            List<Collector.Span> spans = of(collector, PUT);
            spans.forEach(System.out::println);
            Collector.Span call = spans.stream()
                    .filter(span -> span.parent().equals(CLIENT))
                    .findFirst()
                    .orElseThrow();
            assertThat(call.name()).isEqualTo("etcdserverpb.KV/Put");
            assertThat(call.member()).isEqualTo(follower.name());
            assertThat(spans)
                    .filteredOn(span -> span != call)
                    .allMatch(span -> span.parent().equals(call.id()));
            assertThat(names(spans, follower))
                    .containsExactlyInAnyOrder(call.name(), "queue", "log", "apply", "answer");
            members.others(follower)
                    .forEach(member -> assertThat(names(spans, member)).containsExactlyInAnyOrder("log", "apply"));
            assertThat(names(of(collector, GET), follower))
                    .containsExactlyInAnyOrder("etcdserverpb.KV/Range", "read-barrier");
            assertThat(collector.spans()).extracting(Collector.Span::trace).containsOnly(PUT, GET);
        }
    }

    private static List<String> names(List<Collector.Span> spans, Member member) {
        return spans.stream()
                .filter(span -> span.member().equals(member.name()))
                .map(Collector.Span::name)
                .toList();
    }

    private static List<Collector.Span> of(Collector collector, String trace) {
        return collector.spans().stream()
                .filter(span -> span.trace().equals(trace))
                .toList();
    }

    private static Metadata traceparent(String trace) {
        Metadata metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER), "00-" + trace + "-" + CLIENT + "-01");
        return metadata;
    }
}
