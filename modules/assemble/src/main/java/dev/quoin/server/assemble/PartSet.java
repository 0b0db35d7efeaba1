package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.net.client.NetOptions;
import dev.quoin.server.config.DistributionDefaults;
import dev.quoin.server.config.FlagTable;
import dev.quoin.server.config.NodeKeys;
import dev.quoin.server.plugin.FoundProvider;
import dev.quoin.server.plugin.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The optional parts that a new distribution includes: its plugins and the command-line client.
 *
 * @param client whether quoinctl is included
 */
record PartSet(List<Part> parts, boolean client) {
    /** The name that selects the command-line client. The client is not a plugin, but it can be left out like one. */
    static final String CLIENT = "quoinctl";

    private static final String ALL = "all";
    private static final List<Kind> NEEDED = List.of(Kind.BACKEND, Kind.CONSENSUS, Kind.TRANSPORT);

    /**
     * Selects parts by name.
     *
     * @param added the recipe's plugins, in its order; if an added part and a known part share a name, the added part
     *     replaces the known part
     * @throws ConfigException if a name is unknown or a required kind of plugin is missing
     */
    static PartSet choose(Recipe recipe, List<Part> known, List<Part> added) {
        Set<Part> chosen = new LinkedHashSet<>();
        boolean client = false;
        for (Recipe.PartName entry : recipe.parts()) {
            String name = entry.name();
            client |= name.equals(CLIENT) || name.equals(ALL);
            List<Part> named = known.stream()
                    .filter(part -> name.equals(ALL) || part.names().contains(name))
                    .toList();
            boolean isAdded = added.stream().anyMatch(part -> part.names().contains(name));
            if (named.isEmpty() && !isAdded && !name.equals(CLIENT)) {
                throw entry.place()
                        .error("unknown part \"" + name + "\" for "
                                + entry.place().partsKey() + ": found " + CLIENT + ", " + names(known, ""));
            }
            chosen.addAll(named);
        }
        chosen.removeIf(part -> added.stream().anyMatch(other -> !Collections.disjoint(part.names(), other.names())));
        for (int i = 0; i < added.size(); i++) {
            requireDistinct(added.get(i), chosen, recipe.plugins().get(i).place());
            chosen.add(added.get(i));
        }
        PartSet set = new PartSet(List.copyOf(chosen), client);
        set.requireServing(known, recipe.place());
        return set;
    }

    private static void requireDistinct(Part part, Set<Part> others, Recipe.Place place) {
        for (Part other : others) {
            if (!Collections.disjoint(part.names(), other.names())) {
                throw place.error(
                        "the plugins " + other.dir() + " and " + part.dir() + " have the same provider: remove one");
            }
            if (other.dir().equals(part.dir())) {
                throw place.error(
                        "two plugins would be installed as plugins/" + part.dir() + ": give one another name");
            }
        }
    }

    /** Returns the providers of all parts. */
    Stream<FoundProvider> providers() {
        return parts.stream().flatMap(part -> part.provides().stream());
    }

    /** Returns the capabilities of the default consensus engine. */
    Set<ConsensusCapability> engineCapabilities(Map<String, String> defaults) {
        return providers()
                .filter(found -> found.kind() == Kind.CONSENSUS && found.name().equals(defaults.get("consensus")))
                .flatMap(found -> ((ConsensusProvider) found.provider()).capabilities().stream())
                .collect(Collectors.toSet());
    }

    private void requireServing(List<Part> known, Recipe.Place place) {
        List<String> missing = NEEDED.stream()
                .filter(kind -> provided(kind).isEmpty())
                .map(kind -> "a " + kind.flag() + " (" + names(known, kind.flag() + "-") + ")")
                .toList();
        if (!missing.isEmpty()) {
            throw place.error(
                    "required parts are missing: " + place.partsKey() + " lacks " + String.join(", and ", missing));
        }
    }

    private static String names(List<Part> parts, String prefix) {
        return parts.stream()
                .flatMap(part -> part.names().stream())
                .filter(name -> name.startsWith(prefix))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    List<String> provided(Kind kind) {
        return parts.stream().flatMap(part -> part.provided(kind)).toList();
    }

    /**
     * Returns the default plugins of each kind. The source distribution's defaults are kept if the new distribution
     * includes them. If it includes none of them, the first included plugin of that kind becomes the default. The
     * recipe's settings are validated and added.
     */
    Map<String, String> defaults(Map<String, String> old, List<Recipe.Setting> settings) {
        Map<String, String> defaults = new LinkedHashMap<>();
        for (Kind kind : List.of(Kind.BACKEND, Kind.CONSENSUS, Kind.TRANSPORT, Kind.PEER_TRANSPORT)) {
            List<String> there = provided(kind);
            List<String> kept = new ArrayList<>(
                    Arrays.asList(old.getOrDefault(kind.flag(), "").split(",")));
            kept.retainAll(there);
            String first = there.isEmpty() ? "none" : there.getFirst();
            defaults.put(kind.flag(), kept.isEmpty() ? first : String.join(",", kept));
        }
        FlagTable table = new FlagTable(
                NodeKeys.spec(),
                Stream.concat(providers().map(FoundProvider::provider), Stream.of(NetOptions.KEYS))
                        .toList());
        for (Recipe.Setting setting : settings) {
            defaults.put(
                    setting.name(),
                    setting.place()
                            .attribute(() -> DistributionDefaults.text(table, setting.name(), setting.values())));
        }
        return defaults;
    }
}
