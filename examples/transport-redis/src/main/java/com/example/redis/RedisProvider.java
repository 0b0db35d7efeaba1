package com.example.redis;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.support.SocketTransport;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.ClientTransportProvider;

/** Serves the member's keys on the URLs of {@code --redis-listen-urls}, a flag that the server adds. */
public final class RedisProvider implements ClientTransportProvider {
    @Override
    public String name() {
        return "redis";
    }

    @Override
    public String description() {
        return "Serves the RESP commands PING, AUTH, GET, SET and DEL.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.none();
    }

    @Override
    public boolean requiresOwnUrls() {
        return true;
    }

    @Override
    public ClientTransport open(ConfigValues config, ClientTransportContext context) {
        return new SocketTransport(name(), context, RedisConnection::new);
    }
}
