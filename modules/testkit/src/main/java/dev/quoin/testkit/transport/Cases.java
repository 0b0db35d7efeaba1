package dev.quoin.testkit.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.transport.TransportClient.ClientCall;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Base interface of the client transport test groups. */
public interface Cases {
    /** The path of a method that each test defines. */
    String METHOD = "/quoin.test.Kit/Method";

    /** A successful outcome without a message. */
    Outcome OK = new Outcome(StatusCode.OK, "");

    /** Returns the harness of the current test. */
    TransportHarness harness();

    /** Returns pseudorandom bytes that are determined by the size. */
    static byte[] someBytes(int size) {
        byte[] bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        return bytes;
    }

    /** Starts a call that sends one message and no more. */
    static ClientCall ask(TransportClient client, String method, byte[] request) {
        return ask(client, method, request, Map.of(), null);
    }

    /** Starts a single-message call with headers and a deadline. */
    static ClientCall ask(
            TransportClient client,
            String method,
            byte[] request,
            Map<String, String> headers,
            @Nullable Duration deadline) {
        ClientCall call = client.call(method, MethodKind.UNARY, headers, deadline);
        call.send(request);
        call.halfClose();
        return call;
    }

    /** Calls {@link TestApi#ECHO} and checks the response. */
    static void assertEchoes(TransportClient client, byte[] request) throws InterruptedException {
        ClientCall call = ask(client, TestApi.ECHO, request);
        byte[] answer = call.read();
        assertThat(answer == null ? call.outcome() : OK).isEqualTo(OK);
        assertThat(Arrays.equals(answer, request))
                .as("the response echoes the request")
                .isTrue();
        assertThat(call.outcome()).isEqualTo(OK);
    }

    /** Waits for a value that a handler passes to its test. */
    static <T> T await(CompletableFuture<T> future) throws Exception {
        return future.get(30, TimeUnit.SECONDS);
    }
}
