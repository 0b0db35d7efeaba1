package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.reflection.ExtensionRequest;
import dev.quoin.protocol.reflection.ServerReflectionRequest;
import dev.quoin.protocol.reflection.ServerReflectionResponse;
import dev.quoin.protocol.reflection.ServiceResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a tool can discover the API through reflection alone. */
class ReflectionTest {
    private final NodeFixture fixture = new NodeFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void listsTheServicesUnderBothNames() throws Exception {
        ServerReflectionRequest list =
                ServerReflectionRequest.newBuilder().setListServices("").build();
        for (EtcdMethods version : new EtcdMethods[] {EtcdMethods.REFLECTION, EtcdMethods.REFLECTION_ALPHA}) {
            assertThat(query(version, list).getListServicesResponse().getServiceList())
                    .extracting(ServiceResponse::getName)
                    .contains("etcdserverpb.KV", "v3lockpb.Lock", "grpc.reflection.v1.ServerReflection")
                    .contains("quoinpb.Quotas", "quoinpb.Checks")
                    .hasSize(16);
        }
    }

    @Test
    void aServiceCanBeBuiltFromItsFiles() throws Exception {
        ServerReflectionResponse reply = query(ServerReflectionRequest.newBuilder()
                .setHost("here")
                .setFileContainingSymbol("etcdserverpb.KV.Range")
                .build());
        assertThat(reply.getValidHost()).isEqualTo("here");
        Map<String, FileDescriptorProto> files = new HashMap<>();
        for (ByteString file : reply.getFileDescriptorResponse().getFileDescriptorProtoList()) {
            FileDescriptorProto parsed = FileDescriptorProto.parseFrom(file);
            files.put(parsed.getName(), parsed);
        }
        String first = FileDescriptorProto.parseFrom(
                        reply.getFileDescriptorResponse().getFileDescriptorProto(0))
                .getName();
        FileDescriptor built = build(first, files);
        assertThat(built.findServiceByName("KV")
                        .findMethodByName("Range")
                        .getInputType()
                        .getFields())
                .hasSizeGreaterThan(10);
        assertThat(query(ServerReflectionRequest.newBuilder()
                                .setFileByFilename(first)
                                .build())
                        .getFileDescriptorResponse())
                .isEqualTo(reply.getFileDescriptorResponse());
    }

    private static FileDescriptor build(String name, Map<String, FileDescriptorProto> files) throws Exception {
        FileDescriptorProto file = files.get(name);
        FileDescriptor[] imports = new FileDescriptor[file.getDependencyCount()];
        for (int i = 0; i < imports.length; i++) {
            imports[i] = build(file.getDependency(i), files);
        }
        return FileDescriptor.buildFrom(file, imports);
    }

    @Test
    void unknownNameYieldsErrorResponseWithoutClosingStream() throws Exception {
        assertThat(error(ServerReflectionRequest.newBuilder().setFileContainingSymbol("no.Such")))
                .isEqualTo("5 unknown symbol no.Such");
        assertThat(error(ServerReflectionRequest.newBuilder().setFileByFilename("no.proto")))
                .isEqualTo("5 unknown file no.proto");
        assertThat(error(ServerReflectionRequest.newBuilder()
                        .setFileContainingExtension(ExtensionRequest.newBuilder()
                                .setContainingType("etcdserverpb.Member")
                                .setExtensionNumber(1000))))
                .isEqualTo("5 unknown extension of etcdserverpb.Member");
        assertThat(error(ServerReflectionRequest.newBuilder())).isEqualTo("3 the reflection request is empty");
        assertThat(query(ServerReflectionRequest.newBuilder()
                                .setAllExtensionNumbersOfType("etcdserverpb.Member")
                                .build())
                        .getAllExtensionNumbersResponse()
                        .getBaseTypeName())
                .isEqualTo("etcdserverpb.Member");
    }

    private String error(ServerReflectionRequest.Builder request) throws Exception {
        ServerReflectionResponse reply = query(request.build());
        return reply.getErrorResponse().getErrorCode() + " "
                + reply.getErrorResponse().getErrorMessage();
    }

    private ServerReflectionResponse query(ServerReflectionRequest request) throws InvalidProtocolBufferException {
        return query(EtcdMethods.REFLECTION, request);
    }

    private ServerReflectionResponse query(EtcdMethods method, ServerReflectionRequest request)
            throws InvalidProtocolBufferException {
        RecordedCall call = fixture.stream(method, request);
        fixture.run("an answer", () -> !call.messages().isEmpty());
        return ServerReflectionResponse.parseFrom(call.messages().getFirst());
    }
}
