package dev.quoin.benchmarks.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parses {@code --compare rocksdb,lmdb,etcd=PATH}. A bare name selects a Quoin backend. In {@code label=PATH}, the path
 * is an executable that accepts etcd's flags, or a directory that contains {@code etcd}.
 */
public final class ServerSpecs {
    private final Optional<Path> quoin;
    private final Map<String, List<String>> flags;
    private final List<String> tls;

    /**
     * Creates a parser.
     *
     * @param quoin the Quoin launcher, if available
     * @param flags server flags in the form {@code label=--some-flag=value}
     * @param tls the labels of the servers that use TLS
     */
    public ServerSpecs(Optional<Path> quoin, List<String> flags, List<String> tls) {
        this.quoin = quoin;
        this.flags = byLabel(flags);
        this.tls = List.copyOf(tls);
    }

    private static Map<String, List<String>> byLabel(List<String> texts) {
        Map<String, List<String>> flags = new HashMap<>();
        for (String text : texts) {
            int split = text.indexOf('=');
            if (split <= 0 || split == text.length() - 1) {
                throw new IllegalArgumentException("--server-flag is label=flag, not " + text);
            }
            flags.computeIfAbsent(text.substring(0, split), label -> new ArrayList<>())
                    .addAll(Arrays.asList(text.substring(split + 1).trim().split("\\s+")));
        }
        return flags;
    }

    /** The servers, in the order given. */
    public List<ServerSpec> read(List<String> texts) {
        List<ServerSpec> specs = texts.stream().map(this::read).toList();
        Set<String> labels = new HashSet<>();
        for (ServerSpec spec : specs) {
            if (!labels.add(spec.label())) {
                throw new IllegalArgumentException("two servers are named " + spec.label());
            }
        }
        requireKnown("--server-flag", flags.keySet(), labels);
        requireKnown("--tls", tls, labels);
        return specs;
    }

    private static void requireKnown(String option, Collection<String> named, Set<String> labels) {
        for (String label : named) {
            if (!labels.contains(label)) {
                throw new IllegalArgumentException(option + " names a server that is not in --compare: " + label);
            }
        }
    }

    private ServerSpec read(String text) {
        int split = text.indexOf('=');
        if (split == 0 || text.isBlank()) {
            throw new IllegalArgumentException("a server is a backend or label=path, not \"" + text + "\"");
        }
        if (split < 0) {
            Path launcher = quoin.orElseThrow(() -> new IllegalArgumentException(
                    "no Quoin launcher for the backend " + text + ": build it, or name its launcher with --quoin"));
            List<String> all = new ArrayList<>(List.of("--backend=" + text));
            all.addAll(flags.getOrDefault(text, List.of()));
            return new ServerSpec(text, executable(launcher), all, tls.contains(text));
        }
        String label = text.substring(0, split);
        return new ServerSpec(
                label,
                executable(Path.of(text.substring(split + 1))),
                flags.getOrDefault(label, List.of()),
                tls.contains(label));
    }

    private static Path executable(Path given) {
        Path file = Files.isDirectory(given) ? given.resolve("etcd") : given;
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
            throw new IllegalArgumentException("no executable at " + file);
        }
        return file.toAbsolutePath();
    }
}
