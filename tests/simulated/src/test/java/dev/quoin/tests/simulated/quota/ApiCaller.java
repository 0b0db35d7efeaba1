package dev.quoin.tests.simulated.quota;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Call;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A client with an address and a token. Its requests are in the text format of protobuf. */
final class ApiCaller {
    private final NodeFixture fixture;
    private final String address;
    private final Map<String, String> headers;

    ApiCaller(NodeFixture fixture, String address, Map<String, String> headers) {
        this.fixture = fixture;
        this.address = address;
        this.headers = headers;
    }

    /** Returns this client as etcd's Go client, which a header identifies. */
    ApiCaller asGoClient() {
        Map<String, String> all = new HashMap<>(headers);
        all.put("client-api-version", "3.7");
        return new ApiCaller(fixture, address, all);
    }

    ApiCaller logIn(String user) throws InvalidProtocolBufferException {
        ByteString response = response(EtcdMethods.AUTHENTICATE, "name: '" + user + "' password: 'secret'");
        return new ApiCaller(
                fixture,
                address,
                Map.of("token", AuthenticateResponse.parseFrom(response).getToken()));
    }

    RecordedCall begin(EtcdMethods method, String request, UnaryOperator<Call> wrap) {
        ByteBuffer message = encode(method, request);
        RecordedCall call = new RecordedCall(method.path(), fixture::onLoop, headers).from(address);
        switch (Objects.requireNonNull(fixture.node.api().method(method.path()))) {
            case ApiMethod.Unary unary -> fixture.onLoop(() -> unary.handler().handle(wrap.apply(call), message));
            case ApiMethod.Streaming streaming ->
                fixture.onLoop(() -> {
                    call.opened(streaming.handler().open(call));
                    call.listener().onMessage(message);
                });
        }
        return call;
    }

    RecordedCall begin(EtcdMethods method, String request) {
        return begin(method, request, call -> call);
    }

    /** Begins a call that has a deadline, unless it is a stream. */
    RecordedCall begin(EtcdMethods method, String request, Duration timeout) {
        long deadline = fixture.host.clock().nanoTime() + timeout.toNanos();
        return begin(method, request, call -> new ForwardedCall(call) {
            @Override
            public long deadlineNanos() {
                return deadline;
            }
        });
    }

    List<RecordedCall> begin(int count, EtcdMethods method, String request) {
        return IntStream.range(0, count).mapToObj(_ -> begin(method, request)).toList();
    }

    /** Returns the call's error, which is empty after a success. */
    String call(EtcdMethods method, String request) {
        return ended(method, request).text();
    }

    ByteString response(EtcdMethods method, String request) {
        return ended(method, request).response();
    }

    private RecordedCall ended(EtcdMethods method, String request) {
        RecordedCall call = begin(method, request);
        fixture.run(method + " ends", call::isEnded);
        return call;
    }

    /** Sends another request on a watch stream. */
    void send(RecordedCall stream, String request) {
        fixture.onLoop(() -> stream.listener().onMessage(encode(EtcdMethods.WATCH, request)));
    }

    private static ByteBuffer encode(EtcdMethods method, String request) {
        Message.Builder parsed = method.request().newBuilderForType();
        try {
            TextFormat.merge(request, parsed);
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(e);
        }
        return ByteBuffer.wrap(parsed.build().toByteArray());
    }
}
