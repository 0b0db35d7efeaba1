package dev.quoin.tests.compat.metrics;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The combined {@code /metrics} output of a cluster's members. */
final class Scrape {
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z0-9_:]+)(?:\\{(.*)})? (\\S+)");
    private static final Pattern LABEL = Pattern.compile("([a-zA-Z0-9_]+)=\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final Pattern OF_DISTRIBUTION = Pattern.compile("_(bucket|sum|count)$");

    private final Map<String, String> types = new TreeMap<>();
    private final Map<String, String> help = new HashMap<>();
    private final Map<String, Set<String>> labels = new HashMap<>();
    private final Map<String, Double> sums = new HashMap<>();

    Scrape add(String url) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
                    .body()
                    .lines()
                    .forEach(this::line);
        }
        return this;
    }

    private void line(String line) {
        if (line.startsWith("# ")) {
            String[] words = line.split(" ", 4);
            (words[1].equals("TYPE") ? types : help).put(words[2], words.length > 3 ? words[3] : "");
            return;
        }
        Matcher sample = SAMPLE.matcher(line);
        if (sample.matches()) {
            String family = family(sample.group(1));
            Set<String> names = labels.computeIfAbsent(family, name -> new TreeSet<>());
            if (sample.group(2) != null) {
                LABEL.matcher(sample.group(2)).results().forEach(label -> names.add(label.group(1)));
            }
            sums.merge(family, Math.abs(Double.parseDouble(sample.group(3))), Double::sum);
        }
    }

    private String family(String name) {
        String shorter = OF_DISTRIBUTION.matcher(name).replaceFirst("");
        return types.containsKey(name) ? name : shorter;
    }

    Set<String> names() {
        return types.keySet();
    }

    /** Returns the type, label names and help text of a metric as one string, for comparison. */
    String shape(String name) {
        return types.get(name) + " " + labels.getOrDefault(name, Set.of()) + " " + help.get(name);
    }

    String type(String name) {
        return types.getOrDefault(name, "missing");
    }

    boolean moved(String name) {
        return sums.getOrDefault(name, 0.0) != 0;
    }
}
