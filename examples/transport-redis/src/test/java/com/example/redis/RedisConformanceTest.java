package com.example.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.transport.TestApi;
import dev.quoin.testkit.transport.TranslatingTransportConformance;
import dev.quoin.testkit.transport.TransportHarness;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Runs the kit for translating transports, with a minimal client. */
class RedisConformanceTest extends TranslatingTransportConformance {
    @Override
    protected ClientTransportProvider provider() {
        return new RedisProvider();
    }

    @Override
    protected boolean put(Socket connection, String key, String value) throws IOException {
        return "+OK".equals(send(connection, "SET", key, value).readLine());
    }

    @Override
    protected String get(Socket connection, String key) throws IOException {
        BufferedReader response = send(connection, "GET", key);
        return "$-1".equals(response.readLine()) ? null : response.readLine();
    }

    @Test
    void closesConnectionAfterInvalidToken() throws Exception {
        String error = EtcdError.INVALID_AUTH_TOKEN.text();
        TestApi api = new TestApi();
        api.unary(EtcdMethods.KV_RANGE.path(), (call, request) -> call.fail(StatusCode.UNAUTHENTICATED, error));
        TransportHarness harness = new TransportHarness(provider(), null);
        InetSocketAddress address = harness.start(api, TransportHarness.LIMITS).address();
        try (Socket connection = new Socket(address.getAddress(), address.getPort())) {
            connection.setSoTimeout(30_000);
            assertEquals(1, send(connection, "GET", "key").lines().count());
        } finally {
            harness.close();
        }
    }

    private static BufferedReader send(Socket connection, String... words) throws IOException {
        StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        connection.getOutputStream().write(command.toString().getBytes(UTF_8));
        return new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
    }
}
