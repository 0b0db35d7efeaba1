package dev.quoin.tests.robustness.memory;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.harness.Ports;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Receives a range response of any size and discards it. */
final class WholeList {
    private WholeList() {}

    /** Sends a range request and returns the response size in bytes. */
    static long bytes(Ports ports, RangeRequest request) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", ports.client())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        MethodDescriptor<RangeRequest, Long> range = MethodDescriptor.<RangeRequest, Long>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(EtcdMethods.KV_RANGE.path().substring(1))
                .setRequestMarshaller(ProtoUtils.marshaller(RangeRequest.getDefaultInstance()))
                .setResponseMarshaller(new Size())
                .build();
        try {
            return ClientCalls.blockingUnaryCall(channel, range, CallOptions.DEFAULT, request);
        } finally {
            channel.shutdownNow();
        }
    }

    private static final class Size implements MethodDescriptor.Marshaller<Long> {
        @Override
        public InputStream stream(Long size) {
            throw new UnsupportedOperationException("answers are only read");
        }

        @Override
        public Long parse(InputStream message) {
            try {
                return message.transferTo(java.io.OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
