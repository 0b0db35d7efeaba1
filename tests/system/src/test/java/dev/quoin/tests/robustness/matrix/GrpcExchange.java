package dev.quoin.tests.robustness.matrix;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Ports;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** A request over gRPC. */
final class GrpcExchange extends Exchange implements StreamObserver<Message> {
    private final ApiClient client;
    private final String counted;

    GrpcExchange(int port, EtcdMethods method, Request request) {
        super(request.count());
        counted = request.counted();
        client = new ApiClient(new Ports(port, 0));
        StreamObserver<Message> requests = client.open(method, this);
        requests.onNext(request.message());
        if (method.kind() != MethodKind.BIDIRECTIONAL) {
            requests.onCompleted();
        }
    }

    @Override
    public void onNext(Message response) {
        if (response instanceof WatchResponse watch && watch.getCanceled()) {
            ended(watch.getCancelReason());
        }
        received(count(response));
    }

    private int count(Message message) {
        int count = 0;
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getName().equals(counted)) {
                count += field.isRepeated() ? message.getRepeatedFieldCount(field) : message.hasField(field) ? 1 : 0;
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && field.isRepeated()) {
                for (Object element : (List<?>) message.getField(field)) {
                    count += count((Message) element);
                }
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && message.hasField(field)) {
                count += count((Message) message.getField(field));
            }
        }
        return count;
    }

    @Override
    public void onError(Throwable error) {
        ended(String.valueOf(error.getMessage()));
    }

    @Override
    public void onCompleted() {
        finished();
    }

    @Override
    public void close() {
        client.close();
    }
}
