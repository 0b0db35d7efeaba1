package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.plugin.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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
     * @param added parts that are always included; if an added part and a known part share a name, the added part
     *     replaces the known part
     * @throws ConfigException if a name is unknown or a required kind of plugin is missing
     */
    static PartSet choose(Collection<String> names, List<Part> known, List<Part> added) {
        Set<Part> chosen = new LinkedHashSet<>();
        boolean client = false;
        for (String name : names) {
            client |= name.equals(CLIENT) || name.equals(ALL);
            List<Part> named = known.stream()
                    .filter(part -> name.equals(ALL) || part.names().contains(name))
                    .toList();
            if (named.isEmpty() && !name.equals(CLIENT)) {
                throw new ConfigException(
                        "unknown part \"" + name + "\" for --with: found " + CLIENT + ", " + names(known, ""));
            }
            chosen.addAll(named);
        }
        chosen.removeIf(part -> added.stream().anyMatch(other -> !Collections.disjoint(part.names(), other.names())));
        chosen.addAll(added);
        PartSet set = new PartSet(List.copyOf(chosen), client);
        set.requireServing(known);
        return set;
    }

    private void requireServing(List<Part> known) {
        List<String> missing = NEEDED.stream()
                .filter(kind -> provided(kind).isEmpty())
                .map(kind -> "a " + kind.flag() + " (" + names(known, kind.flag() + "-") + ")")
                .toList();
        if (!missing.isEmpty()) {
            throw new ConfigException("required parts are missing: --with lacks " + String.join(", and ", missing));
        }
    }

    private static String names(List<Part> parts, String prefix) {
        return parts.stream()
                .flatMap(part -> part.names().stream())
                .filter(name -> name.startsWith(prefix))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private List<String> provided(Kind kind) {
        return parts.stream().flatMap(part -> part.provided(kind)).toList();
    }

    /**
     * Returns the default plugins of each kind. The source distribution's defaults are kept if the new distribution
     * includes them. If it includes none of them, the first included plugin of that kind becomes the default.
     */
    Map<String, String> defaults(Map<String, String> old) {
        Map<String, String> defaults = new LinkedHashMap<>();
        for (Kind kind : List.of(Kind.BACKEND, Kind.CONSENSUS, Kind.TRANSPORT, Kind.PEER_TRANSPORT)) {
            List<String> there = provided(kind);
            List<String> kept = new ArrayList<>(
                    Arrays.asList(old.getOrDefault(kind.flag(), "").split(",")));
            kept.retainAll(there);
            String first = there.isEmpty() ? "none" : there.getFirst();
            defaults.put(kind.flag(), kept.isEmpty() ? first : String.join(",", kept));
        }
        return defaults;
    }
}
