package dev.quoin.server.config;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigKey;
import dev.quoin.api.config.ConfigSpec;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All flags of a node and its providers. A provider's keys are prefixed with its name and a dash unless they are bare.
 */
public final class FlagTable {
    private final Map<String, Flag> flags = new LinkedHashMap<>();
    private final MemoryBudget budget;

    /** The node's keys and those of some providers. */
    public FlagTable(ConfigSpec node, Collection<? extends Provider> providers) {
        this(node, providers, MemoryBudget.ofLauncher());
    }

    /** Creates a table whose default sizes come from the given budget. */
    FlagTable(ConfigSpec node, Collection<? extends Provider> providers, MemoryBudget budget) {
        this.budget = budget;
        for (ConfigKey key : node.keys()) {
            flags.put(key.name(), new Flag(key.name(), key, ""));
        }
        for (Provider provider : providers) {
            add(provider);
        }
    }

    private void add(Provider provider) {
        for (ConfigKey key : specOf(provider).keys()) {
            Flag flag = new Flag(key.flag(provider.name()), key, provider.name());
            Flag other = flags.putIfAbsent(flag.name(), flag);
            // Providers of different kinds may share a name, and then they share the keys that they both declare.
            if (other != null && !other.owner().equals(provider.name())) {
                throw new ConfigException("provider " + provider.name() + " has a key " + key.name() + ", but --"
                        + flag.name() + " is already defined by "
                        + (other.owner().isEmpty() ? "the node" : "provider " + other.owner()));
            }
        }
    }

    /** A provider's keys, with defaults that fit the node's memory. */
    ConfigSpec specOf(Provider provider) {
        return budget.fit(provider.configSpec());
    }

    /** The flag with this name, or null. */
    public @Nullable Flag find(String name) {
        return flags.get(name);
    }

    /** Returns all flags in help order. */
    public Collection<Flag> all() {
        return flags.values();
    }
}
