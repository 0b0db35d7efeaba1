package dev.quoin.testkit.log;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.log.SharedLogProvider;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Provides in-memory logs for nodes in one process. Nodes that configure the same name share a log. */
public final class MemoryLogProvider implements SharedLogProvider {
    private static final Map<String, MemoryLog> LOGS = new ConcurrentHashMap<>();

    /** Creates the provider. Called by the ServiceLoader. */
    public MemoryLogProvider() {}

    @Override
    public String name() {
        return "memory-log";
    }

    @Override
    public String description() {
        return "An in-memory log within one process, for tests";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key("name", ConfigType.TEXT, "default", "Nodes of one process that give the same name share a log.")
                .build();
    }

    @Override
    public SharedLog open(ConfigValues config, SharedLogContext context) {
        return LOGS.computeIfAbsent(config.text("name"), name -> new MemoryLog())
                .client();
    }
}
