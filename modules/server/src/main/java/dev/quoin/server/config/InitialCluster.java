package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The members of a new cluster, or of the existing cluster to join.
 *
 * @param members peer URLs by member name, sorted
 * @param token distinguishes clusters with the same URLs
 */
public record InitialCluster(Map<String, List<URI>> members, String token) {
    /** Reads {@code --initial-cluster}. */
    public static InitialCluster parse(String text, String token) {
        Map<String, List<String>> texts = new TreeMap<>();
        for (String part : text.split(",")) {
            if (!part.isBlank()) {
                int equals = part.indexOf('=');
                String name = (equals < 0 ? part : part.substring(0, equals)).strip();
                texts.computeIfAbsent(name, n -> new ArrayList<>()).add(equals < 0 ? "" : part.substring(equals + 1));
            }
        }
        Map<String, List<URI>> members = new TreeMap<>();
        texts.forEach((name, urls) -> members.put(name, Urls.parse("initial-cluster", urls)));
        return new InitialCluster(members, token);
    }

    /** The members' URLs as text. */
    public Map<String, List<String>> texts() {
        Map<String, List<String>> texts = new TreeMap<>();
        members.forEach(
                (name, urls) -> texts.put(name, urls.stream().map(URI::toString).toList()));
        return texts;
    }

    /**
     * Checks the member list for a new cluster. The named member must be listed with URLs that are equal to its
     * advertised ones, and no URL may be duplicated.
     */
    public void checkNew(String name, List<URI> advertised, UrlEquality equality) {
        List<URI> own = own(name);
        URI unadvertised = equality.missing(own, advertised);
        if (unadvertised != null) {
            throw new ConfigException("--initial-cluster has " + name + "=" + unadvertised
                    + " but missing from --initial-advertise-peer-urls=" + join(advertised)
                    + equality.lookupFailures());
        }
        URI unlisted = equality.missing(advertised, own);
        if (unlisted != null) {
            throw new ConfigException("--initial-advertise-peer-urls has " + unlisted
                    + " but missing from --initial-cluster=" + this + equality.lookupFailures());
        }
        checkDuplicates();
    }

    /** Checks that the joining member is listed and that no URL is duplicated. */
    public void checkJoin(String name) {
        own(name);
        checkDuplicates();
    }

    private List<URI> own(String name) {
        List<URI> own = members.get(name);
        if (own == null) {
            throw new ConfigException("couldn't find local name \"" + name + "\" in the initial cluster configuration");
        }
        return own;
    }

    /** Returns true if two members share a URL. */
    public boolean hasDuplicates() {
        List<URI> all = members.values().stream().flatMap(List::stream).toList();
        return all.stream().distinct().count() < all.size();
    }

    private void checkDuplicates() {
        if (hasDuplicates()) {
            throw new ConfigException("initial cluster " + this + " has duplicate url");
        }
    }

    private static String join(List<URI> urls) {
        return urls.stream().map(URI::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        List<String> texts = new ArrayList<>();
        members.forEach((name, urls) -> urls.forEach(url -> texts.add(name + "=" + url)));
        return String.join(",", texts);
    }
}
