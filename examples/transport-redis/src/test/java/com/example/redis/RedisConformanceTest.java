package com.example.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.testkit.transport.TranslatingTransportConformance;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;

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
