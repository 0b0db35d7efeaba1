package dev.quoin.ctl;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.protocol.method.EtcdMethods;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A fake member that records requests and returns preset responses. It supports only unary methods. */
final class RecordingMember extends HandlerRegistry implements AutoCloseable {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<EtcdMethods, Message> responses = new EnumMap<>(EtcdMethods.class);
    private final Server server;
    private final String endpoint;
    private volatile boolean runsEtcd;

    RecordingMember() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .fallbackHandlerRegistry(this)
                .build()
                .start();
        endpoint = "127.0.0.1:" + server.getPort();
    }

    String endpoint() {
        return endpoint;
    }

    /** Makes the member look like etcd, which does not know Quoin's health check. */
    void runEtcd() {
        runsEtcd = true;
    }

    /** Sets the response to a method. The default is an empty message. */
    void answer(EtcdMethods method, Message response) {
        responses.put(method, response);
    }

    /** Returns the requests received, each as the method name followed by the request in Protobuf text format. */
    List<String> requests() {
        return requests;
    }

    @Override
    public @Nullable ServerMethodDefinition<Message, Message> lookupMethod(String name, @Nullable String authority) {
        EtcdMethods method = EtcdMethods.find("/" + name);
        if (method == null || (runsEtcd && method == EtcdMethods.HEALTH_CHECK)) {
            return null;
        }
        MethodDescriptor<Message, Message> descriptor = MethodDescriptor.<Message, Message>newBuilder()
                .setFullMethodName(name)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setRequestMarshaller(ProtoUtils.marshaller(method.request()))
                .setResponseMarshaller(ProtoUtils.marshaller(method.response()))
                .build();
        return ServerMethodDefinition.create(
                descriptor, ServerCalls.asyncUnaryCall((request, answer) -> serve(method, request, answer)));
    }

    private void serve(EtcdMethods method, Message request, StreamObserver<Message> answer) {
        String name = method.path().substring(method.path().lastIndexOf('/') + 1);
        requests.add((name + " " + TextFormat.printer().emittingSingleLine(true).printToString(request)).strip());
        answer.onNext(responses.getOrDefault(method, method.response()));
        answer.onCompleted();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
